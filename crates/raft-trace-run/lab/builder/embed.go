package main

import (
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"strconv"
	"strings"
)

var (
	embedPattern    = regexp.MustCompile(`^\s*//go:embed\s(.*)`)
	argumentPattern = regexp.MustCompile("\"(?:[^\"\\\\]|\\\\.)*\"|`[^`]*`|\\S+")
)

// copyEmbedded copies the files that a package's go:embed directives name into a folder of the new module.
func (s *solution) copyEmbedded(p *pkg, folder string) error {
	for _, f := range p.files {
		for slot, line := range strings.Split(f.text, "\n") {
			directive := embedPattern.FindStringSubmatch(line)
			if directive == nil {
				continue
			}
			for _, pattern := range argumentPattern.FindAllString(directive[1], -1) {
				if err := s.copyMatches(p.folder, pattern, folder); err != nil {
					return fmt.Errorf("%s:%d: pattern %s: %w", f.name, slot+1, pattern, err)
				}
			}
		}
	}
	return nil
}

func (s *solution) copyMatches(from, pattern, to string) error {
	if unquoted, err := strconv.Unquote(pattern); err == nil {
		pattern = unquoted
	}
	files := os.DirFS(from)
	matches, err := fs.Glob(files, strings.TrimPrefix(pattern, "all:"))
	if err == nil && matches == nil {
		err = fs.ErrNotExist
	}
	for _, match := range matches {
		if err == nil {
			err = s.copyFiles(files, match, to, unchanged)
		}
	}
	return err
}
