package driver

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"

	"raftviz/sim"
)

// What a goroutine is doing.
const (
	running   = "runs"
	inLock    = "waits for a lock"
	inCond    = "waits on a Cond"
	inCall    = "waits in Call"
	inSleep   = "sleeps"
	inSend    = "sends on a channel"
	inChannel = "waits on a channel or WaitGroup"
	inSystem  = "waits for something outside the node"
)

// goroutine is a stack with only the solution's frames, the innermost first.
type goroutine struct {
	waitsFor string
	frames   []frame
}

type frame struct{ function, line string }

// firstGoroutine is the id from which goroutines belong to the current incarnation. With one
// processor, ids grow in the order of creation.
var firstGoroutine int

// throwaways holds the ranges of later ids that belong to the instances that read its disk.
var throwaways [][2]int

// markIncarnation notes that the calling goroutine is the first of an incarnation.
func markIncarnation() { firstGoroutine, throwaways = ownID(), nil }

// markThrowaways notes that the goroutines created since the id `first` are not the incarnation's.
func markThrowaways(first int) { throwaways = append(throwaways, [2]int{first, nextID()}) }

func isOfIncarnation(id int) bool {
	return id >= firstGoroutine && !slices.ContainsFunc(throwaways, func(ids [2]int) bool { return ids[0] < id && id < ids[1] })
}

// nextID uses up a goroutine id, and returns it.
func nextID() int {
	id := make(chan int)
	go func() { id <- ownID() }()
	return <-id
}

func ownID() int {
	buffer := make([]byte, 32)
	return goroutineID(string(buffer[:runtime.Stack(buffer, false)]))
}

func goroutineID(stack string) (id int) {
	_, _ = fmt.Sscanf(stack, "goroutine %d", &id)
	return id
}

// studentGoroutines returns the current incarnation's goroutines that are in the solution's code.
func studentGoroutines() (found []goroutine) {
	buffer := make([]byte, 16<<20)
	for text := range strings.SplitSeq(string(buffer[:runtime.Stack(buffer, true)]), "\n\n") {
		if g := parseGoroutine(text); len(g.frames) > 0 && isOfIncarnation(goroutineID(text)) {
			found = append(found, g)
		}
	}
	return found
}

// parseGoroutine parses a header such as "goroutine 7 [select]:", and then two lines per frame.
func parseGoroutine(text string) (g goroutine) {
	lines := strings.Split(text, "\n")
	for i := 1; i+1 < len(lines); i++ {
		if strings.HasPrefix(lines[i], sim.StudentPrefix) {
			function := lines[i][:max(strings.LastIndex(lines[i], "("), 0)]
			line, _, _ := strings.Cut(strings.TrimSpace(lines[i+1]), " +0x")
			g.frames = append(g.frames, frame{function, path.Base(line)})
		}
	}
	// Frames of the stand-ins come before those of the solution.
	inner, _, _ := strings.Cut(text, "\n"+sim.StudentPrefix)
	switch header := lines[0]; {
	case strings.Contains(header, "[runn"):
		g.waitsFor = running
	case strings.Contains(inner, "(*Lock).Acquire"):
		g.waitsFor = inLock
	case strings.Contains(inner, "(*Cond).Wait"):
		g.waitsFor = inCond
	case strings.Contains(inner, "(*ClientEnd).Call"):
		g.waitsFor = inCall
	case strings.Contains(inner, "(*World).Sleep"):
		g.waitsFor = inSleep
	case !strings.Contains(header, "(durable)") && !strings.Contains(header, "nil chan") && !strings.Contains(header, "no cases"):
		g.waitsFor = inSystem
	case strings.Contains(header, "[chan send"):
		g.waitsFor = inSend
	default:
		g.waitsFor = inChannel
	}
	return g
}

// mayHold returns whether the goroutine is in the function that took a lock, or in its callers.
func (g goroutine) mayHold(lock sim.Site) bool {
	return slices.ContainsFunc(lock.Frames(), func(taker runtime.Frame) bool {
		return slices.ContainsFunc(g.frames, func(f frame) bool { return f.function == taker.Function })
	})
}

func (g goroutine) trace() string {
	var parts []string
	for _, f := range g.frames[:min(len(g.frames), 8)] {
		_, name, _ := strings.Cut(path.Base(f.function), ".")
		parts = append(parts, fmt.Sprintf("%s (%s)", strings.TrimPrefix(name, "(*Raft)."), f.line))
	}
	return "in " + strings.Join(parts, ", from ")
}

// describeGoroutines gives each different stack one line, because raftviz shows only a few.
func describeGoroutines(goroutines []goroutine) string {
	const maxLines, maxBytes = 10, 1800 // Any more would push the cause out of the last output.
	var lines []string
	for _, g := range goroutines {
		if line := "    a goroutine " + g.waitsFor + " " + g.trace(); !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}
	for len(lines) > maxLines || len(lines) > 1 && len(strings.Join(lines, "\n")) > maxBytes {
		lines = lines[:len(lines)-1]
	}
	return strings.Join(lines, "\n")
}
