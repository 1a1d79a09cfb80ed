//! Why a server cannot be tested. A text that starts in lowercase follows the server's name.

playground_text::texts! {
    servers;

    use_virtual_time =
        "Use each input's `us` field as the only clock; `wake` is a time on that clock, in microseconds.",
        "请把每个输入的 `us` 字段当作唯一的时钟；`wake` 是这个时钟上的时刻，单位是微秒。";
    distant_wake(wake_us, advice) =
        "seems to read the real clock: its `wake` is {wake_us}, more than an hour from now. {advice}",
        "似乎读取了真实时钟：它的 `wake` 是 {wake_us}，在一个多小时之后。{advice}";
    with_input(server, problem, input) = "{server} {problem}\n  input: {input}", "{server} {problem}\n  输入：{input}";
    invalid_answer(error) = "gave an invalid answer: {error}.", "的应答无效：{error}。";
    no_shim =
        "--maelstrom needs a file that ends in .py or .js, because the clock can only be replaced in those languages. A node in any other language must speak the protocol described in `raft-trace run --help`.",
        "--maelstrom 需要以 .py 或 .js 结尾的文件，因为只有这两种语言的时钟可以替换。用其他语言写的节点必须使用 `raft-trace run --help` 介绍的协议。";
    not_started = "was not started.", "尚未启动。";
    refused_call(action, line) =
        "cannot run in virtual time, because it {action}.{line}\n  Remove that call, or run the node under Maelstrom itself and have it write a trace: see docs/traces.md.",
        "无法在虚拟时间里运行（it {action}）。{line}\n  请去掉这个调用，或者直接用 Maelstrom 运行节点，并让它输出事件记录，参见 docs/traces.md。";
    unknown_destination(line) =
        "wrote a line whose `dest` is neither a node nor a client: {line}",
        "输出了一行，其 `dest` 既不是节点也不是客户端：{line}";
    line_not_json(line) =
        "wrote a line that is not JSON: {line}\n  Write debug output to standard error.",
        "输出的一行不是 JSON：{line}\n  调试信息请写到标准错误。";
    early_election(us, advice) =
        "S1 starts an election after only {us} microseconds. {advice} If that is intended, set --timeout-ms.",
        "S1 只过了 {us} 微秒就发起选举。{advice}如果确实如此，请指定 --timeout-ms。";
    never_wakes(now_us) =
        "S1 never starts an election: its answer at {now_us} microseconds has no `wake`, so it is never called again.",
        "S1 从不发起选举：它在 {now_us} 微秒时的应答里没有 `wake`，所以不会再被调用。";
    never_campaigns(now_us, advice) =
        "S1 never starts an election: running alone, it has still sent nothing after {now_us} microseconds. {advice}",
        "S1 从不发起选举：单独运行 {now_us} 微秒后，它仍然没有发出任何消息。{advice}";
    stopped(output) = "stopped: {output}", "已退出：{output}";
    not_deterministic(field, once, then) =
        "is not deterministic: the same inputs produced different values for `{field}`.\n  first run:  {once}\n  second run: {then}\n  The usual causes: random numbers that do not come from `seed`, hash map iteration order, threads, the real clock, or state that survives `start`.",
        "的行为不确定：同样的输入得到了不同的 `{field}`。\n  第一次：{once}\n  第二次：{then}\n  常见原因：随机数不是由 `seed` 生成的、哈希表的遍历顺序、线程、真实时钟，或者 `start` 之后残留的状态。";
    unrepeatable_solution(seed) =
        "Seed {seed} does not give the same run twice. The solution depends on something that is not simulated: a library's goroutines, clock or random numbers, `maps.Keys`, or the order of a map whose keys are pointers.",
        "种子 {seed} 两次运行的结果不同。你的代码依赖了没有被模拟的东西：第三方库里的 goroutine、时钟或随机数，`maps.Keys`，或者以指针为键的 map 的遍历顺序。";
    in_seed(seed, error) = "Seed {seed}: {error}", "种子 {seed}：{error}";
    reads_real_clock(advice) =
        "S1 reads the real clock: its answers change when real time passes. {advice}",
        "S1 读取了真实时钟：它的应答会随真实时间变化。{advice}";
    cannot_start(program, error) = "cannot be started as `{program}`: {error}", "无法用 `{program}` 启动：{error}";
    hangs(seconds, empty_answer) =
        "hangs: it has not answered for {seconds} s. Answer each input with one line of JSON (`{empty_answer}` if nothing happens) and flush the output. If the program is just slow, increase --wait.",
        "卡住了：{seconds} 秒内没有应答。每个输入都要用一行 JSON 应答（没有变化就写 `{empty_answer}`），并刷新输出。如果程序只是慢，请调大 --wait。";
    answer_not_json(error, line) =
        "answered with a line that is not JSON: {error}. Write debug output to standard error.\n  answer: {line}",
        "应答的一行不是 JSON：{error}。调试信息请写到标准错误。\n  应答：{line}";
    endless_output = "keeps writing output and never completes its answer.", "不停地输出，却始终没有给出完整的应答。";
    long_line(mb) = "wrote a line that is over the limit of {mb} MB.", "输出的一行超过了 {mb} MB 的上限。";
    two_answers =
        "answered with more than one line of JSON. Put all messages in the `send` field of a single answer.",
        "应答了不止一行 JSON。请把所有消息放进同一个应答的 `send` 字段。";
    closed_output = "it closed its output", "它关闭了输出";
    interrupted = "was interrupted.", "被中断。";
    unknown_recipient(message) =
        "sent a message whose `to` is not listed in `servers`: {message}",
        "发出了一条消息，其 `to` 不在 `servers` 里：{message}";
    unknown_vote(vote) =
        "voted for `{vote}`, which is not listed in `servers`.",
        "投票给了 `{vote}`，但它不在 `servers` 里。";
    busy_loop(wake_us, advice) =
        "keeps asking to be woken immediately: its `wake` is {wake_us}. {advice}",
        "不断要求立即被唤醒：它的 `wake` 是 {wake_us}。{advice}";
}
