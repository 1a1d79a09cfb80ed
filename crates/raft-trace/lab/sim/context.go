package sim

import (
	"context"
	"time"
)

// Contexts are real ones, but tasks wait on our copy of their Done channel. These have not been canceled yet.
var openContexts []context.Context

// WithCancelCause replaces context.WithCancelCause.
func WithCancelCause(parent context.Context) (context.Context, context.CancelCauseFunc) {
	ctx, cancel := context.WithCancelCause(parent)
	openContexts = append(openContexts, ctx)
	closeCanceled()
	return ctx, func(cause error) {
		cancel(cause)
		closeCanceled()
	}
}

// WithCancel replaces context.WithCancel.
func WithCancel(parent context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := WithCancelCause(parent)
	return ctx, func() { cancel(nil) }
}

// WithTimeout replaces context.WithTimeout.
func WithTimeout(parent context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	return WithDeadline(parent, Now().Add(d))
}

// WithDeadline replaces context.WithDeadline.
func WithDeadline(parent context.Context, deadline time.Time) (context.Context, context.CancelFunc) {
	ctx, cancel := WithCancelCause(parent)
	expiry := after(int64(Until(deadline)), func() { cancel(context.DeadlineExceeded) })
	return deadlineContext{ctx, deadline}, func() {
		expiry.stop()
		cancel(nil)
	}
}

func closeCanceled() {
	open := openContexts[:0]
	for _, ctx := range openContexts {
		if ctx.Err() == nil {
			open = append(open, ctx)
		} else {
			channelOf(ctx.Done()).close()
		}
	}
	openContexts = open
}

type deadlineContext struct {
	context.Context
	deadline time.Time
}

func (c deadlineContext) Deadline() (time.Time, bool) { return c.deadline, true }

func (c deadlineContext) Err() error {
	if context.Cause(c.Context) == context.DeadlineExceeded {
		return context.DeadlineExceeded
	}
	return c.Context.Err()
}
