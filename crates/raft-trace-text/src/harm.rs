//! Why a solution's server stops, or breaks a convention of its course.

playground_text::texts! {
    harm;

    wrong_service(server, called, expected) =
        "{server} calls \"{called}\", but labrpc knows that handler only as \"{expected}\"",
        "{server} 调用了“{called}”，但这个处理函数在 labrpc 里的名字是“{expected}”";
    wrong_arguments(server, passed, method, taken) =
        "{server} passes {passed} to the RPC {method}, but its handler takes {taken}",
        "{server} 调用 RPC {method} 时传入了 {passed}，而处理函数的参数类型是 {taken}";
    on_server(server, problem) = "On {server}, {problem}", "{server} 的 {problem}";
    reused_variable(subject) =
        "{subject} is already set when labgob decodes into it. gob does not send zero or false, so the old value can survive. Use a new, empty variable for each reply and for the saved state",
        "labgob 解码时，{subject} 里已经有值了。gob 不传输 0 和 false，旧值可能因此残留。每次接收回复或读取持久化状态，都应使用新的空变量";
    applied_twice(subject) =
        "entry {subject} is sent on applyCh twice. The course's tests allow that in parts A to C, but not in part D",
        "条目 {subject} 被重复发送到 applyCh。课程 A 到 C 部分的测试允许这样做，D 部分不允许";
    ignores_conf_state =
        "newRaft takes its peers only from Config.peers, which the raftstore leaves empty. From project 2B on, they are in the ConfState that Storage.InitialState returns",
        "newRaft 只从 Config.peers 获取成员列表，而 raftstore 不会填写这个字段。从 Project 2B 起，成员列表在 Storage.InitialState 返回的 ConfState 里";
    wrong_signature(panic) =
        "The solution cannot be tested, probably because a signature differs from the course's: {panic}",
        "无法测试，可能是某个函数的签名与课程要求的不同：{panic}";
    did_that(server) = "{server} did that", "{server} 这样做";
    stopped(server) = "{server} stopped", "{server} 出错";
    exits(server, text) = "{server} exits: {text}", "{server} 退出了：{text}";
    loops(server) = "{server} loops forever while it holds a lock", "{server} 持有锁时陷入了死循环";
    cannot_encode(server, text) =
        "{server} cannot encode or decode the RPC {text}",
        "{server} 无法编码或解码 RPC {text}";
    no_handler(server, text) =
        "{server} has no RPC handler {text}. A handler is an exported method with two pointer arguments and no result",
        "{server} 没有 RPC 处理函数 {text}。处理函数必须是导出的方法，有两个指针参数，且没有返回值";
    always_ready(server) = "On {server}, HasReady stays true forever", "{server} 的 HasReady 一直为 true";
    gap_in_storage(server, first, last) =
        "{server} asks to save entry {first}, but its storage ends at {last}",
        "{server} 要求保存条目 {first}，但存储里只到 {last}";
    applies_unsaved(server, text) =
        "{server} applies entry {text}, but its storage has a different one there",
        "{server} 应用了条目 {text}，但存储里该位置是另一个条目";
    panics(server, text) = "{server} panics: {text}", "{server} 发生 panic：{text}";
    started_with(server, field, value) = "  {server} started with {field} = {value}\n", "  {server} 启动时 {field} = {value}\n";
    read_before_snapshot(server, index) =
        "{server} read before the start of its log, which begins after its snapshot up to entry {index}",
        "{server} 的快照截至条目 {index}，日志从其后开始，而读取的位置在日志起点之前";
    read_as_follower(server, field, value, last) =
        "{server} was a follower whose log ends at {last}, but it used {field} = {value}",
        "{server} 已是 Follower，日志只到 {last}，却仍在使用 {field} = {value}";
}
