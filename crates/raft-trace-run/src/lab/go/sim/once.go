package sim

// This file replaces sync.Once and the functions that are built on it. All servers run in one process, so a Once in a
// package variable is shared. Its function runs on behalf of the pseudo-server Shared, so that the goroutines that it
// starts survive the crash of the server that happened to call first.

type Once struct {
	mutex  Mutex
	isDone bool
}

func (o *Once) Do(f func()) {
	if o.isDone {
		return
	}
	o.mutex.Lock()
	defer o.mutex.Unlock()
	// Another goroutine may have run f while this one waited for the lock.
	if o.isDone {
		return
	}

	// As in Go, a call that panics counts as done.
	defer func() { o.isDone = true }()
	if isShared[o] {
		// Lend the running goroutine to Shared until f returns.
		task := current
		owner := task.server
		task.server = Shared
		Shared.clock = max(Shared.clock, owner.clock)
		defer func() { task.server = owner }()
	}
	f()
}

// OnceFunc returns a function that calls f once. If f panics, every call panics with the same value.
func OnceFunc(f func()) func() {
	var once Once
	// Package initializers run as Shared. The search of package variables cannot see into a closure, so mark this Once
	// here.
	if current.server == Shared {
		isShared[&once] = true
	}
	var panicValue any
	hasReturned := false
	return func() {
		once.Do(func() {
			defer func() {
				// Panicking here keeps the lines of f in the stack.
				if panicValue = recover(); !hasReturned {
					panic(panicValue)
				}
			}()
			f()
			hasReturned = true
		})
		if !hasReturned {
			panic(panicValue)
		}
	}
}

func OnceValue[T any](f func() T) func() T {
	var value T
	compute := OnceFunc(func() { value = f() })
	return func() T {
		compute()
		return value
	}
}

func OnceValues[T1, T2 any](f func() (T1, T2)) func() (T1, T2) {
	var first T1
	var second T2
	compute := OnceFunc(func() { first, second = f() })
	return func() (T1, T2) {
		compute()
		return first, second
	}
}
