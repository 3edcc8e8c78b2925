package match

import (
	"fmt"
	"slices"
)

// A started is a command with the number and term that Start returned for it. Its index in the
// log is higher than that number if the solution hides no-ops from the service.
type started struct{ command, number, term, index int }

const (
	commands     = 9
	firstCommand = 7001
	snapshotAt   = 5 // the position among the commands
)

// start gives the leader some commands, and looks for them in its log.
func (p *probe) start() bool {
	for i := range commands {
		index, term, isLeader := callStart(p.nodes[p.leader], firstCommand+i)
		if !isLeader || i > 0 && index == p.started[0].number {
			p.started = nil // The course's skeleton returns the same index every time.
			return false
		}
		p.started = append(p.started, started{firstCommand + i, index, term, index})
	}
	pass(latency)
	p.report.Replicates = true
	hidden := p.hiddenNoOps()
	for i := range p.started {
		p.started[i].index += hidden
	}
	p.matchLog()
	return true
}

// hiddenNoOps counts the entries without a command that precede the one that Start numbered 1.
func (p *probe) hiddenNoOps() int {
	for _, at := range p.usual("log", logRule) {
		state, _ := NewReader(p.withLog(at)).ReadDurable(p.nodes[p.leader])
		first := slices.IndexFunc(state.Log, func(entry Entry) bool { return entry.Command != nil || entry.Term == 0 })
		if first > 0 && state.Log[first].Command == any(firstCommand) && p.started[0].number == 1 {
			return first
		}
	}
	return 0
}

func (p *probe) lastStarted() int { return p.started[commands-1].index }

// awaitApplied returns whether a node applies all commands in time, and records a stall if not.
func (p *probe) awaitApplied(node int, stall string) bool {
	last := p.started[commands-1]
	if await(func() bool { return p.applied[node] >= last.number }) {
		return true
	}
	// A new leader need not commit the entries of an earlier term.
	if term, isLeader := p.nodes[p.leader].GetState(); isLeader && term == last.term {
		p.report.Stall = stall
	}
	return false
}

// withLog returns the plan with another log, whose placeholders are those of an empty one.
func (p *probe) withLog(at path) Plan {
	plan := *p.plan
	plan.Log, plan.Placeholders = at, 0
	if at != "" && !at.isHint() {
		if log := follow(p.reader.value(p.fresh, at)); log.IsValid() {
			plan.Placeholders = log.Len()
		}
	}
	return plan
}

func (p *probe) matchLog() {
	*p.plan = p.withLog(p.choose("log", logRule, p.usual("log", logRule), p.report.Replicates, func(at path) string {
		if !p.report.Replicates {
			return ""
		}
		return p.objectToLog(p.withLog(at), p.nodes[p.leader])
	}))
	if !p.report.Replicates || p.plan.Log == "" || p.plan.Log.isHint() {
		return
	}
	log := follow(p.reader.value(p.nodes[p.leader], p.plan.Log))
	index := entryIndex.only(listFields(log.Type().Elem()))
	last := log.Index(p.plan.Placeholders + p.lastStarted() - 1)
	if integer(index.compile(last.Type())(last), 0) == p.lastStarted() {
		p.plan.EntryIndex = index
	}
}

// objectToLog requires that a plan finds each command where Start said that it would be.
func (p *probe) objectToLog(plan Plan, node raft) string {
	state, err := NewReader(plan).ReadDurable(node)
	if err != nil {
		return err.Error()
	}
	for _, each := range p.started {
		if state.SnapshotIndex > 0 && each.index <= state.SnapshotIndex {
			continue
		}
		position := slices.IndexFunc(state.Log, func(entry Entry) bool { return entry.Command == any(each.command) })
		returned := fmt.Sprintf("Start(%d) = (%d, %d, true)", each.command, each.number, each.term)
		if position < 0 {
			return fmt.Sprintf("%s, %d ∉ %s", returned, each.command, plan.Log)
		}
		if index, term := state.SnapshotIndex+1+position, state.Log[position].Term; index != each.index || term != each.term {
			return fmt.Sprintf("%s, %s: index = %d, term = %d", returned, plan.Log, index, term)
		}
	}
	return ""
}

// commit waits until the leader has applied the commands.
func (p *probe) commit() bool {
	leader := p.nodes[p.leader]
	p.report.Commits = p.awaitApplied(p.leader, "apply") &&
		(p.plan.Log == "" || p.objectToLog(*p.plan, leader) == "") // A new leader may have replaced them.
	if p.matchCommit(); !p.report.Commits {
		return false
	}
	p.plan.NextIndex = p.matchProgress("nextIndex", nextRule, p.lastStarted()+1)
	p.plan.MatchIndex = p.matchProgress("matchIndex", matchRule, p.lastStarted())
	return p.plan.Log != ""
}

func (p *probe) matchCommit() {
	// A solution that counts from 0 starts with -1. One that counts from 1 may do so too.
	shift := func(at path) int {
		countsFromZero := p.plan.Placeholders == 0
		if p.report.Commits {
			countsFromZero = p.reader.number(p.nodes[p.leader], at) < p.lastStarted()
		}
		if countsFromZero && !at.isHint() && p.reader.number(p.fresh, at) == -1 {
			return -1
		}
		return 0
	}
	at := p.choose("commitIndex", commitRule, p.usual("commitIndex", commitRule), p.report.Commits, func(at path) string {
		if value := p.reader.number(p.fresh, at); value > 0 {
			return fmt.Sprintf("Make(): %s = %d", at, value)
		}
		if p.report.Commits {
			value := p.reader.number(p.nodes[p.leader], at)
			state := p.readDurable(p.nodes[p.leader])
			if index := value - shift(at); index < p.lastStarted() || state.HasLog && index > len(state.Log) {
				return fmt.Sprintf("%s = %d, ApplyMsg.CommandIndex = %d", at, value, p.applied[p.leader])
			}
		}
		return ""
	})
	p.plan.CommitIndex, p.plan.CommitShift = at, shift(at)
	// A leader whose applier is broken still shows which field counts its committed entries.
	if at != "" && p.report.Replicates && p.reader.number(p.nodes[p.leader], at)-shift(at) == p.lastStarted() {
		p.confirm("commitIndex")
	}
}

// matchProgress finds the leader's record of its follower. It is optional, so a doubtful one is left out.
func (p *probe) matchProgress(item string, names rule, expected int) path {
	follower := 1 - p.leader
	return p.choose(item, names, p.usual(item, names), true, func(at path) string {
		indexes := p.reader.perPeer(p.nodes[p.leader], at)
		if len(indexes) <= follower {
			return fmt.Sprintf("len(%s) = %d", at, len(indexes))
		}
		if indexes[follower] != expected {
			return fmt.Sprintf("%s[%d] = %d ≠ %d, commitIndex = %d", at, follower, indexes[follower], expected, p.lastStarted())
		}
		return ""
	})
}
