//! A message, a link or a client in detail, and what can be done to it.

crate::texts! {
    details;

    // Messages.

    messages = "Messages", "消息";
    messages_hint = "Pause and open a message in flight, or the next one sent (N)",
        "暂停，查看一条在途消息；若没有，就等下一条发出（N）";
    request(call: &str) = "{call} request", "{call} 请求";
    reply(call: &str) = "{call} reply", "{call} 响应";
    client_request = "Client request", "客户端请求";
    client_answer = "Reply to a client", "给客户端的响应";
    sent = "sent", "发出";
    arrives = "arrives", "到达";
    is_lost = "is lost", "丢失";
    copy_arrives = "copy arrives", "副本到达";
    copy_is_lost = "copy is lost", "副本丢失";
    nth(nth, of) = "{nth} of {of} in flight", "在途消息 {nth}/{of}";
    previous_message = "Previous message", "上一条消息";
    next_message = "Next message", "下一条消息";
    drop = "Drop", "丢弃";
    duplicate = "Duplicate", "复制一份";
    delay(ms) = "Delay by {ms} ms", "延迟 {ms} ms";
    drag_hint = "Drag the message back toward its sender to delay it.", "把消息往发送方拖动，就能延迟它。";
    sender(name: &str) = "Sender {name}", "发送方 {name}";
    receiver(name: &str) = "Receiver {name}", "接收方 {name}";

    // Links.

    direction(from, to) = "{from:name} → {to:name}", "{from:name} → {to:name}";
    cut = "Cut", "断开";
    heal = "Heal", "恢复";
    cut_direction(from, to) = "Cut {from:name} → {to:name}", "断开 {from:name} → {to:name}";
    heal_direction(from, to) = "Heal {from:name} → {to:name}", "恢复 {from:name} → {to:name}";
    both_directions = "In both directions", "两个方向";

    // Clients.

    waits_for = "waiting for", "正在等待";
    nothing = "nothing", "无";
    last_asked = "last sent to", "最近发给";
    tries = "times sent", "已发送次数";
    queued = "queued requests", "排队中的请求";
    believed_leader = "presumed leader", "它认为的 Leader";
    history = "Requests and replies", "请求与响应";
    no_history = "No recent requests.", "近期没有请求。";
}
