//! How to fix a mistake in a scenario. A hint follows its mistake after a semicolon.

use crate::Text;

crate::texts! {
    hints;

    // Hints whose wording comes from the caller. `raft-scenario` tests that every other quotation here parses.
    did_you_mean(keyword: &str) = "did you mean \"{keyword}\"?", "你可能想写“{keyword}”";
    write(wordings: Text) = "write {wordings}", "请写成{wordings}";
    try_like(examples: Text) = "try something like {examples}", "请仿照{examples}来写";
    keywords_after(word: &str, keywords: Text) = "after \"{word}\", the next keyword can be {keywords}", "“{word}”后面可用的关键字有{keywords}";
    first_keywords(keywords: Text) = "the first keyword can be {keywords}", "开头可用的关键字有{keywords}";
    name_former_leader = "refer to a former leader by its name", "请直接写出原 Leader 的名字";
    change_other_line(written: &str, line: u64) = "change or remove \"{written}\" (line {line})", "请修改或删除第 {line} 行的“{written}”";

    // Missing lines.
    add_title = "begin with a line like \"title: My first scenario\"", "第一行可以写“标题: 第一个场景”";
    add_caption = "begin with \"say: …\"", "请先写“say: …”";
    add_question = "begin with \"ask: …\"", "请先写“ask: …”";
    add_goal = "a puzzle needs a line like \"goal: S3 leads\"", "谜题需要类似“goal: S3 leads”的一行";
    add_may = "a puzzle needs a line like \"may: crash, restart\"", "谜题需要类似“may: crash, restart”的一行";
    add_task = "a puzzle needs a line like \"say: Make S3 the leader.\"", "谜题需要类似“说: 让 S3 成为 Leader。”的一行";

    // Failures.
    wait_for_leader = "wait with \"when the leader has committed an entry of its term\"",
        "请先用“when the leader has committed an entry of its term”等待";
    wait_for_own_entry(server) = "wait with \"when S{server} has committed an entry of its term\"",
        "请先用“when S{server} has committed an entry of its term”等待";
    wait_for_commit(server, index) = "wait with \"when S{server} has committed {index}\"", "请先用“when S{server} has committed {index}”等待";
    expect_refusal(server) = "if that is intended, add \"expect S{server} refused\"", "如果是有意的，请加上“expect S{server} refused”";
    expect_violation(property: &str) = "if that is intended, add \"expect violated {property}\"",
        "如果是有意的，请加上“expect violated {property}”";
    state_moves(count) = "write \"moves: {count}\"", "请写成“moves: {count}”";

    // The file and its layout.
    save_as_text = "save it as UTF-8 plain text", "请另存为 UTF-8 编码的纯文本";
    keywords_are_english = "keywords here must be in English", "这里的关键字要用英文";
    comment_mark = "a comment begins with \"#\"", "注释以“#”开头";
    unindent = "remove the leading spaces", "请删去行首的空格";
    indent = "indent continuation lines", "文字的续行要缩进";
    remove_one = "remove one of the two lines", "请删去其中一行";
    keep_one(line, earlier: &str, later: &str) = "keep either \"{earlier}\" (line {line}) or \"{later}\"",
        "第 {line} 行的“{earlier}”和这里的“{later}”只能保留一个";
    merge_lines(line, merged: &str) = "remove this line, and change line {line} to \"{merged}\"",
        "请删去这一行，并把第 {line} 行改成“{merged}”";
    shorten_note = "shorten the note, or move its words into a caption with \"say: …\"", "请缩短注释，或用“say: …”把它写进解说";
    move_up = "move it up", "请把它移到前面";
    move_up_or_change(instruction: &str) = "move it up, or write \"{instruction}\" to change it from here on",
        "请把它移到前面；如果想从这里起改变它，请写“{instruction}”";
    time_of_step(time: &str) = "write \"at {time}:\" or \"+{time}:\"", "请写成“at {time}:”或“+{time}:”";
    add_step = "add a block, like \"at 0 ms: time out S1\"", "请添加一段脚本，如“at 0 ms: time out S1”";
    pair_questions = "each question needs an answer in the same languages", "每个问题都要有同一种语言的回答";
    mark_solution = "write \"solution:\" above the blocks that follow the task", "请在题目之后、解法之前写一行“solution:”";

    // Numbers, values and lists.
    no_comma = "write \"1000\" for one thousand and \"0.5\" for one half", "一千写作“1000”，一半写作“0.5”";
    no_separator = "write \"10000\" for ten thousand", "一万写作“10000”";
    quote_data = "a key or a value with spaces, brackets, a final period or colon, or any of , ; = # | ' < > // needs quotes, as in \"write x='a b'\"",
        "键或值中有空格、括号或 , ; = # | ' < > //，或以句点、冒号结尾时，要加上引号，如“write x='a b'”";
    separate_servers = "separate servers with commas, like \"S1, S2\"", "节点之间用逗号隔开，如“S1, S2”";

    // Settings.
    without_of = "write it without \"of\"", "请去掉“of”";
    without_of_or_links = "write it without \"of\", or specify links, like \"latency S1 <-> S2: 10 ms\"",
        "请去掉“of”，或者指明链路，如“latency S1 <-> S2: 10 ms”";
    set_separately = "change links and disks in an instruction of their own, like \"set latency: 20 ms\"",
        "链路和磁盘要用单独的指令修改，如“set latency: 20 ms”";
    more_servers(count) = "write \"servers: {count}\"", "请写成“servers: {count}”";
    remove_vote(server) = "remove {server:name}'s vote", "请删去 {server:name} 的投票";
    set_heartbeat(time: &str) = "write \"heartbeat: {time}\"", "请写“heartbeat: {time}”";
    add_check_quorum = "add it to the options, as in \"options: check-quorum\"", "请把它加入选项，如“options: check-quorum”";
    use_two_stages = "remove the timeout, or write \"election: two-stage\"", "请删去心跳超时，或改成“election: two-stage”";
    fixed_setting = "this setting cannot change during a run; put it before the first block",
        "这项设置不能在运行过程中修改；请把它写在第一段脚本之前";
    give_log = "to give a server a log, write \"log of S1: 1 1 2\"", "要给节点指定日志，请写“log of S1: 1 1 2”";
    no_initial_commit = "servers always start with a commit index of 0, because it is not saved to disk",
        "提交位置不落盘，节点启动时总是 0";
    name_servers = "name the servers, like \"term of S1, S2, S3: 5\"", "请逐个写出节点，如“term of S1, S2, S3: 5”";
    add_learners = "start with learners by writing \"zones: 2/1L\", or add one in a block, like \"then: add learner S4\"",
        "想一开始就有 Learner，请写“zones: 2/1L”；也可以在运行过程中添加，如“then: add learner S4”";
    write_range = "write a range, like \"latency: 80 to 120 ms\"", "请写成范围，如“latency: 80 to 120 ms”";
    add_workload = "add a setting like \"workload: 1 client every 10 ms\"", "请添加类似“workload: 1 client every 10 ms”的设置";
    workload_in_header = "the workload is set in the header and can only be stopped later with \"stop the workload\"",
        "客户端负载要写在第一段脚本之前；运行过程中只能用“stop the workload”把它停掉";
    rest_are_writes = "leave it out: all remaining requests are writes", "请删去这一项：其余的请求都是写入";
    enable_leases = "write \"options: check-quorum\" and \"lease drift: 5%\" on separate lines",
        "请分两行写“options: check-quorum”和“lease drift: 5%”";

    // Instructions.
    no_loops = "a script has no loops, so write out each block", "脚本不支持循环，请逐段写出";
    wait_is_step = "waiting is a block of its own; begin with \"+100 ms:\"", "等待要单独写成一段；请先写“+100 ms:”";
    own_step = "a time or a condition comes first, in a block of its own, like \"at 2 s: crash S1\" or \"when S2 leads: crash S1\"",
        "时刻或条件要写在开头，单独成为一段，如“at 2 s: crash S1”或“when S2 leads: crash S1”";
    no_duration = "a condition is checked at one moment; check it again in a later block, or rule out an event, as in \"S1 never crashed\"",
        "条件只在某一时刻判断；请在之后另起一段再检查一次，或者断言某个事件从未发生，如“S1 never crashed”";
    automatic_for_all = "\"set timeouts: automatic\" applies to all servers; for one server, write \"timeouts of S2: manual until 2 s\" in the header",
        "“set timeouts: automatic”对所有节点生效；只针对一个节点时，请在文件头写“timeouts of S2: manual until 2 s”";
    uses_of_for = "\"for\" only works with a goal, \"crash\", \"stop\", \"pause\", \"isolate\", \"cut\", \"partition\" or \"stall\"",
        "“for”只能用于目标、“crash”“stop”“pause”“isolate”“cut”“partition”或“stall”";
    no_client_faults = "clients cannot crash or be cut off; to lose their messages, write \"drop every message from c1\"",
        "客户端不会宕机，也不能被隔离；要丢弃它们的消息，请写“drop every message from c1”";
    no_bandwidth = "the simulated network has no bandwidth limit", "模拟的网络没有带宽限制";
    no_deletes = "the simulated store cannot delete keys", "模拟的存储不支持删除键";
    cannot_elect = "write \"leader: S1\" in the header, or start an election with \"time out S1\"",
        "请在文件头写“leader: S1”，或用“time out S1”发起选举";
    manual_timeouts = "to keep servers from timing out, write \"timeouts: manual\" in the header",
        "不想让节点自行超时，请在文件头写“timeouts: manual”";
    drop_each = "write \"drop the next heartbeat\" once for each message", "每条消息写一次“drop the next heartbeat”";
    name_message_kind = "name a kind, like \"message\", \"heartbeat\" or \"vote\"", "请写出消息类型，如“message”“heartbeat”或“vote”";
    name_both_ends = "name both ends, like \"S3 <-> the rest\"", "请写出链路的两端，如“S3 <-> the rest”";
    name_new_leader = "name the new leader, like \"transfer leadership to a follower\"",
        "请指明新的 Leader，如“transfer leadership to a follower”";
    replace_members = "to change several at once, list all members, as in \"replace members by S1, S4, S5\"",
        "要一次变更多个，请列出全部成员，如“replace members by S1, S4, S5”";
    name_zone(server) = "add a header line like \"zone of S{server}: east\" or \"zone of S{server}: none\"",
        "请在文件头加一行，如“zone of S{server}: east”或“zone of S{server}: none”";
    name_other_side = "try something like \"partition S1 | the rest\" or \"partition S1 | the rest alone\"",
        "请仿照“partition S1 | the rest”或“partition S1 | the rest alone”来写";

    // Conditions.
    never_or_not = "try something like \"S1 was never elected\" or \"S1 does not lead\"",
        "请仿照“S1 was never elected”或“S1 does not lead”来写";
    negate_group = "say how many servers you mean, as in \"everybody is up\", \"nobody leads\" or \"not everybody has x=1\"",
        "请写明指的是全部还是部分节点，如“everybody is up”“nobody leads”或“not everybody has x=1”";
    none_or_any = "name the servers, as in \"S2 and S3 do not have x=1\" for none of them, or \"S2 or S3 has x=1\" for at least one",
        "请逐个写出节点：表示都没有，可写“S2 and S3 do not have x=1”；表示至少一个有，可写“S2 or S3 has x=1”";
    name_answer = "try something like \"c1 was told x=1\" or \"c1 was told a value\"", "请仿照“c1 was told x=1”或“c1 was told a value”来写";
    commit_index = "try something like \"S1 has commit index 2\" or \"S1 has not committed 3\"",
        "请仿照“S1 has commit index 2”或“S1 has not committed 3”来写";
    wait_for_new_leader = "name the servers that can take over, as in \"S2 or S3 leads\", because \"somebody leads\" also counts the old leader",
        "请写出可能接任的节点，如“S2 or S3 leads”，因为“somebody leads”也包括旧 Leader";
    no_exceptions = "list the servers that you mean, like \"S2, S3\"", "请逐个写出所指的节点，如“S2, S3”";
    no_parentheses = "there are no parentheses, but \"and\" takes precedence over \"or\"",
        "条件中不能用括号，不过“and”的优先级高于“or”";
    name_clients = "name each client, like \"c1 waits and c2 waits\"", "请逐个写出客户端，如“c1 waits and c2 waits”";

    // Limits.
    shorten_run = "wait for less time, or make the workload's clients write less often", "请缩短等待时间，或降低客户端的写入频率";
    lower_patience = "lower the patience, or wait for something that has not happened yet", "请调低“patience”，或改为等待尚未发生的事";
    fewer_conditions = "wait for fewer conditions at once, or for less time", "请减少同时等待的条件，或缩短等待时间";
    fewer_messages = "lower the latency, the duplication or the number of messages \"in flight\"", "请调低延迟、重复率或“in flight”的消息数";
}
