package sim

// This file replaces the clocks, timers and tickers of package time. Each server has a virtual clock that counts
// nanoseconds. Timers are synchronous if the solution asks for the behavior of Go 1.23, where Stop and Reset also
// discard a tick that has not been received yet.

import "time"

const (
	// A run starts within this many nanoseconds, about four months, after a date in November 2023.
	epochSpread = 1e16
	// Each server's clock is this many nanoseconds ahead of the previous server's.
	clockSkew = 131
)

// Solutions often seed their random numbers with the time, so each run has its own date.
var epoch = time.Unix(1_700_000_000, 0).UTC().Add(time.Duration(newRandom(Settings.Seed).Int63n(epochSpread)))

// The machine's time zone must not change a run.
func init() { time.Local = time.UTC }

// Now replaces time.Now. The servers' clocks differ by a few nanoseconds, so that they do not draw the same numbers.
func Now() time.Time {
	return epoch.Add(time.Duration(current.server.clock + clockSkew*int64(current.server.Index)))
}

func Since(t time.Time) time.Duration { return Now().Sub(t) }

func Until(t time.Time) time.Duration { return t.Sub(Now()) }

func Sleep(d time.Duration) {
	if d <= 0 {
		Yield()
	} else if current != driver {
		// A goroutine that sleeps is not spinning. (The driver, which runs package initializers, never sleeps.)
		current.spins, current.rounds = 0, 0
		pause(int64(d))
	}
}

func After(d time.Duration) <-chan time.Time { return NewTimer(d).C }

func Tick(d time.Duration) <-chan time.Time {
	if d <= 0 {
		return nil
	}
	return NewTicker(d).C
}

type Timer struct {
	C     <-chan time.Time
	alarm *alarm
}

func NewTimer(d time.Duration) *Timer {
	a := newChannelAlarm()
	a.set(d)
	return &Timer{C: a.ticks, alarm: a}
}

func AfterFunc(d time.Duration, f func()) *Timer {
	a := &alarm{action: func() { Go(f) }}
	a.set(d)
	return &Timer{alarm: a}
}

func (t *Timer) Stop() bool {
	if t.alarm == nil {
		panic("time: Stop called on uninitialized Timer")
	}
	return t.alarm.stop()
}

func (t *Timer) Reset(d time.Duration) bool {
	if t.alarm == nil {
		panic("time: Reset called on uninitialized Timer")
	}
	return t.alarm.set(d)
}

type Ticker struct {
	C     <-chan time.Time
	alarm *alarm
}

func NewTicker(d time.Duration) *Ticker {
	if d <= 0 {
		panic("non-positive interval for NewTicker")
	}
	a := newChannelAlarm()
	ticker := &Ticker{C: a.ticks, alarm: a}
	ticker.Reset(d)
	return ticker
}

func (t *Ticker) Stop() {
	if t.alarm != nil {
		t.alarm.stop()
	}
}

func (t *Ticker) Reset(d time.Duration) {
	if d <= 0 {
		panic("non-positive interval for Ticker.Reset")
	}
	if t.alarm == nil {
		panic("time: Reset called on uninitialized Ticker")
	}
	t.alarm.period = int64(min(d, delayMax))
	t.alarm.set(d)
}

// alarm is what a Timer and a Ticker have in common.
type alarm struct {
	action func()
	// ticks is nil for AfterFunc.
	ticks chan time.Time
	// period is 0 for a Timer.
	period int64
	// due is the exact time, and pending fires a little later.
	due     int64
	pending *timer
}

func newChannelAlarm() *alarm {
	a := &alarm{ticks: make(chan time.Time, 1)}
	if Settings.Project.HasSynchronousTimers {
		// As in Go, the channel only looks unbuffered.
		a.ticks = make(chan time.Time)
	}
	a.action = func() { trySend(a.ticks, Now()) }
	c := channelOf(a.ticks)
	c.capacity = 1
	c.alarm = a
	return a
}

func (a *alarm) set(d time.Duration) (wasPending bool) {
	wasPending = a.stop()
	delay := int64(min(max(d, 0), delayMax))
	a.due = current.server.clock + delay
	a.pending = startTimer(delay, a.ring)
	return wasPending
}

// stop cancels the alarm. An unread tick stays in the channel, unless timers are synchronous.
func (a *alarm) stop() (wasPending bool) {
	a.ringIfDue()
	wasPending = a.pending.stop()
	if c := channelOf(a.ticks); c != nil && Settings.Project.HasSynchronousTimers && len(c.buffer) > 0 {
		c.buffer = nil
		wasPending = true
	}
	return wasPending
}

func (a *alarm) ring() {
	a.action()
	if a.period > 0 {
		// A late tick does not delay the next one, and missed ticks are dropped: with a period of 10, a tick that was
		// due at 10 and rings at 35 is followed by one at 40.
		now := current.server.clock
		a.due += a.period * (1 + (now-a.due)/a.period)
		a.pending = startTimer(a.due-now, a.ring)
	}
}

// ringIfDue makes sure that nobody finds a timer pending after its exact time. The alarm can be nil.
func (a *alarm) ringIfDue() {
	if a == nil || !a.isDueOn(current.server) {
		return
	}
	if wasPending := a.pending.stop(); wasPending {
		a.ring()
	}
}

// isDueOn reports whether the alarm was set on this server, for a time that the server has reached.
func (a *alarm) isDueOn(server *Server) bool {
	return a.pending != nil && a.pending.server == server && a.due <= server.clock
}
