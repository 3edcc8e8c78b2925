// Package labrpc stands in for the course's package of that name.
package labrpc

// ClientEnd is a node's connection to one peer.
type ClientEnd struct {
	call func(method string, args, reply any) bool
}

// NewClientEnd creates a connection whose calls the driver carries out.
func NewClientEnd(call func(method string, args, reply any) bool) *ClientEnd {
	return &ClientEnd{call}
}

// Call sends a request, and returns whether its reply arrived.
func (e *ClientEnd) Call(method string, args, reply any) bool { return e.call(method, args, reply) }
