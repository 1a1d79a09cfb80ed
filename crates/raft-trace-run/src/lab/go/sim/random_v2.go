//go:build go1.22

package sim

import "math/rand/v2"

// RandV2 replaces the functions of math/rand/v2 with its methods.
func RandV2() *rand.Rand { return rand.New(current.server.random) }

// N replaces the one function of math/rand/v2 that is not a method.
func N[T ~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~uintptr](n T) T {
	if n <= 0 {
		panic("invalid argument to N")
	}
	return T(RandV2().Uint64N(uint64(n)))
}
