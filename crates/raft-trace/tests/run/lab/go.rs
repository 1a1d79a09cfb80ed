//! `raft-trace lab` rewrites a student's Go code to run on a simulated scheduler. Correct code must either pass or be
//! refused as unsupported, and never be reported as a bug. The Go module's own tests compare the simulated runtime with
//! the real one.
//!
//! Most tests here add a *probe* to a correct solution: a Go function that uses the feature under test.

use std::path::Path;

use super::projects::{Project, Style};
use crate::exit;
use crate::toolchains;

/// A correct solution that calls `probe()` whenever a server starts. `source` must declare that function.
fn project_with_probe(name: &str, style: Style, source: &str) -> Project {
    let project = Project::new(name, style);
    project.edit("raft.go", "rf.run()", "probe()\nrf.run()");
    write_probe(&project, source);
    project
}

fn write_probe(project: &Project, source: &str) {
    project.write("probe.go", &format!("package raft\n{source}\n"));
}

#[test]
#[ignore = "needs Go 1.21"]
fn the_go_module_passes_its_own_tests_in_a_lab() {
    let module = Path::new(env!("CARGO_MANIFEST_DIR")).join("../raft-trace-run/src/lab/go");
    toolchains::run(&module, &["go", "test", "./builder", "./standins/..."]);
}

#[test]
#[ignore = "needs Go 1.21"]
fn the_testers_colors_and_embedded_files_build_in_a_lab() {
    let source = r#"import (_ "embed"; "course/tester1")
        //go:embed title.txt
        var title string
        func probe() { tester.AnnotateCheckerEnd(title[:4], "", tester.COLOR_SUCCESS) }"#;
    let project = project_with_probe("colors", Style::Channels, source);

    // The build fails until the embedded file exists.
    project.expect("", exit::ERROR, "does not build:\n  probe.go:3: pattern title.txt");
    project.write("title.txt", "Raft");
    project.expect("--seeds 2", exit::SUCCESS, "Nothing found");
}

#[test]
#[ignore = "needs Go 1.21"]
fn a_solution_that_sleeps_with_its_lock_passes_in_a_lab() {
    let project = Project::new("sleeps-with-lock", Style::Polling);
    let sleeps_with_lock = "go func() {\nfor {\nrf.locked(func() { time.Sleep(2 * time.Millisecond) })\n}\n}()";
    project.edit(
        "style.go",
        "go every(100,",
        &format!("{sleeps_with_lock}\ngo every(100,"),
    );
    project.expect("--seeds 5", exit::SUCCESS, "Nothing found");
}

/// The solution has ten times the usual election timeout, but ignores votes that take over 100 ms. It could not elect
/// a leader if the simulated latency grew too far with the timeout.
#[test]
#[ignore = "needs Go 1.21"]
fn long_election_timeouts_do_not_slow_down_the_network_in_a_lab() {
    let project = Project::new("long-timeouts", Style::Polling);
    project.edit("raft.go", "300+rand.Intn(300)", "3000+rand.Intn(3000)");
    let call_fails = r#"if !rf.peers[peer].Call("Raft.RequestVote", &args, &reply)"#;
    let impatient = format!("asked := time.Now()\n{call_fails} || time.Since(asked) > 100*time.Millisecond {{");
    project.edit("raft.go", &format!("{call_fails} {{"), &impatient);
    project.expect("--seeds 2", exit::SUCCESS, "Nothing found");
}

/// All servers run in one process and share its package variables. A simulated crash must neither kill the goroutine
/// that reads `lines` nor leave `shared` locked, or the next call of `probe` would block forever.
#[test]
#[ignore = "needs Go 1.21"]
fn a_crash_leaves_shared_goroutines_and_locks_usable_in_a_lab() {
    let source = r#"import ("sync"; "time")
        var once, lines, shared = sync.Once{}, make(chan string), sync.RWMutex{}
        func probe() {
            once.Do(func() { go func() { for range lines {} }() })
            lines <- "started"
            shared.RLock()
            shared.RUnlock()
            go func() { shared.Lock(); time.Sleep(200 * time.Millisecond); shared.Unlock() }()
        }"#;
    project_with_probe("shared", Style::Polling, source).expect("--seeds 20", exit::SUCCESS, "Nothing found");
}

/// A goroutine that a shared `sync.Once` has started is never started again, so it must outlive its server's crash. The
/// probe reaches a `Once` in five ways: in a struct, behind a cyclic pointer, in a map of interfaces, through
/// `OnceFunc` and through `OnceValue`. Each send blocks forever if its logger's goroutine has been killed.
#[test]
#[ignore = "needs Go 1.21"]
fn a_crash_spares_what_any_shared_once_has_started_in_a_lab() {
    let source = r#"import "sync"
        type logger struct { once sync.Once; lines chan string; self *logger }
        func (l *logger) drain() { go func() { for range l.lines {} }() }
        func (l *logger) print() { l.once.Do(l.drain); l.lines <- "started" }
        func newLogger() *logger { l := &logger{lines: make(chan string)}; l.self = l; return l }
        var plain, pointer, lazy = logger{lines: make(chan string)}, newLogger(), newLogger()
        var byTopic map[string]interface{ print() }
        var start = sync.OnceFunc(lazy.drain)
        var get = sync.OnceValue(func() *logger { l := newLogger(); l.drain(); return l })
        func init() { byTopic = map[string]interface{ print() }{"votes": newLogger()} }
        func probe() {
            plain.print()
            pointer.print()
            byTopic["votes"].print()
            start()
            lazy.lines <- "started"
            get().lines <- "started"
        }"#;
    project_with_probe("shared-once", Style::Polling, source).expect("--seeds 20", exit::SUCCESS, "Nothing found");
}

/// Valid Go that the simulation cannot run is reported as unsupported.
#[test]
#[ignore = "needs Go 1.21"]
fn our_limits_are_not_the_students_bugs_in_a_lab() {
    let project = project_with_probe("limits", Style::Polling, "");
    let expect_unsupported = |source: &str, expected: &str| {
        write_probe(&project, source);
        let text = project.expect("--seeds 2", exit::ERROR, expected);
        assert!(text.contains("a limit of raft-trace, not a bug in your code"), "{text}");
    };
    expect_unsupported(
        "import \"reflect\"\nfunc probe() { reflect.ValueOf(make(chan int)).Close() }",
        "uses (reflect.Value).Close (probe.go:3)",
    );
    expect_unsupported(
        "import \"io\"\nfunc probe() { r, w := io.Pipe(); go w.Close(); io.ReadAll(r) }",
        "our scheduler hangs, because a goroutine waits for something that is not simulated (probe.go:3)",
    );
    expect_unsupported(
        "func probe() {}\nfunc init() { c := make(chan int); go close(c); <-c }",
        "a package initializer waits for a goroutine or a timer (probe.go:3)",
    );
    // The rewritten files use the name `_sim`, so this declaration collides with it.
    expect_unsupported(
        "var _sim int\nfunc probe() { _sim++ }",
        "our rewritten copy does not build",
    );
}
