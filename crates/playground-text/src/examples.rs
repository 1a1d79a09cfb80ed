//! Examples: the list, and the guide through one.

use crate::Text;

crate::texts! {
    examples;

    examples = "Examples", "示例";
    /// The search field's placeholder.
    search = "Search or ask a question", "提个问题，或搜索";
    nothing_found = "No matching examples. Try different words, or browse the chapters:", "没有示例回答这个问题。换个说法试试，或看看各章：";
    not_loaded = "The examples could not be loaded.", "示例无法加载。";
    loading = "Loading…", "正在加载……";
    example = "Example", "示例";
    look_at(what: Vec<Text>) = "Look at {what}.", "请看{what}。";
    /// A client's label beside the ring.
    client(client) = "{client:or C#}", "{client:or C#}";
    entry(index) = "entry {index} in the logs", "日志中的条目 {index}";
    entries(indices: Vec<Text>) = "entries {indices} in the logs", "日志中的条目 {indices}";
    index(index) = "{index}", "{index}";
    think_first = "Think first, then continue.", "先想一想，再继续。";
    next = "Next", "下一步";
    /// Shown while playback runs to the next caption.
    skip = "Skip", "跳过";
    /// Shown at a tour step that waits for the user to act.
    show_me = "Show me", "演示给我看";
    // What to do now, in a puzzle.
    to_play = "Now press Play.", "现在点“播放”。";
    to_try_more = "What is your next move?", "下一步怎么走？";
    back = "Back", "上一步";
    show_answer = "What happens?", "看看结果";
    step_of(step, of) = "{step} of {of}", "{step}/{of}";
    next_example(title: &str) = "Next: {title}", "下一个：{title}";
    // After the last example of a course.
    end_of_course(title: &str) = "You have finished “{title}”. It covered:", "《{title}》到此结束。你看到了：";
    what_breaks_next = "See what breaks without a rule", "看看少了一条规则会怎样";
    try_yourself = "Try it yourself", "自己试试";
    edit = "Edit", "编辑";
    /// The editor's tab.
    script = "Script", "脚本";
    /// The title of a script that reproduces the user's cluster.
    my_scenario = "My scenario", "我的场景";
    close = "Close the example", "关闭示例";
    has_left = "The cluster no longer follows the example.", "集群已不再按示例运行。";
    back_to_example = "Back to the example", "回到示例";
    what_breaks = "Show me what breaks", "看看会出什么错";
    same_with_rule = "Replay with the rule on", "开启规则，再看一遍";
    same_without_rule = "Without the rule", "看看关掉规则会怎样";
    /// The headings of two columns that compare the outcome with the rule off and on.
    rule_off = "Rule off", "规则关闭";
    rule_on = "Rule on", "规则开启";
    guarantees = "Guarantees", "保证";
    violated(properties: Vec<Text>) = "violated: {properties}", "已违反：{properties}";
    /// The heading of the row with a client's answers.
    told(client) = "{client:or C#} was told", "{client:or C#} 得到的响应";
    told_but_lost(answer: Text) = "{answer}, but the write was lost", "{answer}，却丢了";
    told_wrongly(answer: Text) = "{answer}, which is wrong", "{answer}，这是错的";
    no_answer_yet(label: &str) = "no reply to {label} yet", "{label} 还没有响应";
    in_term(role: Text, term) = "{role}, term {term}", "{role}，任期 {term}";
    with_detail(state: Text, detail: &str) = "{state}: {detail}", "{state}：{detail}";
    /// The summary of a log without writes.
    no_writes = "no writes", "没有写入";
    committed_up_to(index) = "committed up to entry {index}", "已提交到条目 {index}";
    // At the end of a user's file that has no captions of its own.
    missed_caption(line, caption: &str) = "What line {line} waits for did not happen, so this caption does not apply: “{caption}”",
        "第 {line} 行等待的事没有发生，所以这段解说不适用：“{caption}”";
    term_of(server, term) = "{server:name} in term {term}", "{server:name} 为 {term}";
    initial_state = "The initial state.", "初始状态。";
    as_expected = "The script has finished.", "脚本到此结束。";
    not_as_expected = "The script has finished, but not everything happened as expected.", "脚本到此结束，但有的地方不符合预期。";
    stopped_before = "The script was stopped because its next line is too expensive to run. Press Play to see what happens.", "下一行的运行量过大，脚本已停止。点“播放”可以看到后续过程。";
    // While a user's file is playing.
    playing(line, now, until) = "Playing the script: line {line}, {now} of at most {until} s", "正在运行脚本：第 {line} 行，{now} 秒 / 最多 {until} 秒";
    preparing(percent) = "Preparing the example: {percent}%", "正在准备示例：{percent}%";
    cancel = "Cancel", "取消";
    with_rule(rule: Text) = "Here is the same run with the rule on, and every guarantee holds. The rule: {rule}",
        "开启规则后重放同样的过程，所有保证都成立。这条规则是：{rule}";

    // The row below a figure.
    click_to_crash = "Click a server to crash it", "点击节点，让它宕机";
    tap_to_crash = "Tap a server to crash it", "轻点节点，让它宕机";
    click_to_crash_or_restart = "Click a server to crash or restart it", "点击节点，让它宕机或重启";
    tap_to_crash_or_restart = "Tap to crash or restart", "轻点节点，让它宕机或重启";
    click_server_to_restart(server) = "Click {server:name} to restart it", "点击 {server:name}，让它重启";
    tap_server_to_restart(server) = "Tap {server:name} to restart it", "轻点 {server:name}，让它重启";
    // The label that points at a server.
    click_it_to_crash = "Click to crash", "点击让它宕机";
    tap_it_to_crash = "Tap to crash", "轻点让它宕机";
    click_it_to_restart = "Click to restart", "点击重启";
    tap_it_to_restart = "Tap to restart", "轻点重启";
    start_over = "Start over", "重新开始";
    back_to_step(step) = "To step {step}", "回第 {step} 步";
    skip_step = "Skip to the end of this step", "跳到这一步的结尾";
    line_of(number, count) = "Line {number} of {count}", "第 {number} 句，共 {count} 句";
    replay_step = "Replay this step", "重播这一步";
    step_in_short(step, steps) = "{step} of {steps}", "{step} / {steps}";

    weak_match = "No example matches closely. These may be related:", "没有很贴切的示例，下面这些也许相关：";
}
