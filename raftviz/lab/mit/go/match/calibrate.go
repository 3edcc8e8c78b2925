package match

import (
	"fmt"
	"reflect"
	"slices"
	"sync/atomic"
)

// A Finding says where an item of the state is, or why that is not known.
type Finding struct {
	Item   string `json:"item"`
	Source string `json:"source"`
	// Confirmed is false if the solution never got far enough to show what the field holds.
	// A hint counts as confirmed unless it is contradicted.
	Confirmed bool `json:"confirmed"`
	// Reason is not_found, ambiguous, contradicted, unfilled or channel.
	Reason string `json:"reason,omitempty"`
	// Detail lists the ambiguous fields, or the observation that contradicts the match.
	Detail string `json:"detail,omitempty"`
	// AfterSnapshot says that a missing log can be read until the first snapshot.
	AfterSnapshot bool `json:"after_snapshot,omitempty"`
}

// A Report is the result of Calibrate.
type Report struct {
	Plan    Plan      `json:"plan"`
	Matched []Finding `json:"matched"`
	Missing []Finding `json:"missing"`
	// Inferred lists the items that were not found, but that the driver can do without.
	Inferred []Finding `json:"inferred"`
	// Unused lists the optional items that were not found, and whose checks are therefore left out.
	Unused []Finding `json:"unused"`
	// Messages maps the arguments and replies that were seen to the paper's types, or to "".
	Messages map[string]string `json:"messages"`
	// Elects says that a leader was elected, Replicates that its Start returned an index, Commits
	// that it applied the commands, and Compacts that Snapshot then trimmed its log.
	Elects     bool `json:"elects"`
	Replicates bool `json:"replicates"`
	Commits    bool `json:"commits"`
	Compacts   bool `json:"compacts"`
	// Stall is what did not happen within `patience`, or "": an "election", an "apply" on the
	// leader, or an "install" on a follower. It depends on no match.
	Stall string `json:"stall"`
	// Hints is the text of a hint file for the missing items, or "".
	Hints string `json:"hints"`
}

var items = []string{
	"role", "term", "votedFor", "log", "commitIndex", "snapshotIndex", "snapshotTerm", "nextIndex", "matchIndex",
}

// A probe holds what is known about a solution so far.
type probe struct {
	cluster
	report    Report
	progress  func(Report)
	plan      *Plan
	reader    *Reader // reads single fields, whatever the plan
	fields    []field
	constants map[string]any
	findings  map[string]Finding
	fresh     raft // the isolated node, which never has an entry
	leader    int
	watched   []path // the fields in a sample
	samples   []sample
	started   []started
}

// Calibrate matches a solution's fields by name, and checks them against the behavior of a
// throwaway cluster, whose goroutines it leaves running. Call it in a synctest bubble.
//
// `constants` holds the package's constants that may name roles. `progress` receives a usable
// report before each phase, in case the solution panics or hangs in it.
func Calibrate(create Factory, constants map[string]any, progress func(Report)) Report {
	p := &probe{reader: NewReader(Plan{}), constants: constants, progress: progress, findings: map[string]Finding{}}
	p.create, p.plan = create, &p.report.Plan
	p.fresh = p.isolated()
	p.fields = listFields(reflect.TypeOf(p.fresh))
	p.plan.Peers = peersRule.only(p.fields)
	p.sample(p.fresh, lastPeer, 0, false)
	p.matchElection()
	p.matchLog()
	p.matchCommit()
	for _, phase := range []func() bool{p.elect, p.refuse, p.start, p.commit, p.compact} {
		progress(p.summarize())
		if !phase() {
			break
		}
	}
	return p.summarize()
}

func (p *probe) summarize() Report {
	p.checkBodies()
	report := p.report
	report.Matched, report.Missing = []Finding{}, []Finding{}
	for _, item := range items {
		finding, found := p.findings[item]
		// A solution that only elects leaders need not have a log yet.
		isNeeded := report.Replicates || item != "log" && item != "commitIndex"
		if found && finding.Reason == "" {
			report.Matched = append(report.Matched, finding)
		} else if found && isNeeded {
			if at, reason := findHint(p.fresh, item); reason != "" {
				finding.Source, finding.Reason = at.String(), reason
			}
			if item == "snapshotTerm" && p.plan.Compacts {
				report.Inferred = append(report.Inferred, finding)
			} else if item == "nextIndex" || item == "matchIndex" {
				report.Unused = append(report.Unused, finding)
			} else {
				report.Missing = append(report.Missing, finding)
			}
		}
	}
	report.Hints = hintText(report.Missing)
	return report
}

// candidates returns the student's hint for an item, or else the fields that fit its rule.
func (p *probe) candidates(item string, names rule) []path {
	// The log's hint may have been requested for snapshots alone, so the stages before them do not wait for it.
	if at, reason := findHint(p.fresh, item); reason != "" && item != "log" {
		return nil
	} else if at != "" && reason == "" {
		return []path{at}
	}
	return names.all(p.fields)
}

// usual returns the candidates with the most usual name. A looser name must not replace a usual
// one that misbehaves, because that is more likely a bug in the solution.
func (p *probe) usual(item string, names rule) []path {
	return lowest(p.candidates(item, names), names.rank)
}

// choose records and returns the one candidate that `objection` has nothing against, or "".
func (p *probe) choose(item string, names rule, candidates []path, confirmed bool, objection func(path) string) path {
	finding := Finding{Item: item, Reason: "not_found"}
	var fitting []path
	for _, each := range candidates {
		if detail := guarded(objection, each); detail == "" {
			fitting = append(fitting, each)
		} else if finding.Detail == "" {
			finding = Finding{Item: item, Source: each.String(), Reason: "contradicted", Detail: detail}
		}
	}
	var chosen path
	if fitting = names.best(fitting); len(fitting) > 1 {
		finding = Finding{Item: item, Reason: "ambiguous", Detail: describe(fitting)}
	} else if len(fitting) == 1 {
		chosen = fitting[0]
		finding = Finding{Item: item, Source: chosen.String(), Confirmed: confirmed || chosen.isHint()}
	}
	p.findings[item] = finding
	return chosen
}

// confirm marks those of some items as confirmed that are matched.
func (p *probe) confirm(items ...string) {
	for _, item := range items {
		if finding, found := p.findings[item]; found && finding.Reason == "" {
			finding.Confirmed = true
			p.findings[item] = finding
		}
	}
}

// guarded counts a panic in a hint as an objection to it.
func guarded(objection func(path) string, at path) (detail string) {
	defer func() {
		if problem := recover(); problem != nil {
			detail = fmt.Sprintf("%s: panic: %v", at, problem)
		}
	}()
	return objection(at)
}

// checkBodies lists the RPCs seen so far, and makes those opaque that number entries differently.
func (p *probe) checkBodies() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, each := range p.exchanges {
		method := handlerName(each.method)
		if !slices.Contains(p.plan.Opaque, method) && !p.isPlausible(p.reader.Body(method, each.args, false)) {
			p.plan.Opaque = append(p.plan.Opaque, method)
		}
	}
	reader := NewReader(*p.plan)
	p.report.Messages = map[string]string{}
	for _, each := range p.exchanges {
		for suffix, value := range map[string]any{"": each.args, "Reply": each.reply} {
			name := ""
			if layout := reader.layout(each.method, value, suffix != ""); layout.paper != nil {
				name = layout.name
			}
			p.report.Messages[handlerName(each.method)+suffix] = name
		}
	}
}

// refuse sends a request from term 0 for each RPC whose verdict has a name such as Ok, which may
// only say that the handler ran. The RPC is opaque unless that field is then false.
func (p *probe) refuse() bool {
	p.mu.Lock()
	exchanges := slices.Clone(p.exchanges)
	p.mu.Unlock()
	tried := map[string]bool{}
	for _, each := range exchanges {
		verdict := p.reader.layout(each.method, each.reply, true).looseVerdict
		if verdict == nil || tried[each.method] {
			continue
		}
		tried[each.method] = true
		args, reply := reflect.New(target(reflect.TypeOf(each.args))), reflect.New(reflect.TypeOf(each.reply).Elem())
		args.Elem().Set(follow(reflect.ValueOf(each.args)))
		var isRefused atomic.Bool
		if term := p.reader.layout(each.method, each.args, false).paper["term"]; term != nil && term(args).CanSet() {
			term(args).SetZero()
			go func() {
				isRefused.Store(p.call(1-p.leader, each.method, args.Interface(), reply.Interface()) && plainText(verdict(reply)) != "true")
			}()
			pass(lossDelay)
		}
		if !isRefused.Load() {
			p.plan.Opaque = append(p.plan.Opaque, handlerName(each.method))
		}
	}
	return true
}

// isPlausible returns whether the indexes in a message agree with those that Start returned.
func (p *probe) isPlausible(body map[string]any) bool {
	if index, ok := body["lastLogIndex"]; ok && body["term"].(int) <= p.firstLeaderTerm() {
		return index == 0
	}
	if index, ok := body["lastIncludedIndex"]; ok && p.report.Compacts {
		return index == p.started[snapshotAt].index
	}
	entries, _ := body["entries"].([]Entry)
	for position, entry := range entries {
		for _, each := range p.started {
			if entry.Command == any(each.command) && each.index != body["prevLogIndex"].(int)+1+position {
				return false
			}
		}
	}
	return true
}
