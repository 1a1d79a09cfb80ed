package mit

// This file carries a solution's RPCs in place of the course's labrpc. A call copies its arguments, sends them as a
// message and parks the calling task. When the message arrives, a new task on the receiver runs the handler and sends
// the reply as a second message, whose arrival wakes the caller. If either message is lost, the call returns false.
//
// A task is a simulated goroutine, and a node is one server with the student's Raft.

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"rafttrace/lab/host"
	"rafttrace/lab/sim"
	"rafttrace/lab/standins/labgob"
)

// call is one RPC. It ends when its reply arrives, or when the simulated network loses one of its messages.
type call struct {
	caller *node
	task   *sim.Task
	// target is the name that the caller has given, such as Raft.RequestVote, and method is its last part.
	target, method string
	// site is the call stack in the solution that has made the call.
	site sim.Site
	// args is a copy, which the caller's later changes cannot reach.
	args any
	// request is the request's description for the trace.
	request *host.Message
	// reply is invalid if the call has failed.
	reply   reflect.Value
	isEnded bool
}

// handler is an RPC method of the solution, with the file and line at which it begins.
type handler struct {
	function reflect.Value
	position string
}

// The parameters of a handler such as func (rf *Raft) RequestVote(args *Args, reply *Reply), after its receiver.
const (
	argsParameter  = 1
	replyParameter = 2
)

// handlers caches the handler for each call.target.
var handlers = map[string]handler{}

func init() {
	labgob.OnReuse = func(field string) { host.Warn("reused", field, sim.Here()) }
}

// call performs an RPC for the running task, and returns whether a reply has arrived.
func (n *node) call(to int, target string, args, reply any) bool {
	sim.Yield()
	c := &call{
		caller: n,
		task:   sim.Current(),
		target: target,
		method: target[strings.LastIndex(target, ".")+1:],
		// Skip the closure that calls this method, and ClientEnd.Call.
		site: sim.Caller(2),
	}
	c.args = mustCopy(c.method, args).Interface()
	c.request = n.describeRequest(c.method, c.args)
	c.request.Source = strings.Join(c.site.Lines(), " ← ")
	n.server.Send(to, c.request, host.Parcel{
		Fail:   c.fail,
		Arrive: func(receiver host.Node) { receiver.(*node).handle(c) },
	})

	// Wait until c.end wakes this task, and then fill in the caller's reply.
	sim.Park("call")
	if !c.reply.IsValid() {
		return false
	}
	if err := host.Transfer(c.reply.Interface(), reply); err != nil {
		sim.Fail("rpc", fmt.Sprintf("%s: %v", c.method, err))
	}
	return true
}

// handle runs the handler for a request that has arrived, and sends its reply.
func (n *node) handle(c *call) {
	// The server cannot answer before the solution's Make has returned.
	if n.raft == nil {
		c.fail(n.server.Clock())
		return
	}
	h, isAccepted := n.acceptCall(c)
	if !isAccepted {
		return
	}

	// Remember the unanswered call, so that it can fail if this server crashes.
	n.handling = append(n.handling, c)
	n.server.Go(c.method, func() { n.serve(c, h) })
}

// serve is the body of the task that answers a call.
func (n *node) serve(c *call, h handler) {
	sim.Yield()

	// Run the handler on an empty reply, and watch which of its lines fills the reply in.
	reply := reflect.New(h.function.Type().In(replyParameter).Elem())
	watched := n.server.WatchReply(c.method, reply)
	// A request that arrives twice must not share memory with its duplicate.
	h.function.Call([]reflect.Value{reflect.ValueOf(n.raft), c.argsFor(h), reply})
	slot := slices.Index(n.handling, c)
	n.handling = slices.Delete(n.handling, slot, slot+1)

	// Send a copy, because the solution may still hold the reply.
	reply = mustCopy(c.method, reply.Interface())
	described := n.describeReply(c, reply)
	described.Source = watched.Source(h.position)
	n.server.Send(c.caller.server.Index, described, host.Parcel{
		Fail:   c.fail,
		Arrive: func(host.Node) { c.end(reply) },
	})
}

// acceptCall finds the method for a call. If labrpc would reject the call, it reports that at the caller's line.
func (n *node) acceptCall(c *call) (h handler, isAccepted bool) {
	h, exists := n.lookUpHandler(c)
	if !exists {
		return handler{}, false
	}

	// Since 2026, labrpc decodes the arguments into whatever type the handler takes.
	passed := reflect.TypeOf(c.args)
	taken := h.function.Type().In(argsParameter)
	if !passed.AssignableTo(taken) && sim.Settings.Project.TesterYear < 2026 {
		c.reject("arguments", c.method, fmt.Sprint(passed), fmt.Sprint(taken))
		return handler{}, false
	}
	return h, true
}

// lookUpHandler finds a handler by the call's target alone, and rejects the call if there is none.
func (n *node) lookUpHandler(c *call) (handler, bool) {
	if cached, isKnown := handlers[c.target]; isKnown {
		return cached, true
	}
	raftType := reflect.TypeOf(n.raft)
	method, exists := raftType.MethodByName(c.method)
	if !exists || !isHandler(method.Type) {
		c.reject("handler", c.method)
		return handler{}, false
	}
	if expected := dereferenceType(raftType).Name() + "." + c.method; c.target != expected {
		c.reject("service", c.target, expected)
		return handler{}, false
	}
	h := handler{function: method.Func, position: sim.Position(method.Func.Pointer())}
	handlers[c.target] = h
	return h, true
}

// reject reports a call that labrpc would refuse as a failure of the solution. kind says which part is wrong: the
// "handler", the "service" name or the "arguments".
func (c *call) reject(kind string, details ...string) {
	host.Report(host.Harm{Kind: kind, Server: c.caller.server.Index, Details: details, At: c.site.Lines()})
}

// isHandler reports whether a method takes arguments and a pointer to a reply, and returns nothing.
func isHandler(method reflect.Type) bool {
	hasArity := method.NumIn() == replyParameter+1 && method.NumOut() == 0
	return hasArity && method.In(replyParameter).Kind() == reflect.Pointer
}

// argsFor returns a copy of the arguments, in the type that the handler takes.
func (c *call) argsFor(h handler) reflect.Value {
	taken := h.function.Type().In(argsParameter)
	if reflect.TypeOf(c.args).AssignableTo(taken) {
		return mustCopy(c.method, c.args)
	}
	args := reflect.New(taken)
	if err := host.Transfer(c.args, args.Interface()); err != nil {
		sim.Fail("rpc", fmt.Sprintf("%s: %v", c.method, err))
	}
	return args.Elem()
}

// fail makes the call return false at the given time.
func (c *call) fail(at int64) { c.caller.server.At(at, func() { c.end(reflect.Value{}) }) }

// end wakes the caller. Only the first outcome counts, because a message can arrive twice.
func (c *call) end(reply reflect.Value) {
	if !c.isEnded {
		c.isEnded = true
		c.reply = reply
		c.task.Wake()
	}
}

func mustCopy(method string, value any) reflect.Value {
	copied, err := host.Copy(value)
	if err != nil {
		sim.Fail("rpc", fmt.Sprintf("%s: %v", method, err))
	}
	return copied
}
