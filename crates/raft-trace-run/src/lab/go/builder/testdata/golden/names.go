package golden

import (
	"maps"
	. "math/rand"
	"sync"
	clock "time"
)

type state struct {
	sync.Mutex
	timer *clock.Timer
}

var setUp sync.Once

func init() {
	setUp.Do(func() { Seed(1) })
	s := state{timer: clock.NewTimer(clock.Duration(Intn(300)) * clock.Millisecond)}
	s.Lock()
	maps.DeleteFunc(map[int]int{}, func(int, int) bool { return true })
}

// Nothing calls this function, so it is pruned.
func unused() { clock.Sleep(1) }
