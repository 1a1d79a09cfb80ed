// Package programs prints what Go's concurrency, clocks and random numbers do. Its output depends neither on the schedule
// nor on the speed of the machine, so the real runtime and ours must print the same.
package programs

import "fmt"

var programs []func()

func add(added ...func()) { programs = append(programs, added...) }

func Make() {
	for _, program := range programs {
		program()
	}
	say("all programs have ended")
}

func say(values ...any) { fmt.Println(values...) }

func panicOf(f func()) (problem any) {
	defer func() { problem = recover() }()
	f()
	return nil
}

func isReady[T any](c <-chan T) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
