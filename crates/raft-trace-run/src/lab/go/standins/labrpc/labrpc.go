// Package labrpc stands in for the course's RPC package. A Raft only ever calls one of its methods.
package labrpc

// ClientEnd is a connection to one server.
type ClientEnd struct {
	call func(method string, args, reply any) bool
}

// NewEnd is used by the adapter.
func NewEnd(call func(method string, args, reply any) bool) *ClientEnd { return &ClientEnd{call} }

// Call returns false if the request or the reply is lost.
func (e *ClientEnd) Call(method string, args, reply any) bool { return e.call(method, args, reply) }
