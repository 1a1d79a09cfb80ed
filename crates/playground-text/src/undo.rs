//! The action that the Undo button reverts, as in "Undo: crash S3".

crate::texts! {
    undo;

    crash(server) = "crash {server:name}", "{server:name} 宕机";
    restart(server) = "restart {server:name}", "{server:name} 重启";
    crash_all(servers: Vec<crate::Text>) = "crash {servers}", "{servers} 宕机";
    restart_all(servers: Vec<crate::Text>) = "restart {servers}", "{servers} 重启";
    pause(server) = "pause {server:name}", "{server:name} 暂停";
    resume(server) = "resume {server:name}", "{server:name} 恢复运行";
    time_out(server) = "time out {server:name}", "{server:name} 超时";
    clock(server) = "change {server:name}’s clock", "调整 {server:name} 的时钟";
    disk(server) = "change {server:name}’s disk", "调整 {server:name} 的磁盘";
    fault(server) = "the fault on {server:name}", "{server:name} 的故障";
    disks = "change all disks", "调整磁盘";
    snapshot(server) = "take a snapshot on {server:name}", "{server:name} 生成快照";
    link(a, b) = "change the link between {a:name} and {b:name}", "改变 {a:name} 与 {b:name} 之间的链路";
    links_of(server) = "change {server:name}’s links", "改变 {server:name} 的链路";
    partition = "split the network", "网络分区";
    heal = "heal the network", "恢复网络";
    network = "change the network", "调整网络";
    lost_message = "drop a message", "丢弃一条消息";
    delayed_message = "delay a message", "延迟一条消息";
    duplicated_message = "duplicate a message", "复制一条消息";
    write(write: &str) = "write {write}", "写入 {write}";
    read(key: &str) = "read {key}", "读取 {key}";
    members = "change membership", "成员变更";
    transfer(server) = "transfer leadership to {server:name}", "向 {server:name} 移交领导权";
    rule = "toggle a rule", "开关规则";
    option = "change an option", "更改选项";
    start_again = "start again", "重新开始";
    new_cluster = "new cluster", "新建集群";
}
