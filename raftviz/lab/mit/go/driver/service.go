package driver

import (
	"bytes"
	"encoding/json"
	"reflect"

	"raftviz/sim"
)

// snapshotInterval is how many entries the course's tester applies between two snapshots.
const snapshotInterval = 10

// command is a client's request. Start gets it as JSON text, which gob needs no registration for.
type command struct {
	Op       string          `json:"op"`
	Key      string          `json:"key"`
	Expected json.RawMessage `json:"expected,omitempty"`
	Value    json.RawMessage `json:"value,omitempty"`
	Client   string          `json:"client"`
	Serial   int             `json:"serial"`
}

// machine is the state of the service. Its JSON is the snapshot.
type machine struct {
	// Index is the last applied entry's index in the log. Position is its CommandIndex, which is
	// lower in a solution that hides its no-ops from the service.
	Index, Position int
	Values          map[string]json.RawMessage
	// NoOps is how many hidden no-ops follow Index. The solution may compact them too.
	NoOps int
	// Term is the term of the entry at Index. It is set in a snapshot, if the driver has to infer it.
	Term int `json:",omitempty"`
}

// service is the key-value store on top of Start and applyCh.
type service struct {
	node *node
	machine
	// compacted is the position of the last snapshot that was taken, installed or restored.
	compacted int
	// installed and installedIndex are the position and index of the last snapshot that replaced the store.
	installed, installedIndex int

	waiting  map[string]bool // The commands whose clients wait at this node.
	requests chan struct{}   // Requests for a snapshot.
	paused   chan struct{}   // Not nil while the applier waits for the driver.
	busy     *sim.Timer      // Not nil while a command takes time.
}

func newService(n *node, snapshot []byte) *service {
	s := &service{node: n, waiting: map[string]bool{}, requests: make(chan struct{}, 1)}
	s.install(snapshot)
	return s
}

func (s *service) submit(c command) {
	text, _ := json.Marshal(c)
	s.waiting[string(text)] = true // The entry may be applied before Start returns.
	if !callStart(s.node.rf, string(text)) {
		delete(s.waiting, string(text))
		s.node.record(output{action: object{"reply": c.Client, "serial": c.Serial, "outcome": "failed", "why": "not_leader"}})
	}
}

func (s *service) requestSnapshot() {
	select {
	case s.requests <- struct{}{}:
	default:
	}
}

// run is the applier. Like the course's, it does not read applyCh while it calls into the solution.
func (s *service) run(applyCh reflect.Value) {
	cases := []reflect.SelectCase{
		{Dir: reflect.SelectRecv, Chan: applyCh},
		{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(s.requests)},
		{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(s.node.world.Ended)},
	}
	for {
		chosen, value, isOpen := reflect.Select(cases)
		if !isOpen {
			return
		}
		if chosen == 1 {
			s.compact()
		} else if message := readApplyMsg(value); message.SnapshotValid {
			s.offer(message)
		} else if message.CommandValid {
			s.apply(message)
		}
	}
}

type conditionalInstaller interface {
	CondInstallSnapshot(term, index int, snapshot []byte) bool
}

func (s *service) apply(message applyMsg) {
	text, position := commandText(message.Command), message.CommandIndex
	if position == 0 && text == "" { // The placeholder at the start of the log.
		return
	}
	// With CondInstallSnapshot, a snapshot may overtake entries, and the tester skips those.
	if _, ok := s.node.rf.(conditionalInstaller); ok && position <= s.installed {
		return
	}
	s.Position = position
	s.node.record(output{action: object{}, applied: &appliedCommand{position, text}})
	var c command
	if text != "" {
		_ = json.Unmarshal([]byte(text), &c) // submit wrote it.
		if reply := s.execute(c); s.waiting[text] {
			delete(s.waiting, text)
			s.node.record(output{action: reply})
		}
	}
	// Only a node that has a snapshot takes more, so that a bug in 3D cannot fail an earlier part.
	if s.compacted > 0 && (position+1)%snapshotInterval == 0 {
		s.compact()
	}
	s.work(c.Key)
}

// execute applies a command to the store, and returns the reply to its client.
func (s *service) execute(c command) object {
	found, exists := s.Values[c.Key]
	reply := object{"reply": c.Client, "serial": c.Serial, "outcome": "ok"}
	expectsNone := c.Expected == nil || string(c.Expected) == "null"
	switch {
	case c.Op == "read":
		reply["value"] = found
	case c.Op == "delete":
		reply["value"] = found
		delete(s.Values, c.Key)
	case c.Op == "cas" && !bytes.Equal(found, c.Expected) && (exists || !expectsNone):
		reply["outcome"], reply["why"], reply["value"] = "failed", "cas_mismatch", found
	default:
		s.Values[c.Key] = c.Value
	}
	return reply
}

func (s *service) compact() {
	s.pause()
	rf, ok := s.node.rf.(interface{ Snapshot(int, []byte) })
	if ok && s.node.hasSnapshots && s.Position > s.compacted {
		s.compacted, s.NoOps = s.Position, 0
		if s.Index > s.Position {
			s.NoOps = s.node.noOpsAfter(s.Index)
		}
		if s.node.infersTerm {
			s.Term = s.node.entries[s.Index].term
		}
		data, _ := json.Marshal(s.machine)
		s.node.noteSnapshot(data)
		rf.Snapshot(s.Position, data)
	}
}

// offer handles a snapshot on applyCh.
func (s *service) offer(message applyMsg) {
	s.pause()
	rf, ok := s.node.rf.(conditionalInstaller)
	if ok && !rf.CondInstallSnapshot(message.SnapshotTerm, message.SnapshotIndex, message.Snapshot) {
		return
	}
	s.install(message.Snapshot)
	if s.Position > 0 && s.Position != message.SnapshotIndex {
		fail("wrong SnapshotIndex: %d instead of %d", message.SnapshotIndex, s.Position)
	}
}

// install replaces the store. Missing or damaged bytes leave it empty, at index 0, which raftviz
// reports if the log has been compacted.
func (s *service) install(snapshot []byte) {
	s.node.noteSnapshot(snapshot)
	s.machine = machine{}
	if json.Unmarshal(snapshot, &s.machine) != nil || s.Values == nil {
		s.machine = machine{Values: map[string]json.RawMessage{}}
	}
	s.compacted, s.installed, s.installedIndex = s.Position, s.Position, s.Index
	if s.node.hasSnapshots {
		s.node.record(output{action: object{"install": object{"index": s.Index}}, noOps: s.NoOps})
	}
}

// pause lets the driver find the applied entries in the log, before a snapshot removes them.
func (s *service) pause() {
	s.paused = make(chan struct{})
	s.node.world.Await(s.paused)
}

// resume lets the applier continue, and returns whether it was paused.
func (s *service) resume() bool {
	paused := s.paused
	if paused != nil {
		s.paused = nil
		close(paused)
	}
	return paused != nil
}
