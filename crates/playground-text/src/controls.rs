//! Buttons, panel headings, time and speed.

crate::texts! {
    controls;

    title = "Raft Playground", "Raft 演练场";
    // Shown for an embedded playground that has the focus.
    enter = "Enter: use the playground. Tab: skip it.", "按 Enter 键操作演练场，按 Tab 键继续阅读。";
    open_in_full = "Full page ↗", "在新页面打开 ↗";
    all_controls = "Show all controls", "显示全部控件";
    /// The name of the other language, in that language.
    other_language = "中文", "English";
    /// The language button's tooltip, in the other language.
    switch_language = "切换到中文", "Switch to English";
    dark_theme = "Dark theme", "深色主题";
    light_theme = "Light theme", "浅色主题";
    menu = "Menu", "菜单";
    help = "Help", "帮助";
    close = "Close", "关闭";
    /// Returns to what was open before.
    back = "Back", "返回";
    lecture = "Lecture mode", "讲课模式";
    why = "why?", "为什么？";

    // Panels.
    cluster = "Cluster", "集群";
    signs = "Legend", "图例";
    guide = "Guide", "向导";
    first_steps = "Start here", "从这里开始";
    what_happened = "What happened", "发生了什么";
    nothing_happened = "Nothing has happened yet. Press Play, or do something to the cluster.", "还没有发生任何事。点“播放”，或对集群做点什么。";
    /// The log's label for an entry without a command.
    no_op = "no-op", "空条目";
    term_key = "T = term", "T = 任期";
    picture = "View", "视图";
    ring = "Ring", "环形图";
    logs = "Logs", "日志";
    guarantees = "What Raft guarantees", "Raft 的保证";
    timeline = "Time", "时间";

    // Time.
    play = "Play", "播放";
    pause = "Pause", "暂停";
    next_event = "Next event", "下一个事件";
    previous_event = "Previous event", "上一个事件";
    /// Shown while the cursor is in the past.
    back_to_present = "Back to the present", "回到最新时刻";
    time_slider = "Cluster time", "集群时间";
    /// A moment with its unit.
    seconds(us) = "{us:s} s", "{us:s} 秒";
    milliseconds(us) = "{us:ms} ms", "{us:ms} ms";
    /// A moment without its unit, for a column of times.
    clock(us) = "{us:s}", "{us:s}";
    /// The time slider's position, for screen readers.
    seconds_of(us, span_ms) = "{us:s} of {span_ms:n} s", "第 {us:s} 秒，共 {span_ms:n} 秒";
    branches(count) = "{count} {count|branch|branches}", "{count} 个分支";
    new_branch = "A new branch begins here; the previous one is kept.", "从这里开始新的分支，原来的分支已保留。";

    // Speed.
    speed = "Speed", "速度";
    /// The ends of the slider.
    slower_end = "slower", "慢";
    faster_end = "faster", "快";
    slower(times_milli) = "{times_milli:n}× slower than real time", "1/{times_milli:n} 倍速";
    faster(times_milli) = "{times_milli:n}× faster than real time", "{times_milli:n} 倍速";
    real_time = "real time", "原速";
    paced = "slows down when something happens", "有事发生时自动放慢";
    paced_in_short = "automatic", "自动";
    paced_by(times_milli) = "automatic, {times_milli:n}×", "自动，{times_milli:n} 倍速";
    use_constant_speed = "Play at a constant speed", "匀速播放";
    use_automatic_speed = "Adjust the speed automatically", "自动调节速度";
    // Shorter forms.
    slower_in_short(times_milli) = "{times_milli:n}× slower", "1/{times_milli:n} 倍速";
    faster_in_short(times_milli) = "{times_milli:n}× faster", "{times_milli:n} 倍速";

    // Below the ring.
    write(key: &str, value: &str) = "Write {key}={value}", "写入 {key}={value}";
    write_to_leader(leader) = "The client sends the write to the leader, {leader:name}.", "客户端把写请求发给 Leader {leader:name}。";
    show_countdowns = "Show countdowns", "显示倒计时";
    hide_countdowns = "Hide countdowns", "隐藏倒计时";
    countdowns_hint = "The milliseconds left on each timer", "每个定时器还剩多少毫秒";
    follow_write = "Follow a write", "跟踪写入";
    follow_write_hint = "Follow the latest write step by step, from request to response",
        "从请求到响应，一步步跟踪最近一次写入";
    read(key: &str) = "Read {key}", "读取 {key}";
    read_from_leader(leader) = "Ask {leader:name}. In Raft, a leader answers once a majority confirms that it still leads (ReadIndex).",
        "向 {leader:name} 读取。按 Raft 的规则，它先向过半节点确认自己仍是 Leader，再响应（ReadIndex）。";
    no_leader = "There is no leader right now, so the client tries each server in turn.",
        "现在没有 Leader：客户端会逐个询问节点。";
    /// Writes to an old leader that has not yet heard of the new one.
    write_to(server) = "Write to {server:name}", "写到 {server:name}";
    write_to_old_leader(server) = "{server:name} still thinks it is the leader. A second client sends it this write.",
        "{server:name} 仍以为自己是 Leader：由另一个客户端向它写入。";
    undo(what: crate::Text) = "Undo: {what}", "撤销：{what}";
    redo(what: crate::Text) = "Redo: {what}", "重做：{what}";
    redo_hint = "Bring back what you have undone", "恢复刚才撤销的操作";
    nothing_to_undo = "Nothing to undo", "没有可撤销的操作";
    // For screen readers.
    done(what: crate::Text) = "Done: {what}", "已执行：{what}";
    undone(what: crate::Text) = "Undone: {what}", "已撤销：{what}";
    redone(what: crate::Text) = "Redone: {what}", "已重做：{what}";
    results(count) = "{count} {count|result|results}", "{count} 个结果";
    one_side = "Or pick the servers on one side", "或者选出同一侧的节点";
    split_off = "Split them off", "与其余节点断开";
    simulating(now, until) = "Simulating the history: {now} of {until} s", "正在模拟历史：{now} 秒 / 共 {until} 秒";
    writing_trace(now, until) = "Writing the trace: {now} of {until} s", "正在生成事件记录：{now} 秒 / 共 {until} 秒";
    writing_script(now, until) = "Writing the script: {now} of {until} s", "正在生成脚本：{now} 秒 / 共 {until} 秒";
    replaying(now, until) = "Replaying the link: {now} of {until} s", "正在重放链接中的历史：{now} 秒 / 共 {until} 秒";
    more = "More", "更多";
    new_cluster = "New cluster", "新建集群";
    new_cluster_hint = "with a different random seed", "使用另一个随机种子";
    seed(seed) = "Seed {seed}", "随机种子 {seed}";

    // The form beside Write.
    own_request = "Choose what to write or read", "自定义读写";
    key = "Key", "键";
    value = "Value", "值";
    send_to = "Send to", "发送给";
    the_leader(leader) = "the leader, {leader:name}", "当前 Leader（{leader:name}）";
    any_server = "any server (no leader now)", "任一节点（暂无 Leader）";
    server_with_role(server, role: crate::Text) = "{server:name} ({role})", "{server:name}（{role}）";
    old_leader = "old leader", "旧 Leader";
    send_write = "Write", "写入";
    read_locally(key: &str) = "Read its local {key}", "本地读取 {key}";
    read_hint = "Only a leader answers, once it is sure that it still leads", "只由 Leader 响应，且须确认自己仍是 Leader";
    key_rule(max) = "A key needs 1 to {max} characters, without =, tabs or double quotes.",
        "键须为 1 到 {max} 个字符，不能含等号、制表符或双引号。";
    value_rule(max) = "A value needs 1 to {max} characters, without tabs or double quotes.",
        "值须为 1 到 {max} 个字符，不能含制表符或双引号。";
}
