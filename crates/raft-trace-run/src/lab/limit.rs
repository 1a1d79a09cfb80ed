//! Puts into words why a solution cannot be tested although it is valid Go. None of this is a finding.

use raft_trace_check::describe::plain;
use raft_trace_check::language::pick;
use raft_trace_check::localized;
use serde::Deserialize;

/// Mirrors `limit` in `lab/builder/main.go` and `lab/sim/limits.go`.
#[derive(Deserialize)]
pub(super) struct Limit {
    kind: Kind,
    text: String,
    /// A line of the solution, or empty.
    at: String,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Kind {
    /// The installed Go would give the solution another meaning.
    Version,
    /// The solution uses something that is not simulated.
    Unsupported,
    /// `Make` is not the course's.
    Signature,
    /// The rewritten copy does not compile.
    Rewriting,
    /// A goroutine is blocked in the real runtime.
    Hang,
    /// A package initializer waits.
    Initializer,
    /// Our own Go code has panicked.
    Internal,
}

impl Limit {
    /// The running program sends one in place of an answer.
    pub(super) fn in_answer(line: &[u8]) -> Option<Limit> {
        #[derive(Deserialize)]
        struct Answer {
            limit: Limit,
        }
        let answer = line
            .starts_with(br#"{"limit""#)
            .then(|| serde_json::from_slice::<Answer>(line));
        Some(answer?.ok()?.limit)
    }

    /// The text of a limit from the running program follows a server's name.
    pub(super) fn describe(&self) -> String {
        let text = plain(&self.text);
        let at = match self.at.as_str() {
            "" => String::new(),
            line => localized!(" ({})", "（{}）", plain(line)),
        };
        let ours = pick(
            "This is a limit of raft-trace, not a bug in your code.",
            "这是 raft-trace 的局限，不是你的代码有错。",
        );
        match self.kind {
            Kind::Version => localized!(
                "The solution's go.mod asks for Go {text}, and its loops would mean something else in the older Go that is \
                 installed. See https://go.dev/dl/",
                "go.mod 要求 Go {text}，而已安装的 Go 较旧，循环变量的语义不同。下载地址：https://go.dev/dl/"
            ),
            Kind::Unsupported => localized!(
                "The solution uses {text}{at}, which cannot run in virtual time. {ours}",
                "代码用到了 {text}{at}，它无法在虚拟时间里运行。{ours}"
            ),
            Kind::Signature => localized!(
                "The course's tester cannot call this Make{at}. Make must take peers, me, persister and applyCh, and return \
                 only the Raft.",
                "课程的测试程序无法调用这个 Make{at}。Make 的参数必须是 peers、me、persister 和 applyCh，并且只返回 Raft 实例。"
            ),
            Kind::Rewriting => localized!(
                "The solution is valid Go, but our rewritten copy does not build. {ours}{}",
                "你的代码本身能通过类型检查，但改写后的副本无法编译。{ours}{}",
                indented(&self.text)
            ),
            Kind::Hang => localized!(
                "cannot be tested: our scheduler hangs, because a goroutine waits for something that is not simulated{at}. {ours}",
                "无法测试：有 goroutine 在等待没有被模拟的东西{at}，调度器因此卡住了。{ours}"
            ),
            Kind::Initializer => localized!(
                "cannot be tested: a package initializer waits for a goroutine or a timer{at}. {ours}",
                "无法测试：包的初始化代码在等待 goroutine 或定时器{at}。{ours}"
            ),
            Kind::Internal => localized!(
                "cannot be tested: our own code has failed with \"{text}\". {ours}",
                "无法测试：raft-trace 自身的代码出错了（{text}）。{ours}"
            ),
        }
    }
}

/// The compiler's messages, each after a line break.
pub(super) fn indented(problems: &str) -> String {
    let lines = problems.lines().filter(|line| !line.starts_with("exit status "));
    let mut lines: Vec<String> = lines.map(|line| format!("\n  {}", plain(line.trim()))).collect();
    lines.dedup();
    lines.concat()
}
