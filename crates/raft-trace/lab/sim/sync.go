package sim

import (
	"slices"
	"sync"
)

// lockState serves both kinds of mutexes.
type lockState struct {
	// holds has one writer, or any number of readers.
	holds          []hold
	isWriteLocked  bool
	writersWaiting int
	waiting        waitList
}

type hold struct {
	task  *Task
	since int64
	site  Site
}

func (l *lockState) isFree(toWrite bool) bool {
	if toWrite {
		return len(l.holds) == 0
	}
	// As in Go, a waiting writer keeps new readers out.
	return !l.isWriteLocked && l.writersWaiting == 0
}

func (l *lockState) isHeldSince(before int64) bool {
	return len(l.holds) > 0 && l.holds[0].since <= before
}

func (l *lockState) lock(toWrite bool) {
	Yield()
	if toWrite {
		l.writersWaiting++
	}
	for !l.isFree(toWrite) {
		l.waiting = append(l.waiting, current)
		park("lock", l)
	}
	if toWrite {
		l.writersWaiting--
	}
	l.take(toWrite)
}

func (l *lockState) tryLock(toWrite bool) bool {
	Yield()
	isFree := l.isFree(toWrite)
	if isFree {
		l.take(toWrite)
	}
	return isFree
}

func (l *lockState) take(toWrite bool) {
	l.holds, l.isWriteLocked = append(l.holds, hold{current, current.server.clock, Caller(2)}), toWrite
	current.locks++
}

func (l *lockState) unlock(toWrite bool) {
	if len(l.holds) == 0 || l.isWriteLocked != toWrite {
		Fail("panic", "sync: unlock of unlocked mutex")
	}
	// Go allows a goroutine to release a lock that another one has taken.
	slot := max(0, slices.IndexFunc(l.holds, func(h hold) bool { return h.task == current }))
	l.holds[slot].task.locks--
	l.holds, l.isWriteLocked = slices.Delete(l.holds, slot, slot+1), false
	l.waiting.wakeAll()
}

// Mutex replaces sync.Mutex.
type Mutex struct{ state lockState }

func (m *Mutex) Lock()         { m.state.lock(true) }
func (m *Mutex) TryLock() bool { return m.state.tryLock(true) }
func (m *Mutex) Unlock()       { m.state.unlock(true) }

// RWMutex replaces sync.RWMutex.
type RWMutex struct{ state lockState }

func (m *RWMutex) Lock()                { m.state.lock(true) }
func (m *RWMutex) TryLock() bool        { return m.state.tryLock(true) }
func (m *RWMutex) Unlock()              { m.state.unlock(true) }
func (m *RWMutex) RLock()               { m.state.lock(false) }
func (m *RWMutex) TryRLock() bool       { return m.state.tryLock(false) }
func (m *RWMutex) RUnlock()             { m.state.unlock(false) }
func (m *RWMutex) RLocker() sync.Locker { return (*readLocker)(m) }

type readLocker RWMutex

func (m *readLocker) Lock()   { m.state.lock(false) }
func (m *readLocker) Unlock() { m.state.unlock(false) }

// Cond replaces sync.Cond.
type Cond struct {
	L       sync.Locker
	waiting waitList
}

// NewCond replaces sync.NewCond.
func NewCond(l sync.Locker) *Cond { return &Cond{L: l} }

func (c *Cond) Wait() {
	c.waiting = append(c.waiting, current)
	c.L.Unlock()
	Park("condition")
	c.L.Lock()
}

func (c *Cond) Signal() {
	if len(c.waiting) > 0 {
		c.waiting[0].Wake()
		c.waiting = c.waiting[1:]
	}
}

func (c *Cond) Broadcast() { c.waiting.wakeAll() }

// WaitGroup replaces sync.WaitGroup.
type WaitGroup struct {
	count   int
	waiting waitList
}

func (g *WaitGroup) Add(delta int) {
	if g.count += delta; g.count < 0 {
		panic("sync: negative WaitGroup counter")
	}
	if g.count == 0 {
		g.waiting.wakeAll()
	}
}

func (g *WaitGroup) Done() { g.Add(-1) }

func (g *WaitGroup) Go(f func()) {
	g.Add(1)
	Go(func() {
		defer g.Done()
		f()
	})
}

func (g *WaitGroup) Wait() {
	if Yield(); g.count > 0 {
		g.waiting = append(g.waiting, current)
		Park("group")
	}
}

// Once replaces sync.Once.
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
		f()
	}
}
