// A lab node that runs etcd's Raft library (go.etcd.io/etcd/raft 3.4).
//
// The library draws its election timeouts from a generator that cannot be seeded, so only a leader
// is ticked. Other nodes call Campaign when the lab's election timer fires. Reads use ReadIndex.
// The -prevote flag turns on PreVote and CheckQuorum.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"log"
	"math"
	"os"
	"reflect"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

// These are the defaults of the etcd server.
const (
	tickMs        = 100
	electionTicks = 10
	electionMs    = electionTicks * tickMs
)

var preVote = flag.Bool("prevote", false, "turn on PreVote and CheckQuorum")

var roles = map[raft.StateType]string{
	raft.StateFollower:     "follower",
	raft.StatePreCandidate: "precandidate",
	raft.StateCandidate:    "candidate",
	raft.StateLeader:       "leader",
}

type object = map[string]any

type input struct {
	In      string
	Node    string
	Nodes   []string
	Disk    *disk
	Body    struct{ Protobuf []byte }
	Name    string
	Client  string
	Serial  int
	Command json.RawMessage
}

type disk struct {
	Term     uint64
	VotedFor string
	Log      []entry
	Extra    struct{ Commit uint64 }
}

type entry struct {
	Term    uint64           `json:"term"`
	Command *json.RawMessage `json:"command"`
}

type command struct {
	Op, Key         string
	Value, Expected any
}

// write is a client's request that the leader appended in the given term.
type write struct {
	request input
	term    uint64
}

// storage fixes the membership, so that the log needs no configuration entries.
type storage struct {
	*raft.MemoryStorage
	voters []uint64
}

func (s storage) InitialState() (raftpb.HardState, raftpb.ConfState, error) {
	hardState, _, err := s.MemoryStorage.InitialState()
	return hardState, raftpb.ConfState{Voters: s.voters}, err
}

type node struct {
	names   []string // The node with ID i is names[i-1].
	storage storage
	raft    *raft.RawNode
	values  map[string]any
	writes  map[uint64][]write // by log index
	reads   map[string]input   // by ReadIndex context
	actions []object
	logFrom uint64 // the first index that the current input changed, or 0
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func (n *node) id(name string) uint64 {
	for i, each := range n.names {
		if each == name {
			return uint64(i + 1)
		}
	}
	return raft.None
}

func (n *node) name(id uint64) any {
	if id == raft.None {
		return nil
	}
	return n.names[id-1]
}

func (n *node) do(action object) {
	n.actions = append(n.actions, action)
}

func (n *node) setTimer(name string, shortest, longest int) {
	n.do(object{"timer": name, "ms": []int{shortest, longest}})
}

func (n *node) reply(request input, fields object) {
	fields["reply"], fields["serial"] = request.Client, request.Serial
	n.do(fields)
}

func (n *node) isLeader() bool {
	return n.raft.BasicStatus().RaftState == raft.StateLeader
}

// electionElapsed reads the library's election clock, which has no accessor.
func (n *node) electionElapsed() int64 {
	return reflect.ValueOf(n.raft).Elem().FieldByName("raft").Elem().FieldByName("electionElapsed").Int()
}

func toWire(entries ...raftpb.Entry) []entry {
	converted := make([]entry, len(entries))
	for i, each := range entries {
		converted[i].Term = each.Term
		if data := json.RawMessage(each.Data); len(data) > 0 {
			converted[i].Command = &data
		}
	}
	return converted
}

func newNode(start input) *node {
	n := &node{
		names:   start.Nodes,
		storage: storage{MemoryStorage: raft.NewMemoryStorage()},
		values:  map[string]any{},
		writes:  map[uint64][]write{},
		reads:   map[string]input{},
		logFrom: 1,
	}
	for _, name := range n.names {
		n.storage.voters = append(n.storage.voters, n.id(name))
	}
	if start.Disk != nil {
		n.restore(*start.Disk)
	}
	var err error
	n.raft, err = raft.NewRawNode(&raft.Config{
		ID:              n.id(start.Node),
		ElectionTick:    electionTicks,
		HeartbeatTick:   1,
		Storage:         n.storage,
		MaxSizePerMsg:   1 << 16,
		MaxInflightMsgs: 256,
		PreVote:         *preVote,
		CheckQuorum:     *preVote,
		Logger:          &raft.DefaultLogger{Logger: log.New(os.Stdout, "", 0)},
	})
	must(err)
	return n
}

func (n *node) restore(saved disk) {
	hardState := raftpb.HardState{Term: saved.Term, Vote: n.id(saved.VotedFor), Commit: saved.Extra.Commit}
	must(n.storage.SetHardState(hardState))
	for i, each := range saved.Log {
		restored := raftpb.Entry{Index: uint64(i + 1), Term: each.Term}
		if each.Command != nil {
			restored.Data = *each.Command
		}
		must(n.storage.Append([]raftpb.Entry{restored}))
	}
}

// handle passes one input to the library and returns the answer.
func (n *node) handle(in input) object {
	n.actions = []object{}
	wasLeader := n.isLeader()
	switch in.In {
	case "message":
		var message raftpb.Message
		must(message.Unmarshal(in.Body.Protobuf))
		must(n.raft.Step(message))
	case "timer":
		n.onTimer(in.Name)
	case "request":
		n.onRequest(in)
	}
	for n.raft.HasReady() {
		n.process(n.raft.Ready())
	}
	n.updateTimers(wasLeader, in.Name)
	return object{"do": n.actions, "state": n.report()}
}

func (n *node) onTimer(name string) {
	switch name {
	case "election":
		must(n.raft.Campaign())
	case "heartbeat":
		n.raft.Tick()
	case "lease":
		// CheckQuorum ignores vote requests for the shortest election timeout after a heartbeat.
		for n.electionElapsed() < electionTicks {
			n.raft.TickQuiesced()
		}
	}
}

func (n *node) onRequest(request input) {
	status := n.raft.BasicStatus()
	if status.RaftState != raft.StateLeader {
		// Forwarding is unsafe here, because the network could duplicate the proposal.
		n.reply(request, object{"outcome": "failed", "why": "not_leader", "hint": n.name(status.Lead)})
		return
	}
	if parse(request.Command).Op == "read" {
		context := fmt.Sprint(request.Client, "/", request.Serial)
		n.reads[context] = request
		n.raft.ReadIndex([]byte(context))
		return
	}
	last, err := n.storage.LastIndex()
	must(err)
	n.writes[last+1] = append(n.writes[last+1], write{request, status.Term})
	must(n.raft.Propose(request.Command))
}

// updateTimers mirrors the library's clocks. fired names the timer that caused this input, if any.
func (n *node) updateTimers(wasLeader bool, fired string) {
	if n.isLeader() {
		if !wasLeader {
			n.do(object{"cancel": "election"})
			n.do(object{"cancel": "lease"})
		}
		if !wasLeader || fired == "heartbeat" {
			n.setTimer("heartbeat", tickMs, tickMs)
		}
		return
	}
	if wasLeader {
		n.do(object{"cancel": "heartbeat"})
	}
	wasReset := n.electionElapsed() == 0
	if wasReset || fired == "election" {
		n.setTimer("election", electionMs, 2*electionMs)
	}
	if wasReset {
		// Move the clock off zero, so that the next reset is visible.
		n.raft.TickQuiesced()
		if *preVote {
			n.setTimer("lease", electionMs, electionMs)
		}
	}
}

// process handles a Ready in the order that the library documents: save, send, apply.
func (n *node) process(ready raft.Ready) {
	if ready.MustSync {
		n.save(ready.Entries)
	}
	for _, message := range ready.Messages {
		encoded, err := message.Marshal()
		must(err)
		body := object{"type": message.Type.String(), "term": message.Term, "protobuf": encoded}
		n.do(object{"send": n.name(message.To), "body": body})
	}
	for _, committed := range ready.CommittedEntries {
		n.apply(committed)
	}
	// A leader's read index is never ahead of the entries applied above.
	for _, read := range ready.ReadStates {
		request := n.reads[string(read.RequestCtx)]
		delete(n.reads, string(read.RequestCtx))
		n.reply(request, n.execute(parse(request.Command)))
	}
	n.raft.Advance(ready)
}

func (n *node) save(entries []raftpb.Entry) {
	status := n.raft.BasicStatus()
	saved := object{"term": status.Term, "votedFor": n.name(status.Vote), "extra": object{"commit": status.Commit}}
	if len(entries) > 0 {
		must(n.storage.Append(entries))
		first := entries[0].Index
		saved["logFrom"], saved["log"] = first, toWire(entries...)
		if n.logFrom == 0 || first < n.logFrom {
			n.logFrom = first
		}
	}
	n.do(object{"save": saved})
}

func (n *node) apply(committed raftpb.Entry) {
	n.do(object{"apply": committed.Index, "entry": toWire(committed)[0]})
	var result object
	if len(committed.Data) > 0 {
		result = n.execute(parse(committed.Data))
	}
	for _, waiting := range n.writes[committed.Index] {
		if waiting.term == committed.Term {
			n.reply(waiting.request, result)
		} else {
			n.reply(waiting.request, object{"outcome": "failed", "why": "not_leader"})
		}
	}
	delete(n.writes, committed.Index)
}

func parse(data []byte) (parsed command) {
	must(json.Unmarshal(data, &parsed))
	return parsed
}

// execute runs a command on the key-value store and returns the fields of the reply.
func (n *node) execute(c command) object {
	found := n.values[c.Key]
	switch {
	case c.Op == "read":
		return object{"outcome": "ok", "value": found}
	case c.Op == "delete":
		delete(n.values, c.Key)
		return object{"outcome": "ok", "value": found}
	case c.Op == "cas" && !reflect.DeepEqual(found, c.Expected):
		return object{"outcome": "failed", "why": "cas_mismatch", "value": found}
	}
	n.values[c.Key] = c.Value
	return object{"outcome": "ok"}
}

func (n *node) report() object {
	status := n.raft.Status()
	state := object{
		"role":        roles[status.RaftState],
		"term":        status.Term,
		"votedFor":    n.name(status.Vote),
		"leader":      n.name(status.Lead),
		"commitIndex": status.Commit,
	}
	if status.RaftState == raft.StateLeader {
		match, next := object{}, object{}
		for id, progress := range status.Progress {
			match[n.names[id-1]], next[n.names[id-1]] = progress.Match, progress.Next
		}
		state["matchIndex"], state["nextIndex"] = match, next
	}
	if n.logFrom > 0 {
		state["logFrom"], state["log"] = n.logFrom, toWire(n.entriesFrom(n.logFrom)...)
		n.logFrom = 0
	}
	return state
}

func (n *node) entriesFrom(first uint64) []raftpb.Entry {
	last, err := n.storage.LastIndex()
	must(err)
	if last < first {
		return nil
	}
	entries, err := n.storage.Entries(first, last+1, math.MaxUint64)
	must(err)
	return entries
}

func main() {
	flag.Parse()
	inputs, answers := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	var current *node
	for {
		var in input
		err := inputs.Decode(&in)
		if err == io.EOF {
			return
		}
		must(err)
		if in.In == "start" {
			current = newNode(in)
		}
		must(answers.Encode(current.handle(in)))
	}
}
