// Package sim holds what the stand-in packages share: a node's clock, locks and random numbers.
package sim

import (
	"math/rand"
	"runtime"
	"slices"
	"sort"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// minWait is the clock's resolution. A loop around Sleep(10) would otherwise get nowhere.
	minWait = 500 * time.Microsecond
	// maxOffset is how far apart the clocks start. Some solutions derive a timeout from the last digits.
	maxOffset = time.Millisecond
	year      = 365 * 24 * time.Hour
	// maxWait keeps a deadline from overflowing.
	maxWait = 100 * year
)

// World is the environment of one incarnation of a node. Only the current world's goroutines run.
type World struct {
	// Rand stands for all generators of math/rand and crypto/rand.
	Rand *rand.Rand
	// Ended is closed when the incarnation crashes.
	Ended chan struct{}

	epoch    time.Time
	now      time.Duration
	lateness *rand.Rand
	timers   []*Timer // Sorted by deadline, and then by age.
	held     []*Lock
	lastLock *Lock
	spins    int // How many locks were taken at the uptime spinsAt.
	spinsAt  time.Duration
	pollers  map[Site]bool // The busy loops.
	isOver   bool
}

// processStart is the date that the initializers of package variables see. No node's clock is earlier.
var processStart = time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)

// Current is the world that runs. The first one serves the initializers of package variables.
var Current = func() *World {
	initial := NewWorld(0)
	initial.epoch = processStart
	return initial
}()

// Steps counts the moves of all clocks, for a watchdog outside the bubble.
var Steps atomic.Int64

// guard protects this package's state from preemption. Nobody blocks while holding it.
var guard sync.Mutex

// NewWorld creates a world whose clock starts just after processStart.
func NewWorld(seed int64) *World {
	lateness := rand.New(newSource(^seed))
	return &World{
		Rand:     rand.New(newSource(seed)),
		Ended:    make(chan struct{}),
		epoch:    processStart.Add(time.Duration(lateness.Int63n(int64(maxOffset)))),
		lateness: lateness,
		pollers:  map[Site]bool{},
	}
}

// End makes each goroutine exit at its next sleep, lock or call.
// One that waits on a channel of its own stays parked.
func (w *World) End() {
	guard.Lock()
	if w.isOver {
		guard.Unlock()
		return
	}
	timers := w.timers
	w.timers, w.isOver = nil, true
	for _, lock := range w.held { // It may be a package variable, which outlives the crash.
		*lock = Lock{}
	}
	guard.Unlock()
	close(w.Ended)
	for _, timer := range timers {
		if timer.WakesOnEnd {
			timer.Fire()
		}
	}
}

// ExitIfEnded ends the calling goroutine if its incarnation has crashed.
func (w *World) ExitIfEnded() {
	if w.isOver {
		runtime.Goexit()
	}
}

// Await blocks until the channel is ready, or ends the goroutine if its incarnation crashes first.
func (w *World) Await(ready <-chan struct{}) {
	select {
	case <-ready:
	case <-w.Ended:
	}
	w.ExitIfEnded()
}

// Now returns the date on the node's clock.
func (w *World) Now() time.Time { return w.epoch.Add(w.now) }

// Uptime returns how much of the node's time has passed since it started.
func (w *World) Uptime() time.Duration { return w.now }

// Sleep blocks for a duration of the node's time.
func (w *World) Sleep(d time.Duration) {
	done := make(chan struct{})
	w.Schedule(&Timer{Fire: func() { close(done) }}, d)
	w.Await(done)
}

// Timer runs Fire, which must not block, when its time comes.
type Timer struct {
	Fire func()
	// Period is the interval at which the timer repeats, or 0.
	Period time.Duration
	// WakesOnEnd means that a goroutine may wait for the timer without watching World.Ended.
	WakesOnEnd bool
	// Site is where the timer was set.
	Site Site

	deadline time.Duration
}

// Schedule sets a timer that is not pending.
func (w *World) Schedule(timer *Timer, d time.Duration) {
	w.ExitIfEnded()
	timer.Site = Here()
	guard.Lock()
	defer guard.Unlock()
	w.insert(timer, w.now+min(max(d, minWait), maxWait))
}

func (w *World) insert(timer *Timer, deadline time.Duration) {
	timer.deadline = deadline
	at := sort.Search(len(w.timers), func(i int) bool { return w.timers[i].deadline > deadline })
	w.timers = slices.Insert(w.timers, at, timer)
}

// Cancel stops a timer, and returns whether it was pending.
func (w *World) Cancel(timer *Timer) bool {
	guard.Lock()
	defer guard.Unlock()
	at := slices.Index(w.timers, timer)
	if at >= 0 {
		w.timers = slices.Delete(w.timers, at, at+1)
	}
	return at >= 0
}

// NextDeadline returns the uptime at which the first timer is due, if there is one.
func (w *World) NextDeadline() (time.Duration, bool) {
	if len(w.timers) == 0 {
		return 0, false
	}
	return w.timers[0].deadline, true
}

// Step fires and returns the first timer that is due by the uptime `limit`.
// If there is none, it moves the clock to `limit` and returns nil.
func (w *World) Step(limit time.Duration) *Timer {
	Steps.Add(1)
	guard.Lock()
	if len(w.timers) == 0 || w.timers[0].deadline > limit {
		w.moveTo(limit)
		guard.Unlock()
		return nil
	}
	timer := w.timers[0]
	w.timers = slices.Delete(w.timers, 0, 1)
	w.moveTo(timer.deadline)
	if timer.Period > 0 {
		w.insert(timer, timer.deadline+max(timer.Period, minWait))
	}
	guard.Unlock()
	timer.Fire()
	return timer
}

// moveTo overshoots by up to a microsecond, like a real clock. Solutions rely on that when they
// test `time.Since(start) > timeout` after sleeping for `timeout`, or compare two timestamps.
func (w *World) moveTo(uptime time.Duration) {
	w.now = max(w.now, uptime) + 1 + time.Duration(w.lateness.Intn(1000))
}
