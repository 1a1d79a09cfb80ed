//! What is asked of the reader: puzzles, predictions, and the verdicts on a class's links.

use crate::Text;

crate::texts! {
    practice;

    /// The tab's name.
    puzzle = "Puzzle", "谜题";
    solve_a_puzzle = "Solve a puzzle", "解一道谜题";
    puzzle_of(nth, of) = "Puzzle {nth} of {of}", "谜题 {nth}/{of}";
    goals = "Goals", "目标";
    percent(percent) = "{percent}%", "{percent}%";
    next_move(moves: Text, next: Text) = "{moves}; {next}", "{moves}、{next}";
    you_may(what: Vec<Text>) = "Allowed moves: {what}.", "允许的操作：{what}。";
    moves(moves, fewest) = "Moves: {moves} · best known: {fewest}", "已走 {moves} 步 · 已知最少 {fewest} 步";
    moves_so_far(moves) = "Moves: {moves}", "已走 {moves} 步";
    hint = "Hint", "提示";
    show_solution = "Show a solution", "看一种解法";
    start_again = "Start again", "重新开始";
    dead_end = "You are out of moves, and waiting won’t get you to the goal.", "步数已经用完，再等下去也达不到目标。";
    undo_move = "Undo", "撤销";
    a_solution = "A solution", "一种解法";
    solve_yourself = "Solve it yourself", "自己来解";
    solved_in(moves) = "Solved in {moves} {moves|move|moves}", "解开了，用了 {moves} 步";
    can_be_shorter(fewest) = "It can be done in {fewest}.", "其实 {fewest} 步就够。";
    fewest_known = "No shorter solution is known.", "已知的解法没有比这更短的。";
    shorter_than_known(fewest) = "That beats the best known solution, which takes {fewest}.", "比已知最短的 {fewest} 步还要少。";
    link_checked = "Link verified: it starts from the same state, uses only allowed moves, and reaches the goal.", "链接已验证：起点相同，每一步都合规，目标已达成。";
    own_link_checked = "These moves solve the puzzle that came with the link, which anyone can edit. To grade them against your homework, use “Check a class’s solutions”.",
        "这几步解开的是链接自带的谜题，而这道题谁都能改。要按你布置的作业来判，请用“批改作业”。";
    link_unsolved = "These moves came from a link. They do not solve the puzzle.", "这几步来自链接，还没有解开谜题。";
    link_does_not_count(why: Text) = "This link is not a valid solution. {why}", "这个链接不算解法。{why}";
    does_not_count(why: Text) = "This does not count. {why}", "这样不算。{why}";
    copy_solution = "Copy a link to your solution", "复制解法链接";
    next_puzzle = "Next", "下一题";
    all_solved = "You have solved every puzzle.", "所有谜题都解开了。";
    // In the list of examples.
    solved_of(solved, of) = "{solved} of {of} solved", "已解 {solved}/{of}";
    forget = "Reset my progress", "清除解题记录";
    restore = "Undo the reset", "恢复已清除的记录";
    // Why something does not count.
    other_start = "The cluster’s starting state does not match the puzzle’s.", "集群的起点与谜题不同。";
    forged = "One of the moves has an impossible timestamp.", "有一步的时刻不可能出现。";
    too_long = "The history is too long to check.", "历史太长，无法验证。";
    no_puzzle = "There is no such puzzle.", "没有这道谜题。";
    before_start = "The puzzle has not started yet. Go forward in time or start again.", "这时谜题还没开始。请把时间往后拖，或者重新开始。";
    in_move(nth, why: Text) = "Move {nth}: {why}", "第 {nth} 步：{why}";
    not_allowed(what: Text) = "This puzzle does not let you {what}.", "这道题不能{what}。";
    used_up(what: Text, times: Text) = "This puzzle only lets you {what} {times}.", "这道题只能{what}{times}。";
    leave_alone(what: Text, server) = "This puzzle lets you {what}, but you must leave {server:name} alone.", "这道题可以{what}，但不能涉及 {server:name}。";
    // What a puzzle allows.
    limited(what: Text, times: Text) = "{what} (at most {times})", "{what}（限{times}）";
    except(what: Text, servers: Vec<Text>) = "{what} (not {servers})", "{what}（{servers} 除外）";
    once = "once", "一次";
    twice = "twice", "两次";
    times(times) = "{times} times", " {times} 次";
    everything = "anything except changing Raft or erasing disks", "随意操作，只是不能改规则、选项或清空磁盘";
    crash = "crash a server", "让节点宕机";
    restart = "restart a server", "重启节点";
    pause = "pause a server", "暂停节点";
    time_out = "make a server time out", "让节点超时";
    write = "write", "写入";
    read = "read", "读取";
    cut_links = "cut a link", "切断链路";
    heal_links = "heal a link", "恢复链路";
    partition = "split or heal the whole network", "制造网络分区或恢复网络";
    messages = "drop, delay or duplicate messages", "丢弃、延迟或复制消息";
    network = "change latency and loss", "调整延迟和丢包";
    clocks = "change clocks", "调整时钟";
    disks = "change disks", "调整磁盘";
    snapshots = "take snapshots", "生成快照";
    members = "change membership", "变更成员";
    transfer = "transfer leadership", "转移领导权";
    erase_disks = "erase disks", "清空磁盘";
    rules = "change rules or options", "改规则或选项";
    options = "change options", "改选项";
    // Predictions.
    your_guess = "Your guess", "你的猜测";
    right(guess: &str) = "Right: “{guess}”", "猜对了：“{guess}”";
    wrong(guess: &str, right: &str) = "You said “{guess}”. The answer: “{right}”", "你选了“{guess}”，答案是“{right}”";
    ask_me = "Ask me what happens next", "让我猜猜接下来会怎样";
    ask_me_hint = "After a crash, a timeout, a write to a broken cluster, or a repair", "在宕机、超时、带故障写入或修复之后提问";
    nothing_allowed(server) = "This puzzle doesn’t let you do anything to {server:name} right now.", "这道题现在不能对 {server:name} 做任何操作。";
    questions_are_on = "Predictions are on. Crash the leader, time a server out, or write to a broken cluster, and you’ll be asked what happens next.",
        "已开启提问。让 Leader 宕机、让某个节点超时，或者向有故障的集群写入，页面就会请你猜接下来会怎样。";
    asking = "Asking", "提问中";
    next_move_after(what: Text) = "{what}. What is your next move?", "{what}。下一步怎么走？";
    stop_asking = "Stop asking", "不再提问";
    go_on = "Continue", "继续";
    what_next = "What happens next?", "接下来会怎样？";
    who_asks_first(leader) = "{leader:name}’s heartbeats have stopped. Who will ask for votes first?", "{leader:name} 的心跳收不到了。谁会最先请求投票？";
    asked_first(server) = "{server:name}’s timer expired first. Each heartbeat resets a follower’s timer to a random timeout.", "{server:name} 最先超时。每收到一次心跳，定时器都会重新随机设定。";
    who_leads(term) = "Who will lead term {term}?", "谁会成为任期 {term} 的 Leader？";
    nobody = "Nobody", "谁也不会";
    won(server) = "{server:name} won a majority of the votes.", "{server:name} 得到了过半选票。";
    nobody_won = "No candidate won a majority before the next term began.", "直到下一个任期开始，也没有 Candidate 得到过半选票。";
    is_answered(client, write: &str, us) = "{client:or C#} writes {write}. Will it get a reply within {us:ms} ms?", "{client:or C#} 写入 {write}。{us:ms} ms 之内能得到响应吗？";
    yes = "Yes", "能";
    no = "No", "不能";
    was_answered(server) = "{server:name} committed the entry and replied.", "{server:name} 提交了条目，并响应了客户端。";
    still_waits(client) = "{client:or C#} is still waiting: it has not reached a leader that can commit the write.", "{client:or C#} 还在等：它没能找到一个提交得了这次写入的 Leader。";
    what_becomes_of(write: &str, server) = "What happens to the entry {write} on {server:name}?", "{server:name} 上的条目 {write} 会怎样？";
    stays = "It stays", "保留";
    is_deleted = "It is deleted", "被删掉";
    has_stayed = "The leader also has this entry and has committed it.", "Leader 也有这个条目，并且提交了它。";
    was_deleted = "It was never committed, and the leader has a different entry at that index.", "它从未提交，而 Leader 在这个位置上是别的条目。";
    // For a class.
    class = "Check a class’s solutions", "批改作业";
    link_damaged = "The link is truncated or damaged.", "链接不完整或已损坏。";
    other_task = "The goals or allowed moves in this link differ from the homework’s.", "这个链接里的目标或允许的操作与作业不同。";
    untouched_task = "The link is the task as it was set, without any work or written answer.", "链接就是原题，没有任何操作，也没有文字作答。";
    not_the_task = "The link is not for this homework.", "这个链接不是本次作业的。";
    hand_in_damaged = "The name and answer in the link are truncated or damaged.", "链接里的署名和作答不完整或已损坏。";
    close = "Close the puzzle", "关闭谜题";
    no_moves = "The link opens the puzzle but contains no solution.", "链接里只有谜题，没有解法。";
    /// A puzzle embedded in a link can have any title, so `mark` identifies its text.
    own_puzzle(title: &str, mark: &str) = "{title} (custom, {mark})", "{title}（自编，{mark}）";
}
