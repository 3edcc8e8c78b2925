package match

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
)

const maxTypeLength = 40 // the wire protocol's limit

// The RPCs of the paper, by the name of their handler.
var rpcNames = map[string]*regexp.Regexp{
	"RequestVote":     regexp.MustCompile(`^(handle|on)?requestvotes?(rpc)?(handler?)?$`),
	"AppendEntries":   regexp.MustCompile(`^(handle|on|request)?append(log)?entr(y|ys|ies)(rpc)?(handler?)?$`),
	"InstallSnapshot": regexp.MustCompile(`^(handle|on|request)?installsnapshot(rpc)?(handler?)?$`),
}

var (
	senderTerm = named(isInteger, `term`, `(cur|curr|current|leaders?|candidates?|follower|reply)term`)
	senderID   = named(isInteger, `(leader|candidate)(id|idx|index)?`)

	// messageFields holds the fields that each of the paper's messages must have.
	messageFields = map[string]map[string]rule{
		"RequestVote": {
			"term":         senderTerm,
			"lastLogIndex": named(isInteger, `(candidate)?last(log)?(entry)?`+indexWord),
			"lastLogTerm":  named(isInteger, `(candidate)?last(log)?(entry)?term`),
		},
		"RequestVoteReply": {
			"term":        senderTerm,
			"voteGranted": named(isBool, `(is)?(vote)?grant(ed)?`, `voted?|success|ok`),
		},
		"AppendEntries": {
			"term":         senderTerm,
			"prevLogIndex": named(isInteger, `pre(v|vious)?(log)?`+indexWord),
			"prevLogTerm":  named(isInteger, `pre(v|vious)?(log)?term`),
			"entries":      logRule,
			"leaderCommit": named(isInteger, `(leader)?commit(t?ed)?`+indexWord+`?`),
		},
		"AppendEntriesReply": {
			"term":    senderTerm,
			"success": named(isBool, `(is)?succ(ess|eed|eeded)?`, `ok|accept(ed)?`),
		},
		"InstallSnapshot": {
			"term":              senderTerm,
			"lastIncludedIndex": named(isInteger, boundaryWord+indexWord),
			"lastIncludedTerm":  named(isInteger, boundaryWord+`term`),
		},
		"InstallSnapshotReply": {"term": senderTerm},
	}
)

type bodyKey struct {
	method  string
	kind    reflect.Type
	isReply bool
}

// A bodyLayout says how to show the arguments or the reply of one RPC.
type bodyLayout struct {
	name  string
	paper map[string]accessor // nil for an opaque message
	extra map[string]accessor // only displayed, under their capitalized Go names
	// looseVerdict reads a reply's voteGranted or success, if it has another name.
	looseVerdict accessor
}

// Body describes the arguments or the reply of an RPC such as "Raft.AppendEntries". It has the
// paper's type and fields only if all of them were matched, and "entries" is then an []Entry.
func (r *Reader) Body(method string, value any, isReply bool) map[string]any {
	layout, message := r.layout(method, value, isReply), reflect.ValueOf(value)
	body := map[string]any{"type": layout.name}
	for name, read := range layout.extra {
		if shown := follow(read(message)); shown.Kind() == reflect.Bool {
			body[name] = shown.Bool()
		} else if shown.Kind() == reflect.String {
			body[name] = shown.String()
		} else {
			body[name] = integer(shown, 0)
		}
	}
	for name, read := range layout.paper {
		switch found := follow(read(message)); {
		case name == "entries":
			body[name] = r.readEntries(found, 0)
		case found.Kind() == reflect.Bool:
			body[name] = found.Bool()
		default:
			body[name] = integer(found, 0)
		}
	}
	// The term of index 0 is arbitrary, and often -1.
	for _, prefix := range []string{"lastLog", "prevLog"} {
		if body[prefix+"Index"] == 0 && body[prefix+"Term"] == -1 {
			body[prefix+"Term"] = 0
		}
	}
	return body
}

func (r *Reader) layout(method string, value any, isReply bool) bodyLayout {
	key := bodyKey{handlerName(method), reflect.TypeOf(value), isReply}
	layout, found := r.bodies[key]
	if !found {
		layout = newLayout(key, slices.Contains(r.plan.Opaque, key.method))
		r.bodies[key] = layout
	}
	return layout
}

func handlerName(method string) string { return method[strings.LastIndex(method, ".")+1:] }

func newLayout(key bodyKey, isOpaque bool) bodyLayout {
	suffix := ""
	if key.isReply {
		suffix = "Reply"
	}
	name := []rune(key.method)
	layout := bodyLayout{name: string(name[:min(len(name), maxTypeLength-len(suffix))]) + suffix}
	if key.kind == nil {
		return layout
	}
	// The receiver gets only the exported fields.
	fields := slices.DeleteFunc(listFields(key.kind), func(each field) bool {
		return unexported.MatchString(string(each.path))
	})
	var used []path
	for rpc, pattern := range rpcNames {
		if isOpaque || !pattern.MatchString(path(key.method).words()) {
			continue
		}
		paper := map[string]accessor{}
		for name, rule := range messageFields[rpc+suffix] {
			if at := rule.only(fields); at != "" {
				paper[name], used = at.compile(key.kind), append(used, at)
			}
		}
		if len(paper) == len(messageFields[rpc+suffix]) {
			layout.name, layout.paper, used = rpc+suffix, paper, append(used, senderID.all(fields)...)
			for name, rule := range messageFields[rpc+suffix] {
				if (name == "voteGranted" || name == "success") && rule.rank(rule.only(fields)) > 0 {
					layout.looseVerdict = paper[name]
				}
			}
		} else {
			used = nil
		}
	}
	layout.extra = map[string]accessor{}
	for _, each := range fields {
		isPlain := isFlag(each.kind) || each.kind.Kind() == reflect.String
		if isPlain && !slices.Contains(used, each.path) {
			layout.extra[string(each.path)] = each.path.compile(key.kind)
		}
	}
	return layout
}

var unexported = regexp.MustCompile(`(^|\.)[^\p{Lu}]`)
