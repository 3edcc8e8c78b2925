package driver

import (
	"reflect"
	"strings"

	"raftviz/course/labgob"
	"raftviz/course/labrpc"
	"raftviz/course/tester"
	"raftviz/match"
)

// raft is a solution's Raft. Its other methods differ between years and solutions.
type raft interface {
	GetState() (term int, isLeader bool)
}

// callStart calls Start, whose parameter may have a type of the solution's own.
func callStart(rf raft, command string) (isLeader bool) {
	results := reflect.ValueOf(rf).MethodByName("Start").Call([]reflect.Value{reflect.ValueOf(command)})
	return results[2].Bool()
}

// solution is the student's Make. It is called by reflection, because its types depend on the year.
type solution struct{ makeRaft reflect.Value }

func newSolution(makeRaft any) solution {
	s := solution{reflect.ValueOf(makeRaft)}
	if t := s.makeRaft.Type(); t.NumIn() != 4 || t.In(3).Kind() != reflect.Chan || t.NumOut() != 1 {
		fail("fatal error: Make must take peers, me, persister and applyCh, as in the course's skeleton")
	}
	return s
}

func (s solution) newApplyChannel(capacity int) reflect.Value {
	return reflect.MakeChan(reflect.ChanOf(reflect.BothDir, s.makeRaft.Type().In(3).Elem()), capacity)
}

// create calls Make.
func (s solution) create(me, size int, call match.Call, persister *tester.Persister, applyCh reflect.Value) raft {
	peers := make([]*labrpc.ClientEnd, size)
	for to := range peers {
		peers[to] = labrpc.NewClientEnd(func(method string, args, reply any) bool {
			return call(to, method, args, reply)
		})
	}
	args := []reflect.Value{reflect.ValueOf(peers), reflect.ValueOf(me), s.wrap(persister), applyCh}
	return s.makeRaft.Call(args)[0].Interface().(raft)
}

// wrap converts a persister to the type that Make takes, which may be the one in glue/.
func (s solution) wrap(persister *tester.Persister) reflect.Value {
	_, hasSnapshot := s.makeRaft.Type().Out(0).MethodByName("Snapshot")
	persister.ReadsNil = !hasSnapshot && s.makeRaft.Type().Out(0).Kind() == reflect.Pointer
	outer := reflect.New(s.makeRaft.Type().In(2).Elem())
	if wrapper, ok := outer.Interface().(interface{ RaftvizWrap(*tester.Persister) }); ok {
		wrapper.RaftvizWrap(persister)
		return outer
	}
	return reflect.ValueOf(persister)
}

// findHandler returns the method that serves calls such as "Raft.RequestVote", if there is one.
func findHandler(rf raft, method string) (reflect.Value, bool) {
	_, name, _ := strings.Cut(method, ".")
	handler := reflect.ValueOf(rf).MethodByName(name)
	return handler, handler.IsValid() && isHandler(handler.Type())
}

func isHandler(t reflect.Type) bool {
	return t.NumIn() == 2 && t.In(1).Kind() == reflect.Pointer && t.NumOut() == 0
}

// numberMessageTypes gives the types of all requests and replies their gob ids, in a fixed order.
func numberMessageTypes(rf raft) {
	value := reflect.ValueOf(rf)
	for i := range value.NumMethod() {
		if t := value.Method(i).Type(); isHandler(t) {
			labgob.Number(t.In(0))
			labgob.Number(t.In(1))
		}
	}
}

// applyMsg is what the service reads from any year's ApplyMsg.
type applyMsg struct {
	CommandValid, SnapshotValid               bool
	Command                                   any
	CommandIndex, SnapshotIndex, SnapshotTerm int
	Snapshot                                  []byte
}

func readApplyMsg(value reflect.Value) (message applyMsg) {
	target := reflect.ValueOf(&message).Elem()
	for i := range target.NumField() {
		field := value.FieldByName(target.Type().Field(i).Name)
		if field.IsValid() && field.CanConvert(target.Field(i).Type()) {
			target.Field(i).Set(field.Convert(target.Field(i).Type()))
		}
	}
	return message
}
