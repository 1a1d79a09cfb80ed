//! Goroutines that wait forever.

playground_text::texts! {
    deadlock;

    not_unlocked = "a function returns without releasing the lock", "某个函数返回时没有释放锁";
    locks_twice = "a goroutine takes a lock that it already holds", "同一个 goroutine 重复获取了自己已经持有的锁";
    lock_order =
        "goroutines take the same locks in different orders, or take a read lock twice",
        "多个 goroutine 获取锁的顺序不一致，或者重复获取了读锁";
    applies_locked =
        "the Raft sends on applyCh while it holds its lock, and the service needs that lock to call Snapshot. Unlock before sending",
        "Raft 持有锁时向 applyCh 发送，而上层服务调用 Snapshot 又需要这把锁。应当先解锁再发送";
    calls_locked = "a server waits for the reply to an RPC while it holds its lock", "节点持有锁时等待 RPC 的回复";
    waits_locked =
        "a goroutine waits for another one while it holds the lock",
        "某个 goroutine 持有锁时等待另一个 goroutine";
    snapshot_waits =
        "the service cannot read applyCh until this call returns, so the call must not wait for the goroutine that sends on applyCh",
        "这次调用返回之前，上层服务不会读取 applyCh，所以它不能等待向 applyCh 发送的那个 goroutine";
    nobody_answers =
        "the goroutine that should answer is itself blocked, or has ended",
        "本应作出响应的 goroutine 自己也被阻塞了，或者已经退出";
    a_goroutine = "A goroutine", "一个 goroutine ";
    parentheses = "()", "() ";
    step(who, activity) = "  {who} {activity}", "  {who}{activity}";
    taken_by_goroutine(locked_at) =
        "That lock was taken at {locked_at} by a goroutine that",
        "这把锁由一个 goroutine 在 {locked_at} 获取，该 goroutine ";
    taken_by_function(locked_at, function) =
        "That lock was taken at {locked_at} by {function}(), which",
        "这把锁由 {function}() 在 {locked_at} 获取，该函数";
    taken_by_itself(locked_at) =
        "  It has taken that lock itself, at {locked_at}",
        "  这把锁正是它自己在 {locked_at} 获取的";
    taken_above(locked_at) =
        "  That lock was taken at {locked_at} by one of the goroutines above",
        "  这把锁由上面的某个 goroutine 在 {locked_at} 获取";
    also_blocked(positions) = "  Also blocked: {positions}", "  同样被阻塞的还有：{positions}";
    lock_taken = "The lock was taken", "获取这把锁";
    endless_wait = "The wait that never ends is", "永远等不到结果";
    headline(server) = "Deadlock on {server}", "{server} 发生死锁";
    idle_since(server) =
        "The responsible goroutine of {server} has long been waiting",
        "{server} 上负责此事的 goroutine 一直在等待";
    has_ended = "has ended", "已经结束";
    waits_for_lock = "waits for a lock", "等待一把锁";
    waits_to_send = "waits to send on a channel", "等待向 channel 发送";
    waits_to_receive = "waits to receive from a channel", "等待从 channel 接收";
    waits_in_select = "waits in a select", "等待 select";
    waits_for_condition = "waits for a condition variable", "等待条件变量";
    waits_for_group = "waits for a WaitGroup", "等待 WaitGroup";
    waits_for_reply = "waits for the reply to an RPC", "等待 RPC 的回复";
    sleeps = "sleeps", "休眠";
    activity_at(what, at) = "{what} at {at}", "在 {at} {what}";
}
