package match

import (
	"reflect"
	"regexp"
	"slices"
)

// A rule recognizes a field by its type and name. Its patterns go from usual names to looser ones.
type rule struct {
	accepts  func(reflect.Type) bool
	patterns []*regexp.Regexp
}

// named builds a rule from patterns that match whole names at the end of a path.
func named(accepts func(reflect.Type) bool, patterns ...string) rule {
	built := rule{accepts: accepts}
	for _, pattern := range patterns {
		built.patterns = append(built.patterns, regexp.MustCompile(`(^|\.)(`+pattern+`)$`))
	}
	return built
}

// rank returns the position of the first pattern that a path matches, or -1.
func (r rule) rank(p path) int {
	words := p.words()
	return slices.IndexFunc(r.patterns, func(each *regexp.Regexp) bool { return each.MatchString(words) })
}

// all returns the fields that match any pattern.
func (r rule) all(fields []field) []path {
	var found []path
	for _, each := range fields {
		if r.accepts(each.kind) && r.rank(each.path) >= 0 {
			found = append(found, each.path)
		}
	}
	return found
}

// best returns the paths with the most usual name, and of those the least nested.
func (r rule) best(paths []path) []path { return lowest(lowest(paths, r.rank), path.depth) }

// only returns the field that matches best, or "" if there is none or a tie.
func (r rule) only(fields []field) path {
	if found := r.best(r.all(fields)); len(found) == 1 {
		return found[0]
	}
	return ""
}

func lowest(paths []path, score func(path) int) []path {
	var found []path
	for _, each := range paths {
		if len(found) == 0 || score(each) < score(found[0]) {
			found = []path{each}
		} else if score(each) == score(found[0]) {
			found = append(found, each)
		}
	}
	return found
}

func isInteger(t reflect.Type) bool {
	return t.Kind() >= reflect.Int && t.Kind() <= reflect.Uint64 && t.PkgPath() != "time"
}
func isSlice(t reflect.Type) bool     { return t.Kind() == reflect.Slice }
func isBool(t reflect.Type) bool      { return t.Kind() == reflect.Bool }
func isInterface(t reflect.Type) bool { return t.Kind() == reflect.Interface }

// isNumber also accepts an interface, which is what an atomic.Value holds.
func isNumber(t reflect.Type) bool { return isInteger(t) || isInterface(t) && t.NumMethod() == 0 }
func isEnum(t reflect.Type) bool   { return isNumber(t) || t.Kind() == reflect.String }
func isFlag(t reflect.Type) bool   { return isBool(t) || isInteger(t) }

func isPerPeer(t reflect.Type) bool {
	isList := t.Kind() == reflect.Slice || t.Kind() == reflect.Map && isInteger(t.Key())
	return isList && isInteger(target(t.Elem()))
}

func isEntries(t reflect.Type) bool {
	if !isSlice(t) {
		return false
	}
	fields := listFields(t.Elem())
	return entryTerm.only(fields) != "" && entryCommand.only(fields) != ""
}

// firstEntryRank is the rank that the snapshot rules give to a field of the log's first entry.
const firstEntryRank = 1

const (
	indexWord    = `(index|idx|id)`
	boundaryWord = `(last)?(included?|snap(shot)?(ted)?\.?(last)?(included?)?)(log)?`
)

// The fields of the Raft struct.
var (
	roleRule = named(isEnum, `(cur|curr|current|my|raft|server|node|peer)?(role|state|status|identity)`,
		`\w*(role|state|status|identity|mode|character|type|kind|position)\w*`)
	leaderFlag    = named(isFlag, `(is|am)leader`, `leader`)
	candidateFlag = named(isFlag, `(is|am)candidate`, `candidate`)
	termRule      = named(isNumber, `(cur|curr|current|my)term`, `term(id|num|no|number)?`, `\w*term\w*`)
	voteRule      = named(isNumber, `vot(e|ed)(for|to)(id|peer)?`, `\w*vot(e|ed)(for|to|id|candidate)\w*|vote|voted`)
	// With one of these, votedFor alone does not say whether the node has voted in this term.
	voteQualifiers = []rule{
		named(isBool, `(has|is|have|already)?voted`),
		named(isInteger, `(last)?voted?(for|in|at)?term`),
	}
	peersRule  = named(isSlice, `peers`)
	logRule    = named(isEntries, `logs?|(log)?entr(ies|ys?)`, `\w+`)
	commitRule = named(isNumber, `(last)?commit(t?ed)?(log)?`+indexWord+`?`, `\w*commit\w*`)
	nextRule   = named(isPerPeer, `next`+indexWord+`?(e?s)?|nextindices`, `\w*next\w*`)
	matchRule  = named(isPerPeer, `match(ed)?`+indexWord+`?(e?s)?|matchindices`, `\w*match\w*`)

	snapshotIndexRule = named(isNumber, boundaryWord+indexWord, `\[0\]\.[\w.]+`,
		`\w*(snap|includ|base|offset|first|start|compact|trim|discard|index0)[\w.]*`)
	snapshotTermRule = named(isNumber, boundaryWord+`term`, `\[0\]\.[\w.]+`,
		`\w*(snap|includ|base|offset|first|start|compact|trim|discard)[\w.]*term\w*`)
)

// The fields of a log entry.
var (
	entryTerm    = named(isInteger, `term`, `(command|cmd|log|entry)term`, `\w*term\w*`, `\w+`)
	entryIndex   = named(isInteger, `(log|entry)?`+indexWord, `(command|cmd)`+indexWord, `\w*(index|idx)`)
	entryCommand = named(isInterface, `command|cmd`, `\w+`)
)
