package sim

import (
	"fmt"
	"path"
	"runtime"
	"strings"
)

// StudentPrefix starts the name of every function in the student's packages.
const StudentPrefix = "student/"

// Site is the top of a call stack. It is resolved to a line only for a report.
type Site [4]uintptr

// Here returns the site from which the function that calls it was called.
func Here() (site Site) {
	runtime.Callers(3, site[:])
	return site
}

// Frames returns the frames that are in the student's code, the innermost first.
func (s Site) Frames() (found []runtime.Frame) {
	frames := runtime.CallersFrames(s[:])
	for more := true; more; {
		var frame runtime.Frame
		if frame, more = frames.Next(); strings.HasPrefix(frame.Function, StudentPrefix) {
			found = append(found, frame)
		}
	}
	return found
}

// String returns the line in the student's code, with its caller, because it may be in a wrapper.
func (s Site) String() string {
	var lines []string
	for _, frame := range s.Frames() {
		lines = append(lines, fmt.Sprintf("%s:%d", path.Base(frame.File), frame.Line))
	}
	switch len(lines) {
	case 0:
		return "an unknown line"
	case 1:
		return lines[0]
	}
	return fmt.Sprintf("%s (called from %s)", lines[0], lines[1])
}
