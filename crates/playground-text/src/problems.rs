//! What went wrong, and what to do.

crate::texts! {
    problems;

    // Invalid attributes and URL options.
    bad_seed(given: &str) = "“{given}” is not a valid seed: use a whole number from 0 to 18446744073709551615.",
        "“{given}”不是有效的随机种子：应为 0 到 18446744073709551615 之间的整数。";
    other_seed(seed) = "Using seed {seed} instead.", "现在改用随机种子 {seed}。";
    bad_speed(given: &str) = "“{given}” is not a valid speed: use a number from 0.1 (10× faster than real time) to 1000 (1000× slower).",
        "“{given}”不是有效的速度：应为 0.1（10 倍速）到 1000（1/1000 倍速）之间的数。";
    bad_nodes(given: &str, max) = "“{given}” is not a valid number of servers: use a whole number from 1 to {max}.",
        "“{given}”不是有效的节点数：应为 1 到 {max} 之间的整数。";
    bad_writes(given: &str, max) = "“{given}” is not a valid number of writes per second: use a whole number from 0 to {max}.",
        "“{given}”不是有效的每秒写入次数：应为 0 到 {max} 之间的整数。";
    bad_snapshots(given: &str, max) = "“{given}” is not a valid number of entries between snapshots: use a whole number from 0 to {max}.",
        "“{given}”不是有效的快照间隔：应为 0 到 {max} 之间的整数。";
    bad_switch(given: &str, option: crate::Text) = "“{given}” is not a valid setting for {option}: use on or off.",
        "“{given}”不是 {option} 的有效设置：应为 on 或 off。";
    bad_time(given: &str, option: crate::Text) = "“{given}” is not a valid value for “{option}”: use a number of milliseconds up to 1000.",
        "“{given}”不是“{option}”的有效值：应为不超过 1000 的毫秒数。";
    bad_share(given: &str, option: crate::Text) = "“{given}” is not a valid percentage for “{option}”: use a number up to 100.",
        "“{given}”不是“{option}”的有效比例：应为 0 到 100 之间的百分数。";
    bad_rule(given: &str) = "There is no rule named “{given}”: use names such as one-vote-per-term, separated by commas.",
        "没有“{given}”这条规则：应为 one-vote-per-term 这样的名称，用逗号隔开。";
    bad_combination(why: crate::Text) = "These options cannot be combined, so their defaults are used. {why}",
        "这些选项不能同时使用，现已改用默认值。{why}";
    bad_theme(given: &str) = "“{given}” is not a valid theme: use auto, light or dark.", "“{given}”不是有效的主题：应为 auto、light 或 dark。";
    bad_layer(given: &str, known: &str) = "“{given}” is not a layer. The layers are: {known}.",
        "没有“{given}”这个图层，可选的有：{known}。";
    bad_lifeline(given: &str) = "“{given}” cannot be a lifeline. Name clients, the operator and servers that exist, each once, as in “c1, S1, S2”.",
        "“{given}”不能作为生命线。只能写客户端、管理员或存在的节点，且不能重复，例如“c1, S1, S2”。";
    bad_label(given: &str, kinds: &str) = "“{given}” is not a label. Write a client or one of these, then “=” and up to 80 characters: {kinds}.",
        "“{given}”不是有效的名称。请写客户端或下列之一，再写“=”和不超过 80 个字符的名称：{kinds}。";
    bad_hidden(given: &str, example: &str) = "“{given}” cannot be hidden. Name servers that exist, or other things as in “{example}”.",
        "无法隐藏“{given}”。可以写存在的节点等，例如“{example}”。";
    bad_step_picture(given: &str, example: &str) = "One caption cannot show “{given}”. Only the ring or the logs can take the diagram’s place, as in “{example}”.",
        "单独的一步不能改用“{given}”。只有环形图或日志表能代替时序图，例如“{example}”。";
    bad_field(given: &str, fields: &str) = "This kind of message has no field “{given}”. Its fields are: {fields}.",
        "这类消息没有“{given}”字段。可用的字段有：{fields}。";
    bad_highlight(given: &str, example: &str) = "“{given}” cannot be highlighted. Use a list such as: {example}",
        "无法高亮“{given}”。可以这样写：{example}";
    bad_part(given: &str) = "“{given}” is not a part of the playground: use ring, logs, sequence, headline, guide, rules, guarantees, time, controls or all.",
        "演练场没有“{given}”这个部分：应为 ring、logs、sequence、headline、guide、rules、guarantees、time、controls 或 all。";

    // The program itself.
    language_not_loaded = "The other language could not be loaded. Please try again.", "另一种语言的文字无法加载，请重试。";
    work_not_stored = "The browser’s storage is full or blocked, so a reload may lose some of your work. Copy a link to what you need.",
        "浏览器的存储空间已满或被禁用，刷新后可能丢失部分内容。请先复制所需内容的链接。";
    examples_not_loaded = "The examples could not be loaded.", "示例加载失败。";
    try_again = "Try again", "重试";
    stopped = "The playground has stopped.", "演练场停止运行了。";
    stopped_help = "This is a bug in the playground, not something you did. Reload the page to continue.", "这是程序的错误，与你的操作无关。重新加载页面即可继续。";
    outdated = "The playground has been updated. Reload the page to continue.", "演练场已更新，请重新加载页面。";
    reload = "Reload", "重新加载";
    start_fresh = "Start with a new cluster", "改用新集群";
    report_link = "If it happens again, put this link in a bug report", "如果再次出现，请在报告问题时附上这个链接";

    // Commands, scripts and files.
    bad_at(given: &str) = "“{given}” is not a valid time: use a value such as 520 ms, 1.5 s, or 520000 (microseconds).",
        "“{given}”不是有效的时刻：应写成 520 ms、1.5 s，或 520000（微秒）。";
    bad_command(given: &str, valid: &str) = "The command “{given}” is unknown or has an invalid value. Valid commands: {valid}",
        "没有“{given}”这条命令，或者它的参数不对。可以这样写：{valid}";
    bad_server(given: &str, names: &str) = "There is no server “{given}”. The servers are: {names}",
        "没有“{given}”这个节点。现有的节点是：{names}";
    no_steps(given: &str) = "There is no step “{given}”: only an example or a scenario has steps.",
        "没有第“{given}”步：只有示例和脚本才分步骤。";
    bad_phrase(given: &str, why: crate::Text) = "“{given}” cannot be run: {why}", "无法执行“{given}”：{why}";
    not_in_a_trace(given: &str) = "“{given}” only works on a cluster, not on a trace.", "“{given}”只能用于集群，不能用于事件记录。";
    no_leader = "There is no leader, and none will be elected within 3 seconds. Restart servers or heal the network first.",
        "现在没有 Leader，3 秒内也选不出来。请先重启节点或恢复网络。";
    no_png(needed: &str) = "This page cannot create a PNG because its Content Security Policy lacks “{needed}”. Save as SVG instead.",
        "这个网页不允许生成 PNG：它的内容安全策略缺少“{needed}”。可以改存为 SVG。";
    bad_file(why: crate::Text) = "This cannot be opened as a scenario: {why}", "无法打开。按场景文件读取时出错：{why}";
    null_bytes = "This file has null bytes, so it is not plain text or is UTF-16 without a byte order mark. Save it as text or CSV in UTF-8.",
        "这个文件中有空字节，可能不是纯文本，也可能是不带 BOM 的 UTF-16。请另存为 UTF-8 编码的文本或 CSV。";
    too_many_commands(why: crate::Text) = "The script’s commands don’t fit into a recording: {why}.", "脚本的命令太多，历史记录里放不下：{why}。";
    guessed_encoding(encoding: &str) = "This file is not UTF-8, so its encoding was guessed: {encoding}. If its text looks wrong, save it as UTF-8.",
        "这个文件不是 UTF-8 编码，已按推测的 {encoding} 读取。如果出现乱码，请另存为 UTF-8。";
    not_as_it_says(why: crate::Text) = "This example does not behave as described: {why}.", "这个示例的实际过程与描述不符：{why}。";
    passes_with_older_behavior(lines: Vec<crate::Text>) = "Without a version, this script is tried with older defaults, and passes only with some of them. To keep this run, add {lines} to its header.",
        "脚本没有写明版本，因此用以前的几套默认设置分别运行，其中只有部分能通过。要固定这次的结果，请在文件头加上{lines}。";
    fails_with_older_behavior(lines: Vec<crate::Text>) = "This script has no version, and fails with all older defaults too; this run gets furthest. To keep it, add {lines} to the header.",
        "脚本没有写明版本，用以前的几套默认设置运行也都没有通过，这是走得最远的一次。要固定这次的结果，请在文件头加上{lines}。";
    with_situation(failure: crate::Text, situation: crate::Text) = "{failure} ({situation})", "{failure}（{situation}）";
    with_evidence(failure: crate::Text, evidence: crate::Text) = "{failure}. {evidence}", "{failure}。{evidence}";
    tool_not_loaded = "This part of the page could not be loaded. Check your connection and try again.", "页面的这一部分加载失败，请检查网络后重试。";
    script_stopped(line, seconds, why: crate::Text) = "This script is too expensive to run, so it was stopped at line {line}, after {seconds} s: {why}.", "脚本的运行量过大，已在第 {line} 行停止（集群时间 {seconds} 秒）：{why}。";
    cancelled = "Loading was canceled.", "已取消加载。";
    no_example(given: &str) = "There is no example named “{given}”.", "没有“{given}”这个示例。";

    // Links.
    bad_link(why: crate::Text) = "This link cannot be opened: {why}.", "这个链接打不开：{why}。";
    other_version = "This link was mistyped or made with a different version of the playground, so its author may have seen something different.",
        "这个链接由另一版本的演练场生成，或者输入有误：看到的内容可能与作者当时所见不同。";
    at_link_end = "The cluster has stopped, because a link cannot hold a longer history. You can still rewind and share it.",
        "历史已达到链接能保存的上限，集群就此停下。你仍然可以倒回或分享。";
    beyond_step_limit = "This link has more than two million events, so it opens after the first two million.", "这个链接的事件超过了两百万个，这里停在第两百万个事件处。";
    beyond_one_hour = "This link points past the one-hour limit, so it opens at the one-hour mark.", "这个链接指向一小时之后，这里停在一小时处。";
    link_cut_off = "it appears to be truncated", "似乎没有复制完整";
    link_damaged = "it is damaged or truncated", "链接已损坏，或没有复制完整";
    link_without_version = "it does not begin with a version, such as v1.", "开头没有版本号，例如 v1.";
    link_of_other_version(version, known) = "it uses version {version}, but this page only supports version {known}",
        "它的版本是 {version}，这里只支持版本 {known}";
    link_too_long(bytes, max) = "it is {bytes} bytes long, and the limit is {max}", "它有 {bytes} 字节，最多允许 {max} 字节";
    link_bad_character(nth, found: &str) = "character {nth} is “{found}”; only letters, digits, “-” and “_” are allowed there",
        "第 {nth} 个字符是“{found}”，那里只能有字母、数字、“-”和“_”";
    link_unpacks_too_large(max) = "it expands to more than {max} bytes", "解压后超过 {max} 字节";
    link_wrong(section: crate::Text, problem: crate::Text) = "{problem} {section}", "{section}{problem}";
    in_head = "at the start of the link", "链接开头";
    in_config = "in the cluster configuration", "集群配置中";
    in_commands = "before the commands", "命令之前";
    in_command(nth) = "in command {nth}", "第 {nth} 条命令中";
    in_moment = "in the moment it points to", "目标时刻中";
    at_end = "at the end of the link", "链接末尾";
    too_much = "there is unexpected data", "有多余的内容";
    number_too_large = "a number is too large", "有一个数太大";
    number_unknown(number) = "the number {number} is unknown", "编号 {number} 没有含义";
    too_many(count, max) = "there are {count} items (the limit is {max})", "有 {count} 项，最多允许 {max} 项";
    not_utf8 = "a string is not valid UTF-8", "有一段文字不是有效的 UTF-8";
    number_as_text = "a number is written as text", "有一个数写成了文字";
    out_of_order = "two moments are out of order", "时刻的先后顺序不对";
    impossible_cluster = "there are invalid values", "有无效的值";
    impossible_settings = "there are invalid settings", "有无效的设置";
    bad_names(why: crate::Text) = "Invalid names: {why}.", "节点的名字有误：{why}。";
    bad_step(given: &str, steps) = "There is no step “{given}”: this figure has {steps} {steps|step|steps}.", "没有第“{given}”步：这张图共有 {steps} 步。";
    other_example(given: &str, id: &str, title: &str) = "There is no example named “{given}”. Did you mean “{id}” ({title})?", "没有“{given}”这个示例。是不是想找“{id}”（{title}）？";
    never_met(goal: &str) = "“{goal}” does not come true within a minute.", "“{goal}”在一分钟内不会成立。";
}
