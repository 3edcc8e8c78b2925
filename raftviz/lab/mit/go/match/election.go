package match

import (
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A sample is what GetState returned for a node, with the values of its candidate fields.
type sample struct {
	me, term    int
	isLeader    bool
	isIsolated  bool
	isFollowing bool // another node has led this term for a while
	values      map[path]string
}

const (
	campaigns     = 2  // how often the isolated node should campaign
	steadySamples = 60 // how long a leader must last until its follower has surely heard from it
)

// elect runs two nodes until one leads, next to the isolated one.
func (p *probe) elect() bool {
	nodes := []raft{p.join(0), p.join(1)}
	steady := 0
	await(func() bool {
		isolatedTerm, isLeader := p.fresh.GetState()
		p.sample(p.fresh, lastPeer, isolatedTerm, isLeader)
		var terms, leaders []int
		for me, node := range nodes {
			term, isLeader := node.GetState()
			p.sample(node, me, term, isLeader)
			if terms = append(terms, term); isLeader {
				leaders = append(leaders, me)
			}
		}
		if steady++; len(leaders) != 1 || terms[0] != terms[1] {
			steady = 0
		}
		if p.report.Elects = steady > 0; p.report.Elects {
			p.leader = leaders[0]
			p.samples[len(p.samples)-1-p.leader].isFollowing = steady >= steadySamples
		}
		return steady >= steadySamples && isolatedTerm >= campaigns
	})
	if !p.report.Elects {
		p.report.Stall = "election"
	}
	p.matchElection()
	return p.report.Elects
}

func (p *probe) sample(node raft, me, term int, isLeader bool) {
	if p.watched == nil {
		p.watched = slices.Concat(p.candidates("role", roleRule), leaderFlag.all(p.fields),
			candidateFlag.all(p.fields), p.usual("term", termRule), p.usual("votedFor", voteRule))
	}
	values := map[path]string{}
	for _, at := range p.watched {
		values[at] = guarded(func(at path) string { return plainText(p.reader.value(node, at)) }, at)
	}
	p.samples = append(p.samples, sample{me: me, term: term, isLeader: isLeader, isIsolated: node == p.fresh, values: values})
}

// firstLeaderTerm returns the term up to which all logs were empty, or -1 if nobody has led.
func (p *probe) firstLeaderTerm() int {
	if at := slices.IndexFunc(p.samples, func(each sample) bool { return each.isLeader }); at >= 0 {
		return p.samples[at].term
	}
	return -1
}

func (p *probe) matchElection() {
	hasCampaigned := slices.ContainsFunc(p.samples, func(each sample) bool { return each.term > 0 })
	p.plan.Term = p.choose("term", termRule, p.usual("term", termRule), hasCampaigned, p.objectToTerm)
	p.plan.VotedFor = p.choose("votedFor", voteRule, p.usual("votedFor", voteRule), p.report.Elects, p.objectToVote)
	for _, rule := range voteQualifiers {
		if others := rule.all(p.fields); len(others) > 0 && p.plan.VotedFor != "" && !p.plan.VotedFor.isHint() {
			detail := describe(append([]path{p.plan.VotedFor}, others...))
			p.findings["votedFor"], p.plan.VotedFor = Finding{Item: "votedFor", Reason: "ambiguous", Detail: detail}, ""
		}
	}
	p.matchRole()
	for item, names := range map[string]rule{"role": roleRule, "term": termRule, "votedFor": voteRule} {
		if at := p.channelFor(item, names); at != "" && p.findings[item].Reason != "" {
			p.findings[item] = Finding{Item: item, Source: at.String(), Reason: "channel"}
		}
	}
}

var channelSuffix = regexp.MustCompile(`(Ch|Chan|Channel)$`)

// channelFor returns a channel that has an item's name, unless a hint or a field has that name too.
func (p *probe) channelFor(item string, names rule) path {
	isUsual := func(at path) bool { return 0 <= names.rank(at) && names.rank(at) < len(names.patterns)-1 }
	if hint, _ := findHint(p.fresh, item); hint != "" || slices.ContainsFunc(names.all(p.fields), isUsual) {
		return ""
	}
	for _, each := range p.fields {
		name := path(channelSuffix.ReplaceAllString(string(each.path), ""))
		if each.kind.Kind() == reflect.Chan && names.accepts(target(each.kind.Elem())) && isUsual(name) {
			return each.path
		}
	}
	return ""
}

func (p *probe) objectToTerm(at path) string {
	for _, each := range p.samples[1:] { // The first sample precedes any call of GetState.
		if value := each.values[at]; value != strconv.Itoa(each.term) {
			return fmt.Sprintf("%s = %s, GetState() = (%d, %t)", at, value, each.term, each.isLeader)
		}
	}
	return ""
}

// objectToVote requires that someone voted for the leader, and that the isolated node voted for
// no one else. It tolerates a vote that is not recorded everywhere, because that is a bug to report.
func (p *probe) objectToVote(at path) string {
	objection, isSeen := "", !p.report.Elects
	for _, each := range p.samples {
		vote, err := strconv.Atoi(each.values[at])
		detail := func() string {
			return fmt.Sprintf("%s = %s, rf.me = %d, term = %d", at, each.values[at], each.me, each.term)
		}
		if each.isIsolated && each.term > 0 && err == nil && vote >= 0 && vote < lastPeer {
			return detail()
		}
		if each.isLeader {
			objection = detail()
		}
		isSeen = isSeen || err == nil && (each.isLeader && vote == each.me || each.isFollowing && vote == 1-each.me)
	}
	if isSeen {
		return ""
	}
	return objection
}

func (p *probe) matchRole() {
	candidates := p.candidates("role", roleRule)
	chosen := p.choose("role", roleRule, candidates, p.report.Elects, func(at path) string {
		_, objection := p.nameRoles([]path{at})
		return objection
	})
	p.plan.Role = nil
	flags := []path{leaderFlag.only(p.fields), candidateFlag.only(p.fields)}
	if hint, _ := findHint(p.fresh, "role"); chosen != "" {
		p.plan.Role = []path{chosen}
	} else if hint == "" && !slices.Contains(flags, "") {
		if _, objection := p.nameRoles(flags); objection == "" {
			p.plan.Role = flags
			p.findings["role"] = Finding{Item: "role", Source: describe(flags), Confirmed: p.report.Elects}
		}
	}
	p.plan.Roles, _ = p.nameRoles(p.plan.Role)
}

var roleName = regexp.MustCompile(
	`^(raft|server|node|peer)?(role|state|status|st|[rsk])?(precandidate|candidate|follower|leader)(role|state|status)?$`)

// spelledRole returns the role that a constant's name or a string spells, or "".
func spelledRole(text string) string {
	if found := roleName.FindStringSubmatch(path(strings.ReplaceAll(text, "-", "")).words()); found != nil {
		return found[3]
	}
	return ""
}

// nameRoles returns the role for each value of some fields, or an observation that contradicts them.
// It trusts what the student calls a value, and falls back on when the value was seen.
func (p *probe) nameRoles(paths []path) (map[string]string, string) {
	value := func(each sample) string {
		values := make([]string, len(paths))
		for i, at := range paths {
			values[i] = each.values[at]
		}
		return strings.Join(values, ", ")
	}
	roles := p.declaredRoles(paths)
	for _, each := range p.samples {
		if role := spelledRole(value(each)); role != "" {
			roles[value(each)] = role
		}
	}
	isDeclared := len(roles) > 0
	infer := func(role string, applies func(sample) bool) {
		for _, each := range p.samples {
			if roles[value(each)] == "" && applies(each) {
				roles[value(each)] = role
			}
		}
	}
	infer("follower", func(each sample) bool { return each.isFollowing || value(each) == value(p.samples[0]) })
	infer("leader", func(each sample) bool { return each.isLeader })
	infer("candidate", func(each sample) bool {
		return each.isIsolated && each.term > 0 || !each.isIsolated && each.me == p.leader && each.term == p.firstLeaderTerm()
	})
	infer("precandidate", func(each sample) bool { return each.isIsolated })
	for _, each := range p.samples {
		if role := roles[value(each)]; (role == "leader") != each.isLeader {
			return nil, fmt.Sprintf("%s = %s, GetState() = (%d, %t)", describe(paths), value(each), each.term, each.isLeader)
		}
	}
	if !isDeclared && p.report.Elects && !slices.Contains(slices.Collect(maps.Values(roles)), "candidate") {
		return nil, fmt.Sprintf("%s = %s (follower, candidate)", describe(paths), value(p.samples[0]))
	}
	return roles, ""
}

// declaredRoles returns the values that a hint, two flags or the student's constants give the roles.
func (p *probe) declaredRoles(paths []path) map[string]string {
	if len(paths) == 2 {
		return map[string]string{
			"false, false": "follower", "false, true": "candidate", "true, false": "leader", "true, true": "leader",
			"0, 0": "follower", "0, 1": "candidate", "1, 0": "leader", "1, 1": "leader",
		}
	}
	roles := map[string]string{}
	if len(paths) == 1 && paths[0].isHint() {
		for _, role := range []string{"follower", "precandidate", "candidate", "leader"} {
			roles[role] = role
		}
		return roles
	}
	for name, constant := range p.constants {
		value, role := plainText(reflect.ValueOf(constant)), spelledRole(name)
		if role == "" {
			continue
		}
		if roles[value] != "" && roles[value] != role { // These constants are not one enumeration.
			return map[string]string{}
		}
		roles[value] = role
	}
	return roles
}
