package match

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"sync"
	"testing/synctest"
	"time"
)

// Call sends an RPC, like labrpc's ClientEnd.Call.
type Call func(to int, method string, args, reply any) bool

// A Factory calls the student's Make with an empty persister and returns the *Raft. It must drain
// applyCh and pass each command's index to `applied`. Snapshots hold arbitrary bytes.
type Factory func(me, size int, call Call, applied func(index int)) any

type raft interface{ GetState() (int, bool) }

// callStart uses reflection, because some solutions give the command a type of their own.
func callStart(node raft, command any) (index, term int, isLeader bool) {
	results := reflect.ValueOf(node).MethodByName("Start").Call([]reflect.Value{reflect.ValueOf(command)})
	return integer(results[0], 0), integer(results[1], 0), results[2].Bool()
}

const (
	clusterSize = 3
	lastPeer    = clusterSize - 1
	latency     = 5 * time.Millisecond
	lossDelay   = 50 * time.Millisecond // as in labrpc, a lost call outlasts a round trip
	patience    = 10 * time.Second
)

// An exchange is an RPC that was delivered.
type exchange struct {
	method      string
	args, reply any
}

// A cluster is a throwaway cluster on a reliable network, in virtual time.
type cluster struct {
	create    Factory
	mu        sync.Mutex
	nodes     [clusterSize]raft
	applied   [clusterSize]int
	exchanges []exchange
}

func (c *cluster) join(me int) raft {
	node := c.create(me, clusterSize, c.call, func(index int) {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.applied[me] = max(c.applied[me], index)
	}).(raft)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.nodes[me] = node
	return node
}

// isolated returns an extra node that reaches no one, and so keeps campaigning.
func (c *cluster) isolated() raft {
	drop := func(int, string, any, any) bool {
		time.Sleep(lossDelay)
		return false
	}
	return c.create(lastPeer, clusterSize, drop, func(int) {}).(raft)
}

func (c *cluster) call(to int, method string, args, reply any) bool {
	var wire bytes.Buffer
	err := gob.NewEncoder(&wire).Encode(args)
	time.Sleep(latency)
	c.mu.Lock()
	node := c.nodes[to]
	c.mu.Unlock()
	if err != nil || node == nil {
		time.Sleep(lossDelay)
		return false
	}
	handler := reflect.ValueOf(node).MethodByName(handlerName(method))
	if !handler.IsValid() || handler.Type().NumIn() != 2 {
		return false
	}
	// The handler may modify its arguments, so the record gets a copy of its own.
	received, recorded := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(0))
	for _, each := range []reflect.Value{received, recorded} {
		if gob.NewDecoder(bytes.NewReader(wire.Bytes())).DecodeValue(each) != nil {
			return false
		}
	}
	result := reflect.New(handler.Type().In(1).Elem())
	handler.Call([]reflect.Value{received.Elem(), result})
	c.mu.Lock()
	c.exchanges = append(c.exchanges, exchange{method, recorded.Elem().Interface(), result.Interface()})
	c.mu.Unlock()
	wire.Reset()
	err = gob.NewEncoder(&wire).EncodeValue(result)
	time.Sleep(latency)
	return err == nil && gob.NewDecoder(&wire).Decode(reply) == nil
}

// pass lets time pass, and returns when all nodes are idle.
func pass(duration time.Duration) {
	time.Sleep(duration)
	synctest.Wait()
}

// await lets time pass until a condition holds, and returns whether it did.
func await(condition func() bool) bool {
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); {
		if pass(latency); condition() {
			return true
		}
	}
	return false
}
