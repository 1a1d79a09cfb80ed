package programs

import (
	"runtime"
	"sync"
	"time"
)

func init() { add(mutexes, conditions, onceDo, onceFunctions, containers) }

func together(count int, f func()) {
	var group sync.WaitGroup
	for i := 0; i < count; i++ {
		group.Add(1)
		go func() {
			defer group.Done()
			f()
		}()
	}
	group.Wait()
}

func mutexes() {
	type counter struct {
		sync.Mutex
		n int
	}
	var c counter
	together(5, func() {
		c.Lock()
		defer c.Unlock()
		n := c.n
		runtime.Gosched()
		c.n = n + 1
	})
	say("a mutex excludes, and can be compared", c == counter{n: 5})
	copied := c
	c.Lock()
	say("a copy is independent", copied.TryLock(), c.TryLock())
	together(1, c.Unlock)
	say("another goroutine can unlock", c.TryLock(), copied.TryLock())

	var shared sync.RWMutex
	shared.RLocker().Lock()
	say("readers share", shared.TryRLock(), shared.TryLock())
	shared.RUnlock()
	shared.RUnlock()
	say("a writer excludes", shared.TryLock(), shared.TryRLock())
	say(panicOf(new(sync.WaitGroup).Done))
}

// slowLock is a Locker in whose Unlock other goroutines can run.
type slowLock struct{ sync.Mutex }

func (l *slowLock) Unlock() {
	l.Mutex.Unlock()
	time.Sleep(time.Millisecond)
}

func conditions() {
	for _, lock := range []sync.Locker{&sync.Mutex{}, &slowLock{}} {
		changed, arrived := sync.NewCond(lock), 0
		together(3, func() {
			lock.Lock()
			defer lock.Unlock()
			for arrived++; arrived < 3; {
				changed.Wait()
			}
			changed.Signal()
		})
		changed.Broadcast()
		say("each signal wakes a goroutine", arrived)
	}
}

var packageOnce sync.Once

func onceDo() {
	var once sync.Once
	calls := 0
	together(3, func() {
		once.Do(func() { time.Sleep(time.Millisecond); calls++ })
		packageOnce.Do(func() { calls += 10 })
		runtime.Goexit()
	})
	say("once", calls)
}

func onceFunctions() {
	calls := 0
	slow := func() int { time.Sleep(time.Millisecond); calls++; return calls }
	plain := sync.OnceFunc(func() { slow() })
	value := sync.OnceValue(slow)
	values := sync.OnceValues(func() (int, string) { return slow(), "values" })
	together(3, func() { plain(); value(); values() })
	say(calls, value())
	say(values())
	failing := sync.OnceFunc(func() { calls++; panic("every time") })
	say(panicOf(failing), panicOf(failing), calls)
}

func containers() {
	var entries sync.Map
	entries.Store("a", 1)
	say(entries.LoadOrStore("a", 2))
	say(entries.CompareAndSwap("a", 1, 3))
	entries.Range(func(key, value any) bool { say(key, value); return true })
	pool := sync.Pool{New: func() any { return "new" }}
	pool.Put(nil)
	say(pool.Get(), new(sync.Pool).Get())
}
