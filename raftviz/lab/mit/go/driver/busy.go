package driver

import (
	"fmt"
	"os"
	"time"

	"raftviz/sim"
)

// busyShares gives the keys whose commands keep the service from reading applyCh, and for how long,
// as a divisor of the shortest election timeout. A Raft may apply entries in the goroutine that
// handles its timers, so the waits are too short to cause an election.
var busyShares = map[string]time.Duration{"stall": 4, "slow": 30}

// work lets the time pass that a command for this key takes.
func (s *service) work(key string) {
	share, isSlow := busyShares[key]
	if !isSlow {
		return
	}
	wait, done := s.node.timeouts.shortest/share, make(chan struct{})
	fmt.Fprintf(os.Stderr, "service: not reading applyCh for up to %d ms\n", wait.Milliseconds())
	s.busy = &sim.Timer{Fire: func() {
		s.busy = nil
		close(done)
	}}
	s.node.world.Schedule(s.busy, wait)
	s.node.world.Await(done)
}

// hurry ends the service's work at once, and returns whether it was busy.
func (s *service) hurry() bool {
	timer := s.busy
	if timer != nil {
		s.node.world.Cancel(timer)
		timer.Fire()
	}
	return timer != nil
}
