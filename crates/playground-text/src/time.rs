//! Branches, their comparison, and the space-time diagram.

use crate::Text;

crate::texts! {
    time;

    // The list of branches.

    branches_hint = "Changing something in the past starts a new branch. The 20 most recent branches are kept.",
        "回到过去做一个操作，就会产生新的分支。最多保留最近的 20 个。";
    no_branches = "There is only one branch so far. Go back in time and change something to start a new one; this branch will be kept.",
        "目前只有一个分支。回到过去做一个操作，就会产生新的分支，这一个也会保留。";
    branch(number) = "Branch {number}", "分支 {number}";
    shown_now = "Shown now", "当前显示";
    reaches(us, leader: Text) = "runs to {us:s} s · {leader}", "到 {us:s} 秒 · {leader}";
    led_by(server, term) = "{server:name} leads term {term}", "{server:name} 是任期 {term} 的 Leader";
    no_leader = "no leader", "没有 Leader";
    begins_at = "branches off at", "分岔于";
    there(what: Text) = "there: {what}", "该分支：{what}";
    here(what: Text) = "here: {what}", "当前分支：{what}";
    later(us, what: Text) = "{us:s} s {what}", "{us:s} 秒 {what}";
    nothing_done = "no action", "没有操作";
    switch = "Switch to it", "切换到此分支";
    compare = "Compare", "对比";
    stop_comparing = "Stop comparing", "结束对比";

    // What was done in a branch, in a few words.

    client_request(client, label: &str) = "client {client}: {label}", "客户端 {client}：{label}";
    partitioned = "network partition", "网络分区";
    all_links_healed = "all links healed", "恢复全部链路";
    message_dropped = "a message dropped", "丢弃一条消息";
    message_delayed = "a message delayed", "延迟一条消息";
    message_duplicated = "a message duplicated", "复制一条消息";
    members_changed = "members changed", "变更成员";
    leadership_transferred(server) = "leadership transferred to {server:name}", "领导权移交给 {server:name}";
    snapshot_taken(server) = "snapshot taken on {server:name}", "{server:name} 生成快照";
    rule_changed = "a rule switched on or off", "开启或关闭一条规则";
    fault(server) = "a fault on {server:name}", "{server:name} 发生故障";
    setting_changed = "a setting changed", "修改设置";

    // Two branches side by side.

    simulated_since(us) = "no actions from you since {us:s} s", "{us:s} 秒后无人操作";
    first_difference = "First events that differ", "最先不同的事件";
    nothing_until_now = "nothing else so far", "到此刻为止没有其他事件";
    no_difference = "There is no difference at this moment.", "此刻没有区别。";
    not_started = "not started", "尚未加入";
    role = "role", "角色";
    term = "term", "任期";
    voted_for = "voted for", "投票给";
    commit_index = "committed up to", "已提交至";
    last_entry = "last entry", "末尾条目";
    nothing = "—", "—";
    logs_differ_from(index) = "the logs diverge at entry {index}", "日志从条目 {index} 起不同";
    client_waits_for(client) = "client {client} is waiting for", "客户端 {client} 正在等待";

    // The space-time diagram.

    diagram_hint =
        "Lines are servers and arrows are messages. Use the arrow keys to select an event, Enter to go to it, and + and − to zoom. Drag to move through time.",
        "每条横线是一个节点，每个箭头是一条消息。方向键选择事件，Enter 跳到该事件，+ 和 − 缩放，拖动可前后移动。";
    earlier = "Earlier", "往前";
    later_button = "Later", "往后";
    zoom_in = "Zoom in", "放大";
    zoom_out = "Zoom out", "缩小";
    follow_cursor = "Follow the cursor", "跟随当前时刻";
    window_ms(ms) = "{ms} ms", "{ms} ms";
    window_s(s) = "{s} s", "{s} 秒";
    hidden(count) = "{count} more here: zoom in to see them", "此处还有 {count} 项，放大后可见";
    list(count) = "List of events ({count})", "事件列表（{count}）";

    message(us, message: Text, fate: Text) = "{us:s} {message} · {fate}", "{us:s} {message} · {fate}";
    arrived_after(us) = "arrived after {us:ms} ms", "{us:ms} ms 后到达";
    in_flight = "still in flight", "仍在途中";
    lost = "lost in transit", "途中丢失";
    receiver_down = "the receiver was down", "到达时对方已宕机";
    turn(us, what: Text) = "{us:s} {what}", "{us:s} {what}";
    became_candidate(server, term) = "{server:name} became a candidate in term {term}", "{server:name} 在任期 {term} 开始竞选";
    committed_up_to(server, index) = "{server:name} committed up to entry {index}", "{server:name} 提交到条目 {index}";
    violated_on(server) = "A guarantee was violated on {server:name}", "{server:name} 违反了一条保证";

    legend_entries = "entries, a heartbeat or a snapshot", "条目、心跳或快照";
    legend_vote = "vote requested or granted", "请求投票，或投票";
    legend_lost = "lost", "丢失";
    legend_candidate = "becomes a candidate", "开始竞选";
    legend_elected = "is elected", "当选";
    legend_commits = "commits", "提交";
    legend_crashes = "crashes", "宕机";
    legend_starts = "starts", "启动";
    legend_request = "receives a client request", "收到客户端请求";
    legend_answer = "answers a client", "响应客户端";
    legend_violated = "violates a guarantee", "违反保证";

    // The marks on the slider.

    mark(us, what: Text) = "{us:s} s: {what}", "第 {us:s} 秒：{what}";
    mark_of_server(us, server: Text, what: Text) = "{us:s} s: {server} {what}", "第 {us:s} 秒：{server} {what}";
}
