package driver

import (
	"cmp"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"sync"
	"testing/synctest"
	"time"

	"raftviz/course/tester"
	"raftviz/match"
	"raftviz/sim"
)

// node is one incarnation of the solution, from Make to its crash.
type node struct {
	*server
	world   *sim.World
	names   []string
	me      int
	rf      raft
	service *service
	// stateLock is the lock that GetState takes, or nil.
	stateLock *sim.Lock

	guard   sync.Mutex // Protects outputs and calls from preemption.
	outputs []output   // Since the last answer.
	settled int        // The number of outputs that are in their final order.

	calls       map[string]*call // The calls that wait for a reply, by id.
	callCount   int
	heardLeader time.Duration // The uptime at the last request from a current leader.

	reported, saved *match.State  // What raftviz knows, or nil.
	entries         map[int]entry // The last entry that was seen at each index.
	snapshotTerms   sync.Map      // The last term of each snapshot that was seen, by its last index.
}

// output is something that the node did. A save has only `disk`, and the others have `action`.
type output struct {
	action object
	disk   *tester.Disk
	// order sorts the messages, and is empty for other outputs.
	order   string
	call    *call
	applied *appliedCommand
	// noOps is how many hidden no-ops an install action may cover beyond its index.
	noOps int
}

// startNode starts an incarnation and makes it the current one.
func (s *server) startNode(names []string, me int, seed int64, disk tester.Disk) *node {
	n := &node{server: s, world: sim.NewWorld(seed), names: names, me: me, calls: map[string]*call{}, entries: map[int]entry{}}
	s.node, sim.Current = n, n.world
	n.service = newService(n, disk.Snapshot)
	persister := tester.NewPersister(disk)
	hadSnapshot := len(disk.Snapshot) > 0
	persister.Watch(func(disk tester.Disk) {
		if hadSnapshot && len(disk.Snapshot) == 0 {
			fmt.Fprintln(os.Stderr, "persister: the saved snapshot was erased")
		}
		hadSnapshot = len(disk.Snapshot) > 0
		n.noteSnapshot(disk.Snapshot)
		n.record(output{disk: &disk})
	})
	applyCh := s.solution.newApplyChannel(0)
	n.spawn(func() {
		markIncarnation()
		n.service.run(applyCh)
	})
	n.spawn(func() { n.rf = s.solution.create(me, len(names), n.call, persister, applyCh) })
	synctest.Wait()
	for n.rf == nil { // Make sleeps, or it has applied entries.
		n.service.resume()
		synctest.Wait()
		if n.rf == nil && n.world.Step(maxElectionTimeout) == nil {
			failWithStacks("fatal error: Make did not return")
		}
	}
	n.world.LastLock()
	n.spawn(func() {
		n.rf.GetState()
		n.stateLock = n.world.LastLock()
	})
	n.settle()
	return n
}

// crash ends the incarnation. Kill is not called: a real crash runs no code, and it may not exist.
func (n *node) crash() {
	defer mute(mute(true))
	n.server.node = nil
	n.world.End()
	synctest.Wait()
	n.outputs, n.calls, n.entries = nil, nil, nil // Parked goroutines keep the node alive.
}

// spawn runs the solution's code in a goroutine, because it may block.
func (n *node) spawn(run func()) {
	go func() {
		defer func() {
			if reason := recover(); reason != nil {
				failWithPanic(reason, debug.Stack())
			}
		}()
		run()
	}()
}

func (n *node) record(o output) {
	n.guard.Lock()
	defer n.guard.Unlock()
	n.outputs = append(n.outputs, o)
}

// settle waits until all of the node's goroutines are blocked, and puts their outputs in order.
func (n *node) settle() {
	for {
		synctest.Wait()
		n.locateApplied()
		// A Raft may hold its lock while it sends on applyCh, so then the service does not keep it waiting.
		if !n.service.resume() && (n.heldLock() == nil || !n.service.hurry()) {
			break
		}
	}
	n.checkLocks()
	// Messages are sorted, because the order of goroutines may vary. None may cross a save.
	for news := n.outputs[n.settled:]; len(news) > 0; {
		end := slices.IndexFunc(news, func(o output) bool { return o.disk != nil })
		if end < 0 {
			end = len(news)
		}
		slices.SortStableFunc(news[:end], func(a, b output) int { return cmp.Compare(a.order, b.order) })
		news = news[min(end+1, len(news)):]
	}
	for _, o := range n.outputs[n.settled:] {
		if o.call != nil {
			n.register(o.call)
		}
	}
	n.settled = len(n.outputs)
}

// read returns the node's state. All goroutines must be blocked.
func (n *node) read() *match.State {
	if n.service.compacted > 0 && !n.readsSnapshots {
		n.checkLocks()
		panic(unchecked("raftviz cannot read the log after Snapshot, because its trial run of your code did not get that far."))
	}
	state, err := n.reader.Read(n.rf)
	if err != nil {
		panic(unchecked(err.Error()))
	}
	n.inferSnapshotTerm(&state)
	for i, e := range state.Log {
		n.entries[state.SnapshotIndex+1+i] = toEntry(e)
	}
	return &state
}
