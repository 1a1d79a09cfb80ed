package sim

// This file parks tasks (simulated goroutines), and describes those that are still parked at the end of a run, so that
// a deadlock can be reported. A task's stack is not recorded when it parks. Instead, describe wakes the task briefly
// and asks it to record its own stack.
//
// Only one task runs at a time: current. It calls handOver to let the others run. The driver is the main goroutine,
// which runs when no task can.

// wait is the reason why a task is parked.
type wait struct {
	// what is one of the values of Wait.What.
	what string
	// since is the time on the server's clock when the task parked.
	since int64
	// lock is nil unless the task waits for a mutex.
	lock *lockState
	// isStackRequested tells a woken task to fill in stack and park again.
	isStackRequested bool
	stack            []string
}

// Wait describes a task that has been parked for a long time, or that holds a lock for which such a task waits.
type Wait struct {
	Server int `json:"server"`
	// Name is the tester's call that the task runs. It is empty for a goroutine that the solution has started.
	Name string `json:"name"`
	// What is lock, send, receive, select, condition, group, sleep, call, or ended for a task that has returned.
	What string `json:"what"`
	// At is the task's call stack.
	At []string `json:"at"`
	// Holder is the task that has the lock, and LockedAt is where it took it.
	Holder   *Wait    `json:"holder,omitempty"`
	LockedAt []string `json:"locked_at,omitempty"`
	// IsSelf is set if the task waits for a lock that it holds itself.
	IsSelf bool `json:"is_self,omitempty"`
}

// Park blocks the running task until something wakes it, and resets the counters that detect a busy loop. what is one
// of the values of Wait.What.
func Park(what string) {
	current.spins, current.rounds = 0, 0
	park(what, nil)
}

func park(what string, lock *lockState) {
	task := current
	// The main goroutine gets here only in a package initializer, where waiting cannot be simulated.
	if task == driver {
		giveUp("initializer", "", Here())
	}
	reason := wait{what: what, since: task.server.clock, lock: lock}
	task.waiting = &reason
	handOver()

	// A wake-up by requestStack does not end the wait.
	for reason.isStackRequested {
		reason.isStackRequested = false
		reason.stack = fullStack()
		handOver()
	}
	task.waiting = nil
}

// LongWaits lists the tasks that look deadlocked. Since before the given time, each has either waited for a lock whose
// holder has not changed, or been blocked in a call from the tester, such as Start or an RPC handler. Other long waits
// are normal for the solution's background goroutines.
func (s *Server) LongWaits(before int64) (waits []Wait) {
	for _, task := range s.tasks {
		if !task.isParkedSince(before) {
			continue
		}
		reason := task.waiting
		isBlockedCall := reason.lock == nil && task.Name != ""
		isBlockedByHolder := reason.lock != nil && reason.lock.isHeldSince(before)
		if isBlockedCall || isBlockedByHolder {
			waits = append(waits, task.describe(map[*Task]bool{}))
		}
	}
	return waits
}

// IdleWaits lists the solution's own goroutines that have waited since before the given time for anything but a lock.
func (s *Server) IdleWaits(before int64) (waits []Wait) {
	for _, task := range s.tasks {
		if task.isParkedSince(before) && task.waiting.lock == nil && task.Name == "" {
			waits = append(waits, task.describe(map[*Task]bool{}))
		}
	}
	return waits
}

func (t *Task) isParkedSince(before int64) bool { return t.waiting != nil && t.waiting.since <= before }

// describe reports what the task waits for. If that is a lock, it also describes the lock's oldest holder, and so on.
// seen holds the tasks in that chain so far, because a deadlock makes the chain a cycle.
func (t *Task) describe(seen map[*Task]bool) Wait {
	described := Wait{Server: t.server.Index, Name: t.Name, What: "ended"}
	reason := t.waiting
	if reason == nil {
		return described
	}

	t.requestStack()
	described.What = reason.what
	described.At = reason.stack

	seen[t] = true
	if reason.lock != nil && reason.lock.holds != nil {
		hold := reason.lock.holds
		described.LockedAt = hold.site.Lines()
		described.IsSelf = hold.task == t
		if !seen[hold.task] {
			holder := hold.task.describe(seen)
			described.Holder = &holder
		}
	}
	return described
}

// requestStack runs a parked task just long enough for it to store its call stack in its wait.
func (t *Task) requestStack() {
	t.waiting.isStackRequested = true
	t.Wake()
	Settle()
}

// waitList is a queue of parked tasks. It is a linked list because a slice would make a mutex incomparable.
type waitList struct{ first, last *waiter }

type waiter struct {
	// task is nil until the task parks. A condition variable queues its waiter earlier, so that no signal is missed.
	task    *Task
	isWoken bool
	next    *waiter
}

func (l *waitList) add(task *Task) { l.push(&waiter{task: task}) }

func (l *waitList) push(added *waiter) {
	if l.first == nil {
		l.first = added
	} else {
		l.last.next = added
	}
	l.last = added
}

func (l *waitList) wakeOne() {
	for l.first != nil {
		oldest := l.pop()
		// A copied mutex shares its waiters with the original, so this one may have been woken already.
		if !oldest.isWoken {
			oldest.isWoken = true
			if oldest.task != nil {
				oldest.task.Wake()
			}
			return
		}
	}
}

// pop removes the oldest waiter. The list must not be empty.
func (l *waitList) pop() *waiter {
	oldest := l.first
	l.first = oldest.next
	if l.first == nil {
		l.last = nil
	}
	return oldest
}

func (l *waitList) wakeAll() {
	for l.first != nil {
		l.wakeOne()
	}
}
