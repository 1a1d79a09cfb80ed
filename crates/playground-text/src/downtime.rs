//! The experiment on the time without a leader, `web/experiments/downtime.js`. `*stars*` mark bold text.

crate::texts! {
    downtime;

    title = "How long is a cluster without a leader?", "Leader 宕机后，集群多久没有 Leader？";
    invitation = "Choose the election timeouts and press *Run*. The simulation crashes the cluster’s leader over and over.",
        "选好选举超时，点*运行*。模拟集群的 Leader 会一次次宕机，看看多久能选出新的。";
    hint = "Each point on your curve will be a crash that you can watch.", "跑出的曲线上，每个点都是一次宕机，可以回放。";
    watching = "As in the paper, the followers’ logs differ in length, so not all of them can win. The cut links keep the old leader from repairing those logs.",
        "和论文一样，各 Follower 的日志长短不一，所以不是谁都能当选。切断的链路让旧 Leader 无法补齐它们的日志。";

    // The chart.
    x_axis = "Time since the crash (log scale)", "宕机后经过的时间（对数刻度）";
    y_axis = "Trials with a new leader by then", "已选出新 Leader 的比例";
    ours = "simulated here", "本页模拟";
    /// The license's name follows.
    published = "real servers (figure 16), by Diego Ongaro, ", "论文图 16 的实测，作者 Diego Ongaro，";
    median(time: &str) = "median {time}", "中位数 {time}";
    over(time: &str) = "over {time}", "超过 {time}";

    // A run.
    result(crashes, median: &str, p99: &str, longest: &str) =
        "In half of {crashes} crashes, a new leader was elected within *{median}*; in 99%, within *{p99}*. The longest wait was *{longest}*.",
        "{crashes} 次宕机中，一半在 *{median}* 内选出了新 Leader，99% 不超过 *{p99}*，最久的一次等了 *{longest}*。";
    some_failed(crashes, failed, wait: &str, median: &str) =
        "In {failed} of {crashes} crashes, there was *no leader after {wait}*. The median was *{median}*.",
        "{crashes} 次宕机中，有 {failed} 次*等了 {wait} 仍没有 Leader*。中位数：*{median}*。";
    all_failed(crashes, wait: &str) = "*No leader after {wait}* in {crashes} of {crashes} crashes.",
        "{crashes} 次宕机，每次都*等了 {wait} 仍没有 Leader*。";
    no_randomness = "Without randomness, the servers time out together and split the vote every time.",
        "没有随机性，各节点总是同时超时，每一轮都瓜分选票。";
    too_short = "Servers time out again before an election can finish.", "一轮选举还没完成，节点就又超时了。";
    comparison(median: &str) = "Published median: {median}.", "论文的中位数是 {median}。";

    // A trial.
    elected(nth, time: &str, terms) = "Crash {nth}: a new leader after *{time}* and {terms} {terms|term|terms}.",
        "第 {nth} 次宕机：历经 {terms} 个任期，*{time}* 后选出新 Leader。";
    not_elected(nth, time: &str, terms) = "Crash {nth}: *no leader* after {time} and {terms} {terms|term|terms}.",
        "第 {nth} 次宕机：历经 {terms} 个任期，{time} 后*仍没有 Leader*。";

    // The table.
    caption = "Time without a leader", "没有 Leader 的时长";
    cluster_column = "Cluster", "集群";
    crashes_column = "Crashes", "宕机次数";
    median_column = "Median", "中位数";
    p99_column = "99%", "99%";
    longest_column = "Longest", "最长";
    published_column = "Published median", "论文的中位数";
}
