package main

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "write the golden files instead of comparing them")

func TestRewritingMatchesTheGoldenFiles(t *testing.T) {
	t.Parallel()
	_, home := newProject(t, goVersionMin, "golden")
	s, err := prepared(t, home)
	check(t, err)
	for _, f := range s.packages[0].files {
		t.Run(f.name, func(t *testing.T) {
			name := filepath.Join("testdata", "golden", f.name+".golden")
			// Pruning leaves spaces, which an editor would remove from a golden file.
			rewritten := regexp.MustCompile(`(?m) +$`).ReplaceAllString(s.rewriteFile(f), "")
			if *update {
				check(t, os.WriteFile(name, []byte(rewritten), 0o644))
			}
			golden, err := os.ReadFile(name)
			check(t, err)
			checkLines(t, rewritten, strings.ReplaceAll(string(golden), "\r", ""))
		})
	}
	check(t, s.compile(filepath.Join(t.TempDir(), "program")))
}
