//! The action that the Undo button reverts, as in "Undo: crash S3".

crate::texts! {
    undo;

    crash(server) = "crash S{server}", "S{server} 宕机";
    restart(server) = "restart S{server}", "S{server} 重启";
    crash_all(servers: Vec<crate::Text>) = "crash {servers}", "{servers} 宕机";
    restart_all(servers: Vec<crate::Text>) = "restart {servers}", "{servers} 重启";
    pause(server) = "pause S{server}", "S{server} 暂停";
    resume(server) = "resume S{server}", "S{server} 恢复运行";
    time_out(server) = "time out S{server}", "S{server} 超时";
    clock(server) = "change S{server}’s clock", "调整 S{server} 的时钟";
    disk(server) = "change S{server}’s disk", "调整 S{server} 的磁盘";
    fault(server) = "the fault on S{server}", "S{server} 的故障";
    disks = "change all disks", "调整磁盘";
    snapshot(server) = "take a snapshot on S{server}", "S{server} 生成快照";
    link(a, b) = "change the link between S{a} and S{b}", "改变 S{a} 与 S{b} 之间的链路";
    links_of(server) = "change S{server}’s links", "改变 S{server} 的链路";
    partition = "split the network", "网络分区";
    heal = "heal the network", "恢复网络";
    network = "change the network", "调整网络";
    lost_message = "drop a message", "丢弃一条消息";
    delayed_message = "delay a message", "延迟一条消息";
    duplicated_message = "duplicate a message", "复制一条消息";
    write(write: &str) = "write {write}", "写入 {write}";
    read(key: &str) = "read {key}", "读取 {key}";
    members = "change membership", "成员变更";
    transfer(server) = "transfer leadership to S{server}", "向 S{server} 移交领导权";
    rule = "toggle a rule", "开关规则";
    option = "change an option", "更改选项";
    new_cluster = "new cluster", "新建集群";
}
