package match

import (
	"fmt"
	"reflect"
	"slices"
	"time"
)

// A compaction is a node whose log a snapshot has just trimmed.
type compaction struct {
	node     raft
	call     string // Snapshot or InstallSnapshot
	boundary started
	last     int // the index at which its log must end, or 0 if that is not known
}

// boundarySearch narrows down the fields that hold the snapshot's index and term. A field must fit
// every compaction: some are set only by Snapshot, and some fail when no entry is left.
type boundarySearch struct {
	*probe
	base           Plan // the plan without a snapshot
	indexes, terms []path
	// before holds each index candidate's value on the leader before its first snapshot.
	before map[path]int
	plans  map[path]Plan
	// The first objection to each candidate, and to the log under a boundary that was right.
	indexObjections, termObjections map[path]string
	logObjection                    string
}

// compact takes a snapshot on the leader, starts a node that needs it, and then compacts the rest.
func (p *probe) compact() bool {
	leader, first, last := p.nodes[p.leader], p.started[snapshotAt], p.started[commands-1]
	snapshotter, ok := leader.(interface{ Snapshot(int, []byte) })
	if !ok {
		return false
	}
	snapshot := func(boundary started) {
		go snapshotter.Snapshot(boundary.number, []byte("snapshot"))
		pass(100 * time.Millisecond)
	}
	search, before, length := p.newBoundarySearch(), p.leaderIndexes(), len(p.readDurable(leader).Log)
	snapshot(first)
	if p.report.Compacts = p.objectToLog(*p.plan, leader) != ""; !p.report.Compacts {
		return false
	}
	after := p.leaderIndexes()
	p.plan.Relative = after.commit == before.commit-first.index
	p.plan.RelativeProgress = after.next < before.next || after.match < before.match
	search.base = *p.plan
	search.observe(compaction{leader, "Snapshot", first, length})
	p.progress(p.summarize())

	installed := compaction{p.join(lastPeer), "InstallSnapshot", first, 0}
	// A follower that never catches up or gets incomplete entries has a bug, which is no reason to reject a field.
	hasCaughtUp := p.awaitApplied(lastPeer, "install") && p.objectToLog(search.base, installed.node) != "" &&
		!lacksEntryField(search.base, installed.node)
	if hasCaughtUp {
		search.observe(installed)
	}
	isInstalled := hasCaughtUp || p.readDurable(installed.node).SnapshotIndex == first.index
	p.progress(p.summarize())

	old, whole := p.readDurable(leader), compaction{leader, "Snapshot", last, 0}
	if p.plan.Compacts {
		whole.last = old.SnapshotIndex + len(old.Log)
	}
	if snapshot(last); !reflect.DeepEqual(p.readDurable(leader), old) { // A solution may ignore a snapshot.
		search.observe(whole)
	}
	if isInstalled {
		p.confirm("snapshotIndex", "snapshotTerm")
	}
	return true
}

// lacksEntryField returns whether all of a node's entries lack their command or their term, as when
// gob leaves out an unexported field.
func lacksEntryField(plan Plan, node raft) bool {
	state, _ := NewReader(plan).ReadDurable(node)
	isComplete := func(entry Entry) bool { return entry.Command != nil && entry.Term > 0 }
	return len(state.Log) > 0 && !slices.ContainsFunc(state.Log, isComplete)
}

// readDurable returns as much of a node's state as the current plan can read.
func (p *probe) readDurable(node raft) State {
	state, _ := NewReader(*p.plan).ReadDurable(node)
	return state
}

type leaderIndexes struct{ commit, next, match int }

// leaderIndexes returns the leader's raw commitIndex, and its nextIndex and matchIndex for its follower.
func (p *probe) leaderIndexes() leaderIndexes {
	leader := p.nodes[p.leader]
	ofFollower := func(at path) int {
		if indexes := p.reader.perPeer(leader, at); len(indexes) > 1-p.leader {
			return indexes[1-p.leader]
		}
		return 0
	}
	return leaderIndexes{p.reader.number(leader, p.plan.CommitIndex), ofFollower(p.plan.NextIndex), ofFollower(p.plan.MatchIndex)}
}

func (p *probe) newBoundarySearch() *boundarySearch {
	s := &boundarySearch{
		probe:           p,
		indexes:         p.boundaries("snapshotIndex", snapshotIndexRule, entryIndex),
		terms:           p.boundaries("snapshotTerm", snapshotTermRule, entryTerm),
		before:          map[path]int{},
		plans:           map[path]Plan{},
		indexObjections: map[path]string{},
		termObjections:  map[path]string{},
	}
	for _, at := range s.indexes {
		s.indexObjections[at] = guarded(func(at path) string {
			s.before[at] = p.reader.number(p.nodes[p.leader], at)
			return ""
		}, at)
	}
	return s
}

// boundaries returns the candidates for a snapshot's index or term, which the first entry may hold.
func (p *probe) boundaries(item string, names, inEntry rule) []path {
	candidates := p.candidates(item, names)
	if hint, _ := findHint(p.fresh, item); hint == "" && !p.plan.Log.isHint() {
		log := follow(p.reader.value(p.nodes[p.leader], p.plan.Log))
		if at := inEntry.only(listFields(log.Type().Elem())); at != "" {
			candidates = append(candidates, p.plan.Log+"."+firstElement+"."+at)
		}
	}
	slices.SortStableFunc(candidates, func(a, b path) int { return names.rank(a) - names.rank(b) })
	return candidates
}

// observe chooses the snapshot's index and term among the candidates that have fit so far.
func (s *boundarySearch) observe(seen compaction) {
	remember := func(objections map[path]string, object func(path, compaction) string) func(path) string {
		return func(at path) string {
			if objections[at] == "" {
				objections[at] = guarded(func(at path) string { return object(at, seen) }, at)
			}
			return objections[at]
		}
	}
	index := s.choose("snapshotIndex", snapshotIndexRule, s.indexes, false, remember(s.indexObjections, s.objectToIndex))
	term := s.choose("snapshotTerm", snapshotTermRule, s.terms, false, remember(s.termObjections, s.objectToTerm))
	opaque := s.plan.Opaque
	if *s.plan = s.base; index != "" {
		*s.plan = s.plans[index]
		s.plan.SnapshotTerm, s.plan.Compacts = term, true
	} else if s.findings["snapshotIndex"].Reason == "contradicted" && s.logObjection != "" {
		// The boundary is right, so a hint for it would not help.
		s.findings["log"] = Finding{Item: "log", Source: s.base.Log.String(), Reason: "contradicted", Detail: s.logObjection, AfterSnapshot: true}
		delete(s.findings, "snapshotIndex")
	}
	s.plan.Opaque = opaque
}

func (s *boundarySearch) objectToIndex(at path, seen compaction) string {
	plan, isKnown := s.plans[at]
	if !isKnown {
		plan = s.base
		plan.SnapshotIndex, plan.SnapshotShift = at, s.snapshotShift(at)
		if s.objectToLog(plan, seen.node) != "" {
			plan.SnapshotPlaceholders = 1
		}
		s.plans[at] = plan
	}
	// The first entry stands for the snapshot only if it is a placeholder, because a log can be empty.
	isKeptEntry := plan.SnapshotPlaceholders == 0 && snapshotIndexRule.rank(at) == firstEntryRank
	if value := s.reader.number(seen.node, at); value != seen.boundary.index+plan.SnapshotShift || isKeptEntry {
		return seen.describe(at, value)
	}
	if s.before[at] > max(0, plan.SnapshotShift) {
		return fmt.Sprintf("Start(%d), %s = %d", s.started[commands-1].command, at, s.before[at])
	}
	objection := s.objectToLog(plan, seen.node)
	state, _ := NewReader(plan).ReadDurable(seen.node)
	if last := state.SnapshotIndex + len(state.Log); objection == "" && seen.last > 0 && last != seen.last {
		objection = fmt.Sprintf("%s: lastIndex = %d ≠ %d", plan.Log, last, seen.last)
	}
	if objection == "" {
		return ""
	}
	s.logObjection = fmt.Sprintf("%s(%d), %s", seen.call, seen.boundary.number, objection)
	return s.logObjection
}

func (s *boundarySearch) objectToTerm(at path, seen compaction) string {
	if snapshotTermRule.rank(at) == firstEntryRank {
		// All commands have the same term, so the value cannot tell a placeholder from a kept entry.
		entries := s.reader.readEntries(follow(s.reader.value(seen.node, s.base.Log)), 0)
		if len(entries) > 0 && entries[0].Command == any(seen.boundary.command+1) {
			return fmt.Sprintf("%s(%d), %s: index = %d", seen.call, seen.boundary.number, at, seen.boundary.index+1)
		}
	}
	if value := s.reader.number(seen.node, at); value != seen.boundary.term {
		return seen.describe(at, value)
	}
	return ""
}

// snapshotShift recognizes a boundary that counts from 0, and one that names the first entry kept.
// A new node must show the same shift: otherwise it is an off-by-one error.
func (p *probe) snapshotShift(at path) int {
	shift := p.reader.number(p.nodes[p.leader], at) - p.started[snapshotAt].index
	initial := p.reader.number(p.fresh, at)
	if !at.isHint() && (shift == -1 && initial == -1 || shift == 1 && initial == 1-p.plan.Placeholders) {
		return shift
	}
	return 0
}

func (c compaction) describe(at path, value int) string {
	return fmt.Sprintf("%s(index = %d, term = %d), %s = %d", c.call, c.boundary.index, c.boundary.term, at, value)
}
