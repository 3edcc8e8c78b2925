// Package context stands in for the standard one, with deadlines on the node's clock.
package context

import (
	"cmp"
	"context"
	"errors"

	"raftviz/std/time"
)

type (
	CancelCauseFunc = context.CancelCauseFunc
	CancelFunc      = context.CancelFunc
	Context         = context.Context
)

var (
	AfterFunc        = context.AfterFunc
	Background       = context.Background
	Canceled         = context.Canceled
	Cause            = context.Cause
	DeadlineExceeded = context.DeadlineExceeded
	TODO             = context.TODO
	WithCancel       = context.WithCancel
	WithCancelCause  = context.WithCancelCause
	WithValue        = context.WithValue
	WithoutCancel    = context.WithoutCancel
)

func WithTimeout(parent Context, timeout time.Duration) (Context, CancelFunc) {
	return WithDeadline(parent, time.Now().Add(timeout))
}

func WithTimeoutCause(parent Context, timeout time.Duration, cause error) (Context, CancelFunc) {
	return WithDeadlineCause(parent, time.Now().Add(timeout), cause)
}

func WithDeadline(parent Context, deadline time.Time) (Context, CancelFunc) {
	return WithDeadlineCause(parent, deadline, nil)
}

func WithDeadlineCause(parent Context, deadline time.Time, cause error) (Context, CancelFunc) {
	cause = cmp.Or(cause, DeadlineExceeded)
	inner, cancel := WithCancelCause(parent)
	timer := time.AfterFunc(time.Until(deadline), func() { cancel(cause) })
	return &deadlineContext{inner, deadline, cause}, func() {
		timer.Stop()
		cancel(Canceled)
	}
}

type deadlineContext struct {
	Context
	deadline time.Time
	cause    error
}

func (c deadlineContext) Deadline() (time.Time, bool) { return c.deadline, true }

func (c deadlineContext) Err() error {
	if cause := Cause(c.Context); cause == DeadlineExceeded || errors.Is(cause, c.cause) {
		return DeadlineExceeded
	}
	return c.Context.Err()
}
