// Package deadlock stands in for github.com/sasha-s/go-deadlock, whose mutexes many solutions use while they debug.
package deadlock

import (
	"io"
	"time"

	"rafttrace/lab/sim"
)

type (
	Mutex     = sim.Mutex
	RWMutex   = sim.RWMutex
	Cond      = sim.Cond
	Once      = sim.Once
	WaitGroup = sim.WaitGroup
)

// Opts has no effect, because the host reports deadlocks itself.
var Opts struct {
	Disable, DisableLockOrderDetection, PrintAllCurrentGoroutines bool
	DeadlockTimeout                                               time.Duration
	OnPotentialDeadlock                                           func()
	MaxMapSize                                                    int
	LogBuf                                                        io.Writer
}
