//! The experiment on writes under message loss, `web/experiments/throughput.js`. `*stars*` mark bold text.

crate::texts! {
    throughput;

    title = "How many writes get through when messages are lost?", "网络丢消息时，每秒还能写入多少次？";
    invitation = "Choose a cluster and press *Run*. Its clients write as fast as they get replies while the network loses more and more messages.",
        "选好集群，点*运行*。客户端一收到响应就接着写，网络的丢包率则逐步升高。";
    hint = "Each dot will be a cluster that you can watch.", "跑出的每个点都是一个集群，可以回放。";
    watching = "The replay starts when the loss begins.", "回放从开始丢包的那一刻起。";

    // The chart and the table.
    caption = "Mean writes per second", "平均每秒写入次数";
    x_axis = "Messages lost", "丢包率";
    y_axis = "Writes per second", "每秒写入次数";
    mean = "mean", "平均值";
    dot = "one cluster, for 10\u{a0}s", "一个集群运行 10\u{a0}s";
    clients(count) = "{count} {count|client|clients}", "{count} 个客户端";
    servers_lose = "between servers", "仅节点间丢包";
    clients_lose = "clients too", "客户端也丢包";

    // A run.
    lossless(rate) = "With no loss, *{rate} writes per second* get through.", "不丢包时，*每秒写入 {rate} 次*。";
    result(lossless, loss: &str, rate) = "With no loss, *{lossless} writes per second* get through; at {loss} loss, *{rate}* do.",
        "不丢包时，*每秒写入 {lossless} 次*；丢包 {loss} 时为 *{rate} 次*。";
    halved(loss: &str) = "At *{loss}* loss, throughput drops below half.", "丢包率到 *{loss}* 时，只剩不到一半。";

    // A trial.
    without_election(loss: &str, rate) = "One cluster at {loss} loss: *{rate} writes per second*, no election.",
        "其中一个集群，丢包 {loss}：*每秒写入 {rate} 次*，没有发生选举。";
    with_elections(loss: &str, rate, terms) = "One cluster at {loss} loss: *{rate} writes per second*, {terms} new {terms|term|terms}.",
        "其中一个集群，丢包 {loss}：*每秒写入 {rate} 次*，经历了 {terms} 个新任期。";
}
