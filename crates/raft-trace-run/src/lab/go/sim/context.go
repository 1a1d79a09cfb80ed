package sim

// This file replaces the functions of package context, so that deadlines use virtual time and Done is a simulated
// channel. Each context has a list of callbacks that run when it ends. A child ends with its parent through one.

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// cancelContext replaces the contexts that can end. The real ones use real timers, locks and goroutines.
type cancelContext struct {
	// Context is the parent.
	context.Context
	done       chan struct{}
	err, cause error
	deadline   *time.Time
	// callbacks run when the context ends, oldest first. They are pointers so that one can be found and removed.
	callbacks []*func()
}

// cancelContextKey makes Value return the nearest cancelContext.
type cancelContextKey struct{}

func WithCancel(parent context.Context) (context.Context, context.CancelFunc) {
	c := newCancelContext(parent)
	return c, func() { c.cancel(context.Canceled, nil) }
}

func WithCancelCause(parent context.Context) (context.Context, context.CancelCauseFunc) {
	c := newCancelContext(parent)
	return c, func(cause error) { c.cancel(context.Canceled, cause) }
}

func WithTimeout(parent context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	return WithDeadlineCause(parent, Now().Add(d), nil)
}

func WithTimeoutCause(parent context.Context, d time.Duration, cause error) (context.Context, context.CancelFunc) {
	return WithDeadlineCause(parent, Now().Add(d), cause)
}

func WithDeadline(parent context.Context, deadline time.Time) (context.Context, context.CancelFunc) {
	return WithDeadlineCause(parent, deadline, nil)
}

func WithDeadlineCause(parent context.Context, deadline time.Time, cause error) (context.Context, context.CancelFunc) {
	c := newCancelContext(parent)
	// If the parent's deadline is earlier, the child ends with the parent and needs no timer.
	if inherited, exists := parent.Deadline(); !exists || !inherited.Before(deadline) {
		c.expireAt(deadline, cause)
	}
	return c, func() { c.cancel(context.Canceled, nil) }
}

func (c *cancelContext) expireAt(deadline time.Time, cause error) {
	c.deadline = &deadline
	expire := func() { c.cancel(context.DeadlineExceeded, cause) }
	left := Until(deadline)
	if left <= 0 {
		expire()
		return
	}
	expiry := startTimer(int64(left), expire)
	whenDone(c, func() { expiry.stop() })
}

func Cause(ctx context.Context) error {
	if c, exists := ctx.Value(cancelContextKey{}).(*cancelContext); exists && ctx.Err() != nil && c.cause != nil {
		return c.cause
	}
	return ctx.Err()
}

// AfterContext replaces context.AfterFunc.
func AfterContext(ctx context.Context, f func()) (stop func() bool) {
	return whenDone(ctx, func() { Go(f) })
}

func newCancelContext(parent context.Context) *cancelContext {
	if parent == nil {
		panic("cannot create context from nil parent")
	}
	c := &cancelContext{Context: parent, done: make(chan struct{})}
	// The child ends with its parent. If it ends first, the parent forgets it.
	detach := whenDone(parent, func() { c.cancel(parent.Err(), Cause(parent)) })
	whenDone(c, func() { detach() })
	return c
}

// whenDone calls f once, when the context ends. f must not block. stop reports whether it has prevented the call.
func whenDone(ctx context.Context, f func()) (stop func() bool) {
	isPending := true
	callback := func() {
		if isPending {
			isPending = false
			f()
		}
	}
	forget := subscribe(ctx, callback)
	return func() bool {
		wasPending := isPending
		isPending = false
		if wasPending {
			forget()
		}
		return wasPending
	}
}

// subscribe arranges for a callback to run when the context ends. forget frees what was set up for that, but the
// callback can still run afterwards.
func subscribe(ctx context.Context, callback func()) (forget func()) {
	c, isOurs := ctx.Value(cancelContextKey{}).(*cancelContext)
	switch {
	case ctx.Done() == nil:
		// This context never ends.
		return func() {}
	case ctx.Err() != nil:
		callback()
		return func() {}
	case isOurs && c.Done() == ctx.Done():
		return c.addCallback(callback)
	default:
		// The solution has its own kind of context, so only the channel shows when it ends.
		return watchDoneChannel(ctx, callback)
	}
}

func (c *cancelContext) addCallback(callback func()) (forget func()) {
	c.callbacks = append(c.callbacks, &callback)
	return func() {
		c.callbacks = slices.DeleteFunc(c.callbacks, func(other *func()) bool { return other == &callback })
	}
}

func watchDoneChannel(ctx context.Context, callback func()) (forget func()) {
	stopped := make(chan struct{})
	Go(func() {
		Select(false, ReceiveCase(ctx.Done()).Operation, ReceiveCase(stopped).Operation)
		callback()
	})
	return func() { Close(stopped) }
}

func (c *cancelContext) cancel(err, cause error) {
	if c.err != nil {
		return
	}
	if cause == nil {
		cause = err
	}
	c.err = err
	c.cause = cause

	// The solution waits on the simulated channel, but a library sees only the real one.
	Close(c.done)
	close(c.done)

	callbacks := c.callbacks
	c.callbacks = nil
	for _, callback := range callbacks {
		(*callback)()
	}
}

func (c *cancelContext) Done() <-chan struct{} { return c.done }
func (c *cancelContext) Err() error            { return c.err }

func (c *cancelContext) Deadline() (time.Time, bool) {
	if c.deadline == nil {
		return c.Context.Deadline()
	}
	return *c.deadline, true
}

func (c *cancelContext) Value(key any) any {
	if key == (cancelContextKey{}) {
		return c
	}
	return c.Context.Value(key)
}

func (c *cancelContext) String() string {
	if c.deadline == nil {
		return fmt.Sprint(c.Context, ".WithCancel")
	}
	return fmt.Sprintf("%v.WithDeadline(%v [%v])", c.Context, *c.deadline, Until(*c.deadline))
}
