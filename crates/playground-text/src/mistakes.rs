//! Why a scenario file cannot be read. Each is a clause, which a position can precede and a hint can follow.

use crate::Text;

crate::texts! {
    mistakes;

    at_column(line, column, message: Text) = "line {line}, column {column}: {message}", "第 {line} 行第 {column} 列：{message}";
    in_line(line, message: Text) = "line {line}: {message}", "第 {line} 行：{message}";
    with_hint(mistake: Text, hint: Text) = "{mistake}; {hint}", "{mistake}；{hint}";

    // Lines that play, but may not mean what their author thinks.
    no_effect(heading: &str) = "“{heading}:” changes nothing in this picture; “show:” chooses another one", "“{heading}:”对这种图不起作用，可以用“show:”换一种图";
    warning(line, message: Text) = "Warning for line {line}: {message}.", "请留意第 {line} 行：{message}。";
    sentences(first: Text, second: Text) = "{first} {second}", "{first}{second}";
    action_as_text(action: &str) =
        "\"{action}\" is only shown as text; give it its own line to run it, or end it with a period to keep it as text",
        "“{action}”只会显示为文字；要执行它，请单独写成一行；如果它就是文字，请在末尾加上句号";
    indented_as_text(line: &str) =
        "\"{line}\" is only shown as text; indent it exactly like the caption to run it, or end it with a period",
        "“{line}”只会显示为文字；要执行它，缩进须与上面的解说一致；如果它就是文字，请加上句号";
    only_in_flight = "this affects only messages that are already in flight; say which you mean, as in \"drop every vote\" or \"drop the vote\"",
        "这条指令只影响正在传输的消息；请写明范围，如“drop every vote”或“drop the vote”";

    // The script. `what` is from the topic `grammar`.
    line_ends(what: Text) = "expected {what}, but the line ends", "这里缺少{what}";
    unexpected(what: Text, found: &str) = "expected {what}, found \"{found}\"", "这里应为{what}，但写的是“{found}”";
    unknown_rule(name: &str) = "there is no rule \"{name}\"", "没有“{name}”这条规则";
    unknown_property(name: &str) = "there is no property \"{name}\"", "没有“{name}”这条保证";
    unknown_message_kind(name: &str) = "there is no kind of message \"{name}\"", "没有“{name}”这种消息";
    unknown_version(given: &str) = "this playground does not know version \"{given}\"; write \"version: 2\", or use a newer playground if the script was written for one",
        "这个演练场不支持版本“{given}”；请写成“version: 2”；如果脚本是为新版演练场写的，请改用新版";
    missing(what: Text) = "{what} is missing", "缺少{what}";
    repeated(what: Text) = "{what} appears twice", "{what}写了两次";
    no_unit(number: &str) = "the unit after {number} is missing", "“{number}”后面缺少单位";
    other_comment(mark: &str) = "a line cannot start with \"{mark}\"", "场景中的行不能以“{mark}”开头";
    thousands = "a number cannot contain a thousands separator", "数字中不能有千位分隔符";
    comma = "a number cannot contain a comma", "数字中不能有逗号";
    too_large(max) = "the number is too large: the maximum is {max}", "数字太大，最大为 {max}";
    too_long = "the time is too long: the maximum is one hour (\"3600 s\")", "时间太长，最长一小时，即“3600 s”";
    reversed_range = "the shorter time must come first", "较短的时间要写在前面";
    reversed_indexes = "the lower index must come first", "较小的索引要写在前面";
    after_first_step = "this must come before the first block", "这一行要写在第一段脚本之前";
    indented = "this line is indented, so it belongs to the line above", "这一行有缩进，会被当作上一行的延续";
    one_at_a_time = "this instruction takes one server", "这条指令只能指定一个节点";
    never_of_state = "\"never\" only works with past events", "“never”只能用于已发生的事件";
    past_state = "a state can only be checked in the present, as in \"S3 does not follow S1\"; for the past, name an event, as in \"S3 never got entries from S1\"",
        "状态只能按当前时刻判断，如“S3 does not follow S1”；要检查过去，请改用事件，如“S3 never got entries from S1”";
    negated_group = "a negation after a group of servers is ambiguous", "否定词跟在一组节点后面会有歧义";
    same_for_all = "this setting applies to all servers", "这项设置对所有节点都相同";
    no_heartbeat_timeout = "the standard election has no heartbeat timeout", "标准选举没有心跳超时";
    number_of_choices = "a question needs two to four choices", "一个问题要有两到四个选项";
    number_of_tasks = "exactly one caption, the task, must come before the solution", "解法之前必须恰好有一段解说，也就是题目";
    no_longer_of_event = "an event cannot be undone; this negation needs a state, as in \"S1 is no longer down\"",
        "事件发生后无法撤销；这种否定只能用于状态，如“S1 is no longer down”";
    never_within(step: &str) = "\"within\" stops waiting as soon as this is true; to check the whole time, write \"{step}\"",
        "条件一成立，“within”就不再等待；要检查整段时间，请写成“{step}”";
    manual_timeouts = "manual timeouts are set before the first block, with \"timeouts: manual\" or \"timeouts of S2, S3: manual\"",
        "手动超时要在第一段脚本之前设置，写成“timeouts: manual”或“timeouts of S2, S3: manual”";
    only_one_server = "this must be a single server", "这里只能写一个节点";
    plural_for_one = "this instruction uses only one server, even if several match; name the server, or write the singular",
        "即使有多个节点符合，这条指令也只会选用其中一个；请写出节点，或改用单数";
    count_is_a_total = "this adds up the events of all servers; to count each server's own, name it, or write \"everybody crashed at most once\"",
        "这里统计的是所有节点的总次数；要分别统计，请写出节点，或仿照“everybody crashed at most once”来写";
    role_is_up = "a server that is down has no role, so this asks only servers that are up; name the servers instead",
        "宕机的节点没有角色，所以这里只会检查运行中的节点；请直接写出节点";
    reaches_none = "this means that it can reach no follower at all; for at least one cut link, write \"not S1 can reach every follower\"",
        "这表示连不上任何一个 Follower；要表示至少有一个连不上，请写“not S1 can reach every follower”";
    in_two_groups(server) = "{server:name} is in two groups; to cut only some links, write \"cut S1 <-> S3\"",
        "{server:name} 同时出现在两组中；只想切断部分链路，请写“cut S1 <-> S3”";
    impossible_message = "no message of this kind can have that sender, receiver or content",
        "这种消息不可能有这样的发送方、接收方或内容";
    subject_is_endpoint = "the condition's subject is already at this end of the message",
        "消息的这一端就是条件的主语，不能再写别的节点";
    value_ends(value: &str) = "the value is only \"{value}\", and a comment follows it", "值只到“{value}”为止，后面的部分成了注释";
    unused_key(word: &str) = "\"{word}\" is not a key that the script uses; if it is meant as a key, put it in quotes",
        "脚本没有用到“{word}”这个键；如果它确实是键，请加上引号";
    swallowed_action(action: &str) =
        "\"{action}\" would become part of the text; give it its own line, indented like the caption",
        "“{action}”会被当成文字的一部分；请把它单独写成一行，缩进与解说相同";
    swallowed_label(label: &str) =
        "\"{label}\" would become part of the previous label; separate labels with commas, and close every parenthesis and quotation",
        "“{label}”会被当成前一个标签的一部分；标签之间请用逗号隔开，括号和引号要成对";
    note_needs_sequence = "only a sequence diagram can have this note; add \"show: sequence\", or write \"say: …\"",
        "只有时序图才能加这条注释；请加上“show: sequence”，或改用“say: …”";
    narration_after_last_caption = "this line is never shown, because the example ends at its last caption; add \"say: …\" below it",
        "示例在最后一段解说处结束，这句旁白不会显示；请在它后面加上“说: …”";
    unknown_zone(name: &str) = "there is no zone \"{name}\"; declare it, as in \"zones: east: 2 + west: 1\"",
        "没有“{name}”这个机房；请先声明，如“zones: east: 2 + west: 1”";
    two_zones(server) = "{server:name} already has another zone, and a server cannot move",
        "{server:name} 的机房已经确定，不能更换";

    // A single instruction, from a button or a link.
    timed_fault = "only a scenario can end a fault after a given time", "只有场景脚本才能让故障在指定时间后结束";
    message_fault = "only a scenario can drop, delay or duplicate messages", "只有场景脚本才能丢弃、延迟或重复消息";

    // Limits.
    scenario_too_large(mb) = "a scenario can have at most {mb} MB", "场景文件不能超过 {mb} MB";
    line_too_long(mb) = "a line can have at most {mb} MB", "一行不能超过 {mb} MB";
    value_too_long(kb) = "a key or a value can have at most {kb} KB", "键或值不能超过 {kb} KB";

    // The file.
    archive = "the file is a word processor document or an archive", "这是 Word 之类的文档，或是压缩包";
    document = "the file is a word processor document", "这是 Word 之类的文档";
    rich_text = "the file is a rich text (RTF) document", "这是富文本（RTF）文档";
    pdf = "the file is a PDF", "这是 PDF 文档";
    utf_32 = "the file is saved as UTF-32", "文件的编码是 UTF-32";
    empty_file = "the file is empty", "文件是空的";
    null_byte = "the file has a null byte, so it is damaged or is UTF-16 without a byte order mark; retype the line, or save the file as UTF-8",
        "文件中有空字节，可能已损坏，也可能是不带 BOM 的 UTF-16；请重新输入这一行，或另存为 UTF-8";
    unreadable(line: &str) = "\"{line}\" has characters that cannot be read; save the file as UTF-8",
        "“{line}”中有无法识别的字符；请另存为 UTF-8";

    // Names and notes.
    empty_name = "a name is empty (separate names with single commas)", "有一个名字是空的（名字之间只用一个逗号）";
    too_many_names(max) = "there are more than {max} names", "名字超过了 {max} 个";
    too_wide(text: &str, max) = "“{text}” is longer than {max} characters (a Chinese character counts as two)", "“{text}”超过了 {max} 个字符（一个汉字算两个）";
    sign_in_name(name: &str, sign: &str) = "the name “{name}” cannot contain “{sign}”", "名字“{name}”中不能有“{sign}”";
    repeated_name(name: &str) = "two servers are named “{name}” (capitalization doesn’t count)", "有两个节点都叫“{name}”（不区分大小写）";
    displayed_name(name: &str, number) = "“{name}” can mean something else in an instruction; write S{number} for the server of that name", "“{name}”在指令中可能另有含义；要指这个节点，请写 S{number}";
    ambiguous_name(name: &str) = "the name “{name}” is ambiguous, because it already means something else in instructions", "名字“{name}”有歧义：它在指令中已有别的含义";
    chosen_terms(terms: Vec<Text>) = "Warning: the logs need higher terms than the script gives, so the playground chose them: {terms}. It checks each election separately, so a real history may need other terms. A candidate may need several timeouts to get past them. To choose the terms yourself, add lines like “term of S1: 5”.",
        "警告：这些日志需要比脚本所给更高的任期，演练场代为选定：{terms}。各次选举只是分别检查过，真实的历史可能需要别的任期。Candidate 可能要超时几次，任期才能超过它们。要自己指定任期，请在文件头加上形如“term of S1: 5”的行。";
}
