package mit

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"rafttrace/lab/host"
	"rafttrace/lab/sim"
)

// call is one RPC. It ends when its reply arrives, or when the command says that a message was lost.
type call struct {
	caller  *node
	task    *sim.Task
	method  string
	args    any
	request *host.Message
	// reply is invalid if the call has failed.
	reply   reflect.Value
	isEnded bool
}

type handler struct {
	function reflect.Value
	position string
}

var handlers = map[string]handler{}

func (n *node) call(to int, method string, args, reply any) bool {
	sim.Yield()
	c := &call{caller: n, task: sim.Current(), method: method[strings.LastIndex(method, ".")+1:]}
	c.args = mustCopy(c.method, args).Interface()
	c.request = n.describeRequest(c.method, c.args)
	c.request.Source = strings.Join(sim.Caller(2).Lines(), " ← ")
	n.server.Send(to, c.request, host.Parcel{Fail: c.fail, Arrive: func(receiver host.Node) { receiver.(*node).handle(c) }})
	sim.Park("call")
	if !c.reply.IsValid() {
		return false
	}
	if err := host.Transfer(c.reply.Interface(), reply); err != nil {
		sim.Fail("rpc", fmt.Sprintf("%s: %v", c.method, err))
	}
	return true
}

func (n *node) handle(c *call) {
	if n.raft == nil {
		c.fail(n.server.Clock())
		return
	}
	n.handling = append(n.handling, c)
	n.server.Go(c.method, func() {
		sim.Yield()
		found := n.handler(c.method)
		reply := reflect.New(found.function.Type().In(2).Elem())
		watched := host.WatchReply(c.method, reply)
		// A request that arrives twice must not share memory with its twin.
		found.function.Call([]reflect.Value{reflect.ValueOf(n.raft), mustCopy(c.method, c.args), reply})
		slot := slices.Index(n.handling, c)
		n.handling = slices.Delete(n.handling, slot, slot+1)
		reply = mustCopy(c.method, reply.Interface())
		described := n.describeReply(c, reply)
		described.Source = watched.Source(found.position)
		n.server.Send(c.caller.server.Index, described, host.Parcel{Fail: c.fail, Arrive: func(host.Node) { c.end(reply) }})
	})
}

func (n *node) handler(name string) handler {
	if _, isKnown := handlers[name]; !isKnown {
		method, exists := reflect.TypeOf(n.raft).MethodByName(name)
		if !exists || method.Type.NumIn() != 3 || method.Type.NumOut() != 0 || method.Type.In(2).Kind() != reflect.Pointer {
			sim.Fail("handler", name)
		}
		handlers[name] = handler{method.Func, sim.Position(method.Func.Pointer())}
	}
	return handlers[name]
}

func (c *call) fail(at int64) { c.caller.server.At(at, func() { c.end(reflect.Value{}) }) }

func (c *call) end(reply reflect.Value) {
	if !c.isEnded {
		c.isEnded, c.reply = true, reply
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
