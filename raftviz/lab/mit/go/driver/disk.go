package driver

import (
	"reflect"
	"testing/synctest"

	"raftviz/course/tester"
	"raftviz/match"
	"raftviz/sim"
)

const maxDiskReads = 4

// readDisk returns what a restart would read from a disk, or nil if it would fail.
// Only the solution knows its format, so a throwaway instance is started on it. If Go preempts Make,
// that instance may campaign before it is read, so the result of one that has saved needs confirming.
func (n *node) readDisk(disk tester.Disk) *match.State {
	defer markThrowaways(nextID())
	saved, isDoubtful := n.startThrowaway(disk)
	for reads := 1; isDoubtful && reads < maxDiskReads; reads++ {
		previous := saved
		saved, isDoubtful = n.startThrowaway(disk)
		isDoubtful = isDoubtful && !reflect.DeepEqual(previous, saved)
	}
	return saved
}

// startThrowaway returns the state of a new instance on a disk, and whether that instance has saved.
func (n *node) startThrowaway(disk tester.Disk) (saved *match.State, hasSaved bool) {
	defer mute(mute(true))
	world := sim.NewWorld(0)
	sim.Current = world
	applyCh := n.solution.newApplyChannel(1) // Make may apply a snapshot before it returns.
	go func() {
		defer func() {
			_ = recover()
			world.End() // At once, so that the instance's goroutines do nothing.
		}()
		hang := func(int, string, any, any) bool {
			world.Await(nil)
			return false
		}
		persister := tester.NewPersister(disk)
		persister.Watch(func(tester.Disk) { hasSaved = true })
		rf := n.solution.create(n.me, len(n.names), hang, persister, applyCh)
		if state, err := n.reader.ReadDurable(rf); err == nil {
			saved = &state
		}
	}()
	synctest.Wait()
	for world.Step(maxElectionTimeout) != nil { // Make sleeps.
		synctest.Wait()
	}
	world.End()
	synctest.Wait()
	sim.Current = n.world
	return saved, hasSaved
}
