package driver

import (
	"encoding/json"
	"strings"

	"raftviz/match"
)

// entry is a log entry. Its command is the text that Start was given, or empty for a no-op.
type entry struct {
	term    int
	command string
}

func (e entry) MarshalJSON() ([]byte, error) {
	var command json.RawMessage
	if e.command != "" {
		command = json.RawMessage(e.command)
	}
	return json.Marshal(struct {
		Term    int             `json:"term"`
		Command json.RawMessage `json:"command"`
	}{e.term, command})
}

// commandText returns a client's command, or "" for any value that the solution made up itself.
func commandText(value any) string {
	if text, ok := value.(string); ok && strings.HasPrefix(text, `{"op":`) {
		return text
	}
	return ""
}

func toEntry(e match.Entry) entry { return entry{e.Term, commandText(e.Command)} }

func toEntries(log []match.Entry) []entry {
	entries := make([]entry, len(log))
	for i, e := range log {
		entries[i] = toEntry(e)
	}
	return entries
}

// appliedCommand is a message from applyCh, which does not say its entry's term.
type appliedCommand struct {
	position int
	command  string
}

// locateApplied completes the new apply actions with the index and term of their entries.
func (n *node) locateApplied() {
	var state *match.State
	for i := n.settled; i < len(n.outputs); i++ {
		o := &n.outputs[i]
		if o.applied == nil && o.noOps == 0 {
			continue
		}
		if state == nil {
			state = n.read()
		}
		if o.noOps > 0 {
			n.locateInstalled(o, state.SnapshotIndex)
			continue
		}
		index := n.logIndex(*o.applied, state.SnapshotIndex+len(state.Log))
		o.action = object{"apply": index, "entry": entry{n.entries[index].term, o.applied.command}}
		o.applied, n.service.Index = nil, index
	}
}

// locateInstalled extends an install action over the hidden no-ops that the solution compacted too.
func (n *node) locateInstalled(o *output, snapshotIndex int) {
	index := n.service.installedIndex
	if index < snapshotIndex && snapshotIndex <= index+o.noOps {
		o.action, n.service.installedIndex = object{"install": object{"index": snapshotIndex}}, snapshotIndex
	}
	o.noOps = 0
}

// noOpsAfter counts the no-ops that directly follow an index.
func (n *node) noOpsAfter(index int) int {
	for count := 0; ; count++ {
		if next, exists := n.entries[index+count+1]; !exists || next.command != "" {
			return count
		}
	}
}

// logIndex returns the index of an applied command. That is its CommandIndex, unless the solution
// hides its no-ops and numbers the other entries without gaps.
func (n *node) logIndex(applied appliedCommand, last int) int {
	if applied.command == "" || n.entries[applied.position].command == applied.command {
		return applied.position
	}
	// An installed snapshot may cover other entries than the ones this node had at those indexes.
	hidden := n.service.installedIndex - n.service.installed
	for index := n.service.installedIndex + 1; index <= last; index++ {
		switch n.entries[index].command {
		case "":
			hidden++
		case applied.command:
			if applied.position < index && index-hidden <= applied.position {
				return index
			}
		}
	}
	return applied.position
}
