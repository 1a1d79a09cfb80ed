// Command builder makes a program that plays runs of a solution. It only reads the solution's files.
//
// It runs in the folder of this module, and writes a module of its own into another folder: a rewritten copy of the
// solution, the packages beside this one, and a main function. The last line of its output describes the result.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"go/ast"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// description mirrors Description in src/run/lab/build.rs.
type description struct {
	IsTinyKV       bool `json:"is_tinykv"`
	GoVersion      int  `json:"go_version"`
	IgnoresRepeats bool `json:"ignores_repeats"`
	HasSnapshots   bool `json:"has_snapshots"`
	// NeedsNewerGo is set, and nothing is built, if the installed Go would give the solution another meaning.
	NeedsNewerGo bool `json:"needs_newer_go"`
}

func main() {
	from := flag.String("from", "", "the folder of the solution's raft package")
	to := flag.String("to", "", "the folder for the module")
	program := flag.String("program", "", "the program to write")
	debug := flag.Bool("debug", false, "switch the solution's Debug constant on")
	flag.Parse()
	result, err := buildProgram(*from, *to, *program, *debug)
	if err == nil {
		err = json.NewEncoder(os.Stdout).Encode(result)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func buildProgram(from, to, program string, debug bool) (*description, error) {
	s := newSolution(from, to, debug)
	if m := s.module; m.goVersion < loopVariableVersion && m.wantedVersion >= loopVariableVersion {
		return &description{GoVersion: m.wantedVersion, NeedsNewerGo: true}, nil
	}
	raft, err := s.loadAll()
	if err != nil {
		return nil, err
	}
	result := &description{IsTinyKV: raft.isWritten("NewRawNode"), GoVersion: s.module.wantedVersion}
	main := fmt.Sprintf("import (raft %q; %q)\n\nfunc main() { mit.Main(raft.Make) }", raft.path, s.kit("mit"))
	folders, imports := []string{"sim", "host", "standins", "mit"}, []string{kitModule + "/", s.kit("")}
	if result.IsTinyKV {
		result.HasSnapshots = raft.isWritten("handleSnapshot")
		main = fmt.Sprintf("import %q\n\nfunc main() { tinykv.Main() }", s.kit("tinykv"))
		folders[3] = "tinykv"
		imports = append(imports, tinyKV+"/raft", raft.path, tinyKV+"/proto/pkg/eraftpb", s.pathOf("eraftpb"))
	} else {
		result.HasSnapshots = raft.isWritten("Snapshot")
		tester, _ := os.ReadFile(filepath.Join(from, "config.go"))
		result.IgnoresRepeats = strings.Contains(string(tester), "applierSnap") && !strings.Contains(string(tester), "ingestSnap")
	}
	for _, write := range []func() error{
		func() error { return s.copyKit(folders, strings.NewReplacer(imports...)) },
		func() error { return s.write("main.go", "package main\n\n"+main+"\n") },
		s.writeModule, s.checkTypes, s.writePackages,
	} {
		if err := write(); err != nil {
			return nil, err
		}
	}
	_, err = s.goCommand("build", "-ldflags=-s -w", "-o", program, ".")
	return result, err
}

// isWritten tells whether the package has a function or a method of this name with at least one statement.
func (p *pkg) isWritten(name string) bool {
	for _, f := range p.files {
		for _, declaration := range f.syntax.Decls {
			function, ok := declaration.(*ast.FuncDecl)
			if ok && function.Name.Name == name && function.Body != nil && len(function.Body.List) > 0 {
				return true
			}
		}
	}
	return false
}

// goCommand runs go in the new module. With -trimpath, Go's cache works although the folder is new each time.
func (s *solution) goCommand(name string, args ...string) (string, error) {
	mode := "-mod=mod"
	if s.isVendored {
		mode = "-mod=vendor"
	}
	command := exec.Command("go", append([]string{name, "-trimpath", mode}, args...)...)
	var problems strings.Builder
	command.Dir, command.Stderr = s.folder, &problems
	output, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("%s", strings.TrimSpace(markerPattern.ReplaceAllString(problems.String(), "")))
	}
	return string(output), nil
}

func (s *solution) write(name, text string) error {
	name = filepath.Join(s.folder, name)
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return err
	}
	return os.WriteFile(name, []byte(text), 0o644)
}
