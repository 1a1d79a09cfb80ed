package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// The code in testdata/programs must print the same output when rewritten for the simulator as under Go's own runtime.
// The version in go.mod changes what loops, timers and rand.Seed do, so the oldest and the newest one are both tried.
func TestProgramsBehaveAsUnderTheRealRuntime(t *testing.T) {
	t.Parallel()
	for _, version := range slices.Compact([]int{goVersionMin, installedVersion}) {
		version := version
		t.Run(fmt.Sprint("go1.", version), func(t *testing.T) {
			t.Parallel()
			compareWithRealRuntime(t, version)
		})
	}
}

// compareWithRealRuntime builds testdata/programs as a Go 1.version module, both rewritten and as it is. It expects
// the same output under 20 schedules.
func compareWithRealRuntime(t *testing.T, version int) {
	moduleDir, packageDir := newProject(t, version, "programs")
	if forgetsFileVersions && version < loopVariableVersion {
		// These files ask for a newer Go, in which each iteration has its own loop variable. The installed compiler
		// can forget a rewritten file's version, so one package cannot mix old and new loops.
		check(t, os.Remove(filepath.Join(packageDir, "go123.go")))
		check(t, os.Remove(filepath.Join(packageDir, "go125.go")))
	}
	rewritten, err := prepared(t, packageDir)
	check(t, err)
	program := filepath.Join(t.TempDir(), "program.exe")
	check(t, rewritten.compile(program))

	want := runOriginal(t, moduleDir, packageDir)
	for seed := 0; seed < 20; seed++ {
		// With every other seed, the simulator also delays goroutines at random.
		stalls := seed%2 == 1
		settings, err := json.Marshal(map[string]any{"Seed": seed, "Stalls": stalls, "Project": rewritten.project()})
		check(t, err)
		checkLines(t, runCommand(t, moduleDir, "RAFT_TRACE_LAB="+string(settings), program), want)
	}
}

// runOriginal builds the package without rewriting it, runs it and returns its output.
func runOriginal(t *testing.T, moduleDir, packageDir string) string {
	t.Helper()
	main := "package main\n\nimport subject \"course/subject\"\n\nfunc main() { subject.Make() }\n"
	check(t, (&solution{folder: moduleDir}).write("main.go", main))
	original := filepath.Join(moduleDir, "original.exe")
	runCommand(t, moduleDir, "", "go", "build", "-trimpath", "-o", original, ".")

	// With one thread, real timers fire in order.
	text := runCommand(t, packageDir, "GOMAXPROCS=1", original)
	if !strings.HasSuffix(text, "all programs have ended\n") {
		t.Fatalf("the original ends early:\n%s", text)
	}
	return text
}

// Each line that testdata/chance prints would vary from run to run under Go's own runtime.
func TestTheSeedDecidesWhatGoLeavesToChance(t *testing.T) {
	t.Parallel()
	moduleDir, packageDir := newProject(t, installedVersion, "chance")
	rewritten, err := prepared(t, packageDir)
	check(t, err)
	program := filepath.Join(moduleDir, "program.exe")
	check(t, rewritten.compile(program))
	play := func(seed int) string {
		return runCommand(t, moduleDir, fmt.Sprintf(`RAFT_TRACE_LAB={"Seed":%d}`, seed), program)
	}

	// The same seed gives the same output.
	first := play(1)
	checkLines(t, play(1), first)

	// Another seed changes every line.
	other := strings.Split(play(2), "\n")
	for i, line := range strings.Split(strings.TrimSpace(first), "\n") {
		if line == other[i] {
			t.Errorf("two seeds give the same line: %s", line)
		}
	}
}

// runCommand runs a program in folder and returns its output. variable is empty, or a NAME=value for its environment.
func runCommand(t *testing.T, folder, variable, program string, args ...string) string {
	t.Helper()
	command := exec.Command(program, args...)
	command.Dir, command.Env = folder, append(os.Environ(), variable)
	text, err := command.CombinedOutput()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s", variable, program, err, text)
	}
	return string(text)
}
