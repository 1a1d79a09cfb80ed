//! The state of a cluster when its script fails, as in "S1 has x=1; S2 and S3 have no x". `who` lists the servers that
//! are in the same state.

use crate::Text;

crate::texts! {
    situations;

    server(server) = "{server:name}", "{server:name}";
    comma(first: Text, second: Text) = "{first}, {second}", "{first}，{second}";
    semicolon(first: Text, second: Text) = "{first}; {second}", "{first}；{second}";
    and(first: Text, second: Text) = "{first} and {second}", "{first}，{second}";

    // Roles.
    leads(server, term) = "{server:name} leads term {term}", "{server:name} 是任期 {term} 的 Leader";
    is_candidate(server, term) = "{server:name} is a candidate in term {term}", "{server:name} 是任期 {term} 的 Candidate";
    asks_for_pre_votes(server, term) = "{server:name} is asking for pre-votes in term {term}", "{server:name} 正在任期 {term} 请求预投票";
    follows(server, leader, term) = "{server:name} follows {leader:name} in term {term}", "{server:name} 跟随 {leader:name}（任期 {term}）";
    knows_no_leader(server, term) = "{server:name} knows of no leader in term {term}", "{server:name} 还不知道任期 {term} 的 Leader";
    paused(role: Text) = "{role} (paused)", "{role}（已暂停）";
    down(who: Vec<Text>) = "{who} {who|is|are} down", "{who} 已宕机";
    voted_for(who: Vec<Text>, candidate) = "{who} voted for {candidate:name}", "{who} 投票给了 {candidate:name}";
    not_voted(who: Vec<Text>) = "{who} voted for nobody", "{who} 没有投票";
    on_disk(vote: Text) = "{vote} (on disk)", "{vote}，已落盘";
    term_not_on_disk(vote: Text, term) = "{vote}, and term {term} is not yet on disk", "{vote}，任期 {term} 尚未落盘";
    votes(who: Vec<Text>, count) = "{who} {who|has|have} {count} {count|vote|votes}", "{who} 得到了 {count} 票";
    not_counting_votes(who: Vec<Text>) = "{who} {who|is|are} not counting votes, because only candidates do",
        "{who} 不是 Candidate，没有在计票";

    // Links and events.
    no_cut_links(who: Vec<Text>) = "no link from {who} is cut", "从 {who} 出发的链路都是通的";
    cut_links(who: Vec<Text>, peers: Vec<Text>) = "{who} cannot reach {peers}", "{who} 到 {peers} 的链路不通";
    event_count(who: Vec<Text>, count) = "it has happened {count} {count|time|times} on {who}",
        "该事件在 {who} 上发生过 {count} 次";

    // Logs and state machines.
    entries(who: Vec<Text>, count) = "{who} {who|has|have} {count} {count|entry|entries}", "{who} 有 {count} 个条目";
    no_entries(who: Vec<Text>) = "{who} {who|has|have} no entries", "{who} 没有条目";
    entry(who: Vec<Text>, index, term) = "{who} {who|has|have} entry {index} of term {term}", "{who} 有条目 {index}（任期 {term}）";
    entry_in_snapshot(who: Vec<Text>, index) = "{who} {who|has|have} entry {index} in a snapshot", "{who} 的条目 {index} 在快照里";
    not_on_disk(entry: Text) = "{entry}, not yet on disk", "{entry}，尚未落盘";
    no_entry(who: Vec<Text>, index) = "{who} {who|has|have} no entry {index}", "{who} 没有条目 {index}";
    log(who: Vec<Text>, terms: &str) = "{who} {who|has|have} log {terms}", "{who} 各条目的任期是 {terms}";
    logged(who: Vec<Text>, writes: &str) = "{who} logged {writes}", "{who} 的日志里有“{writes}”";
    logged_and_compacted(who: Vec<Text>, write: &str) = "{who} logged {write}, which is now in a snapshot",
        "{who} 日志里的“{write}”已压缩进快照";
    not_logged(who: Vec<Text>, key: &str) = "{who} logged no {key}", "{who} 的日志里没有“{key}”";
    committed(who: Vec<Text>, index) = "{who} {who|has|have} committed up to entry {index}", "{who} 已提交到条目 {index}";
    snapshot(who: Vec<Text>, index) = "{who} {who|has|have} a snapshot up to entry {index}", "{who} 有到条目 {index} 为止的快照";
    compacted(who: Vec<Text>, index) = "{who} {who|has|have} compacted the log up to entry {index}",
        "{who} 的日志已压缩到条目 {index}";
    no_snapshot(who: Vec<Text>) = "{who} {who|has|have} no snapshot", "{who} 没有快照";
    value(who: Vec<Text>, key: &str, value: &str) = "{who} {who|has|have} {key}={value}", "{who} 有“{key}={value}”";
    no_value(who: Vec<Text>, key: &str) = "{who} {who|has|have} applied no write to {key}", "{who} 的状态机里没有“{key}”";

    // Disks and clocks.
    stalled_disk(who: Vec<Text>) = "{who} {who|has|have} a stalled disk", "{who} 的磁盘卡住了";
    writing(who: Vec<Text>) = "{who} {who|is|are} writing", "{who} 正在写磁盘";
    not_writing(who: Vec<Text>) = "{who} {who|is|are} not writing", "{who} 没有在写磁盘";
    accurate_clock(who: Vec<Text>) = "{who} {who|has|have} an accurate clock", "{who} 的时钟是准的";
    fast_clock(who: Vec<Text>, drift: &str) = "{who} {who|has|have} a clock that runs {drift} fast", "{who} 的时钟快 {drift}";
    slow_clock(who: Vec<Text>, drift: &str) = "{who} {who|has|have} a clock that runs {drift} slow", "{who} 的时钟慢 {drift}";

    // Members, and what servers believe.
    servers(servers: Option<Text>) = "the servers are {servers}", "现有的节点是 {servers}";
    members(servers: Option<Text>) = "the members are {servers}", "成员是 {servers}";
    joint(members: Text) = "{members}, in joint consensus", "{members}，处于联合共识阶段";
    is_learner(server) = "{server:name} is a learner", "{server:name} 是 Learner";
    believe(who: Vec<Text>, belief: Text) = "{who} {who|believes|believe} {belief}", "{who} 认为：{belief}";
    is_leader(server) = "{server:name} is the leader", "{server:name} 是 Leader";
    no_leader = "there is no leader", "没有 Leader";
    not_leader(who: Vec<Text>) = "{who} {who|is|are} not the leader", "{who} 不是 Leader";
    needs_entry(server, index) = "{server:name} needs entry {index} next", "{server:name} 接下来需要条目 {index}";
    has_entry(server, index) = "{server:name} has entry {index}", "{server:name} 有条目 {index}";
    no_followers(who: Vec<Text>) = "{who} {who|has|have} no followers", "{who} 没有 Follower";

    // Clients. `answer` is in the words of a script.
    no_answer(client) = "{client:or c#} has no answer yet", "{client:or C#} 还没有收到答复";
    told(client, answer: &str) = "{client:or c#} was last told {answer}", "{client:or C#} 最近收到的答复是“{answer}”";
    told_stale(client, answer: &str) = "{client:or c#} was last told stale {answer}", "{client:or C#} 最近收到的答复是过时的“{answer}”";
    told_not_as_expected(client) = "{client:or c#} was last told \"not as expected\"", "{client:or C#} 最近收到的答复是“not as expected”";
    waiting(client: Text) = "{client} and is waiting", "{client}，正在等待";
}
