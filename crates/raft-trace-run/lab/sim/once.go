package sim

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
	if !o.isDone {
		defer func() { o.isDone = true }()
		if isShared[o] {
			task, owner := current, current.server
			task.server, Shared.clock = Shared, max(Shared.clock, owner.clock)
			defer func() { task.server = owner }()
		}
		f()
	}
}

func OnceFunc(f func()) func() {
	var once Once
	if current.server == Shared {
		isShared[&once] = true
	}
	var problem any
	hasReturned := false
	return func() {
		once.Do(func() {
			defer func() {
				// Panicking here keeps the lines of f in the stack.
				if problem = recover(); !hasReturned {
					panic(problem)
				}
			}()
			f()
			hasReturned = true
		})
		if !hasReturned {
			panic(problem)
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
