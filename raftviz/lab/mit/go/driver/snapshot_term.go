package driver

import (
	"encoding/json"
	"fmt"

	"raftviz/match"
)

// noteSnapshot remembers the term that the service wrote into a snapshot's data.
func (n *node) noteSnapshot(data []byte) {
	var content machine
	if n.infersTerm && json.Unmarshal(data, &content) == nil && content.Term > 0 {
		n.snapshotTerms.Store(content.Index, content.Term)
	}
}

// inferSnapshotTerm completes a state whose snapshot term has no field. It uses the true term, so a
// solution that has lost its own copy fails only because of what it then does.
func (n *node) inferSnapshotTerm(state *match.State) {
	if !n.infersTerm || state.SnapshotIndex == 0 {
		return
	}
	term, isKnown := n.snapshotTerms.Load(state.SnapshotIndex)
	if !isKnown {
		panic(unchecked(fmt.Sprintf("the term of the snapshot through index %d is not known: %s",
			state.SnapshotIndex, match.Advice("snapshotTerm"))))
	}
	state.SnapshotTerm = term.(int)
}
