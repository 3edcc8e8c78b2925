package main

import (
	"strings"
	"sync/atomic"
)

// A layout is one way to store a Raft's state.
type layout interface {
	attach(engine)
	publish(truth)
}

type base struct {
	engine
	peers []int
}

func (b *base) attach(e engine) { b.engine, b.peers = e, make([]int, 3) }

type plainEntry struct {
	Term    int
	Command any
}

// entries converts the log from an index on. Index 0 is a placeholder.
func entries[E any](t truth, from int, convert func(index, term int, command any) E) (log []E) {
	for index := from; index <= len(t.commands); index++ {
		if index == 0 {
			log = append(log, convert(0, 0, nil))
		} else {
			log = append(log, convert(index, 1, t.commands[index-1]))
		}
	}
	return log
}

func plain(t truth, from int) []plainEntry {
	return entries(t, from, func(_, term int, command any) plainEntry { return plainEntry{term, command} })
}

var roleNames = []string{"Follower", "Candidate", "Leader"}

// textbook has the paper's names, and a placeholder that stands for the snapshot.
type textbook struct {
	base
	state, currentTerm, votedFor, commitIndex int
	lastIncludedIndex, lastIncludedTerm       int
	log                                       []plainEntry
	nextIndex, matchIndex                     []int
}

func (rf *textbook) publish(t truth) {
	rf.state, rf.currentTerm, rf.votedFor, rf.commitIndex = 2-t.role, t.term, t.vote, t.commit
	rf.lastIncludedIndex, rf.lastIncludedTerm, rf.log = t.boundary, min(t.boundary, 1), plain(t, t.boundary)
	rf.matchIndex = t.acknowledged[:]
	rf.nextIndex = []int{1, t.acknowledged[1] + 1, t.acknowledged[2] + 1}
}

// wrapped hides its state in nested structs, pointers and atomics. Entries know their index.
type (
	indexedEntry struct {
		Index, Term uint64
		Data        any
	}
	logWrapper struct {
		entries   []*indexedEntry
		committed atomic.Uint64
	}
	hardState struct {
		Term     atomic.Int64
		voted_to *int
	}
	wrapped struct {
		base
		hardState
		status atomic.Value
		log    *logWrapper
		self   *wrapped
	}
)

func (rf *wrapped) publish(t truth) {
	rf.Term.Store(int64(t.term))
	rf.status.Store(strings.ToUpper(roleNames[t.role]))
	if rf.voted_to, rf.self = nil, rf; t.vote >= 0 {
		rf.voted_to = &t.vote
	}
	rf.log = &logWrapper{entries: entries(t, t.boundary, func(index, term int, command any) *indexedEntry {
		return &indexedEntry{uint64(index), uint64(term), command}
	})}
	rf.log.committed.Store(uint64(t.commit))
}

// zeroBased has flags for its role and no placeholder, and counts from 0.
type zeroBased struct {
	base
	isLeader, isCandidate                                   bool
	term, voteFor, commitIndex, snapshotIndex, snapshotTerm int
	logs                                                    []plainEntry
}

func (rf *zeroBased) publish(t truth) {
	rf.isLeader, rf.isCandidate, rf.term, rf.voteFor = t.role == 2, t.role == 1, t.term, t.vote
	if t.vote < 0 {
		rf.voteFor = 99
	}
	rf.commitIndex, rf.snapshotIndex, rf.snapshotTerm = t.commit-1, t.boundary-1, 1
	rf.logs = plain(t, t.boundary+1)
}

// shifted stores the index of its log's first element, and drops the placeholder with a snapshot.
type shifted struct {
	base
	role                                               string
	curTerm, votedFor, commitIdx, offset, snapshotTerm int
	log                                                []plainEntry
}

func (rf *shifted) publish(t truth) {
	rf.role, rf.curTerm, rf.votedFor, rf.commitIdx = "FCL"[t.role:t.role+1], t.term, max(t.vote, -t.term), t.commit
	rf.offset, rf.snapshotTerm = t.boundary+min(t.boundary, 1), 1
	rf.log = plain(t, rf.offset)
}

// bare keeps no placeholder after a snapshot, so its first entry says nothing about the snapshot.
type (
	bare struct {
		base
		state, currentTerm, votedFor, commitIndex int
		log                                       []indexedEntry
	}
	// nested also has the boundary, far down and behind a pointer that starts as nil.
	nested struct {
		bare
		store struct{ unstable struct{ snap *snapshot } }
	}
	snapshot struct{ Metadata struct{ Index, Term int } }
)

func (rf *bare) publish(t truth) {
	rf.state, rf.currentTerm, rf.votedFor, rf.commitIndex = t.role, t.term, t.vote, t.commit
	rf.log = entries(t, t.boundary+min(t.boundary, 1), func(index, term int, command any) indexedEntry {
		return indexedEntry{uint64(index), uint64(term), command}
	})
}

func (rf *nested) publish(t truth) {
	if rf.bare.publish(t); t.boundary > 0 {
		rf.store.unstable.snap = &snapshot{Metadata: struct{ Index, Term int }{t.boundary, 1}}
	}
}

// channels keeps its term and vote in channels, next to a field with a looser name.
type channels struct {
	base
	state, lastLogTerm      int
	currentTerm, votedForCh chan int
}

func (rf *channels) publish(t truth) { rf.state = t.role }

// signals has a channel that only announces a change of the term.
type signals struct {
	tweaked
	termCh chan int
}

// tweaked is the textbook layout with one change.
type tweaked struct {
	textbook
	tweak func(*textbook, truth)
}

func (rf *tweaked) publish(t truth) {
	rf.textbook.publish(t)
	rf.tweak(&rf.textbook, t)
}

func tweak(change func(*textbook, truth)) func() layout {
	return func() layout { return &tweaked{tweak: change} }
}

func keepEntries(rf *textbook, t truth) { rf.log = plain(t, max(0, t.boundary-2)) }

func raiseTerm(rf *textbook, _ truth) { rf.currentTerm++ }

// forgetWhenEmpty loses the boundary once a snapshot covers the whole log.
func forgetWhenEmpty(rf *textbook, _ truth) {
	if len(rf.log) == 1 {
		rf.lastIncludedIndex = 0
	}
}

// padWhenEmpty has a placeholder only while no entry follows it.
func padWhenEmpty(rf *textbook, t truth) {
	if t.boundary > 0 && len(rf.log) > 1 {
		rf.log = rf.log[1:]
	}
}

// countEarly has a boundary before the first snapshot.
func countEarly(rf *textbook, t truth) {
	if t.boundary == 0 {
		rf.lastIncludedIndex = t.commit
	}
}

func countFromSnapshot(rf *textbook, t truth) {
	for peer := range rf.nextIndex {
		rf.nextIndex[peer] -= t.boundary
	}
}

// decoys adds fields with likely names that behave differently.
type decoys struct {
	textbook
	role, snapshotIndex int
}

func (rf *decoys) publish(t truth) {
	rf.textbook.publish(t)
	if !t.wasInstalled {
		rf.snapshotIndex = t.boundary
	}
}

// twins keeps two copies of everything.
type twins struct {
	base
	live, saved textbook
}

func (rf *twins) publish(t truth) {
	rf.live.publish(t)
	rf.saved.publish(t)
}

// voteFlag keeps an old vote in votedFor, which a flag invalidates.
type voteFlag struct {
	textbook
	hasVoted bool
}

// obscure has no usual name at all.
type obscure struct {
	base
	a, b, c, d, e int
	f             map[int]any
}

func (rf *obscure) publish(t truth) {
	rf.a, rf.b, rf.c, rf.d, rf.e, rf.f = t.role, t.term, t.vote, t.commit, t.boundary, map[int]any{}
	for index := t.boundary + 1; index <= len(t.commands); index++ {
		rf.f[index] = t.commands[index-1]
	}
}

type hinted struct{ obscure }

func (rf *hinted) RaftvizRole() string     { return strings.ToLower(roleNames[rf.a]) }
func (rf *hinted) RaftvizTerm() int        { return rf.b }
func (rf *hinted) RaftvizVotedFor() int    { return rf.c }
func (rf *hinted) RaftvizCommitIndex() int { return rf.d }
func (rf *hinted) RaftvizLastIndex() int   { return rf.e + len(rf.f) }
func (rf *hinted) RaftvizEntry(index int) (int, any) {
	return 1, rf.f[index]
}
func (rf *hinted) RaftvizSnapshotIndex() int { return rf.e }
func (rf *hinted) RaftvizSnapshotTerm() int  { return 1 }

type unfilledHint struct{ textbook }

func (rf *unfilledHint) RaftvizTerm() int { panic("fill in") }

// unfilledLogHint can be read without its hint until the first snapshot.
type unfilledLogHint struct{ tweaked }

func (rf *unfilledLogHint) RaftvizLastIndex() int       { panic("fill in") }
func (rf *unfilledLogHint) RaftvizEntry(int) (int, any) { panic("fill in") }

// typedProgress gives its indexes a type of their own, which hides the textbook's fields.
type (
	logIndex      int
	typedProgress struct {
		textbook
		nextIndex, matchIndex []logIndex
	}
)

func (rf *typedProgress) publish(t truth) {
	rf.textbook.publish(t)
	rf.nextIndex, rf.matchIndex = nil, nil
	for _, index := range t.acknowledged {
		rf.nextIndex = append(rf.nextIndex, logIndex(index+1))
		rf.matchIndex = append(rf.matchIndex, logIndex(index))
	}
}

// hintedProgress has a matchIndex that is one too high, and a hint that corrects it.
type hintedProgress struct{ textbook }

func (rf *hintedProgress) publish(t truth) {
	rf.textbook.publish(t)
	rf.matchIndex = rf.nextIndex
}

func (rf *hintedProgress) RaftvizMatchIndex() []int {
	return []int{rf.matchIndex[0] - 1, rf.matchIndex[1] - 1, rf.matchIndex[2] - 1}
}

type wrongHint struct{ textbook }

func (rf *wrongHint) RaftvizTerm() int { return rf.commitIndex }

type panickingHint struct{ textbook }

func (rf *panickingHint) RaftvizCommitIndex() int { return rf.matchIndex[rf.commitIndex] }
