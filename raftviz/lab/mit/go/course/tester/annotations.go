package tester

import (
	"fmt"
	"os"

	"raftviz/sim"
)

// The page has its own colors, so the values do not matter.
const (
	COLOR_FAILURE = "failure"
	COLOR_FAULT   = "fault"
	COLOR_INFO    = "info"
	COLOR_NEUTRAL = "neutral"
	COLOR_SUCCESS = "success"
	COLOR_USER    = "user"
)

const (
	TAG_CHECKER   = "checker"
	TAG_INFO      = "info"
	TAG_PARTITION = "partition"
)

// Annotate prints an annotation, so that the page shows it with the step that made it.
func Annotate(tag, title, details string) { fmt.Fprintf(os.Stderr, "%s: %s %s\n", tag, title, details) }

func AnnotatePoint(tag, title, details string)                    { Annotate(tag, title, details) }
func AnnotatePointColor(tag, title, details, _ string)            { Annotate(tag, title, details) }
func AnnotateContinuous(tag, title, details string)               { Annotate(tag, title, details) }
func AnnotateContinuousColor(tag, title, details, _ string)       { Annotate(tag, title, details) }
func AnnotateContinuousEnd(string)                                {}
func AnnotateInterval(tag string, _ int64, title, details string) { Annotate(tag, title, details) }
func AnnotateIntervalColor(tag string, _ int64, title, details, _ string) {
	Annotate(tag, title, details)
}
func AnnotateInfo(title, details string)                  { Annotate(TAG_INFO, title, details) }
func AnnotateInfoInterval(_ int64, title, details string) { AnnotateInfo(title, details) }
func GetAnnotateTimestamp() int64                         { return sim.Current.Now().UnixNano() }

func AnnotateCheckerBegin(details string)                    { Annotate(TAG_CHECKER, "begin", details) }
func AnnotateCheckerEnd(title, details, _ string)            { Annotate(TAG_CHECKER, title, details) }
func AnnotateCheckerFailure(title, details string)           { Annotate(TAG_CHECKER, title, details) }
func AnnotateCheckerFailureBeforeExit(title, details string) { Annotate(TAG_CHECKER, title, details) }
func AnnotateCheckerNeutral(title, details string)           { Annotate(TAG_CHECKER, title, details) }
func AnnotateCheckerSuccess(title, details string)           { Annotate(TAG_CHECKER, title, details) }
