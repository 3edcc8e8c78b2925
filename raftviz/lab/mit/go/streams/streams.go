// Package streams reserves standard output for answers, before the solution's initializers run.
// Go initializes it first because it imports only os, and its path sorts before the solution's.
package streams

import "os"

// Output and Error are the process's real streams.
var Output, Error = *os.Stdout, *os.Stderr

func init() { Redirect(&Error) }

// Redirect sends the solution's prints to a file. It replaces the contents of os.Stdout and
// os.Stderr, not the variables, because the solution's loggers may already hold the pointers.
func Redirect(file *os.File) { *os.Stdout, *os.Stderr = *file, *file }
