package sim

// This file replaces a solution's access to the operating system. Reading files works as usual. Output is collected or
// discarded, changes to the file system succeed without any effect, and an exit fails the run.

import (
	"fmt"
	"io"
	"log"
	"os"
	"path/filepath"
)

// Answers is the real standard output, on which this process answers `raft-trace lab`. What the solution prints must
// not end up there.
var Answers = os.Stdout

// output reads what the solution has written to Settings.OutputFile.
var output *os.File

func init() {
	if Settings.OutputFile != "" {
		// Create ignores the name and opens Settings.OutputFile.
		os.Stderr = must(Create(""))
		output = must(os.Open(Settings.OutputFile))
		log.SetOutput(os.Stderr)
	}
	os.Stdout = os.Stderr
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// NewOutput returns what the solution has printed or logged since the last call, if the user wants to see it.
func NewOutput() string {
	if output == nil {
		return ""
	}
	return string(must(io.ReadAll(output)))
}

// OpenFile replaces os.OpenFile. Whatever a solution writes to a file is a log, so it joins the other output or is
// discarded. The user's files stay untouched, and no server sees the files of another.
func OpenFile(name string, flag int, _ os.FileMode) (*os.File, error) {
	switch {
	case flag == os.O_RDONLY:
		return Open(name)
	case Settings.OutputFile == "":
		return os.OpenFile(os.DevNull, os.O_RDWR, 0)
	default:
		return os.OpenFile(Settings.OutputFile, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600)
	}
}

func Open(name string) (*os.File, error) { return os.Open(inProject(name)) }

func ReadFile(name string) ([]byte, error) { return os.ReadFile(inProject(name)) }

func Stat(name string) (os.FileInfo, error) { return os.Stat(inProject(name)) }

// inProject lets a solution read the files beside it, although this program runs in another folder.
func inProject(name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(Settings.Project.Folder, name)
}

func Create(name string) (*os.File, error) { return OpenFile(name, os.O_RDWR, 0) }

func WriteFile(string, []byte, os.FileMode) error { return nil }

// Mkdir replaces os.Mkdir and os.MkdirAll.
func Mkdir(string, os.FileMode) error { return nil }

// Remove replaces os.Remove and os.RemoveAll.
func Remove(string) error { return nil }

func Rename(string, string) error { return nil }

func Truncate(string, int64) error { return nil }

// ListenAndServe replaces the function of net/http, with which solutions offer a profiler. It opens no port and blocks
// forever.
func ListenAndServe(string, any) error {
	Park("select")
	return nil
}

func Exit(code int) { Fail("exit", fmt.Sprintf("os.Exit(%d)", code)) }

// Fatal replaces log.Fatal and log.Fatalln.
func Fatal(values ...any) { Fail("exit", "log.Fatal: "+fmt.Sprint(values...)) }

func Fatalf(format string, values ...any) { Fatal(fmt.Sprintf(format, values...)) }
