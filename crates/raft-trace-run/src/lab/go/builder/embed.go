package main

// The builder compiles a copy of the student's solution in a new module. This file brings along the data files that
// the solution embeds, without which the copy would not compile.

import (
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"strconv"
	"strings"
)

var (
	embedPattern = regexp.MustCompile(`^\s*//go:embed\s(.*)`)
	// argumentPattern matches one argument of a directive: a "quoted" string, a `raw` string or a bare word.
	argumentPattern = regexp.MustCompile("\"(?:[^\"\\\\]|\\\\.)*\"|`[^`]*`|\\S+")
)

// copyEmbedded copies the files that a package's go:embed directives name into a folder of the new module.
func (s *solution) copyEmbedded(p *pkg, folder string) error {
	for _, f := range p.files {
		for lineIndex, line := range strings.Split(f.text, "\n") {
			directive := embedPattern.FindStringSubmatch(line)
			if directive == nil {
				continue
			}
			for _, pattern := range argumentPattern.FindAllString(directive[1], -1) {
				if err := s.copyMatches(p.folder, pattern, folder); err != nil {
					return fmt.Errorf("%s:%d: pattern %s: %w", f.name, lineIndex+1, pattern, err)
				}
			}
		}
	}
	return nil
}

// copyMatches copies the files that match one go:embed pattern. As in Go, a pattern without matches is an error.
func (s *solution) copyMatches(from, pattern, to string) error {
	if unquoted, err := strconv.Unquote(pattern); err == nil {
		pattern = unquoted
	}
	files := os.DirFS(from)
	matches, err := fs.Glob(files, strings.TrimPrefix(pattern, "all:"))
	if err != nil {
		return err
	}
	if matches == nil {
		return fs.ErrNotExist
	}
	for _, match := range matches {
		if err := s.copyFiles(files, match, to, unchanged); err != nil {
			return err
		}
	}
	return nil
}
