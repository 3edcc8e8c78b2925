package driver

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"runtime/debug"
	"strings"

	"raftviz/course/labgob"
	"raftviz/streams"
)

var (
	nullDevice *os.File
	isMuted    bool
)

func prepareOutput() {
	var err error
	if nullDevice, err = os.OpenFile(os.DevNull, os.O_WRONLY, 0); err != nil {
		fail("%v", err)
	}
	if log.Writer() == os.Stderr || log.Writer() == os.Stdout {
		log.SetOutput(logWriter{})
	}
}

// mute discards what the solution prints, or stops doing so. It returns the previous setting.
func mute(on bool) (was bool) {
	was, isMuted = isMuted, on
	if on {
		streams.Redirect(nullDevice)
	} else {
		streams.Redirect(&streams.Error)
	}
	return was
}

// printWarnings adds each of labgob's warnings to the node's output, once for each incarnation.
func printWarnings() {
	printed := map[string]bool{}
	labgob.OnWarning = func(text string) {
		if !isMuted && !printed[text] {
			printed[text] = true
			fmt.Fprintln(os.Stderr, text)
		}
	}
}

// logWriter turns a muted log.Fatal into a panic, because it would otherwise exit without a word.
type logWriter struct{}

func (logWriter) Write(line []byte) (int, error) {
	if isMuted && strings.Contains(string(debug.Stack()), "\nlog.Fatal") {
		panic(strings.TrimSpace(string(line)))
	}
	return os.Stderr.Write(line)
}

// emit writes one line of JSON to the real standard output.
func emit(value any) {
	if err := json.NewEncoder(&streams.Output).Encode(value); err != nil {
		fail("%v", err)
	}
}

// fail prints a message, even if the solution is muted, and exits as a panic does.
func fail(format string, args ...any) {
	fmt.Fprintf(&streams.Error, format+"\n", args...)
	os.Exit(2)
}
