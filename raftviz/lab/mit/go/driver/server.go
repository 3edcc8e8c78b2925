package driver

import (
	"encoding/json"
	"hash/fnv"
	"os"
	"slices"
	"time"

	"raftviz/course/tester"
	"raftviz/match"
)

// input is any input of the wire protocol.
type input struct {
	In, Node, Name, From, Client string
	Nodes                        []string
	Seed                         int64
	Serial                       int
	Elapsed                      float64
	Disk                         struct{ Extra tester.Disk }
	Command                      command
	Body                         body
}

// server answers the inputs of one process, which serves many incarnations in turn.
type server struct {
	solution     solution
	reader       *match.Reader
	hasSnapshots bool
	// readsSnapshots is false if the probe did not get far enough to see a compacted log.
	readsSnapshots bool
	// infersTerm is true if the probe found the snapshot's index, but not its term.
	infersTerm bool
	timeouts   *timeouts // Nil until they are measured.
	node       *node
}

// unchecked is the panic that ends a run as "cannot be checked", with the reason.
type unchecked string

func newServer(s solution, probeFile string) *server {
	var result probeResult
	data, err := os.ReadFile(probeFile)
	if err == nil {
		err = json.Unmarshal(data, &result)
	}
	if err != nil {
		fail("%v", err)
	}
	return &server{
		solution:       s,
		reader:         match.NewReader(result.Match.Plan),
		hasSnapshots:   result.Implemented.Snapshot,
		readsSnapshots: result.Match.Plan.Compacts,
		infersTerm:     result.Match.Plan.Compacts && result.Match.Plan.SnapshotTerm == "",
	}
}

func (s *server) handle(in input) (answer object) {
	defer func() {
		switch reason := recover().(type) {
		case nil:
		case unchecked:
			answer = object{"unchecked": reason}
		default:
			panic(reason)
		}
	}()
	if in.In == "start" {
		return s.start(in)
	}
	if in.In == "stacks" { // Not part of the wire protocol. No time passes.
		return object{"stacks": describeWaits()}
	}
	n := s.node
	hasRun := in.Elapsed > 0 && n.advance(time.Duration(in.Elapsed*float64(time.Millisecond)), nil)
	if hasRun && in.In != "clock" && n.hasNews() {
		answer = n.answer()
		answer["clock"].(object)["again"] = true
		return answer
	}
	switch in.In {
	case "message":
		n.receive(in.From, in.Body)
	case "request":
		in.Command.Client, in.Command.Serial = in.Client, in.Serial
		n.spawn(func() { n.service.submit(in.Command) })
	case "snapshot":
		for n.service.hurry() { // The service would otherwise choose at random what to do next.
			n.settle()
		}
		n.service.requestSnapshot()
	case "timer":
		n.runUntilTimer(in.Name)
	}
	n.settle()
	return n.answer()
}

func (s *server) start(in input) object {
	if s.node != nil {
		s.node.crash()
	}
	if s.timeouts == nil {
		s.measureTimeouts()
	}
	// A restart has the same seed, but should not repeat the timeouts of the previous incarnation.
	hash := fnv.New32a()
	hash.Write(in.Disk.Extra.State)
	mute(false)
	printWarnings()
	n := s.startNode(in.Nodes, slices.Index(in.Nodes, in.Node), in.Seed<<32|int64(hash.Sum32()), in.Disk.Extra)
	answer := n.answer()
	answer["snapshots"] = s.hasSnapshots
	if s.timeouts.areMeasured {
		answer["clock"].(object)["election"] = []int64{s.timeouts.shortest.Milliseconds(), s.timeouts.longest.Milliseconds() + 1}
	}
	return answer
}
