// Package sync stands in for the standard one, with waits that a crash can end.
package sync

import (
	"sync"

	"raftviz/sim"
)

type (
	Locker    = sync.Locker
	Map       = sync.Map
	Once      = sync.Once
	Pool      = sync.Pool
	WaitGroup = sync.WaitGroup
)

var OnceFunc = sync.OnceFunc

func OnceValue[T any](f func() T) func() T { return sync.OnceValue(f) }

func OnceValues[T, U any](f func() (T, U)) func() (T, U) { return sync.OnceValues(f) }

type Mutex struct{ lock sim.Lock }

func (m *Mutex) Lock()         { m.lock.Acquire(true) }
func (m *Mutex) TryLock() bool { return m.lock.TryAcquire(true) }
func (m *Mutex) Unlock()       { m.lock.Release(true) }

type RWMutex struct{ lock sim.Lock }

func (m *RWMutex) Lock()           { m.lock.Acquire(true) }
func (m *RWMutex) TryLock() bool   { return m.lock.TryAcquire(true) }
func (m *RWMutex) Unlock()         { m.lock.Release(true) }
func (m *RWMutex) RLock()          { m.lock.Acquire(false) }
func (m *RWMutex) TryRLock() bool  { return m.lock.TryAcquire(false) }
func (m *RWMutex) RUnlock()        { m.lock.Release(false) }
func (m *RWMutex) RLocker() Locker { return readLocker{m} }

type readLocker struct{ mutex *RWMutex }

func (r readLocker) Lock()   { r.mutex.RLock() }
func (r readLocker) Unlock() { r.mutex.RUnlock() }

type Cond struct {
	L Locker

	guard   sync.Mutex
	waiters []chan struct{}
}

func NewCond(l Locker) *Cond { return &Cond{L: l} }

func (c *Cond) Wait() {
	signaled := make(chan struct{})
	c.guard.Lock()
	c.waiters = append(c.waiters, signaled)
	c.guard.Unlock()
	c.L.Unlock()
	sim.Current.Await(signaled)
	c.L.Lock()
}

func (c *Cond) Signal() {
	c.guard.Lock()
	defer c.guard.Unlock()
	if len(c.waiters) > 0 {
		close(c.waiters[0])
		c.waiters = c.waiters[1:]
	}
}

func (c *Cond) Broadcast() {
	c.guard.Lock()
	defer c.guard.Unlock()
	for _, waiter := range c.waiters {
		close(waiter)
	}
	c.waiters = nil
}
