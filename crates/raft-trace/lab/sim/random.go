package sim

import (
	"io"
	"math/rand"
)

// splitMix is the SplitMix64 generator. Unlike the source of math/rand, it costs nothing to seed.
type splitMix uint64

func newRandom(seed uint64) *rand.Rand { return rand.New((*splitMix)(&seed)) }

func (s *splitMix) Uint64() uint64 {
	*s += 0x9e3779b97f4a7c15
	z := uint64(*s)
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

func (s *splitMix) Int63() int64 { return int64(s.Uint64() >> 1) }

// Seed ignores the solution's seed, which would give every run the same numbers.
func (s *splitMix) Seed(int64) {}

// Rand replaces the functions of math/rand with its methods.
func Rand() *rand.Rand { return current.server.random }

// Reader replaces the Reader of crypto/rand.
var Reader io.Reader = randomReader{}

type randomReader struct{}

func (randomReader) Read(bytes []byte) (int, error) { return Rand().Read(bytes) }
