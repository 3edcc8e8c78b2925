package driver

import (
	"time"

	"raftviz/course/labgob"
	"raftviz/course/tester"
	"raftviz/match"
	"raftviz/sim"
)

// probeResult is a line that `probe` prints.
type probeResult struct {
	Implemented struct {
		Election bool `json:"election"`
		Start    bool `json:"start"`
		Persist  bool `json:"persist"`
		Snapshot bool `json:"snapshot"`
	} `json:"implemented"`
	Match    match.Report `json:"match"`
	Warnings []string     `json:"warnings"`
}

// probe lets package match run a cluster, and prints what is known after each of its phases.
func probe(s solution, constants map[string]any) {
	mute(true)
	world := sim.NewWorld(1)
	sim.Current = world
	go followBubbleClock(world)
	var hasCalled, hasSaved bool
	create := func(me, size int, call match.Call, applied func(index int)) any {
		applyCh := s.newApplyChannel(0)
		var rf raft
		created := make(chan struct{})
		defer close(created)
		go func() {
			for value, ok := applyCh.Recv(); ok; value, ok = applyCh.Recv() {
				if message := readApplyMsg(value); message.CommandValid {
					applied(message.CommandIndex)
				} else if message.SnapshotValid && len(message.Snapshot) > 0 { // Make has none to apply.
					<-created
					if installer, ok := rf.(conditionalInstaller); ok {
						installer.CondInstallSnapshot(message.SnapshotTerm, message.SnapshotIndex, message.Snapshot)
					}
				}
			}
		}()
		observe := func(to int, method string, args, reply any) bool {
			hasCalled = true
			labgob.CheckFields(args)
			labgob.CheckFields(reply)
			labgob.CheckTarget(reply)
			return call(to, method, args, reply)
		}
		persister := tester.MakePersister()
		persister.Watch(func(tester.Disk) { hasSaved = true })
		time.Sleep(time.Millisecond) // Nodes that seed with the time must not all get the same seed.
		rf = s.create(me, size, observe, persister, applyCh)
		return rf
	}
	// A part counts as implemented until the probe has given it the chance to show otherwise.
	print := func(report match.Report, isFinal bool) {
		result := probeResult{Match: report, Warnings: labgob.Warnings()}
		result.Implemented.Election = hasCalled || !isFinal
		result.Implemented.Start = report.Replicates || !report.Elects || !isFinal
		result.Implemented.Persist = hasSaved || !hasCalled || !isFinal
		result.Implemented.Snapshot = report.Compacts || !report.Commits || !isFinal
		emit(result)
	}
	print(match.Calibrate(create, constants, func(report match.Report) { print(report, false) }), true)
}

// followBubbleClock moves a world's clock along with the bubble's.
func followBubbleClock(world *sim.World) {
	for start := time.Now(); ; time.Sleep(time.Millisecond) {
		for world.Step(time.Since(start)) != nil {
			time.Sleep(time.Nanosecond) // Returns once the goroutine that was woken has blocked.
		}
	}
}
