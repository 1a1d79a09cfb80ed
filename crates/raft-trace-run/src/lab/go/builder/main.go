// Command builder compiles a solution (a student's Raft for MIT's 6.5840 or TinyKV) into a program that simulates a
// whole cluster. It never changes the solution's files.
//
// It runs in the folder of this module, and writes a new module into another folder. That module has three parts:
//
//   - a copy of the solution, rewritten to run deterministically;
//   - the kit, which is the packages beside this one: the simulator, the host, stand-ins for the course's packages and
//     the course's harness;
//   - a main function that starts the harness.
//
// The last line of the output describes the result in JSON.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"go/ast"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
)

// description mirrors Description in lab/solution/build.rs.
type description struct {
	IsTinyKV     bool    `json:"is_tinykv"`
	HasSnapshots bool    `json:"has_snapshots"`
	Project      project `json:"project"`
	Outline      outline `json:"outline"`
	// Limit is set if nothing could be built, although the solution is valid Go.
	Limit *limit `json:"limit"`
}

// limit is a reason why we cannot run a solution that may be valid Go. It is reported in the description, not as a
// failure of the builder. It mirrors Limit in lab/solution/limit.rs.
type limit struct {
	// Kind is version, unsupported, signature, stand_ins or rewriting.
	Kind string `json:"kind"`
	Text string `json:"text"`
	At   string `json:"at"`
}

func (l *limit) Error() string { return fmt.Sprintf("%s: %s %s", l.Kind, l.Text, l.At) }

func main() {
	from := flag.String("from", "", "the folder of the solution's raft package")
	to := flag.String("to", "", "the folder for the module")
	program := flag.String("program", "", "the program to write")
	debug := flag.Bool("debug", false, "switch the solution's Debug constant on")
	flag.Parse()

	result, err := buildProgram(newSolution(*from, *to, *debug), *program)
	// A limit is not a failure: errors.As moves it into the description.
	if errors.As(err, &result.Limit) {
		err = nil
	}
	if err == nil {
		err = json.NewEncoder(os.Stdout).Encode(result)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// buildProgram loads the solution, detects its course, and compiles it with that course's harness into the file
// program. The error is a *limit if the solution may be valid Go but cannot be run.
func buildProgram(s *solution, program string) (result description, err error) {
	// An older Go would share loop variables that the solution expects to be separate.
	if m := s.module; m.goVersion < loopVariableVersion && m.wantedVersion >= loopVariableVersion {
		return result, &limit{Kind: "version", Text: fmt.Sprint("1.", m.wantedVersion)}
	}

	raft, err := s.loadAll()
	if err != nil {
		return result, err
	}
	result = description{IsTinyKV: raft.implements("NewRawNode"), Project: s.project()}
	courseHarness := s.mitHarness(raft)
	if result.IsTinyKV {
		courseHarness = s.tinyKVHarness(raft)
	}
	if err := s.prepare(courseHarness); err != nil {
		return result, err
	}

	// prepare may have loaded all packages again.
	raft = s.byFolder[s.home]
	result.Outline = s.outline()
	if result.IsTinyKV {
		result.HasSnapshots = raft.implements("handleSnapshot")
		result.Project.PeersReadAt = s.peersReadAt(raft)
	} else {
		result.HasSnapshots = raft.implements("Snapshot")
		result.Project.TesterYear = testerYear(s.home)
		if err := s.checkConstructor(raft); err != nil {
			return result, err
		}
	}
	return result, s.compile(program)
}

// harness is the part of the program that calls the solution.
type harness struct {
	// folders names its packages in this module.
	folders []string
	// renames holds pairs of an import path in those packages and its replacement.
	renames []string
	// imports and call make up the main function.
	imports, call string
}

func (s *solution) mitHarness(raft *pkg) harness {
	return harness{
		folders: []string{"mit"},
		imports: fmt.Sprintf("raft %q; %q", raft.path, s.kit("mit")),
		call:    "mit.Main(raft.Make)",
	}
}

func (s *solution) tinyKVHarness(raft *pkg) harness {
	return harness{
		folders: []string{"tinykv"},
		renames: []string{tinyKV + "/raft", raft.path, tinyKV + "/proto/pkg/eraftpb", s.pathOf("eraftpb")},
		imports: strconv.Quote(s.kit("tinykv")),
		call:    "tinykv.Main()",
	}
}

// prepare writes the kit and the main function. It then type-checks the solution, and refuses it if it uses anything
// that cannot be simulated.
func (s *solution) prepare(h harness) error {
	// The kit's packages import each other, so their import paths must move to the new module too.
	renames := append([]string{kitModule + "/", s.kit("")}, h.renames...)
	folders := append([]string{"sim", "host", "standins"}, h.folders...)
	if err := s.copyKit(folders, strings.NewReplacer(renames...)); err != nil {
		return err
	}

	const template = "package main\n\nimport (%q; %s)\n\nfunc main() { defer sim.GiveUpOnPanic(); %s }\n"
	if err := s.write("main.go", fmt.Sprintf(template, s.kit("sim"), h.imports, h.call)); err != nil {
		return err
	}

	if err := s.checkWithAdditions(); err != nil {
		return err
	}
	return s.checkNames()
}

func (s *solution) compile(program string) error {
	if err := s.writePackages(); err != nil {
		return err
	}
	args := append(s.loopFlags(), "-ldflags=-s -w", "-o", program, ".")
	// The original has passed the type checker, so whatever the compiler rejects now is our fault.
	if _, err := s.goCommand("build", args...); err != nil {
		return &limit{Kind: "rewriting", Text: err.Error()}
	}
	return nil
}

// checkConstructor refuses a Make that the course's tester could not call either.
func (s *solution) checkConstructor(raft *pkg) error {
	constructor := raft.types.Scope().Lookup("Make")
	if constructor == nil {
		return &limit{Kind: "signature"}
	}
	signature, isFunction := constructor.Type().Underlying().(*types.Signature)
	if !isFunction || !fitsTesterCall(signature) {
		return &limit{Kind: "signature", At: s.lineOf(constructor.Pos())}
	}
	return nil
}

// fitsTesterCall reports whether a function has the arity for rf := Make(peers, me, persister, applyCh).
func fitsTesterCall(signature *types.Signature) bool {
	required := signature.Params().Len()
	if signature.Variadic() {
		required--
	}
	return required == 4 && signature.Results().Len() == 1
}

// implements reports whether the package has a function or a method of this name with at least one statement. The
// courses' skeletons leave the functions of later parts empty.
func (p *pkg) implements(name string) bool {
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
	command := exec.Command(goProgram(), append([]string{name, "-trimpath", mode}, args...)...)
	var problems strings.Builder
	command.Dir = s.folder
	command.Stderr = &problems
	output, err := command.Output()
	if err != nil {
		// Strip the rewriter's prefix from the file names, so that the errors name the student's own files.
		return "", fmt.Errorf("%s", strings.TrimSpace(markerPattern.ReplaceAllString(problems.String(), "")))
	}
	return string(output), nil
}

// goProgram prefers the go command in GOROOT, because the first one on PATH can be of another version.
func goProgram() string {
	if program, err := exec.LookPath(filepath.Join(goRoot(), "bin", "go")); err == nil {
		return program
	}
	return "go"
}

func (s *solution) write(name, text string) error {
	name = filepath.Join(s.folder, name)
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return err
	}
	return os.WriteFile(name, []byte(text), 0o644)
}
