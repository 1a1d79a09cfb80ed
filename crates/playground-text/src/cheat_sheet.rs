//! The editor's cheat sheet. `web/teaching/editor/syntax.json` lists its sections and their script lines. A text whose name
//! ends in `_line` is a script line that contains prose.

crate::texts! {
    cheat_sheet;

    steps = "Blocks: when something happens", "触发条件：什么时候做";
    at = "At this time. Instructions follow the colon, or go on indented lines.",
        "在这个时刻。指令写在冒号后面，或缩进写在下面几行。";
    after = "This long after the previous block", "上一段之后再过这么久";
    when = "As soon as a condition is true", "条件一成立就执行";
    within = "The same, with a time limit", "同上，但有时间限制";

    faults = "Faults", "故障";
    time_out = "Makes S1 start an election", "让 S1 超时，发起选举";
    crash = "Also “S1, S2”, “a follower” or “everybody”", "也可以写“S1, S2”“a follower”“everybody”";
    stop = "Like a crash, but shown as planned", "效果同宕机，但显示为计划内停机";
    restart = "Starts it again from its disk", "从磁盘恢复并重启";
    pause = "Freezes it. “for” also works with crashes and cuts.", "让它卡住。宕机、断网也能用“for”限定时长。";
    isolate = "Cuts all of its links", "切断它的所有链路";
    cut = "One direction; “<->” cuts both", "单向切断；双向用“<->”";
    partition = "Splits the network into groups", "把网络分成几组";
    heal = "Restores all links", "恢复所有链路";
    drop = "Also “every”, “heartbeat” or “entries”", "也可以写“every”“heartbeat”“entries”";
    delay = "Until “leave messages alone” or the script’s end", "直到“leave messages alone”或脚本结束";
    slow_links = "Slows some links down", "让部分链路变慢";
    stall = "Makes its disk writes wait", "写盘操作全部卡住";
    switch_off = "Turns off one of Raft’s rules", "关掉 Raft 的一条规则";

    clients = "Clients, members and snapshots", "客户端、成员与快照";
    write = "“by” and “to” are optional", "“by”和“to”可以省略";
    read = "A linearizable read; “read x locally” can be stale", "线性一致读；“read x locally”可能读到旧值";
    give_up = "Ends its retries; the outcome of a write stays unknown", "不再重试，写入的结果未知";
    add_learner = "Then “promote S6”; also “add voter” and “remove”",
        "之后可以“promote S6”；还有“add voter”“remove”";
    transfer = "Makes the leader hand over to S2", "Leader 主动移交";
    snapshot = "Compacts its log, but keeps the last 16 entries by default", "压缩日志，默认保留最后 16 个条目";

    captions = "Captions and checks", "解说与检查";
    say_line = "say: S1 is the leader.", "说: S1 是 Leader。";
    say = "Pauses and shows this text", "暂停，并显示这段解说";
    narrate_line = "narrate: S1 crashes.", "旁白: S1 宕机了。";
    narrate = "Shows this line without pausing", "边播放边显示这一句，不暂停";
    ask_line = "ask: Who wins?", "问: 谁会当选？";
    ask = "A question that the next caption answers", "提问，由下一段解说回答";
    choice_line = "choice: S2 leads | S2 wins", "choice: S2 leads | S2 当选";
    choice = "Add two to four after a question; the one whose condition holds is correct",
        "在问题下面写 2 到 4 个；条件成立的就是正确答案";
    note = "A few words beside a server, during the caption above", "显示上面那条解说时，在节点旁加一句简短的标注";
    look_at = "Highlights what the caption is about", "标出解说提到的对象";
    expect = "Flags this line if the condition is false", "条件不成立时，这一行会被标出来";

    conditions = "Conditions, for “when”, “expect” and “goal”", "条件：用在“when”“expect”“goal”后面";
    leads = "Also “somebody leads” or “nobody leads”", "还有“somebody leads”“nobody leads”";
    negation = "Combine conditions with “and”, “or” and “not”", "条件可以用“and”“or”“not”组合";
    candidate = "Also “is down”, “is up” or “is in term 2”", "还有“is down”“is up”“is in term 2”";
    all_matched = "S1 leads, and its followers have caught up", "S1 是 Leader，Follower 都已追上";
    has_entry = "Also “lacks entry 2” or “has log 1 1 2”", "还有“lacks entry 2”“has log 1 1 2”";
    committed = "Its commit index is at least 2", "它的提交位置不小于 2";
    has_value = "Every server has applied the write", "每个节点都应用了这次写入";
    told = "Also “c1 waits” or “c1 was told stale x=1”", "还有“c1 waits”“c1 was told stale x=1”";
    installed = "S3 needed entries that the leader had discarded", "S3 缺的条目已被 Leader 删除，改收快照";
    violated = "One of Raft’s guarantees is broken", "Raft 的某条保证被破坏";

    header = "The header, above the first block", "文件头：写在第一段脚本之前";
    title_line = "title: My scenario", "标题: 我的场景";
    title = "Required", "必填";
    version = "Plays the script once, with the page’s defaults", "脚本只运行一次，使用页面的默认设置";
    names = "Your own names for S1, S2 and so on", "给 S1、S2 等节点起自己的名字";
    image = "The step that the figure’s image shows, or “strip” for all", "插图的图片画第几步；写“strip”则画出所有步骤";
    show = "Draws the figure as a sequence diagram", "把插图画成时序图";
    hide = "Leaves rows and no-ops out of the log table", "在日志表中略去某些行和空条目";
    lifelines = "The diagram’s clients and servers, from left to right", "时序图中从左到右的客户端和节点";
    labels = "Your own names for clients and kinds of messages", "给客户端和各类消息起自己的名字";
    begin_diagram = "The sequence diagram starts here", "时序图从这里开始";
    layers = "Hides marks that don’t matter here", "隐藏与本例无关的标记";
    servers = "From 1 to 9; the default is 5", "1 到 9 个，默认 5 个";
    zones = "Places the servers in zones; then “crash zone east” or “isolate zone west”",
        "把节点分到机房；之后可以“crash zone east”“isolate zone west”";
    seed = "Gives a different run of the same script", "换一个随机种子";
    zone_of = "The zone of a server that is added later", "之后添加的节点属于哪个机房";
    leader = "Elects S1 before the first block", "在第一段脚本之前先选出 S1";
    timeouts = "Only “time out” starts an election", "选举只由“time out”触发";
    election_timeout = "The default is 150 to 300 ms", "默认 150 到 300 ms";
    latency = "Also “loss: 5%”", "还有“loss: 5%”";
    options = "Raft extensions", "Raft 的扩展";
    without = "Starts with a rule turned off", "一开始就关掉一条规则";
    workload = "Runs until “stop the workload”", "持续写入，直到“stop the workload”";
    compaction = "Makes a leader send its snapshot even if the log is short", "日志很短时也让 Leader 发送快照";
    log = "Their initial logs, as one term per entry", "初始日志，写出各条目的任期";
    term = "The default is its last entry’s term, or higher if the logs need it", "初始任期，默认为最后一个条目的任期，必要时会调高";
    vote = "Who it has voted for in that term", "它在该任期里投给了谁";

    puzzles = "Puzzles: the first caption is the task", "谜题：第一段解说就是题目";
    goal_line = "goal: S3 leads | S3 is the leader", "goal: S3 leads | S3 成为 Leader";
    goal = "A condition and its description; there can be several", "条件加上文字描述；可以写多行";
    may = "Also “write”, “read”, “cut links”, “partition”, “take snapshots” or “everything”",
        "允许的操作，还有“write”“read”“cut links”“partition”“take snapshots”“everything”";
    hint_line = "hint: Who times out first?", "提示: 谁先超时？";
    hint = "Optional, and left out of homework", "可选，复制为作业时会去掉";
    learned_line = "learned: The first to time out wins.", "收获: 先超时的当选。";
    learned = "Optional; shown once the puzzle is solved", "可选，解开后显示";

    solutions = "A puzzle’s solution", "谜题的解法";
    solution = "The blocks below it are your solution, which the editor checks", "它下面的脚本是参考解法，编辑器会验证";
}
