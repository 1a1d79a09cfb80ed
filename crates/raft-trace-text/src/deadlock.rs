//! Goroutines that wait forever.

playground_text::texts! {
    deadlock;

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
