package main

// This file holds the helpers that the builder's tests share. They set up small Go modules in place of a student's
// solution.

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestMain sets up the environment as lab/solution/build.rs does.
func TestMain(m *testing.M) {
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		panic(err)
	}
	for name, value := range map[string]string{
		"GOROOT": strings.TrimSpace(string(root)), "CGO_ENABLED": "0", "GOFLAGS": "-buildvcs=false", "GOPROXY": "off",
		"GOTOOLCHAIN": "local", "GOWORK": "off",
	} {
		if err := os.Setenv(name, value); err != nil {
			panic(err)
		}
	}
	os.Exit(m.Run())
}

// driver returns a harness (the generated main package) that calls the package's Make, which pruning always keeps.
func driver(s *solution, p *pkg) harness {
	return harness{
		folders: []string{"builder/testdata/driver"},
		imports: fmt.Sprintf("subject %q; %q", p.path, s.kit("builder/testdata/driver")),
		call:    "driver.Run(subject.Make)",
	}
}

// newProject creates a module with one package, course/subject, and returns the folders of both. Unless testdata is
// empty, the package gets the files of that subfolder of testdata/.
func newProject(t *testing.T, goVersion int, testdata string) (root, home string) {
	t.Helper()
	project := &solution{folder: t.TempDir()}
	check(t, project.write("go.mod", fmt.Sprintf("module course\n\ngo 1.%d\n", goVersion)))
	if testdata != "" {
		check(t, project.copyFiles(os.DirFS(filepath.Join("testdata", testdata)), ".", "subject", unchanged))
	}
	return project.folder, filepath.Join(project.folder, "subject")
}

// prepared loads and checks a package, and returns the check's error.
func prepared(t *testing.T, home string) (*solution, error) {
	t.Helper()
	s := newSolution(home, t.TempDir(), false)
	s.kitFiles = os.DirFS("..")
	p, err := s.loadAll()
	check(t, err)
	return s, s.prepare(driver(s, p))
}

// preparedSource is like prepared, for a package whose only file, a.go, has this source.
func preparedSource(t *testing.T, source string) (*solution, error) {
	t.Helper()
	_, home := newProject(t, installedVersion, "")
	check(t, (&solution{folder: home}).write("a.go", source))
	return prepared(t, home)
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// checkLines names the first line that differs.
func checkLines(t *testing.T, got, want string) {
	t.Helper()
	// The end marker turns a difference in length into a differing line.
	gotLines, wantLines := strings.Split(got+"\n(end)", "\n"), strings.Split(want+"\n(end)", "\n")
	for i := range wantLines {
		if gotLines[i] != wantLines[i] {
			t.Fatalf("line %d:\n got: %s\nwant: %s", i+1, gotLines[i], wantLines[i])
		}
	}
}
