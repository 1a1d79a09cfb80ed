package programs

import (
	"math"
	. "time"
)

func init() { add(timers, tickers, timerPanics) }

// expired returns a timer whose tick is unread.
func expired() *Timer {
	timer := NewTimer(Millisecond)
	Sleep(Millisecond)
	return timer
}

func timers() {
	began := Now()
	timer := expired()
	say("a sleep is never short", Since(began) >= Millisecond, Until(began) < 0)
	say("an unread tick", len(timer.C), cap(timer.C), timer.Stop(), isReady(timer.C))
	timer = expired()
	say("a reset after it", timer.Reset(Hour), isReady(timer.C), timer.Stop(), timer.Stop())
	say("a tick is there on time", isReady(expired().C))
	timer.Reset(-1)
	say("a tick has its time", !(<-timer.C).Before(began), timer.Stop())
	say("the longest duration", timer.Reset(math.MaxInt64), isReady(timer.C), timer.Stop())

	calls := make(chan bool)
	timer = AfterFunc(Hour, func() { calls <- true })
	say("AfterFunc", timer.C == nil, timer.Reset(0), <-calls, timer.Stop())
	select {
	case <-After(Millisecond):
		say("the earlier timer wins")
	case <-After(Hour):
	}
}

func tickers() {
	began, ticker := Now(), NewTicker(2*Millisecond)
	for i := 0; i < 3; i++ {
		<-ticker.C
	}
	say("three ticks", Since(began) >= 6*Millisecond, cap(ticker.C))
	Sleep(5 * Millisecond)
	ticker.Reset(Hour)
	say("at most one tick is kept", isReady(ticker.C), isReady(ticker.C))
	ticker.Stop()
	say("Tick", Tick(0) == nil, isReady(Tick(Hour)))
}

func timerPanics() {
	say(panicOf(func() { NewTicker(0) }))
	say(panicOf(func() { NewTicker(Hour).Reset(0) }))
	say(panicOf(func() { new(Ticker).Reset(Hour) }), panicOf(new(Ticker).Stop))
	say(panicOf(func() { new(Timer).Stop() }))
	say(panicOf(func() { new(Timer).Reset(Hour) }))
}
