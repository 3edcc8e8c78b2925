package match

import (
	"fmt"
	"reflect"
	"strings"
)

const hintFile = "raftviz_hints.go"

// unfilled is what a method of the hint file panics with until the student has written its body.
const unfilled = "fill in"

// A hint is a method of *Raft through which the student supplies an item that was not matched.
type hint struct{ item, name, signature, comment string }

var hints = []hint{
	{"role", "RaftvizRole", "() string", `returns "follower", "candidate" or "leader" ("precandidate" during a pre-vote).`},
	{"term", "RaftvizTerm", "() int", "returns currentTerm."},
	{"votedFor", "RaftvizVotedFor", "() int", "returns the peer that this node voted for in currentTerm, or -1."},
	{"log", "RaftvizLastIndex", "() int", "returns the index of the last entry, counting from 1, or 0."},
	{"log", "RaftvizEntry", "(index int) (term int, command interface{})", "returns an entry that no snapshot has replaced."},
	{"commitIndex", "RaftvizCommitIndex", "() int", "returns the index of the last committed entry, or 0."},
	{"snapshotIndex", "RaftvizSnapshotIndex", "() int", "returns the last index that the snapshot includes, or 0."},
	{"snapshotTerm", "RaftvizSnapshotTerm", "() int", "returns the term of the last entry that the snapshot includes."},
	{"matchIndex", "RaftvizMatchIndex", "() []int", "returns the leader's matchIndex for each peer, counting from 1."},
}

type hintedLog interface {
	RaftvizLastIndex() int
	RaftvizEntry(index int) (int, any)
}

const hintHeader = `package raft

// raftviz could not tell where your Raft keeps the following. Replace each panic with your code.
// raftviz calls these methods while the node is idle: only read fields, and do not take a lock.
`

// hintText returns a hint file with the methods for some items.
func hintText(missing []Finding) string {
	var text strings.Builder
	for _, finding := range missing {
		for _, each := range hints {
			if each.item == finding.Item {
				fmt.Fprintf(&text, "\n// %s %s\nfunc (rf *Raft) %[1]s%[3]s {\n\tpanic(%q)\n}\n",
					each.name, each.comment, each.signature, unfilled)
			}
		}
	}
	if text.Len() == 0 {
		return ""
	}
	return hintHeader + text.String()
}

// Advice tells the student how to override the match of an item.
func Advice(item string) string {
	var methods []string
	for _, each := range hints {
		if each.item == item {
			methods = append(methods, "func (rf *Raft) "+each.name+each.signature)
		}
	}
	return fmt.Sprintf("define %s in %s", strings.Join(methods, " and "), hintFile)
}

// findHint returns the path of an item's hint, if the student has any of its methods. The reason
// is "unfilled" unless they all have the right signature and a body.
func findHint(rf any, item string) (at path, reason string) {
	complete := true
	for _, each := range hints {
		if each.item != item {
			continue
		}
		method := reflect.ValueOf(rf).MethodByName(each.name)
		if method.IsValid() && at == "" {
			at = path(each.name + "()")
		}
		complete = complete && method.IsValid() && isFilled(method)
	}
	if at != "" && !complete {
		reason = "unfilled"
	}
	return at, reason
}

func isFilled(method reflect.Value) (filled bool) {
	// Any other panic is fine here, because a new node has no entry to return.
	defer func() {
		if problem := recover(); problem != nil {
			filled = problem != unfilled
		}
	}()
	switch call := method.Interface().(type) {
	case func() string:
		call()
	case func() int:
		call()
	case func() []int:
		call()
	case func(int) (int, any):
		call(1)
	default:
		return false
	}
	return true
}

func hintedEntries(rf any, first int) []Entry {
	log, entries := rf.(hintedLog), []Entry{}
	for index, last := first, log.RaftvizLastIndex(); index <= last; index++ {
		term, command := log.RaftvizEntry(index)
		entries = append(entries, Entry{term, command})
	}
	return entries
}

// recoverHint turns a panic in a hint into an error, so that it is not blamed on the solution.
func recoverHint(err *error) {
	if problem := recover(); problem != nil {
		*err = fmt.Errorf("reading the state panicked (%v): check the methods in %s", problem, hintFile)
	}
}
