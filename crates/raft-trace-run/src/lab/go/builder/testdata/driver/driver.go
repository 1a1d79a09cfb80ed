// Package driver takes the host's place in the builder's tests.
package driver

import (
	"fmt"

	"rafttrace/lab/sim"
)

// Run calls a function on one server, and lets time pass until it returns.
func Run(f func()) {
	server, hasReturned := sim.NewServer(0, sim.Settings.Seed, 0), false
	server.Stalls = sim.Settings.Stalls
	server.Go("", func() {
		f()
		hasReturned = true
	})
	for sim.Settle(); !hasReturned; sim.Settle() {
		if sim.Failed != nil {
			panic(fmt.Sprint(sim.Failed.Kind, ": ", sim.Failed.Details, " at ", sim.Innermost(sim.Failed.At)))
		}
		at, exists := server.NextTimer()
		if !exists {
			panic("all tasks wait")
		}
		server.Advance(at)
	}
}
