//! Zones: their editor, their buttons and the table of failures.

crate::texts! {
    zones;

    zones = "Zones", "机房（可用区）";
    none = "none", "无";
    zone(name: &str) = "Zone {name}", "机房 {name}";
    layout = "Servers per zone", "各机房的节点数";
    layout_hint = "Type 5 for one site, or east:3 + west:1/1L (L is a learner)",
        "例如：单机房写 5；带名称和 Learner（L）写 北京:3 + 上海:1/1L";
    round_trips = "Round trips (ms)", "往返时间（ms）";
    election_timeout = "Election timeout (ms)", "选举超时（ms）";

    // The buttons below the ring.
    crash = "Crash", "宕机";
    crash_hint(name: &str) = "Crash all servers in zone {name}", "让机房 {name} 的所有节点宕机";
    cut_off = "Cut off", "断网";
    cut_off_hint(name: &str) = "Cut off zone {name} from the other zones", "断开机房 {name} 与其他机房的网络";
    undo_hint(hint: crate::Text) = "{hint}: click again to undo", "{hint}：再点一次即可恢复";
    table = "Failure table", "故障表";
    back_to_table = "Back to the table", "返回故障表";

    // Above the list of events.
    has_majority(connected, voters) = "Majority: {connected} of {voters} {voters|voter|voters} available", "多数派还在：{voters} 个投票成员，{connected} 个可用";
    lacks_old_majority(connected, voters) = "No majority: {connected} of {voters} old {voters|voter|voters} available",
        "凑不齐多数派：旧配置 {voters} 个成员中 {connected} 个可用";
    lacks_new_majority(connected, voters) = "No majority: {connected} of {voters} new {voters|voter|voters} available",
        "凑不齐多数派：新配置 {voters} 个成员中 {connected} 个可用";
    lacks_majority(connected, voters) = "No majority: {connected} of {voters} {voters|voter|voters} available", "凑不齐多数派：{voters} 个投票成员，{connected} 个可用";
    needed(needed) = "Elections and writes need {needed}.", "选主和写入都需要 {needed} 个。";
    needed_with_learners(needed) = "Elections, writes and promoting a learner all need {needed}.", "选主、写入和提升 Learner 都需要 {needed} 个。";
    votes_come_late = "But elections can fail: the timeout is too short for the round trips.", "但选举可能失败：相对于往返时间，选举超时太短。";
    stranded_leader(server) = "{server:name} still thinks it leads, but cannot commit.", "{server:name} 仍自认为是 Leader，但无法提交。";

    // The table.
    question = "Which failures does it survive?", "哪些故障扛得住？";
    copy_link = "Copy link", "复制链接";
    survives_any = "The cluster survives the loss of any one zone.", "任何一个机房宕机，集群都能继续写入。";
    stopped_by(zones: Vec<crate::Text>) = "Losing {zones|zone|any one of the zones} {zones} stops the cluster.", "一宕机就会让集群停摆的机房：{zones}。";
    stopped_by_any = "Losing any one zone stops the cluster.", "任何一个机房宕机，集群都无法写入。";
    unstable = "Any one zone could fail and leave a majority, but elections do not always succeed.", "任何一个机房宕机，多数派都还在，但不一定选得出 Leader。";
    survives_servers(servers) = "The cluster survives the loss of {servers} {servers|server|servers}, but no more.", "最多可以有 {servers} 个节点宕机，再多就无法写入。";
    stopped_by_any_server = "Losing any one voter stops the cluster.", "任何一个投票成员宕机，集群都无法写入。";
    quorum(needed, voters, spare) = "Elections and writes need {needed} of {voters} {voters|voter|voters}, so {spare} can fail. Failed voters still count toward the {voters}.",
        "选主和写入都需要 {voters} 个投票成员中的 {needed} 个，可容忍 {spare} 个宕机；宕机的也算在这 {voters} 个里。";
    even_voters(even, odd, needed, next) = "A cluster of {even} voters is no safer than one of {odd}, because its majority grows to {needed}. Surviving one more failure takes {next} voters.",
        "{even} 个投票成员能容忍的宕机数并不比 {odd} 个多，因为多数派也涨到了 {needed} 个。想多容忍一个，需要 {next} 个投票成员。";
    failure = "Failure", "故障";
    voters = "Voters left", "可用票数";
    writes = "Can write?", "能否写入";
    write_time = "Write time in ms, by leader’s zone", "写入耗时（ms），按 Leader 所在机房";
    no_failure = "None", "无故障";
    servers_down(servers) = "{servers} {servers|server|servers} down", "{servers} 节点宕机";
    is_down(name: &str) = "{name} down", "{name} 宕机";
    is_cut_off(name: &str) = "{name} cut off", "{name} 断网";
    and_server(server) = "+ {server:name} down", "+ {server:name} 宕机";
    yes = "Yes", "能";
    only_in(name: &str) = "Only in {name}", "仅 {name}";
    no = "No", "不能";
    no_stable_leader = "No stable leader", "Leader 不稳";
    round_trip = "a round trip", "一次往返";
    disk_write = "a disk write", "一次写盘";
    short_timeout(timeout_us, what: crate::Text, us) =
        "The election timeout ({timeout_us:ms} ms) is too short for {what} of {us:ms} ms, so elections can fail or repeat. The timeout should be at least ten times as long as {what} (§5.6).",
        "{what}长达 {us:ms} ms，选举超时（{timeout_us:ms} ms）太短，可能反复选举或选不出 Leader。选举超时至少应是它的十倍（§5.6）。";
    other_members = "The running cluster’s members have changed. This table is about the layout that it started with.", "当前集群的成员已经变更，本表针对的是初始布局。";
    use_timeout(us) = "Use {us:ms} ms", "改为 {us:ms} ms";
    learners = "No learner (non-voter) is promoted here. A promotion needs a majority, so it can help between two failures, but not once the majority is lost.",
        "表中不会提升 Learner（非投票成员）。提升同样需要多数派：趁两次故障的间隙可以做，失去多数派后就做不到了。";
    use_three_zones = "To survive the loss of any zone, each zone must have fewer than half of the voters. That takes at least three zones.", "想扛住任意一个机房宕机，每个机房的投票成员都要少于总数的一半，因此至少要有三个机房。";
    distant_client(us) = "A client outside the leader’s zone waits up to {us:ms} ms longer, for its own round trip to the leader.",
        "客户端与 Leader 不在同一机房时，还要加上两者之间的往返，最多 {us:ms} ms。";
    assumed_timeout(us) = "These results assume an election timeout of {us:ms} ms. It should be at least ten times the longest round trip between voters.",
        "以上结果按选举超时 {us:ms} ms 计算。选举超时至少应是投票成员之间最长往返时间的十倍。";
    method(disk_us_min, disk_us_max, inner_us) =
        "Each row is a simulation; click it to open the run. A write time is the median time until the leader commits; a dash means that no leader there can commit. Disk writes take {disk_us_min:ms}–{disk_us_max:ms} ms, and a round trip within a zone takes {inner_us:ms} ms. If a zone is cut off, only the larger side’s voters are counted.",
        "每一行都是一次模拟，点击即可打开。写入耗时是 Leader 从收到请求到提交的时间（中位数）；“–”表示 Leader 在该机房时无法提交。写盘用时 {disk_us_min:ms}–{disk_us_max:ms} ms，机房内往返 {inner_us:ms} ms。断网时，可用票数按票多的一侧计算。";
    no_prediction = "This is plain Raft, not a prediction for any product. Products differ, especially in how they handle slow disks.",
        "这里模拟的是 Raft 本身，不能用来预测某个具体产品。各产品的表现不同，磁盘变慢时尤其如此。";

    // What is wrong with a layout.
    bad_zones(given: &str, why: crate::Text) = "“{given}” is not a valid layout of zones: {why}.", "“{given}”不是有效的机房布局：{why}。";
    bad_count(max) = "use 1 to {max} zones, as in 5 or 3+2", "机房数应为 1 到 {max}，如 5 或 3+2";
    bad_name(nth, max) = "zone {nth} needs a name of its own, with up to {max} letters or digits", "第 {nth} 个机房的名称不能与别的重复，且最多 {max} 个文字或数字";
    bad_size(nth) = "zone {nth} needs a size such as 3, east:3, or 2/1L for two voters and a learner", "第 {nth} 个机房应写成 3、北京:3，或 2/1L（两个投票成员加一个 Learner）";
    no_witnesses = "the simulator has no witnesses, so count each as a voter, as in 2+2+1; the majorities are the same",
        "模拟器没有见证节点，请把它算作投票成员，如 2+2+1；多数派的算法不变";
    bad_total(max) = "use at least one voter and at most {max} servers", "至少要有一个投票成员，最多 {max} 个节点";
    no_round_trips = "“@” gives the round trips between zones, so it needs at least two", "“@”后面是机房之间的往返时间，至少要有两个机房";
    bad_round_trips(pairs) = "after “@”, give one round trip for all pairs of zones or one per pair ({pairs} in all), each up to 1000 ms",
        "“@”后面应是不超过 1000 ms 的往返时间：只写一个，或每两个机房写一个（共 {pairs} 个）";
    bad_round_trip(given: &str) = "“{given}” is not a valid round trip: use a number of milliseconds up to 1000.", "“{given}”不是有效的往返时间：应为不超过 1000 的毫秒数。";
    bad_election_timeout(given: &str, min, max) = "“{given}” is not a valid election timeout: use a whole number of milliseconds from {min} to {max}.",
        "“{given}”不是有效的选举超时：应为 {min} 到 {max} 之间的整数（毫秒）。";
}
