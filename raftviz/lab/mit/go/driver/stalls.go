package driver

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing/synctest"
	"time"

	"raftviz/sim"
)

// lockPatience is how much of the node's time a holder gets to release a lock.
const lockPatience = time.Minute

// checkLocks ends the run if the node's lock is held although all goroutines are blocked.
func (n *node) checkLocks() {
	if lock := n.heldLock(); lock != nil {
		n.diagnoseLock(lock)
	}
}

// heldLock returns the node's lock if it is held, or else nil.
// Other locks, such as one per peer, may be held for as long as the solution likes.
func (n *node) heldLock() *sim.Lock {
	lock := n.stateLock
	if lock == nil {
		lock = n.world.ContendedLock()
	}
	if lock == nil || !lock.IsHeld() {
		return nil
	}
	return lock
}

// diagnoseLock tells a slow holder from a deadlock, by letting time pass and all calls fail.
func (n *node) diagnoseLock(lock *sim.Lock) {
	site, grants, before := lock.Site, lock.Grants, studentGoroutines()
	defer mute(mute(true))
	hasCalls := len(n.calls) > 0
	for limit := n.world.Uptime() + lockPatience; ; {
		for _, o := range n.outputs[n.settled:] {
			if o.call != nil {
				n.register(o.call)
				hasCalls = true
			}
		}
		n.settled = len(n.outputs)
		timer := n.world.Step(limit)
		if timer == nil {
			break
		}
		synctest.Wait()
		if !lock.IsHeld() || lock.Grants != grants {
			panic(heldWhileWaiting(site, timer.Site.String()))
		}
	}
	// The holder may retry a call forever, or wait on a channel for replies that never came.
	for _, g := range studentGoroutines() {
		mayWaitForPeer := g.waitsFor == inCall || g.waitsFor == inSleep || hasCalls && g.waitsFor == inChannel
		if mayWaitForPeer && g.mayHold(site) {
			panic(heldWhileWaiting(site, g.frames[0].line))
		}
	}
	// Those that wait for a lock matter most, so they come first.
	slices.SortStableFunc(before, func(a, b goroutine) int { return rank(a, site) - rank(b, site) })
	fail("deadlock: the lock taken at %s is never released.\n%s", site, describeGoroutines(before))
}

func rank(g goroutine, site sim.Site) int {
	if g.waitsFor == inLock || g.mayHold(site) {
		return 0
	}
	return 1
}

func heldWhileWaiting(lock sim.Site, wait string) unchecked {
	return unchecked(fmt.Sprintf("the lock taken at %s is held while the Sleep or Call at %s waits. Release it before waiting.", lock, wait))
}

// describeHang explains why the node has not become idle within hangLimit of real time.
func describeHang() string {
	var lines []string
	for _, g := range studentGoroutines() {
		if g.waitsFor == running || g.waitsFor == inSystem {
			lines = append(lines, g.frames[0].line)
		}
	}
	if len(lines) == 0 {
		lines = []string{"an unknown line"}
	}
	slices.Sort(lines)
	return fmt.Sprintf("the code at %s kept virtual time from passing for %v. If it is a loop that waits for something, add a time.Sleep. If it waits on a channel, create the channel in Make.",
		strings.Join(slices.Compact(lines), " or "), hangLimit)
}

// describeWaits returns the stacks of an idle node, without judging them. Even a cycle of locks
// does not prove a deadlock, because in Go any goroutine may unlock a mutex.
func describeWaits() string {
	order := []string{inLock, inSend, inChannel, inCond, inCall, inSleep}
	goroutines := studentGoroutines()
	slices.SortFunc(goroutines, func(a, b goroutine) int {
		return cmp.Or(slices.Index(order, a.waitsFor)-slices.Index(order, b.waitsFor), cmp.Compare(a.trace(), b.trace()))
	})
	return describeGoroutines(goroutines)
}

func failWithStacks(reason string) {
	fail("%s\n%s", reason, describeGoroutines(studentGoroutines()))
}

// failWithPanic reports a panic in a goroutine of the driver, with only the solution's frames.
func failWithPanic(reason any, stack []byte) {
	g := parseGoroutine(string(stack))
	if len(g.frames) == 0 {
		fail("panic: %v\n%s", reason, stack)
	}
	fail("panic: %v\n    %s", reason, g.trace())
}
