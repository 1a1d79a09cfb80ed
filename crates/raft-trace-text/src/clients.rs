//! Clients' requests, and replies that are not linearizable.

playground_text::texts! {
    clients;

    unknown_request(id) =
        "replied to request {id}, which no client has sent. Does `start` reset all state?",
        "回复了请求 {id}，但没有客户端发过这个请求。`start` 是否重置了全部状态？";
    read_zero(id) =
        "replied to read {id} with 0, which no client ever writes. Before the first write, `value` must be null.",
        "对读请求 {id} 回复了 0，但客户端从不写入 0。第一次写入之前，`value` 必须是 null。";
    write = "write", "写请求";
    read = "read", "读请求";
    received(server, kind, id) = "{server} received {kind} {id}", "{server} 收到{kind} {id}";
    as_role(role) = " as {role}", "以 {role} 身份";
    replied(server, role, outcome) = "{server} replied{role}: {outcome}", "{server} {role}回复：{outcome}";
    unexplained = "which no ordering of the writes can explain", "无论怎样排列写入都得不到这个结果";
    although(earlier) = "although {earlier} earlier", "而在此之前，{earlier}";
    contradiction(outcome, reason) = "{outcome}, {reason}", "{outcome}，{reason}";
    write_succeeded(id) = "write {id} succeeded", "写请求 {id} 成功";
    read_returned(id, value) = "read {id} returned {value}", "读请求 {id} 返回 {value}";
    read_returned_nothing(id) = "read {id} returned nothing", "读请求 {id} 返回空值";
    not_linearizable(headline, facts, cause) =
        "Linearizability is broken: {headline}\n{facts}{cause}",
        "违反了线性一致性：{headline}\n{facts}{cause}";
}
