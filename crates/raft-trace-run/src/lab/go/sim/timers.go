package sim

// This file keeps each server's pending timers in a heap, earliest first. Time is virtual and counts nanoseconds.
// Timers fire when the host moves a server's clock with Advance.

import "container/heap"

const (
	// The shortest delay, 1 ms. Real timers are hardly finer, and faster polling would only slow the simulation.
	timerMin = 1_000_000
	// A timer fires up to this much after its time.
	latenessMax = 200_000
	// Some solutions stop a timer by setting it to the longest duration, which would overflow.
	delayMax = 1 << 61
)

type timer struct {
	server *Server
	at     int64
	// slot is its position in the heap, or -1 once it has fired or was stopped.
	slot int
	fire func()
}

// At calls fire at the given time. It runs outside any task, so it must not block.
func (s *Server) At(at int64, fire func()) { s.addTimer(at, fire) }

func (s *Server) Clock() int64 { return s.clock }

// NextTimer returns when the server's next timer is due.
func (s *Server) NextTimer() (at int64, exists bool) {
	if len(s.timers) == 0 {
		return 0, false
	}
	return s.timers[0].at, true
}

// Advance moves the server's clock, and fires the timers that are due.
func (s *Server) Advance(now int64) {
	s.clock = max(s.clock, now)
	s.steps = 0
	// The callbacks run on the main goroutine, and whatever they start must belong to this server.
	driver.server = s
	for len(s.timers) > 0 && s.timers[0].at <= now {
		heap.Pop(&s.timers).(*timer).fire()
	}
}

func (s *Server) addTimer(at int64, fire func()) *timer {
	scheduled := &timer{server: s, at: at, fire: fire}
	heap.Push(&s.timers, scheduled)
	return scheduled
}

// startTimer schedules a timer that always fires a little late, like a real one.
func startTimer(delay int64, fire func()) *timer {
	server := current.server
	delay = min(max(delay, timerMin), delayMax)
	lateness := 1 + server.schedule.Int63n(latenessMax)
	return server.addTimer(server.clock+delay+lateness, fire)
}

// pause puts the running goroutine to sleep. Unlike Sleep, it does not reset the counters that detect a busy loop.
func pause(delay int64) {
	startTimer(delay, current.Wake)
	park("sleep", nil)
}

func (t *timer) stop() (wasPending bool) {
	if t == nil || t.slot < 0 || t.server.isDown {
		return false
	}
	heap.Remove(&t.server.timers, t.slot)
	return true
}

type timerHeap []*timer

func (h timerHeap) Len() int           { return len(h) }
func (h timerHeap) Less(i, j int) bool { return h[i].at < h[j].at }

func (h timerHeap) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].slot, h[j].slot = i, j
}

func (h *timerHeap) Push(added any) {
	added.(*timer).slot = len(*h)
	*h = append(*h, added.(*timer))
}

func (h *timerHeap) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	last.slot = -1
	return last
}
