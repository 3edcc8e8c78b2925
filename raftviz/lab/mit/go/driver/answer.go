package driver

import (
	"slices"
	"time"

	"raftviz/match"
)

// hasNews returns whether the node has acted or changed its state since its last answer.
func (n *node) hasNews() bool {
	if len(n.outputs) > 0 {
		return true
	}
	old, state := n.reported, n.read()
	_, isSameLog := firstDifference(old, state)
	return !isSameLog || old.Role != state.Role || old.Term != state.Term || old.VotedFor != state.VotedFor ||
		old.CommitIndex != state.CommitIndex || !slices.Equal(old.MatchIndex, state.MatchIndex) ||
		!slices.Equal(old.NextIndex, state.NextIndex)
}

// answer reports the node's state, and what it has done since its last answer.
func (n *node) answer() object {
	state := n.read()
	actions := []object{}
	for i, o := range n.outputs {
		if o.disk == nil {
			actions = append(actions, o.action)
		} else if i+1 == len(n.outputs) || n.outputs[i+1].disk == nil { // Otherwise nobody can see it.
			saved := n.readDisk(*o.disk)
			if saved == nil { // The stage that restarts the node will show why.
				saved = state
			}
			n.inferSnapshotTerm(saved)
			save := n.durableFields(n.saved, saved)
			save["extra"], n.saved = o.disk, saved
			actions = append(actions, object{"save": save})
		}
	}
	fields := n.durableFields(n.reported, state)
	fields["role"] = state.Role
	if state.HasLog {
		fields["commitIndex"] = state.CommitIndex
	}
	n.addIndexes(fields, "nextIndex", state.NextIndex)
	n.addIndexes(fields, "matchIndex", state.MatchIndex)
	n.outputs, n.settled, n.reported = nil, 0, state
	// Rounding up makes sure that the timer is due when the node is woken.
	wake := (n.nextWake() + time.Millisecond - 1).Milliseconds()
	return object{"do": actions, "state": fields, "clock": object{"wake": wake}}
}

// durableFields returns the fields that `state` and `save` share, with only the log's changes.
func (n *node) durableFields(old, state *match.State) object {
	fields := object{"term": state.Term, "votedFor": nil}
	if 0 <= state.VotedFor && state.VotedFor < len(n.names) {
		fields["votedFor"] = n.names[state.VotedFor]
	}
	if first, isSame := firstDifference(old, state); state.HasLog && !isSame {
		fields["logFrom"], fields["log"] = first, toEntries(state.Log[first-state.SnapshotIndex-1:])
		if n.hasSnapshots {
			fields["snapshot"] = object{"index": state.SnapshotIndex, "term": state.SnapshotTerm}
		}
	}
	return fields
}

// firstDifference returns the index from which the old log must be replaced to get the new one.
func firstDifference(old, state *match.State) (first int, isSame bool) {
	if old == nil || old.SnapshotIndex != state.SnapshotIndex || old.SnapshotTerm != state.SnapshotTerm {
		return state.SnapshotIndex + 1, false
	}
	same := 0
	for same < min(len(old.Log), len(state.Log)) && toEntry(old.Log[same]) == toEntry(state.Log[same]) {
		same++
	}
	return state.SnapshotIndex + same + 1, same == len(old.Log) && same == len(state.Log)
}

func (n *node) addIndexes(fields object, name string, indexes []int) {
	if len(indexes) != len(n.names) {
		return
	}
	byPeer := object{}
	for peer, index := range indexes {
		if peer != n.me {
			byPeer[n.names[peer]] = max(index, 0)
		}
	}
	fields[name] = byPeer
}
