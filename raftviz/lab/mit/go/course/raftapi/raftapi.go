// Package raftapi stands in for the course's package of that name.
package raftapi

// Raft has the methods that every year's interface has. The driver finds the others by reflection.
type Raft interface {
	GetState() (term int, isLeader bool)
	Snapshot(index int, data []byte)
	Start(command any) (index, term int, isLeader bool)
}

// ApplyMsg carries either a committed command or a snapshot to the service.
// Names and order are fixed by the solutions, which may fill it in by position.
type ApplyMsg struct {
	CommandValid                bool
	Command                     any
	CommandIndex                int
	SnapshotValid               bool
	Snapshot                    []byte
	SnapshotTerm, SnapshotIndex int
}
