// This program calibrates the matcher on several layouts, and prints what it then reads.
package main

import (
	"encoding/json"
	"os"
	"testing"
	"testing/synctest"

	"raftviz/match"
)

type fixture struct {
	create    func() layout
	quirk     quirk
	constants map[string]any
}

func of[L any, P interface {
	*L
	layout
}]() layout {
	return P(new(L))
}

var fixtures = map[string]fixture{
	"textbook":             {create: of[textbook]},
	"wrapped":              {create: of[wrapped]},
	"zero-based":           {create: of[zeroBased]},
	"shifted":              {create: of[shifted]},
	"commit-beyond-log":    {create: tweak(func(rf *textbook, t truth) { rf.commitIndex *= 2 })},
	"relative-commit":      {create: tweak(func(rf *textbook, t truth) { rf.commitIndex -= t.boundary })},
	"no-op":                {create: of[textbook], quirk: hiddenNoOp},
	"decoys":               {create: of[decoys]},
	"hinted":               {create: of[hinted]},
	"twins":                {create: of[twins]},
	"vote-flag":            {create: of[voteFlag]},
	"obscure":              {create: of[obscure]},
	"unfilled-hint":        {create: of[unfilledHint]},
	"wrong-hint":           {create: of[wrongHint]},
	"panicking-hint":       {create: of[panickingHint]},
	"no-start":             {create: of[textbook], quirk: noStart},
	"obscure-no-start":     {create: of[obscure], quirk: noStart},
	"no-snapshot":          {create: of[textbook], quirk: noSnapshot},
	"zero-based-messages":  {create: of[zeroBased], quirk: zeroBasedMessages},
	"start-off-by-one":     {create: of[textbook], quirk: startOffByOne},
	"never-wins":           {of[textbook], neverWins, map[string]any{"Leader": 0, "StateCandidate": 1, "FOLLOWER": 2}},
	"never-wins-unnamed":   {create: of[textbook], quirk: neverWins},
	"wrong-constants":      {of[textbook], none, map[string]any{"Follower": 0, "Candidate": 1, "Leader": 2}},
	"wrong-role":           {create: tweak(func(rf *textbook, t truth) { rf.state = min(t.role, 1) })},
	"no-candidate":         {create: tweak(func(rf *textbook, t truth) { rf.state = t.role / 2 })},
	"wrong-term":           {create: tweak(raiseTerm)},
	"wrong-vote":           {create: tweak(func(rf *textbook, t truth) { rf.votedFor++ })},
	"wrong-commit":         {create: tweak(func(rf *textbook, t truth) { rf.commitIndex /= 2 })},
	"wrong-boundary":       {create: tweak(func(rf *textbook, t truth) { rf.lastIncludedIndex *= 2 })},
	"wrong-boundary-term":  {create: tweak(func(rf *textbook, t truth) { rf.lastIncludedTerm, rf.log[0].Term = 0, 0 })},
	"kept-entries":         {create: tweak(keepEntries)},
	"unfilled-log-hint":    {create: func() layout { return &unfilledLogHint{tweaked{tweak: keepEntries}} }},
	"bare":                 {create: of[bare]},
	"nested":               {create: of[nested]},
	"forgets-when-empty":   {create: tweak(forgetWhenEmpty)},
	"pads-when-empty":      {create: tweak(padWhenEmpty)},
	"early-boundary":       {create: tweak(countEarly)},
	"relative-next":        {create: tweak(countFromSnapshot)},
	"channels":             {create: of[channels]},
	"signals":              {create: func() layout { return &signals{tweaked: tweaked{tweak: raiseTerm}} }},
	"never-commits":        {create: of[textbook], quirk: neverCommits},
	"never-applies":        {create: of[textbook], quirk: neverApplies},
	"never-installs":       {create: of[textbook], quirk: neverInstalls},
	"keeps-last-entry":     {create: of[textbook], quirk: keepsLastEntry},
	"hinted-never-commits": {create: of[hinted], quirk: neverCommits},
	"always-ok":            {create: of[textbook], quirk: alwaysOk},
	"typed-progress":       {create: of[typedProgress]},
	"hinted-progress":      {create: of[hintedProgress]},
	"wrong-match-index":    {create: tweak(func(rf *textbook, t truth) { rf.matchIndex = rf.nextIndex })},
}

// examples are the states that each layout is asked to hold after the calibration.
var examples = map[string]truth{
	"new":       {vote: -1},
	"follower":  {term: 3, vote: -1, commit: 1, commands: []any{"a", "b"}},
	"candidate": {role: 1, term: 4, vote: 1},
	"leader":    {role: 2, term: 5, commit: 3, boundary: 2, wasInstalled: true, commands: []any{"a", "b", "c", "d"}, acknowledged: [3]int{0, 3, 1}},
}

func calibrate(each fixture) map[string]any {
	report := match.Calibrate(func(me, _ int, call match.Call, applied func(int)) any {
		rf := each.create()
		node := &toy{truth: truth{vote: -1}, me: me, quirk: each.quirk, call: call, applied: applied, publish: rf.publish}
		rf.attach(node)
		rf.publish(node.truth)
		go node.run()
		return rf
	}, each.constants, func(match.Report) {})

	// The plan reaches the nodes as JSON.
	var plan match.Plan
	text, _ := json.Marshal(report.Plan)
	json.Unmarshal(text, &plan)
	reader, states := match.NewReader(plan), map[string]any{}
	read := func(name string, rf layout) {
		state, err := reader.Read(rf)
		if states[name] = state; err != nil {
			states[name] = err.Error()
		}
	}
	for name, example := range examples {
		rf := each.create()
		rf.attach(nil)
		rf.publish(example)
		read(name, rf)
		if rf, ok := rf.(*wrapped); ok && example.boundary > 0 {
			rf.log.entries[0].Index++
			read("inconsistent", rf)
		}
	}
	return map[string]any{"report": report, "states": states, "bodies": bodies(reader)}
}

func bodies(reader *match.Reader) map[string]any {
	type renamed struct {
		LeaderTerm, PreLogIdx, PreLogTerm, CommitIndex, Hint, hidden int
		Logs                                                         []*indexedEntry
	}
	type numericReply struct{ Term, VoteGranted int }
	return map[string]any{
		"vote":     reader.Body("Raft.RequestVote", &VoteArgs{2, 1, 0, -1}, false),
		"pre-vote": reader.Body("Raft.RequestPreVote", &VoteArgs{2, 1, 0, 0}, false),
		"numeric":  reader.Body("Raft.RequestVote", &numericReply{2, 1}, true),
		"renamed":  reader.Body("Raft.HandleAppendEntries", renamed{2, 4, 1, 3, 7, 8, []*indexedEntry{{5, 2, "x"}}}, false),
		"reply":    reader.Body("Raft.AppendEntries", &AppendReply{2, 5, true}, true),
		"snapshot": reader.Body("Raft.InstallSnapshot", &SnapshotArgs{2, 6, 1}, false),
	}
}

// A bubble needs a testing.T, and must not wait for the toys, which never end.
func main() {
	each := fixtures[os.Args[1]]
	test := testing.InternalTest{Name: "Calibrate", F: func(t *testing.T) {
		synctest.Test(t, func(*testing.T) {
			json.NewEncoder(os.Stdout).Encode(calibrate(each))
			os.Exit(0)
		})
	}}
	testing.Main(func(string, string) (bool, error) { return true, nil }, []testing.InternalTest{test}, nil, nil)
}
