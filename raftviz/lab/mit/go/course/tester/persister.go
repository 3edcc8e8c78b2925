// Package tester stands in for the course's package tester1.
package tester

import (
	"bytes"
	"sync/atomic"
)

// Disk is the contents of a persister. Its bytes are never modified.
type Disk struct {
	State    []byte `json:"state"`
	Snapshot []byte `json:"snapshot,omitempty"`
}

// Persister has the methods of every year's persister.
type Persister struct {
	// ReadsNil makes an empty persister return nil, as in 2020. Later ones return an empty slice.
	ReadsNil bool

	disk     atomic.Pointer[Disk]
	watchers []func(Disk)
}

// NewPersister creates a persister that holds `disk`.
func NewPersister(disk Disk) *Persister {
	p := &Persister{}
	p.disk.Store(&disk)
	return p
}

func MakePersister() *Persister { return NewPersister(Disk{}) }

// Copy returns a persister with the same contents. Saving to it does not change the node's disk.
func (p *Persister) Copy() *Persister {
	other := NewPersister(*p.disk.Load())
	other.ReadsNil = p.ReadsNil
	return other
}

// Watch registers a callback for each save that changes the contents.
func (p *Persister) Watch(onSave func(Disk)) { p.watchers = append(p.watchers, onSave) }

func (p *Persister) Save(state, snapshot []byte) {
	old := p.disk.Load()
	if !bytes.Equal(state, old.State) || !bytes.Equal(snapshot, old.Snapshot) {
		disk := Disk{bytes.Clone(state), bytes.Clone(snapshot)}
		p.disk.Store(&disk)
		for _, onSave := range p.watchers {
			onSave(disk)
		}
	}
}

func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) { p.Save(state, snapshot) }
func (p *Persister) SaveRaftState(state []byte)                  { p.Save(state, p.disk.Load().Snapshot) }
func (p *Persister) ReadRaftState() []byte                       { return p.read(p.disk.Load().State) }
func (p *Persister) ReadSnapshot() []byte                        { return p.read(p.disk.Load().Snapshot) }
func (p *Persister) RaftStateSize() int                          { return len(p.disk.Load().State) }
func (p *Persister) SnapshotSize() int                           { return len(p.disk.Load().Snapshot) }

func (p *Persister) read(data []byte) []byte {
	if len(data) == 0 && p.ReadsNil {
		return nil
	}
	return append([]byte{}, data...)
}
