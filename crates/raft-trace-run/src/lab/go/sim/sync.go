package sim

// This file replaces the types of package sync. Only one task (a simulated goroutine) runs at a time, so they are plain
// data. A task that cannot proceed joins a waitList and parks. Releasing a lock wakes all its waiters, and each checks
// the lock again when its turn comes, so the seed decides which one gets it.

import (
	"slices"
	"sync"
)

type lockMode int

const (
	forReading lockMode = iota
	forWriting
)

// lockState serves both kinds of mutexes. Like the real ones, it can be compared, and a copy is independent of the
// original. That is why it has linked lists instead of slices.
type lockState struct {
	// holds has one writer, or any number of readers, oldest first.
	holds          *hold
	isWriteLocked  bool
	writersWaiting int
	waiting        waitList
}

// hold says which task has a lock, since when, and where it took it, for the report of a deadlock. A list of holds
// never changes, because copies of a mutex can share it: with and without return new lists.
type hold struct {
	task  *Task
	since int64
	site  Site
	next  *hold
}

func (h *hold) with(added *hold) *hold {
	if h == nil {
		return added
	}
	return &hold{h.task, h.since, h.site, h.next.with(added)}
}

func (h *hold) without(removed *hold) *hold {
	if h == removed {
		return h.next
	}
	return &hold{h.task, h.since, h.site, h.next.without(removed)}
}

func (l *lockState) isFree(mode lockMode) bool {
	if mode == forWriting {
		return l.holds == nil
	}
	// As in Go, a waiting writer keeps new readers out.
	return !l.isWriteLocked && l.writersWaiting == 0
}

func (l *lockState) isHeldSince(before int64) bool {
	return l.holds != nil && l.holds.since <= before
}

func (l *lockState) lock(mode lockMode) {
	Yield()
	if mode == forWriting {
		l.writersWaiting++
		current.awaitsWriting = l
	}
	for !l.isFree(mode) {
		l.waiting.add(current)
		park("lock", l)
	}
	if mode == forWriting {
		l.writersWaiting--
		current.awaitsWriting = nil
	}
	l.take(mode)
}

func (l *lockState) tryLock(mode lockMode) bool {
	Yield()
	isFree := l.isFree(mode)
	if isFree {
		l.take(mode)
	}
	return isFree
}

func (l *lockState) take(mode lockMode) {
	// The site skips lock and Mutex.Lock, or their equivalents, to begin in the solution.
	l.holds = l.holds.with(&hold{task: current, since: current.server.clock, site: Caller(2)})
	l.isWriteLocked = mode == forWriting
	current.locks = append(current.locks, l)
}

func (l *lockState) unlock(mode lockMode) {
	if !l.isHeld(mode) {
		Fail("panic", "sync: unlock of unlocked mutex")
	}
	released := l.holdOf(current)
	// Go allows a goroutine to release a lock that another one has taken.
	if released == nil {
		released = l.holds
	}
	l.release(released)
}

func (l *lockState) isHeld(mode lockMode) bool {
	if l.holds == nil {
		return false
	}
	if mode == forWriting {
		return l.isWriteLocked
	}
	return !l.isWriteLocked
}

func (l *lockState) holdOf(task *Task) *hold {
	found := l.holds
	for found != nil && found.task != task {
		found = found.next
	}
	return found
}

func (l *lockState) release(released *hold) {
	// The task's list lacks l if l is a copy of a mutex that was locked at the time.
	if slot := slices.Index(released.task.locks, l); slot >= 0 {
		released.task.locks = slices.Delete(released.task.locks, slot, slot+1)
	}
	l.holds = l.holds.without(released)
	l.isWriteLocked = false
	l.waiting.wakeAll()
}

// abandonLocks keeps a task of a crashed server from blocking the other servers through a lock in a package variable.
// In the course's tests, that goroutine would run on and unlock.
func (t *Task) abandonLocks() {
	for _, l := range slices.Clone(t.locks) {
		if held := l.holdOf(t); held != nil {
			l.release(held)
		}
	}
	if l := t.awaitsWriting; l != nil {
		l.writersWaiting--
		l.waiting.wakeAll()
	}
}

type Mutex struct{ state lockState }

func (m *Mutex) Lock()         { m.state.lock(forWriting) }
func (m *Mutex) TryLock() bool { return m.state.tryLock(forWriting) }
func (m *Mutex) Unlock()       { m.state.unlock(forWriting) }

type RWMutex struct{ state lockState }

func (m *RWMutex) Lock()                { m.state.lock(forWriting) }
func (m *RWMutex) TryLock() bool        { return m.state.tryLock(forWriting) }
func (m *RWMutex) Unlock()              { m.state.unlock(forWriting) }
func (m *RWMutex) RLock()               { m.state.lock(forReading) }
func (m *RWMutex) TryRLock() bool       { return m.state.tryLock(forReading) }
func (m *RWMutex) RUnlock()             { m.state.unlock(forReading) }
func (m *RWMutex) RLocker() sync.Locker { return (*readLocker)(m) }

type readLocker RWMutex

func (m *readLocker) Lock()   { m.state.lock(forReading) }
func (m *readLocker) Unlock() { m.state.unlock(forReading) }

type Cond struct {
	L       sync.Locker
	waiting waitList
}

func NewCond(l sync.Locker) *Cond { return &Cond{L: l} }

func (c *Cond) Wait() {
	waiter := &waiter{}
	c.waiting.push(waiter)
	// The solution's own kind of Locker can let other tasks run here, and one of them can already signal.
	c.L.Unlock()
	if !waiter.isWoken {
		waiter.task = current
		Park("condition")
	}
	c.L.Lock()
}

func (c *Cond) Signal()    { c.waiting.wakeOne() }
func (c *Cond) Broadcast() { c.waiting.wakeAll() }

type WaitGroup struct {
	count   int
	waiting waitList
}

func (g *WaitGroup) Add(delta int) {
	g.count += delta
	if g.count < 0 {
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
	Yield()
	if g.count > 0 {
		g.waiting.add(current)
		Park("group")
	}
}

// Pool replaces sync.Pool, whose contents depend on the garbage collector. This pool never drops an item.
type Pool struct {
	New   func() any
	items []any
}

func (p *Pool) Put(item any) {
	if item != nil {
		p.items = append(p.items, item)
	}
}

func (p *Pool) Get() (item any) {
	if last := len(p.items) - 1; last >= 0 {
		item = p.items[last]
		p.items = p.items[:last]
	} else if p.New != nil {
		item = p.New()
	}
	return item
}
