//! What a failed condition looked at. `role` and `kind` are in the words of a script.

use crate::Text;

crate::texts! {
    evidence;

    asked(servers: Vec<Text>) = "The condition was checked on {servers}.", "该条件检查了 {servers}。";
    role_means(role: &str, servers: Vec<Text>) = "Here, \"{role}\" means {servers}.", "这里的“{role}”指 {servers}。";
    role_is_vacant(role: &str) = "No server matches \"{role}\" now.", "此刻没有节点符合“{role}”。";
    role_at_the_time(role: &str) = "Here, \"{role}\" means any server that had that role when the event happened.",
        "这里的“{role}”指事件发生时担任该角色的任一节点。";

    counted_none = "No event counted.", "没有计入任何事件。";
    counted_all(count, events: Text) = "{count} {count|event|events} counted: {events}.", "计入了 {count} 个事件：{events}。";
    counted_first(count, events: Text) = "{count} events counted, beginning with these: {events}.",
        "计入了 {count} 个事件，最早的几个是：{events}。";
    not_counted(events: Text) = "Similar events that did not count: {events}.", "未计入的同类事件：{events}。";
    event_at(event: Text, us) = "{event} at {us:ms} ms", "{us:ms} ms 时，{event}";
    during_opening(event: Text, setting: &str) = "{event}, during the election that \"{setting}\" sets up",
        "{event}（属于“{setting}”安排的开场选举）";
    in_pre_vote(event: Text) = "{event} (a pre-vote)", "{event}（预投票）";
    of_kind(event: Text, kind: &str) = "{event} ({kind})", "{event}（{kind}）";

    with_reason(event: Text, why: Text) = "{event}. {why}", "{event}。{why}";
    local_reads_are_exempt(condition: &str) =
        "Local reads may be stale, so the linearizability check ignores them. To expect a stale read, write \"{condition}\".",
        "本地读本来就可能读到旧值，所以不参与线性一致性检查。要断言读到了旧值，请写“{condition}”。";

    waits_for(client, server) = "{client:or c#} is still waiting; it last sent its request to {server:name}.",
        "{client:or C#} 仍在等待，它最近一次把请求发给了 {server:name}。";
    waits_for_crashed(client, server) = "{client:or c#} is still waiting; it last sent its request to {server:name}, which is down.",
        "{client:or C#} 仍在等待，它最近一次把请求发给了已宕机的 {server:name}。";
    name_the_leader(target: &str) = "To send a request to the current leader, end it with \"{target}\".",
        "要把请求发给现任 Leader，请在指令末尾写上“{target}”。";
}
