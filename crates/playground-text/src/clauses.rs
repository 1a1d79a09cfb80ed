//! The clauses that paraphrase the paper's figure 2. Each must fit on a line of about 40 characters.

crate::texts! {
    clauses;

    title = "Raft’s rules for servers", "Raft 的节点规则";
    open = "Watch the rules at work", "看规则如何起作用";
    hint = "A rule lights up when a server follows it, and its Rust code appears here. Click a switch to see what happens without that rule.",
        "节点每执行一条规则，这条规则就会亮起，对应的源码显示在这里。点一下开关，看看少了它会怎样。";
    code = "Code for this rule", "规则对应的代码";
    always_on = "This rule cannot be switched off.", "这条规则不能关闭。";
    shared_switch = "One switch for elections and commits", "选举和提交共用这个开关";
    only_randomness = "The switch only removes the randomness", "这个开关只去掉随机性";
    followed(servers: Vec<crate::Text>) = "{servers}: ", "{servers}：";
    lacked(servers: Vec<crate::Text>) = "{servers} broke the rule: ", "{servers} 没有遵守：";
    figure_2 = "Fig. 2", "图 2";

    every_server = "Every server", "所有节点";
    adopt_term = "Higher term? Adopt it, become follower", "见到更高任期，就更新并转为 Follower";
    apply = "Apply committed entries, in order", "按顺序应用已提交的条目";

    follower = "Follower", "Follower";
    reset_timer = "Heard from leader or voted? Reset timer", "收到心跳或投出选票，就重置定时器";
    time_out = "After a random timeout, campaign", "超时就发起选举，超时时间随机";

    candidate = "Candidate", "Candidate";
    campaign = "Bump term, vote for self, request votes", "任期加一，投自己一票，再请求投票";
    win = "Won a majority? Become leader", "得票过半，就当选 Leader";
    give_way = "Another server won this term? Follow it", "别人已当选，就转为 Follower";

    leader = "Leader", "Leader";
    heartbeat = "Keep sending heartbeats", "定期向所有节点发送心跳";
    append = "Append new entries and send them out", "追加新条目，再发给 Follower";
    go_back = "Rejected? Retry from an earlier entry", "被拒绝，就从更早的条目重发";
    commit = "Commit once a majority has the entry", "条目在过半节点上落盘，就提交";
    own_term_only = "Never commit older terms by counting", "旧任期的条目，不能靠数副本来提交";

    on_request_vote = "On RequestVote", "收到投票请求";
    deny_old_candidate = "Reject candidates from older terms", "对方任期更低，不投";
    one_vote = "Grant only one vote per term", "一个任期只投一票";
    up_to_date = "Vote only if its log is not behind yours", "对方的日志不比自己旧，才投";

    on_append_entries = "On AppendEntries", "收到复制请求";
    reject_old_leader = "Reject leaders from older terms", "对方任期更低，拒绝";
    check_previous = "Accept only if previous entry matches", "前一个条目对得上，才接受";
    store = "Add new entries; delete only conflicts", "追加新条目，有冲突才删除原有条目";
    learn_commit = "Follow leader’s commit, up to last match", "跟着 Leader 提交，以核对过的为限";

    on_disk = "On disk", "持久化";
    save_vote = "Save a vote before granting it", "选票先落盘，再响应";
    save_entries = "Save entries before replying", "条目先落盘，再确认";
}
