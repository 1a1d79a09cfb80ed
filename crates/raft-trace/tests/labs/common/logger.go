// Package logger is a package of the solution's own, with a dependency and a log file.
package logger

import (
	"log"
	"os"

	"example.com/prefix"
)

var file = open()

func open() *log.Logger {
	if err := os.MkdirAll("../logs", 0o755); err != nil {
		log.Fatal(err)
	}
	file, err := os.OpenFile("../logs/raft.log", os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o644)
	if err != nil {
		log.Fatal(err)
	}
	return log.New(file, prefix.Text, 0)
}

func Printf(format string, values ...interface{}) { file.Printf(format, values...) }
