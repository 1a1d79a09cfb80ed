package main

// This file reads the solution's go.mod, and writes the new module around the rewritten solution: its go.mod and the
// kit, which is a copy of our own packages. A version is Go's minor version, so 21 means Go 1.21.

import (
	"fmt"
	"go/ast"
	"go/build"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const (
	kitModule = "rafttrace/lab"
	tinyKV    = "github.com/pingcap-incubator/tinykv"
	// The rewritten code needs generics, and since this version a file can ask for a newer language than its module.
	goVersionMin = 21
	// Since this version, each iteration of a loop has its own variable.
	loopVariableVersion = 22
)

// installedVersion is the installed Go's minor version. There is one tag for each release up to that one.
var installedVersion = len(build.Default.ReleaseTags)

// module is the solution's Go module. Solutions of 2020 have none.
type module struct {
	folder, name, text string
	// goVersion is a minor version. It decides whether a loop has one variable or one per iteration. wantedVersion is
	// higher if go.mod asks for a newer Go than the installed one.
	goVersion, wantedVersion int
}

var (
	modulePattern    = regexp.MustCompile(`(?m)^module\s+"?([^\s"]+)`)
	goPattern        = regexp.MustCompile(`(?m)^go\s+1\.(\d+).*$`)
	toolchainPattern = regexp.MustCompile(`(?m)^toolchain .*$`)
	replacePattern   = regexp.MustCompile(`=>\s*(\.\.?[/\\]\S*)`)
)

// findModule reads the nearest go.mod in or above a folder. Without one, the result's folder and text are empty.
func findModule(folder string) module {
	found := module{name: "solution", goVersion: goVersionMin, wantedVersion: goVersionMin}
	for ; folder != filepath.Dir(folder); folder = filepath.Dir(folder) {
		// A missing or unreadable file names no module, so the search continues.
		text, _ := os.ReadFile(filepath.Join(folder, "go.mod"))
		if name := modulePattern.FindSubmatch(text); name != nil {
			found.folder = folder
			found.name = string(name[1])
			found.text = string(text)
			break
		}
	}
	if version := goPattern.FindStringSubmatch(found.text); version != nil {
		wanted, _ := strconv.Atoi(version[1])
		found.wantedVersion = max(wanted, goVersionMin)
		found.goVersion = min(found.wantedVersion, installedVersion)
	}
	return found
}

// After a line directive, the compilers of Go 1.22 to 1.25 can forget a file's version, and give each iteration of a
// loop its own variable.
var forgetsFileVersions = installedVersion >= loopVariableVersion && installedVersion < 26

// loopFlags makes such a compiler share loop variables in the packages whose files all ask for that. Otherwise, a
// goroutine that captures a loop variable by mistake would work here and fail under the course's tester.
func (s *solution) loopFlags() (flags []string) {
	isNew := func(f *file) bool { return s.module.versionOf(f.syntax) >= loopVariableVersion }
	for _, p := range s.packages {
		if forgetsFileVersions && !slices.ContainsFunc(p.files, isNew) {
			// In the compiler's bisect syntax, n gives no loop the new behavior and q suppresses the report.
			flags = append(flags, "-gcflags="+p.path+"=-d=loopvarhash=qn")
		}
	}
	return flags
}

// versionOf returns the version of a file's language, which a build constraint can change.
func (m module) versionOf(file *ast.File) int {
	if own, err := strconv.Atoi(strings.TrimPrefix(file.GoVersion, "go1.")); err == nil {
		return min(max(own, goVersionMin), installedVersion)
	}
	return m.goVersion
}

// writeModule keeps the solution's requirements only if its Raft imports any, so that most builds need no network.
func (s *solution) writeModule() error {
	m := s.module
	if !s.hasDependencies || m.text == "" {
		return s.write("go.mod", fmt.Sprintf("module %q\n\ngo 1.%d\n", m.name, m.goVersion))
	}

	text := m.relocatedText()
	if _, err := os.Stat(filepath.Join(m.folder, "vendor", "modules.txt")); err == nil {
		s.isVendored = true
		text = m.text
		if err := s.copyFiles(os.DirFS(m.folder), "vendor", "", unchanged); err != nil {
			return err
		}
	}

	// A missing go.sum becomes an empty one.
	sums, _ := os.ReadFile(filepath.Join(m.folder, "go.sum"))
	if err := s.write("go.sum", string(sums)); err != nil {
		return err
	}
	return s.write("go.mod", text)
}

// relocatedText returns go.mod for use in another folder: without its toolchain line, and with absolute paths in its
// replace directives.
func (m module) relocatedText() string {
	text := toolchainPattern.ReplaceAllString(m.text, "")
	return replacePattern.ReplaceAllStringFunc(text, func(directive string) string {
		relative := replacePattern.FindStringSubmatch(directive)[1]
		return "=> " + strconv.Quote(filepath.Join(m.folder, relative))
	})
}

// kit returns the import path of one of our packages in the new module.
func (s *solution) kit(name string) string { return s.module.name + "/kit/" + name }

func (s *solution) copyKit(folders []string, imports *strings.Replacer) error {
	adapt := func(text string) string { return imports.Replace(withBuildConstraint(text)) }
	for _, folder := range folders {
		if err := s.copyFiles(s.kitFiles, folder, "kit", adapt); err != nil {
			return err
		}
	}
	return nil
}

// withBuildConstraint makes a file ask for goVersionMin, unless it has its own constraint.
func withBuildConstraint(text string) string {
	if strings.HasPrefix(text, "//go:build") {
		return text
	}
	return fmt.Sprintf("//go:build go1.%d\n\n%s", goVersionMin, text)
}

func unchanged(text string) string { return text }

// copyFiles copies a file or a folder to the same path below a folder of the new module.
func (s *solution) copyFiles(from fs.FS, root, to string, change func(string) string) error {
	return fs.WalkDir(from, root, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := fs.ReadFile(from, name)
		if err != nil {
			return err
		}
		return s.write(filepath.Join(to, name), change(string(text)))
	})
}
