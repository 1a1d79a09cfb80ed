//! Finding, building and replaying a course's solution.

playground_text::texts! {
    lab_setup;

    no_temporary_folder(error) = "cannot write to the temporary folder: {error}", "无法写入临时目录：{error}";
    download_advice =
        "\nIt imports a library that Go could not download. While you are online, run `go mod download` in its folder, or `go mod init` and `go mod tidy` if it has no go.mod.",
        "\n代码引用了一个 Go 无法下载的库。请联网后在代码目录里运行 `go mod download`；如果没有 go.mod，则运行 `go mod init` 和 `go mod tidy`。";
    does_not_build(lines, advice) = "The solution does not build:{lines}{advice}", "你的代码无法编译：{lines}{advice}";
    old_go(minor, installed) =
        "This command needs Go 1.{minor} or later, but the installed version is older ({installed}). See https://go.dev/dl/",
        "本命令需要 Go 1.{minor} 或更高版本，但已安装的版本较旧（{installed}）。下载地址：https://go.dev/dl/";
    no_go(error, minor) =
        "cannot run `go`: {error}. Install Go 1.{minor} or later, and put it on your PATH.",
        "无法运行 `go`：{error}。请安装 Go 1.{minor} 或更高版本，并把它加入 PATH。";
    position(line) = " ({line})", "（{line}）";
    our_limit = "This is a limit of raft-trace, not a bug in your code.", "这是 raft-trace 的局限，不是你的代码有错。";
    newer_go(text) =
        "The solution's go.mod asks for Go {text}, and its loops would mean something else in the older Go that is installed. See https://go.dev/dl/",
        "go.mod 要求 Go {text}，而已安装的 Go 较旧，循环变量的语义不同。下载地址：https://go.dev/dl/";
    unsupported(text, at, ours) =
        "The solution uses {text}{at}, which cannot run in virtual time. {ours}",
        "代码用到了 {text}{at}，它无法在虚拟时间里运行。{ours}";
    wrong_make(at) =
        "The course's tester cannot call this Make{at}. Make must take peers, me, persister and applyCh, and return only the Raft.",
        "课程的测试程序无法调用这个 Make{at}。Make 的参数必须是 peers、me、persister 和 applyCh，并且只返回 Raft 实例。";
    stand_in_advice =
        "\nIf `go build` accepts your code, this is a limit of raft-trace, which replaces the types and functions in tester1, labrpc and labgob with its own. On these lines, use the course's code only by calling its exported functions with their original signatures.\n  If you have changed a function, restore it, and put your change in a new function that calls it.\n  If you have added a field, move it into your Raft struct. To survive a crash, it must be in the state that you persist.\n  If you have added a name that raft-trace uses too, rename yours.",
        "\n如果 `go build` 能通过，那就是 raft-trace 的局限：它会把 tester1、labrpc 和 labgob 里原有的类型和函数换成自己的实现。上面几行用到课程代码时，请只按原有签名直接调用导出的函数。\n  改过的函数：请恢复原样，另写一个函数来调用它，把改动放在新函数里。\n  新增的字段：请移到 Raft 结构体里；崩溃后仍需保留的，要写入持久化状态。\n  新增的名字：如果与 raft-trace 的重名，请改名。";
    needs_tester(line, message) =
        "The solution panics at {line} with \"{message}\". That line depends on code in your copy of the course's packages. raft-trace does not run the course's tester or `go test`, so whatever they set up is missing, and your Raft may not be at fault. Move the helper or variable into your Raft package, and initialize what it needs there.",
        "代码在 {line} 处 panic（{message}）。这一行依赖你那份课程包里的代码。raft-trace 不运行课程的测试程序，也不经过 `go test`，它们负责的初始化都没有执行，所以未必是你的 Raft 有错。请把这个辅助函数或变量移到 Raft 包中，并在那里完成初始化。";
    replaced_packages(packages, example) =
        "This run used raft-trace's own packages in place of yours: {packages}. If you have changed one of the course's functions there, such as {example}, your version did not run.",
        "本次运行用 raft-trace 自己的实现替换了你的这些包：{packages}。如果你改过其中课程原有的函数（例如 {example}），这些修改没有生效。";
    added_variables(names) =
        "The course's tester did not run. If your Raft relies on it to set one of these variables, set that variable in Make instead: {names}.",
        "课程的测试程序没有运行。如果你的 Raft 要靠它给这些变量赋值，请改在 Make 中赋值：{names}。";
    rewriting_failed(ours, problems) =
        "The solution is valid Go, but our rewritten copy does not build. {ours}{problems}",
        "你的代码本身能通过类型检查，但改写后的副本无法编译。{ours}{problems}";
    scheduler_hangs(at, ours) =
        "cannot be tested: our scheduler hangs, because a goroutine waits for something that is not simulated{at}. {ours}",
        "无法测试：有 goroutine 在等待没有被模拟的东西{at}，调度器因此卡住了。{ours}";
    initializer_waits(at, ours) =
        "cannot be tested: a package initializer waits for a goroutine or a timer{at}. {ours}",
        "无法测试：包的初始化代码在等待 goroutine 或定时器{at}。{ours}";
    internal_error(text, ours) =
        "cannot be tested: our own code has failed with \"{text}\". {ours}",
        "无法测试：raft-trace 自身的代码出错了（{text}）。{ours}";
    renamed_constructor(expected, name, file, line) =
        "The course's tests create a Raft by calling `{expected}`, but the solution has named that function `{name}` ({file}:{line}). Rename it to `{expected}`.",
        "课程的测试通过调用 `{expected}` 来创建 Raft，但代码里这个函数叫 `{name}`（{file}:{line}）。请把它改名为 `{expected}`。";
    no_package(folder) =
        "There is no Raft package in {folder}. Run the command in the folder that has raft.go, with 6.5840's `func Make` or TinyKV's `func NewRawNode`.",
        "{folder} 里没有 Raft 包。请在 raft.go 所在的目录运行本命令；该目录里应有 6.5840 的 `func Make` 或 TinyKV 的 `func NewRawNode`。";
    several_packages(commands) =
        "There are several Raft packages. Choose one:{commands}",
        "找到了多个 Raft 包，请选择一个：{commands}";
    hangs =
        "waits for something that is not simulated, such as the network or a goroutine of a library. If the machine is just slow, increase --wait.",
        "在等待没有被模拟的东西，例如真实网络或第三方库里的 goroutine。如果只是机器太慢，请调大 --wait。";
    damaged_script(problem) = "The saved script is damaged: {problem}", "保存的脚本已损坏：{problem}";
    building(package) = "Building a copy of {package}", "正在编译 {package} 的副本";
    still_building =
        "building; the first build on a machine can take a minute",
        "正在编译；在一台机器上首次编译可能需要一分钟";
    script_written(name) =
        "The script is in {name}. To play it again, add --replay; to see your own debug output in it, add --debug.",
        "脚本已保存到 {name}。加上 --replay 可以重放；加上 --debug 还会显示你自己的调试输出。";
    script_not_written(name, error) =
        "The script could not be written to {name}: {error}",
        "脚本无法写入 {name}：{error}";
    seed_zero =
        "Seed 0 comes before every search, and only isolates one leader for a while.\n",
        "每次搜索都先跑种子 0，它只把 Leader 暂时隔离一次。\n";
    only_raft(name) =
        "This tests only Raft. None of the code in {name} is run.",
        "只测试 Raft，不会运行 {name} 里的任何代码。";
    totals(seeds, seconds, crashes, elections, commits) =
        "Seeds: {seeds}, virtual seconds: {seconds}, crashes: {crashes}, elections: {elections}, commits: {commits}.",
        "共 {seeds} 个种子，虚拟时间 {seconds} 秒，宕机 {crashes} 次，选举 {elections} 次，提交 {commits} 次。";
    no_script(file, error) =
        "There is no script to replay: cannot read {file}: {error}. A search that fails writes one to the current folder; --trace names a trace in another folder.",
        "没有可重放的脚本：无法读取 {file}：{error}。搜索发现问题时，脚本会写到当时所在的目录；可以用 --trace 指定其他目录里的事件记录。";
    printed_nothing =
        "The solution printed nothing in this run, although any constant called Debug was switched on. If an environment variable switches your logging on, set it for this command, as in VERBOSE=1 raft-trace lab --debug.\n",
        "这次运行中你的代码没有任何输出（名为 Debug 的常量已自动打开）。如果你的日志由环境变量控制，请在运行这条命令时设置它，例如 VERBOSE=1 raft-trace lab --debug。\n";
    replay_passes(seed) =
        "The script of seed {seed} passes now. Any change to the code can shift the timing, so run the whole search again to be sure.",
        "种子 {seed} 的脚本现在通过了。代码的任何改动都可能改变时序，请再完整搜索一遍以确认。";
    replay_warns(seed, warnings) =
        "The script of seed {seed} does not fail, but it shows a mistake:\n\n{warnings}",
        "种子 {seed} 的脚本可以通过，但运行中有错误：\n\n{warnings}";
    replay_fails(seed, story) = "The script of seed {seed} fails.\n\n{story}", "种子 {seed} 的脚本未通过。\n\n{story}";
}
