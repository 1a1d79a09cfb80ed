package sim

import "time"

// Solutions often seed their random numbers with the time, so each run has its own date.
var epoch = time.Unix(1_700_000_000, 0).UTC().Add(time.Duration(newRandom(Settings.Seed).Int63n(1e16)))

// Now replaces time.Now. The servers' clocks differ by a few nanoseconds, so that they do not draw the same numbers.
func Now() time.Time {
	return epoch.Add(time.Duration(current.server.clock + 131*int64(current.server.Index)))
}

// Since replaces time.Since.
func Since(t time.Time) time.Duration { return Now().Sub(t) }

// Until replaces time.Until.
func Until(t time.Time) time.Duration { return t.Sub(Now()) }

// Sleep replaces time.Sleep.
func Sleep(d time.Duration) {
	if current != driver {
		current.spins = 0
		pause(int64(d))
	}
}

// After replaces time.After.
func After(d time.Duration) <-chan time.Time { return NewTimer(d).C }

// Tick replaces time.Tick.
func Tick(d time.Duration) <-chan time.Time {
	if d <= 0 {
		return nil
	}
	return NewTicker(d).C
}

// Timer replaces time.Timer.
type Timer struct {
	C       <-chan time.Time
	pending *timer
	fire    func()
}

// NewTimer replaces time.NewTimer.
func NewTimer(d time.Duration) *Timer {
	ticks := make(chan time.Time, 1)
	fire := func() { offer(ticks, Now()) }
	return &Timer{C: ticks, fire: fire, pending: after(int64(d), fire)}
}

// AfterFunc replaces time.AfterFunc.
func AfterFunc(d time.Duration, f func()) *Timer {
	fire := func() { Go(f) }
	return &Timer{fire: fire, pending: after(int64(d), fire)}
}

// Stop leaves an unread tick in the channel, unless the solution's go.mod asks for the timers of Go 1.23.
func (t *Timer) Stop() bool {
	if t.fire == nil {
		panic("time: Stop or Reset called on uninitialized Timer")
	}
	hadTick := discardTick(t.C)
	return t.pending.stop() || hadTick
}

// Reset is like that of time.Timer.
func (t *Timer) Reset(d time.Duration) bool {
	wasPending := t.Stop()
	t.pending = after(int64(d), t.fire)
	return wasPending
}

// Ticker replaces time.Ticker.
type Ticker struct {
	C       <-chan time.Time
	pending *timer
}

// NewTicker replaces time.NewTicker.
func NewTicker(d time.Duration) *Ticker {
	ticker := &Ticker{C: make(chan time.Time, 1)}
	ticker.Reset(d)
	return ticker
}

// Stop is like that of time.Ticker.
func (t *Ticker) Stop() {
	t.pending.stop()
	discardTick(t.C)
}

// Reset is like that of time.Ticker.
func (t *Ticker) Reset(d time.Duration) {
	if d <= 0 {
		panic("non-positive interval for a Ticker")
	}
	t.Stop()
	var tick func()
	tick = func() {
		offer(t.C, Now())
		t.pending = after(int64(d), tick)
	}
	t.pending = after(int64(d), tick)
}

func discardTick(ticks <-chan time.Time) (hadTick bool) {
	if Settings.GoVersion < 23 || Len(ticks) == 0 {
		return false
	}
	channelOf(ticks).buffer = nil
	return true
}
