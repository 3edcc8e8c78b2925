// Package time stands in for the standard one, on the node's clock.
//
// The timers of synctest would not do: they fire in random order when they are due together, do
// not tell when the next one is due, and cannot behave as they did before Go 1.23.
package time

import "raftviz/sim"

// KeepsStaleTicks selects the timers of modules before Go 1.23, whose channels keep a tick that
// nobody has received after Stop and Reset. The driver sets it.
var KeepsStaleTicks bool

func Now() Time                    { return sim.Current.Now() }
func Since(t Time) Duration        { return Now().Sub(t) }
func Until(t Time) Duration        { return t.Sub(Now()) }
func Sleep(d Duration)             { sim.Current.Sleep(d) }
func After(d Duration) <-chan Time { return NewTimer(d).C }

type Timer struct {
	C     <-chan Time
	timer *sim.Timer
}

func NewTimer(d Duration) *Timer {
	t := newChannelTimer()
	sim.Current.Schedule(t.timer, d)
	return &t
}

func AfterFunc(d Duration, f func()) *Timer {
	t := &Timer{timer: &sim.Timer{Fire: func() { go f() }}}
	sim.Current.Schedule(t.timer, d)
	return t
}

func newChannelTimer() Timer {
	ticks := make(chan Time, 1)
	fire := func() {
		select {
		case ticks <- Now():
		default:
		}
	}
	return Timer{ticks, &sim.Timer{Fire: fire, WakesOnEnd: true}}
}

func (t *Timer) Stop() bool {
	wasPending := sim.Current.Cancel(t.timer)
	if !KeepsStaleTicks && len(t.C) > 0 {
		<-t.C
		return true
	}
	return wasPending
}

func (t *Timer) Reset(d Duration) bool {
	wasPending := t.Stop()
	sim.Current.Schedule(t.timer, d)
	return wasPending
}

type Ticker struct {
	C     <-chan Time
	timer Timer
}

func NewTicker(d Duration) *Ticker {
	timer := newChannelTimer()
	t := &Ticker{timer.C, timer}
	t.Reset(d)
	return t
}

func Tick(d Duration) <-chan Time {
	if d <= 0 {
		return nil
	}
	return NewTicker(d).C
}

func (t *Ticker) Stop() { t.timer.Stop() }

func (t *Ticker) Reset(d Duration) {
	if d <= 0 {
		panic("non-positive interval for a ticker")
	}
	t.timer.timer.Period = d
	t.timer.Reset(d)
}
