package sim

// This file simulates Go's channels. The builder rewrites every channel operation of a solution into a call to it, and
// each send or receive runs as a select with one case.
//
// Only one task (a simulated goroutine) runs at a time, so nothing here needs a lock. If a case can proceed, Select
// performs it at once. Otherwise, it adds all cases to their channels' waiting lists and parks the task. The task that
// later brings the matching operation, the partner, moves the value for both sides and wakes the parked one.

import (
	"reflect"
	"slices"
	"unsafe"
)

// channel holds a channel's contents. The real channel only provides an identity and a capacity.
type channel struct {
	capacity int
	buffer   []any
	isClosed bool
	waiting  []*Operation
	// If isWatched is set, each value is wrapped in a Sent.
	isWatched bool
	// alarm is set for the channel of a timer or a ticker.
	alarm *alarm
}

// Operation is a send or a receive, alone or as a case of a select.
type Operation struct {
	channel *channel
	isSend  bool
	value   any
	// OK is false if the channel was closed.
	OK bool
	// selected is set once the operation is parked.
	selected *selection
}

// selection is a parked select.
type selection struct {
	task       *Task
	operations []*Operation
	chosen     *Operation
}

// Sent is a value from a watched channel, together with its sender.
type Sent struct {
	Value any
	Task  *Task
	Site  Site
}

// runtimeError is a runtime.Error, like the value with which a real channel panics.
type runtimeError string

func (e runtimeError) Error() string { return string(e) }
func (e runtimeError) RuntimeError() {}

var channels = map[unsafe.Pointer]*channel{}

// channelOf returns the simulated state of a real channel, and creates it on first use. It returns nil for a nil
// channel.
func channelOf(real any) *channel {
	value := reflect.ValueOf(real)
	if value.IsNil() {
		return nil
	}
	known := channels[value.UnsafePointer()]
	if known == nil {
		known = &channel{capacity: value.Cap()}
		channels[value.UnsafePointer()] = known
	}
	return known
}

// Select replaces the select statement. It returns the position of the case that was chosen, or -1 for the default.
func Select(hasDefault bool, operations ...*Operation) int {
	Yield()
	var possible []int
	for position, operation := range operations {
		if c := operation.channel; c != nil {
			c.alarm.ringIfDue()
		}
		if operation.isPossible() {
			possible = append(possible, position)
		}
	}

	if len(possible) > 0 {
		position := possible[current.server.schedule.Intn(len(possible))]
		operations[position].perform()
		return position
	}
	if hasDefault {
		return -1
	}
	return awaitPartner(operations)
}

// awaitPartner parks the task until one of the operations has been completed, and returns that operation's position.
func awaitPartner(operations []*Operation) int {
	parked := &selection{task: current, operations: operations}
	for _, operation := range operations {
		operation.selected = parked
		if operation.channel != nil {
			operation.channel.waiting = append(operation.channel.waiting, operation)
		}
	}

	Park(waitName(operations))
	if parked.chosen.isSend && !parked.chosen.OK {
		panic(runtimeError("send on closed channel"))
	}
	return slices.Index(operations, parked.chosen)
}

func waitName(operations []*Operation) string {
	switch {
	case len(operations) != 1:
		return "select"
	case operations[0].isSend:
		return "send"
	default:
		return "receive"
	}
}

func (o *Operation) isPossible() bool {
	c := o.channel
	switch {
	case c == nil:
		return false
	case c.isClosed || o.partner() != nil:
		return true
	case o.isSend:
		return len(c.buffer) < c.capacity
	default:
		return len(c.buffer) > 0
	}
}

// partner returns the oldest parked operation in the other direction.
func (o *Operation) partner() *Operation {
	for _, other := range o.channel.waiting {
		if other.isSend != o.isSend && !other.selected.task.server.isDown {
			return other
		}
	}
	return nil
}

// perform carries out an operation for which isPossible is true.
func (o *Operation) perform() {
	if o.isSend {
		o.performSend()
	} else {
		o.performReceive()
	}
}

func (o *Operation) performSend() {
	c := o.channel
	if c.isClosed {
		panic(runtimeError("send on closed channel"))
	}
	o.OK = true
	if receiver := o.partner(); receiver != nil {
		receiver.value = o.value
		receiver.complete(true)
	} else {
		c.buffer = append(c.buffer, o.value)
	}
}

func (o *Operation) performReceive() {
	c := o.channel
	if sender := o.partner(); sender != nil {
		// The parked sender's value lines up behind those in the buffer.
		c.buffer = append(c.buffer, sender.value)
		sender.complete(true)
	}
	if len(c.buffer) == 0 {
		// The channel is closed and empty.
		return
	}
	o.value = c.buffer[0]
	c.buffer = c.buffer[1:]
	o.OK = true
}

// complete ends the select to which a parked operation belongs.
func (o *Operation) complete(ok bool) {
	o.OK = ok
	o.selected.chosen = o
	for _, sibling := range o.selected.operations {
		if c := sibling.channel; c != nil {
			slot := slices.Index(c.waiting, sibling)
			c.waiting = slices.Delete(c.waiting, slot, slot+1)
		}
	}
	o.selected.task.Wake()
}

func (c *channel) close() {
	c.isClosed = true
	// complete removes the operation from c.waiting.
	for len(c.waiting) > 0 {
		c.waiting[0].complete(false)
	}
}

// trySend sends a value if that is possible without waiting.
func trySend(real, value any) {
	if send := (Operation{channel: channelOf(real), isSend: true, value: value}); send.isPossible() {
		send.perform()
	}
}

func newSend(real, value any) *Operation {
	c := channelOf(real)
	if c != nil && c.isWatched {
		value = Sent{Value: value, Task: current, Site: Caller(0)}
	}
	return &Operation{channel: c, isSend: true, value: value}
}

// Send replaces the send statement. It takes the value in a second call, where Go converts it to the element type.
func Send[T any](c chan<- T) func(T) {
	return func(value T) { Select(false, newSend(c, value)) }
}

// SendCase is a send in a select.
func SendCase[T any](c chan<- T) func(T) *Operation {
	return func(value T) *Operation { return newSend(c, value) }
}

// Receiving is a receive in a select.
type Receiving[T any] struct{ *Operation }

// ReceiveCase prepares a receive for Select.
func ReceiveCase[T any](c <-chan T) Receiving[T] {
	return Receiving[T]{&Operation{channel: channelOf(c)}}
}

func (r Receiving[T]) Value() T {
	received := r.value
	if sent, isWrapped := received.(Sent); isWrapped {
		received = sent.Value
	}
	value, _ := received.(T)
	return value
}

// Receive replaces the receive operator.
func Receive[T any](c <-chan T) T {
	value, _ := ReceiveOK(c)
	return value
}

// ReceiveOK replaces the receive operator with two results.
func ReceiveOK[T any](c <-chan T) (T, bool) {
	receiving := ReceiveCase(c)
	Select(false, receiving.Operation)
	return receiving.Value(), receiving.OK
}

// ChannelRange replaces a range over a channel.
type ChannelRange[T any] struct{ channel <-chan T }

// RangeChannel begins a loop over a channel. It also returns a zero value, which declares the variable that Next fills
// in.
func RangeChannel[T any](c <-chan T) (loop ChannelRange[T], value T) {
	return ChannelRange[T]{c}, value
}

func (r ChannelRange[T]) Next(value *T) bool {
	received, ok := ReceiveOK(r.channel)
	if ok {
		*value = received
	}
	return ok
}

// Len replaces len for channels, and for type parameters that can be channels.
func Len(real any) int {
	if value := reflect.Indirect(reflect.ValueOf(real)); value.Kind() != reflect.Chan {
		return value.Len()
	}
	if c := channelOf(real); c != nil {
		c.alarm.ringIfDue()
		// Since Go 1.23, a timer's channel has capacity 0 and looks empty even while it holds a tick.
		return min(len(c.buffer), reflect.ValueOf(real).Cap())
	}
	return 0
}

func Close(real any) {
	c := channelOf(real)
	if c == nil {
		panic(runtimeError("close of nil channel"))
	}
	if c.isClosed {
		panic(runtimeError("close of closed channel"))
	}
	c.close()
}

// Watch returns a function that receives from the channel and tells who has sent the value.
func Watch(real any) func() (Sent, bool) {
	c := channelOf(real)
	c.isWatched = true
	return func() (Sent, bool) {
		receive := &Operation{channel: c}
		Select(false, receive)
		sent, ok := receive.value.(Sent)
		return sent, ok
	}
}
