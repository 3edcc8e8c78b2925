package sim

import (
	"slices"
	"time"
)

const (
	// maxSpins is how many locks may be taken at one instant before the taker counts as a busy loop.
	maxSpins = 10_000
	// spinPause slows a busy loop down, so that time can pass. Any scheduler may delay a lock.
	spinPause = 2 * time.Millisecond
)

// Lock is a first-come, first-served readers-writer lock. Unlike a sync.Mutex, it lets
// synctest.Wait return while a goroutine waits for it, and it knows where it was taken.
type Lock struct {
	// Site is where the lock was last taken.
	Site Site
	// Grants counts how often the lock was taken while it was free.
	Grants int

	holders     int
	isExclusive bool
	queue       []lockRequest
}

type lockRequest struct {
	exclusive bool
	site      Site
	granted   chan struct{}
}

// Acquire blocks until it has taken the lock.
func (l *Lock) Acquire(exclusive bool) {
	w, site := Current, Here()
	w.ExitIfEnded()
	if w.isSpinning(site) {
		w.Sleep(spinPause)
	}
	guard.Lock()
	if l.tryAcquire(exclusive, site) {
		guard.Unlock()
		return
	}
	request := lockRequest{exclusive, site, make(chan struct{})}
	l.queue = append(l.queue, request)
	guard.Unlock()
	w.Await(request.granted)
}

// TryAcquire takes the lock if that needs no waiting, and returns whether it did.
func (l *Lock) TryAcquire(exclusive bool) bool {
	Current.ExitIfEnded()
	guard.Lock()
	defer guard.Unlock()
	return l.tryAcquire(exclusive, Here())
}

func (l *Lock) tryAcquire(exclusive bool, site Site) bool {
	if len(l.queue) > 0 || !l.admits(exclusive) {
		return false
	}
	l.grant(exclusive, site)
	return true
}

func (l *Lock) admits(exclusive bool) bool {
	return l.holders == 0 || !exclusive && !l.isExclusive
}

func (l *Lock) grant(exclusive bool, site Site) {
	if l.holders == 0 {
		Current.held = append(Current.held, l)
		l.Grants++
	}
	l.holders++
	l.isExclusive, l.Site, Current.lastLock = exclusive, site, l
}

// Release gives up the lock. It panics if the lock is not held in that mode.
func (l *Lock) Release(exclusive bool) {
	guard.Lock()
	defer guard.Unlock()
	w := Current
	if w.isOver { // A deferred Unlock, in a goroutine that exits.
		return
	}
	if l.holders == 0 || l.isExclusive != exclusive {
		panic("sync: unlock of unlocked mutex")
	}
	if l.holders--; l.holders == 0 {
		w.held = slices.DeleteFunc(w.held, func(other *Lock) bool { return other == l })
	}
	for len(l.queue) > 0 && l.admits(l.queue[0].exclusive) {
		next := l.queue[0]
		l.queue = l.queue[1:]
		l.grant(next.exclusive, next.site)
		close(next.granted)
	}
}

// IsHeld returns whether any goroutine holds the lock.
func (l *Lock) IsHeld() bool { return l.holders > 0 }

// LastLock returns the lock that was taken most recently, and forgets it.
func (w *World) LastLock() *Lock {
	lock := w.lastLock
	w.lastLock = nil
	return lock
}

// ContendedLock returns a lock for which a goroutine waits, or nil.
func (w *World) ContendedLock() *Lock {
	for _, lock := range w.held {
		if len(lock.queue) > 0 {
			return lock
		}
	}
	return nil
}

func (w *World) isSpinning(site Site) bool {
	guard.Lock()
	defer guard.Unlock()
	if w.spinsAt != w.now {
		w.spinsAt, w.spins = w.now, 0
	}
	if w.spins++; w.spins > maxSpins && len(w.held) == 0 {
		w.pollers[site], w.spins = true, 0
	}
	return len(w.held) == 0 && w.pollers[site]
}
