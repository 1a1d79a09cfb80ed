//! Changes that the element reports to the embedding page but that have no line in the story.

crate::texts! {
    changes;

    campaigned(server: crate::Text, term) = "{server} is a candidate in term {term}", "{server} 成为任期 {term} 的 Candidate";
    stepped_down(server: crate::Text) = "{server} stepped down", "{server} 退位";
    partitioned = "Links were cut", "有链路断开";
    healed = "Links were healed", "有链路恢复";
    moved(time: crate::Text) = "The time is now {time}", "时间跳到 {time}";
    played = "Playback started", "开始播放";
    paused = "Playback paused", "已暂停";
    reached = "Playback stopped at the requested point", "已运行到指定的位置";
    changed = "The cluster has changed", "集群状态有变化";
}
