package programs

import (
	"sync"
	"sync/atomic"
	"time"
)

func init() { add(spinning, computing, hiddenNames) }

func spinning() {
	var isSet atomic.Bool
	time.AfterFunc(time.Millisecond, func() { isSet.Store(true) })
	for !isSet.Load() {
	}
	var mutex sync.Mutex
	mutex.Lock()
	for began := time.Now(); time.Since(began) < 2*time.Millisecond; {
	}
	mutex.Unlock()
	say("time passes in a busy loop, with and without a lock")
}

func computing() {
	minute, sum := time.NewTimer(time.Minute), 0
	for i := 0; i < 900_000; i++ {
		sum += i % 3
	}
	say("a computation takes no minute", sum, minute.Stop())
}

func hiddenNames() {
	_k, _v, _r := 1, 2, 3
	for range map[int]int{7: 8} {
		say("the rewriter hides no name", _k, _v, _r)
	}
}
