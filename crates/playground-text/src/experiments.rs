//! What both experiments in `web/experiments/` show. The scripts format numbers and times, and `*stars*` mark bold text.

crate::texts! {
    experiments;

    // The controls.
    timeout_min_label = "Min. timeout", "选举超时下限";
    timeout_max_label = "Max. timeout", "选举超时上限";
    latency_label = "Latency", "网络延迟";
    servers_label = "Servers", "节点数";
    crashes_label = "Crashes", "宕机次数";
    clients_label = "Clients", "客户端数";
    clients_lose_label = "Clients lose messages too", "客户端的消息也会丢";
    run = "Run", "运行";
    reload = "Reload", "重新加载";
    stop = "Stop", "停止";
    clear = "Clear", "清空";
    watch = "Watch it", "看回放";
    close = "Close", "关闭";
    table = "Table", "数据表";
    progress = "Progress", "进度";
    keys = "Use the left and right arrows to select a trial, up and down to select a run, and Enter to watch the trial.",
        "左右键选择一次试验，上下键切换曲线，回车键回放这次试验。";

    // The state of a run.
    starting = "Running…", "正在运行…";
    stopped(result: &str) = "Stopped. {result}", "已停止。{result}";
    failed(reason: &str) = "The experiment could not run. {reason}", "实验没能运行：{reason}";

    // Parts of labels and sentences.
    sentences(first: &str, second: &str) = "{first} {second}", "{first}{second}";
    comma = ", ", "，";
    percent(number) = "{number}%", "{number}%";
    servers(count) = "{count} servers", "{count} 个节点";
    latency(time: &str) = "latency {time}", "延迟 {time}";
}
