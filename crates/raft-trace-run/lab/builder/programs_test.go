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
			root, home := newProject(t, version, "programs")
			if forgetsFileVersions && version < loopVariableVersion {
				// loopFlags cannot help a package that mixes both kinds of loops.
				check(t, os.Remove(filepath.Join(home, "go123.go")))
				check(t, os.Remove(filepath.Join(home, "go125.go")))
			}
			s, err := prepared(t, home)
			check(t, err)
			program := filepath.Join(t.TempDir(), "program.exe")
			check(t, s.compile(program))

			// Build and run the original, to get the expected output.
			main := "package main\n\nimport subject \"course/subject\"\n\nfunc main() { subject.Make() }\n"
			check(t, (&solution{folder: root}).write("main.go", main))
			original := filepath.Join(root, "original.exe")
			output(t, root, "", "go", "build", "-trimpath", "-o", original, ".")
			// With one thread, real timers fire in order.
			want := output(t, home, "GOMAXPROCS=1", original)
			if !strings.HasSuffix(want, "all programs have ended\n") {
				t.Fatalf("the original ends early:\n%s", want)
			}

			for seed := 0; seed < 20; seed++ {
				settings, err := json.Marshal(map[string]any{"Seed": seed, "Stalls": seed%2 == 1, "Project": s.project()})
				check(t, err)
				checkLines(t, output(t, root, "RAFT_TRACE_LAB="+string(settings), program), want)
			}
		})
	}
}

func TestTheSeedDecidesWhatGoLeavesToChance(t *testing.T) {
	t.Parallel()
	root, home := newProject(t, installedVersion, "chance")
	s, err := prepared(t, home)
	check(t, err)
	program := filepath.Join(root, "program.exe")
	check(t, s.compile(program))
	play := func(seed int) string {
		return output(t, root, fmt.Sprintf(`RAFT_TRACE_LAB={"Seed":%d}`, seed), program)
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

// output runs a command with one more environment variable, if that is not empty.
func output(t *testing.T, folder, variable, program string, args ...string) string {
	t.Helper()
	command := exec.Command(program, args...)
	command.Dir, command.Env = folder, append(os.Environ(), variable)
	text, err := command.CombinedOutput()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s", variable, program, err, text)
	}
	return string(text)
}
