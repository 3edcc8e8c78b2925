// Package driver runs an unchanged solution of the MIT Raft lab as a node of the wire protocol.
//
// The solution runs in a synctest bubble, whose Wait tells when it has finished reacting to an input.
package driver

import (
	"bufio"
	"encoding/json"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"testing"
	"testing/synctest"
	"time"

	"raftviz/sim"
	nodetime "raftviz/std/time"
)

const (
	// hangLimit is how long virtual time may stand still. It is below raftviz's own limit for an answer.
	hangLimit = 3 * time.Second
	// collectAfter is the amount of garbage that is collected between two inputs.
	collectAfter = 16 << 20
	// memoryLimit makes the collector run during an input after all.
	memoryLimit = 512 << 20
)

type object = map[string]any

// Main runs the command `probe`, or `node PROBE_FILE`, for the solution's Make.
func Main(makeRaft any, constants map[string]any, keepsStaleTicks bool) {
	// Other threads and the collector would change the order in which goroutines run.
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(memoryLimit)
	nodetime.KeepsStaleTicks = keepsStaleTicks
	prepareOutput()
	solution := newSolution(makeRaft)
	switch args := os.Args[1:]; {
	case len(args) == 1 && args[0] == "probe":
		time.AfterFunc(3*hangLimit, func() { fail("the probe did not finish") })
		inBubble(func() { probe(solution, constants) })
	case len(args) == 2 && args[0] == "node":
		serve(newServer(solution, args[1]))
	default:
		fail("usage: probe | node PROBE_FILE")
	}
}

// inBubble runs a function in a synctest bubble, which needs a testing.T, and then exits.
func inBubble(run func()) {
	test := testing.InternalTest{Name: "node", F: func(t *testing.T) {
		synctest.Test(t, func(*testing.T) {
			run()
			os.Exit(0)
		})
	}}
	matchAll := func(_, _ string) (bool, error) { return true, nil }
	testing.Main(matchAll, []testing.InternalTest{test}, nil, nil)
}

// serve answers each line of standard input. It stays outside the bubble to watch the real time.
func serve(s *server) {
	inputs, answers := make(chan input), make(chan object)
	go inBubble(func() {
		for in := range inputs {
			answers <- s.handle(in)
		}
	})
	decoder := json.NewDecoder(bufio.NewReader(os.Stdin))
	var collected uint64
	for {
		var in input
		if decoder.Decode(&in) != nil {
			return
		}
		inputs <- in
		answer, ok := await(answers)
		if !ok {
			emit(object{"unchecked": describeHang()})
			return // Nothing else stops the goroutine.
		}
		emit(answer)
		if total := allocatedBytes(); total > collected+collectAfter {
			runtime.GC()
			collected = total
		}
	}
}

// await waits for an answer, until virtual time has stood still for hangLimit. It counts short
// waits, so that a process that was suspended does not look as if it hung.
func await(answers <-chan object) (object, bool) {
	const waits = 10
	for stalled := 0; stalled < waits; stalled++ {
		steps := sim.Steps.Load()
		select {
		case answer := <-answers:
			return answer, true
		case <-time.After(hangLimit / waits):
		}
		if sim.Steps.Load() != steps { // The solution is only slow, as when it polls on a busy machine.
			stalled = 0
		}
	}
	return nil, false
}

func allocatedBytes() uint64 {
	sample := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}
