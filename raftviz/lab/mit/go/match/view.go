// Package match finds the state of a student's Raft by reflection. Calibrate compares the usual
// field names with the behavior of a throwaway cluster, and a Reader follows the resulting Plan.
package match

import (
	"fmt"
	"reflect"
	"strings"
)

// A Plan says where a solution keeps its state. An empty path means that nothing was matched.
type Plan struct {
	Role                                  []path            // one enum, or two flags
	Roles                                 map[string]string // the role for each value
	Term, VotedFor, NextIndex, MatchIndex path
	Log, CommitIndex                      path
	SnapshotIndex, SnapshotTerm           path
	Peers                                 path // the RPC endpoints, which give the size of the cluster
	// The shifts are what the student's numbers exceed the paper's by.
	CommitShift, SnapshotShift int
	// The number of placeholders at the start of the log, before and after the first snapshot.
	Placeholders, SnapshotPlaceholders int
	// EntryIndex is the field in which an entry was seen to hold its own index.
	EntryIndex path
	// Compacts says that the log can be read after Snapshot. If not, do not call Snapshot.
	// SnapshotTerm may still be empty, and then reads as 0.
	Compacts bool
	// Relative says that commitIndex was seen to count from the snapshot instead of from the start.
	Relative bool
	// RelativeProgress says the same of nextIndex or matchIndex.
	RelativeProgress bool
	// Opaque lists the RPCs whose fields do not mean what their names suggest.
	Opaque []string
}

// An Entry is a log entry. Command is the value that was passed to Start.
type Entry struct {
	Term    int `json:"term"`
	Command any `json:"command"`
}

// State is a node's state in the paper's terms.
type State struct {
	Role                        string
	Term, VotedFor              int // VotedFor is -1 for none
	HasLog                      bool
	SnapshotIndex, SnapshotTerm int
	Log                         []Entry // from SnapshotIndex+1
	CommitIndex                 int
	NextIndex, MatchIndex       []int // nil unless the node is the leader and they were matched
}

// A Reader reads instances of one solution. It takes no locks, so call it while they are idle.
type Reader struct {
	plan      Plan
	accessors map[path]accessor
	entries   map[reflect.Type]entryAccessors
	bodies    map[bodyKey]bodyLayout
}

type entryAccessors struct{ term, command, index accessor }

// NewReader returns a Reader that follows a plan.
func NewReader(plan Plan) *Reader {
	return &Reader{plan, map[path]accessor{}, map[reflect.Type]entryAccessors{}, map[bodyKey]bodyLayout{}}
}

// Read returns a node's state. An error means that the plan does not fit this state.
func (r *Reader) Read(rf any) (state State, err error) {
	defer recoverHint(&err)
	if state, err = r.ReadDurable(rf); err != nil {
		return state, err
	}
	value := r.roleValue(rf, r.plan.Role)
	if state.Role = r.plan.Roles[value]; state.Role == "" {
		return state, fmt.Errorf("%s is %s, which is not a known role: %s",
			describe(r.plan.Role), value, Advice("role"))
	}
	state.HasLog = state.HasLog && r.plan.CommitIndex != ""
	state.CommitIndex = max(0, r.number(rf, r.plan.CommitIndex)-r.plan.CommitShift)
	if r.plan.Relative && state.SnapshotIndex > 0 { // The leader's other indexes may count either way.
		state.CommitIndex += state.SnapshotIndex
	} else if state.Role == "leader" && !(r.plan.RelativeProgress && state.SnapshotIndex > 0) {
		state.NextIndex = r.perPeer(rf, r.plan.NextIndex)
		state.MatchIndex = r.perPeer(rf, r.plan.MatchIndex)
	}
	return state, nil
}

// Role returns only a node's role, or "" if it cannot be read.
func (r *Reader) Role(rf any) string {
	var err error
	defer recoverHint(&err)
	return r.plan.Roles[r.roleValue(rf, r.plan.Role)]
}

// ReadDurable returns only the term, the vote, the log and the snapshot boundary.
func (r *Reader) ReadDurable(rf any) (state State, err error) {
	defer recoverHint(&err)
	plan := &r.plan
	state.Term, state.VotedFor = max(0, r.number(rf, plan.Term)), r.vote(rf, plan.VotedFor)
	if state.Term == 0 { // Nobody votes in term 0, so this is the zero value.
		state.VotedFor = -1
	}
	if state.HasLog = plan.Log != ""; !state.HasLog {
		return state, nil
	}
	placeholders := plan.Placeholders
	if index := r.number(rf, plan.SnapshotIndex); index > max(0, plan.SnapshotShift) {
		state.SnapshotIndex, placeholders = index-plan.SnapshotShift, plan.SnapshotPlaceholders
		state.SnapshotTerm = max(0, r.number(rf, plan.SnapshotTerm))
	}
	if plan.Log.isHint() {
		state.Log = hintedEntries(rf, state.SnapshotIndex+1)
		return state, nil
	}
	log := follow(r.value(rf, plan.Log))
	state.Log = r.readEntries(log, placeholders)
	if state.SnapshotIndex > 0 && len(state.Log) > 0 {
		first := state.SnapshotIndex + 1
		if own := integer(r.entryFields(log).index(log.Index(placeholders)), first); own != first {
			err = fmt.Errorf("%s puts the first entry of %s at index %d, but its %s is %d: if both are right, %s",
				plan.SnapshotIndex, plan.Log, first, string(plan.EntryIndex), own, Advice("log"))
		}
	}
	return state, err
}

func (r *Reader) value(rf any, at path) reflect.Value {
	read, found := r.accessors[at]
	if !found {
		read = at.compile(reflect.TypeOf(rf))
		r.accessors[at] = read
	}
	return read(reflect.ValueOf(rf))
}

func (r *Reader) number(rf any, at path) int { return integer(r.value(rf, at), 0) }

// vote reads a peer's number. Solutions write "none" as nil, or as any number that is not a peer's.
func (r *Reader) vote(rf any, at path) int {
	peers := follow(r.value(rf, r.plan.Peers))
	vote := integer(r.value(rf, at), -1)
	if vote < 0 || peers.Kind() == reflect.Slice && peers.Len() > 0 && vote >= peers.Len() {
		return -1
	}
	return vote
}

// roleValue returns the key into Plan.Roles.
func (r *Reader) roleValue(rf any, paths []path) string {
	values := make([]string, len(paths))
	for i, at := range paths {
		values[i] = plainText(r.value(rf, at))
	}
	return strings.Join(values, ", ")
}

// plainText formats a number, a string or a flag, without calling its String method.
func plainText(value reflect.Value) string {
	switch value = follow(value); value.Kind() {
	case reflect.Invalid:
		return "nil"
	case reflect.String:
		return value.String()
	case reflect.Bool:
		return fmt.Sprint(value.Bool())
	}
	return fmt.Sprint(integer(value, 0))
}

func (r *Reader) entryFields(log reflect.Value) entryAccessors {
	entry := log.Type().Elem()
	found, ok := r.entries[entry]
	if !ok {
		fields := listFields(entry)
		found = entryAccessors{
			term:    entryTerm.only(fields).compile(entry),
			command: entryCommand.only(fields).compile(entry),
			index:   path("").compile(entry),
		}
		if entryIndex.only(fields) == r.plan.EntryIndex {
			found.index = r.plan.EntryIndex.compile(entry)
		}
		r.entries[entry] = found
	}
	return found
}

// readEntries converts a slice of the student's entries, from position `first` on.
func (r *Reader) readEntries(log reflect.Value, first int) []Entry {
	if !log.IsValid() {
		return []Entry{}
	}
	fields := r.entryFields(log)
	entries := make([]Entry, max(0, log.Len()-first))
	for i := range entries {
		entry := log.Index(first + i)
		entries[i].Term = max(0, integer(fields.term(entry), 0))
		if command := fields.command(entry); command.IsValid() && command.CanInterface() {
			entries[i].Command = command.Interface()
		}
	}
	return entries
}

// perPeer reads a slice or a map of indexes. A peer that a map lacks counts as 0.
func (r *Reader) perPeer(rf any, at path) []int {
	var indexes []int
	if list := follow(r.value(rf, at)); list.IsValid() {
		for key, value := range list.Seq2() {
			if peer := integer(key, -1); peer >= 0 {
				indexes = append(indexes, make([]int, max(0, peer+1-len(indexes)))...)
				indexes[peer] = max(0, integer(value, 0))
			}
		}
	}
	return indexes
}

// describe lists paths as Go expressions.
func describe(paths []path) string {
	names := make([]string, len(paths))
	for i, each := range paths {
		names[i] = each.String()
	}
	return strings.Join(names, ", ")
}
