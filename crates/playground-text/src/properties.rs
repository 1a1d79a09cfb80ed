//! What Raft guarantees, and how it was violated.

crate::texts! {
    properties;

    /// The one-line summary.
    all_hold(count) = "{count} guarantees hold", "{count} 条保证都成立";
    is_violated(name: crate::Text) = "Violated: {name}", "已违反：{name}";
    violated = "Violated", "已违反";
    holds = "has held so far", "至今成立";
    violated_at(us) = "violated at {us:s} s", "在第 {us:s} 秒违反";
    seen_here = "Seen in this history", "本段历史中出现过";
    seen = "seen", "已出现";
    not_seen = "not yet", "尚未出现";
    go_to_event = "Go to the event", "回到该事件";
    all_rules_on = "All rules are on, so this is a bug. Please report it and include the seed.", "所有规则都已开启，所以这是程序的缺陷。请附上随机种子报告。";
    rules_off = "Disabled rules:", "已关闭的规则：";

    // Each guarantee's name and meaning.
    election_safety = "Election Safety", "选举安全性";
    election_safety_says = "At most one leader can be elected in a term. §5.2", "一个任期内最多选出一个 Leader。§5.2";
    leader_append_only = "Leader Append-Only", "Leader 只追加";
    leader_append_only_says = "A leader never overwrites or deletes entries in its log; it only appends new ones. §5.3",
        "Leader 从不覆盖或删除自己日志中的条目，只追加新条目。§5.3";
    log_matching = "Log Matching", "日志匹配性";
    log_matching_says = "If two logs contain an entry with the same index and term, they are identical up to that entry. §5.3",
        "如果两份日志在某个索引处的条目任期相同，那么该索引及之前的所有条目都相同。§5.3";
    leader_completeness = "Leader Completeness", "Leader 完整性";
    leader_completeness_says = "A committed entry is in the log of every leader of a later term. §5.4",
        "条目一旦提交，就会出现在之后所有任期的 Leader 的日志中。§5.4";
    state_machine_safety = "State Machine Safety", "状态机安全性";
    state_machine_safety_says = "If a server has applied an entry at an index, no other server ever applies a different entry there. §5.4.3",
        "一个节点在某个索引处应用了条目后，其他节点在该索引处不会应用别的条目。§5.4.3";
    linearizability = "Linearizability", "线性一致性";
    linearizability_says = "To clients, the cluster looks like a single server that executes each request at some point between its invocation and its response. §8",
        "在客户端看来，集群就像单个节点，在请求与响应之间的某一时刻执行了请求。§8";
    durability = "Durability", "写入不丢失";
    durability_says = "A write that was acknowledged to a client is in every later leader’s log.",
        "凡是已向客户端返回成功的写入，之后每个 Leader 的日志中都有。";
    leader_emerges = "Progress: a leader is elected", "活性：能选出 Leader";
    leader_emerges_says = "As long as nothing fails, a leader is soon elected and all servers follow it. The check mark only means that the deadline has not passed.",
        "一切正常时，不久就会选出 Leader，所有节点都跟随它。打勾只表示还没超过期限。";
    logs_agree = "Progress: logs agree", "活性：日志能达成一致";
    logs_agree_says = "As long as nothing fails, all servers soon apply the leader’s log. The check mark only means that the deadline has not passed.",
        "一切正常时，所有节点不久都会应用 Leader 日志中的条目。打勾只表示还没超过期限。";

    // What is said of a liveness property once it is violated. Its name would say the opposite of what has happened.
    no_leader_emerges = "Progress violated: no leader is elected", "活性被破坏：选不出 Leader";
    logs_never_agree = "Progress violated: the logs still differ", "活性被破坏：日志无法达成一致";

    // The name and meaning of each property that only some histories show.
    leader_elected = "a leader is elected", "选出过 Leader";
    leader_elected_says = "A server is elected leader.", "有节点当选 Leader。";
    leader_replaced = "a leader is replaced", "更换过 Leader";
    leader_replaced_says = "Another server is elected leader in a later term.", "在之后的任期，另一个节点当选 Leader。";
    write_committed = "a write is committed", "提交过写入";
    write_committed_says = "A client’s write is committed.", "客户端的写入得以提交。";
    retry_answered = "a retry is answered", "重试的请求得到过响应";
    retry_answered_says = "A client gets a reply after sending its request more than once.", "客户端多次发出同一请求，最终得到响应。";
    snapshot_installed = "a snapshot is installed", "安装过快照";
    snapshot_installed_says = "A server installs the leader’s snapshot.", "有节点安装了 Leader 的快照。";
    members_changed = "membership changes", "变更过成员";
    members_changed_says = "A membership change is committed.", "成员变更得以提交。";

    // Two facts that contradict each other.
    two_leaders(one, other, term) = "{one:name} and {other:name} were both elected leader of term {term}.",
        "{one:name} 和 {other:name} 都成了任期 {term} 的 Leader。";
    different_contents(one, other, index, term) =
        "{one:name} and {other:name} both have an entry {index} from term {term}, but the contents differ.",
        "{one:name} 和 {other:name} 的条目 {index} 都属于任期 {term}，内容却不同。";
    contradiction(one: crate::Text, other: crate::Text) = "{one}, but {other}.", "{one}；但是，{other}。";
    leads(server, term) = "{server:name} was elected leader of term {term}", "{server:name} 成为任期 {term} 的 Leader";
    rewrote(server, index, last_index) = "{server:name} wrote at index {index} even though its log already extended to entry {last_index}",
        "{server:name} 在索引 {index} 处写入，而它的日志已到条目 {last_index}";
    has_entry(server, index, term, previous_term) = "{server:name}’s entry {index} is from term {term} and follows an entry from term {previous_term}",
        "{server:name} 的条目 {index} 属于任期 {term}，前一个条目属于任期 {previous_term}";
    committed(index, term, in_term) = "entry {index} from term {term} was committed in term {in_term}",
        "任期 {term} 的条目 {index} 已在任期 {in_term} 提交";
    lacks(server, term, index) = "{server:name}, the leader of term {term}, does not have committed entry {index}",
        "任期 {term} 的 Leader {server:name} 缺少已提交的条目 {index}";
    applied(server, index, term) = "{server:name} applied an entry from term {term} at index {index}",
        "{server:name} 在索引 {index} 应用了任期 {term} 的条目";
    told(client, serial, index) = "{client:or client #} was told that its request {serial} is stored in entry {index}",
        "{client:or 客户端 #} 已得知请求 {serial} 写入成功，位于条目 {index}";
    answered(client, serial) = "{client:or client #} got a reply to its request {serial}", "{client:or 客户端 #} 的请求 {serial} 得到响应";
    no_write_explains = "no write explains this", "没有任何写入能解释这一点";
    works_since(us) = "everything has been working since {us:s} s", "自第 {us:s} 秒起一切正常";
    no_common_leader = "there is no leader that all servers follow", "还没有一个所有节点都跟随的 Leader";
    behind(server, applied, of) = "{server:name} has applied its log only up to entry {applied}, not {of}",
        "{server:name} 只应用到条目 {applied}，没有到条目 {of}";

    // Why an answer is not linearizable.
    told_otherwise(client, serial, before, told) =
        "The reply to {client:or client #}’s request {serial} contradicts the earlier reply to {before:or client #}’s request {told}.",
        "{client:or 客户端 #} 的请求 {serial} 得到的响应，与{before:or 客户端 #} 的请求 {told} 此前得到的响应矛盾。";
    rival(client, serial, rival, other) =
        "{client:or Client #} was told that its request {serial} found the expected value and changed it, but {rival:or client #}’s request {other} had already changed that value.",
        "{client:or 客户端 #} 得知请求 {serial} 发现值与期望相符并已执行，而{rival:or 客户端 #} 的请求 {other} 正是基于同一个值执行的。";
    seen_by(client, serial, witness, saw) =
        "{client:or Client #} was told that its request {serial} was not executed, but the reply to {witness:or client #}’s request {saw} shows that it was.",
        "{client:or 客户端 #} 得知请求 {serial} 没有执行，而{witness:or 客户端 #} 的请求 {saw} 得到的响应表明它已执行。";
    unexplained(client, serial) = "No write explains the reply to {client:or client #}’s request {serial}.",
        "没有任何写入能解释{client:or 客户端 #} 的请求 {serial} 得到的响应。";
}
