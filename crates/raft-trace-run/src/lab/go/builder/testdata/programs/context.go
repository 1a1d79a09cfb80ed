package programs

import (
	"context"
	"errors"
	"time"
)

func init() { add(cancellations, deadlines, contextCallbacks, ownContexts) }

var errReason = errors.New("a reason")

func sayEnd(what string, ctx context.Context) {
	<-ctx.Done()
	say(what, ctx.Err(), context.Cause(ctx))
}

func cancellations() {
	type key struct{}
	parent, cancel := context.WithCancelCause(context.Background())
	child, cancelChild := context.WithCancel(context.WithValue(parent, key{}, 1))
	sibling, cancelSibling := context.WithCancel(parent)
	detached := context.WithoutCancel(child)
	cancelSibling()
	say("a child does not end its parent", parent, parent.Err(), context.Cause(parent), isReady(child.Done()))
	cancel(errReason)
	say("a parent ends its child at once", isReady(child.Done()), child.Value(key{}))
	cancelChild()
	sayEnd("the first cause stays", child)
	sayEnd("the sibling", sibling)
	say("WithoutCancel", detached.Err(), context.Cause(detached), detached.Done() == nil, detached.Value(key{}))
	late, cancelLate := context.WithTimeout(parent, time.Hour)
	defer cancelLate()
	sayEnd("the child of a canceled context", late)
	say(panicOf(func() { context.WithCancel(nil) }))
}

func deadlines() {
	parent, cancel := context.WithTimeoutCause(context.Background(), 2*time.Millisecond, errReason)
	defer cancel()
	child, cancelChild := context.WithTimeout(parent, time.Hour)
	defer cancelChild()
	sayEnd("the child of an expired context", child)
	own, _ := parent.Deadline()
	inherited, exists := child.Deadline()
	say("the earlier deadline counts", own.Equal(inherited), exists, time.Until(own) <= 0)

	past, cancelPast := context.WithDeadline(context.Background(), time.Now().Add(-time.Second))
	say("a deadline in the past", past.Err(), isReady(past.Done()))
	cancelPast()
	sayEnd("canceling comes too late", past)
	early, cancelEarly := context.WithDeadlineCause(context.Background(), time.Now().Add(time.Hour), errReason)
	cancelEarly()
	sayEnd("canceling comes first", early)
}

func contextCallbacks() {
	ctx, cancel := context.WithCancel(context.Background())
	calls := make(chan string)
	stopped := context.AfterFunc(ctx, func() { calls <- "stopped" })
	kept := context.AfterFunc(ctx, func() { calls <- "kept" })
	say("stopping", stopped(), stopped())
	cancel()
	say(<-calls, kept())
	context.AfterFunc(ctx, func() { calls <- "late" })
	say(<-calls, context.AfterFunc(context.TODO(), cancel)())
}

type ownContext struct {
	context.Context
	done chan struct{}
}

func (c ownContext) Done() <-chan struct{} { return c.done }

func (c ownContext) Err() error {
	if isReady(c.done) {
		return errReason
	}
	return nil
}

func ownContexts() {
	own := ownContext{context.Background(), make(chan struct{})}
	child, cancel := context.WithCancel(own)
	defer cancel()
	close(own.done)
	<-child.Done()
	say("the child of the solution's own context", child.Err())
}
