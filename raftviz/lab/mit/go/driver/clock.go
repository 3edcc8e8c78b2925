package driver

import (
	"slices"
	"time"

	"raftviz/course/tester"
)

const (
	sampledNodes     = 15
	sampledCampaigns = 2
	// maxElectionTimeout is twice the time that the course's tester allows for an election.
	maxElectionTimeout = 10 * time.Second
	// idleWake is the wait of a node that has no timer.
	idleWake = time.Minute
)

// timeouts is the range of a solution's election timeouts.
type timeouts struct {
	shortest, longest time.Duration
	areMeasured       bool
}

var assumedTimeouts = timeouts{shortest: 300 * time.Millisecond, longest: 1250 * time.Millisecond}

// measureTimeouts times the campaigns of throwaway nodes that hear from nobody.
func (s *server) measureTimeouts() {
	mute(true)
	s.timeouts = &assumedTimeouts
	var waits, repeats []time.Duration
	defer func() { // An unchecked run must not leave a later one with other timeouts than a new process.
		if s.node != nil {
			s.node.crash()
			s.timeouts = nil
		}
	}()
	for seed := range sampledNodes {
		n := s.startNode([]string{"a", "b", "c", "d", "e"}, seed%5, int64(seed), tester.Disk{})
		numberMessageTypes(n.rf)
		for campaign := range sampledCampaigns {
			start := n.world.Uptime()
			if !n.runUntilCampaign(maxElectionTimeout) {
				break
			}
			if wait := n.world.Uptime() - start; campaign == 0 {
				waits = append(waits, wait)
			} else {
				repeats = append(repeats, wait)
			}
		}
		n.crash()
		if len(waits) == 0 {
			return
		}
	}
	// Some solutions campaign as soon as they start, which says nothing about their timeout.
	waits = slices.DeleteFunc(append(waits, repeats...), func(d time.Duration) bool { return d < 10*time.Millisecond })
	if len(waits) > 0 {
		s.timeouts = &timeouts{slices.Min(waits), slices.Max(waits), true}
	}
}

// advance lets the node's time pass, one timer at a time, and stops early once `done` is true.
// It also stops when a leader resigns, so that its next campaign is a step of its own.
// It returns whether any timer fired.
func (n *node) advance(d time.Duration, done func() bool) (hasRun bool) {
	wasLeader := n.reported != nil && n.reported.Role == "leader"
	for limit := n.world.Uptime() + d; n.world.Step(limit) != nil; {
		hasRun = true
		n.settle()
		if done != nil && done() || wasLeader && n.reader.Role(n.rf) != "leader" {
			break
		}
	}
	return hasRun
}

// runUntilTimer lets time pass until the node does what the timer of this name stands for.
func (n *node) runUntilTimer(name string) {
	limit := 4 * n.timeouts.longest
	if name == "election" {
		n.runUntilCampaign(limit)
		return
	}
	before := n.callCount
	n.advance(limit, func() bool { return n.callCount > before })
}

// runUntilCampaign lets time pass until the node asks for votes, and returns whether it did.
// A candidate that repeats its requests in the same term has not started a new campaign.
func (n *node) runUntilCampaign(limit time.Duration) (hasCampaigned bool) {
	before, seen := n.read(), len(n.outputs)
	n.advance(limit, func() bool {
		if news := n.outputs[seen:]; len(news) > 0 {
			seen = len(n.outputs)
			asks := slices.ContainsFunc(news, func(o output) bool { return o.call != nil && isVoteRequest(o.call.method) })
			calls := slices.ContainsFunc(news, func(o output) bool { return o.call != nil })
			hasCampaigned = calls && n.read().Term > before.Term || asks && before.Role != "candidate"
		}
		return hasCampaigned
	})
	return hasCampaigned
}

// nextWake returns how long the node can do without an input. Waking it for each timer would cost
// a poller hundreds of exchanges per second, so it may act a little late, like a busy process.
// That delays only the report of an action: the solution's own code decides when it acts.
func (n *node) nextWake() time.Duration {
	deadline, ok := n.world.NextDeadline()
	if !ok {
		return idleWake
	}
	now := n.world.Uptime()
	wake := max(deadline-now, n.timeouts.shortest/10, 5*time.Millisecond)
	if n.reported.Role == "follower" && n.service.Index >= n.reported.CommitIndex {
		// The next heartbeat normally comes first, and brings the clock up to date.
		wake = max(wake, n.heardLeader+n.timeouts.shortest-now)
	}
	return min(wake, idleWake)
}
