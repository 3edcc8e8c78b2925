package driver

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"reflect"
	"slices"
	"strings"

	"raftviz/course/labgob"
	"raftviz/match"
	"raftviz/sim"
)

// body is the part of a message that the receiver reads. The other fields are for raftviz.
type body struct {
	Term int
	RPC  envelope `json:"_rpc"`
}

// envelope carries the arguments or the reply of a call, encoded with gob as in the course.
type envelope struct {
	ID     string `json:"id"`
	Method string `json:"method,omitempty"` // Empty in a reply.
	Data   []byte `json:"data"`
}

// call is a request that waits for its reply.
type call struct {
	to, method string
	request    *envelope
	reply      []byte
	done       chan struct{}
	timeout    sim.Timer
}

// call implements ClientEnd.Call. A call fails if it has no reply after two election timeouts,
// which is long enough for a reply to arrive in a later term.
// The course fails a dropped call within 27 ms, so a Raft that waits for each call recovers more slowly here.
func (n *node) call(to int, method string, args, reply any) bool {
	n.world.ExitIfEnded()
	data := encode(args)
	if to == n.me {
		n.world.Sleep(0) // The caller may be Make, or may expect its other goroutines to run first.
		decode(encode(n.dispatch(method, data)), reply)
		return true
	}
	c := &call{to: n.names[to], method: method, request: &envelope{Method: method, Data: data}, done: make(chan struct{})}
	c.timeout.Fire = func() { n.finish(c, nil) }
	o := n.message(c.to, method, args, c.request)
	o.call = c
	c.timeout.Site = sim.Here()
	n.record(o)
	n.world.Await(c.done)
	if c.reply != nil {
		decode(c.reply, reply)
	}
	return c.reply != nil
}

// register gives a call its id and its timeout. The count starts again after a restart, so the id
// includes a checksum: a reply to an earlier incarnation must not answer a different request.
func (n *node) register(c *call) {
	n.callCount++
	c.request.ID = fmt.Sprintf("%d-%x", n.callCount, crc32.ChecksumIEEE(c.request.Data))
	n.calls[c.to+c.request.ID] = c
	site := c.timeout.Site
	n.world.Schedule(&c.timeout, 2*n.timeouts.longest)
	c.timeout.Site = site
}

func (n *node) finish(c *call, reply []byte) {
	n.world.Cancel(&c.timeout)
	delete(n.calls, c.to+c.request.ID)
	c.reply = reply
	close(c.done)
}

// receive serves a request, or completes the call that waits for a reply, if there still is one.
func (n *node) receive(from string, b body) {
	rpc := b.RPC
	if rpc.Method == "" {
		if c := n.calls[from+rpc.ID]; c != nil {
			n.finish(c, rpc.Data)
		}
		return
	}
	if b.Term >= n.reported.Term && !isVoteRequest(rpc.Method) {
		n.heardLeader = n.world.Uptime()
	}
	n.spawn(func() {
		reply := n.dispatch(rpc.Method, rpc.Data)
		n.record(n.message(from, rpc.Method, reply, &envelope{ID: rpc.ID, Data: encode(reply)}))
	})
}

// dispatch runs the handler of a request, and returns its reply.
func (n *node) dispatch(method string, data []byte) any {
	handler, ok := findHandler(n.rf, method)
	if !ok {
		fail("fatal error: Call(%q): Raft has no exported method of that name that takes arguments and a reply", method)
	}
	args, reply := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	decode(data, args.Interface())
	handler.Call([]reflect.Value{args.Elem(), reply})
	return reply.Interface()
}

func (n *node) message(to, method string, value any, rpc *envelope) output {
	fields := n.reader.Body(method, value, rpc.Method == "")
	if entries, ok := fields["entries"].([]match.Entry); ok {
		fields["entries"] = toEntries(entries)
	}
	fields["_rpc"] = rpc
	order := fmt.Sprint(slices.Index(n.names, to), rpc.Method, rpc.ID, string(rpc.Data))
	return output{action: object{"send": to, "body": fields}, order: order}
}

func isVoteRequest(method string) bool { return strings.Contains(strings.ToLower(method), "vote") }

func encode(value any) []byte {
	var buffer bytes.Buffer
	if err := labgob.NewEncoder(&buffer).Encode(value); err != nil {
		panic(fmt.Sprintf("cannot send %T: %v", value, err))
	}
	return buffer.Bytes()
}

func decode(data []byte, target any) {
	if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(target); err != nil {
		panic(fmt.Sprintf("cannot receive %T: %v", target, err))
	}
}
