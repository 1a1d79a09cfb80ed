//! Sentences that are put together from several texts, in both languages.

use playground_text::{Lang, Text, events, logs, messages, reasons, server, story, time, write};

#[track_caller]
fn check(text: &Text, en: &str, zh: &str) {
    assert_eq!(text.text(Lang::En), en);
    assert_eq!(text.text(Lang::Zh), zh);
}

#[test]
fn a_sentence_begins_with_a_capital_letter() {
    assert_eq!(messages::no_op().sentence(Lang::En), "A no-op");
    assert_eq!(messages::no_op().sentence(Lang::Zh), "空条目");
}

#[test]
fn entries_are_named_by_their_content() {
    for (entries, en, zh) in [
        ("x=7".into(), "x=7", " x=7"),
        (messages::no_op().into(), "a no-op", "空条目"),
        (
            messages::members("{1–3}+{4}").into(),
            "members {1–3}+{4}",
            "成员配置 {1–3}+{4}",
        ),
        (messages::entry(5).into(), "entry 5", "条目 5"),
        (messages::entries(5, 7).into(), "entries 5 to 7", "条目 5–7"),
    ] {
        check(
            &story::appended(4, entries),
            &format!("S4 appended {en}"),
            &format!("S4 追加{zh}"),
        );
    }
}

#[test]
fn servers_are_listed() {
    let servers = |ids: &[u64]| ids.iter().copied().map(story::server).collect::<Vec<_>>();
    check(
        &reasons::stored_on_majority(5, servers(&[1, 2, 4]), 3, 5),
        "Entry 5, from its current term, is stored on S1, S2 and S4: 3 of 5 voters, which is a majority.",
        "本任期的条目 5 已在 S1、S2 和 S4 上落盘：5 个投票成员中的 3 个，已过半。",
    );
    check(
        &story::requested_votes_again(3, servers(&[4])),
        "S3 requested votes from S4 again",
        "S3 再次请求 S4 投票",
    );
}

#[test]
fn configurations_are_named_by_their_members() {
    check(
        &story::switched_configuration(4, vec![story::voters(3), story::learners(1)]),
        "S4 switched to a configuration of 3 voters and 1 learner",
        "S4 启用新配置：3 个投票成员和 1 个 Learner",
    );
    check(
        &story::entered_joint_consensus(4, vec![story::voters(1)]),
        "S4 entered joint consensus, moving to 1 voter",
        "S4 进入联合共识，新配置为 1 个投票成员",
    );
}

#[test]
fn one_sentence_can_name_clients_and_servers() {
    check(
        &story::delayed_message(story::client(1), story::server(3), 2_500),
        "Client 1 to S3: a message was delayed by 2.5 ms",
        "客户端 1 发给 S3 的一条消息延迟 2.5 ms",
    );
    check(
        &story::client_received(1, 2, story::written("x=1")),
        "Client 1 received S2’s reply: x=1 is written",
        "客户端 1 收到 S2 的响应：x=1 已写入",
    );
}

#[test]
fn numbers_have_their_units() {
    check(
        &story::clock_fast(2, 125_000),
        "S2 now has a clock that runs 12.5% fast",
        "S2 的时钟快 12.5%",
    );
    check(
        &story::all_links_set(story::latency(story::time_between(1_500, 20_000))),
        "All links: messages take 1.5 to 20 ms",
        "所有链路：消息用时 1.5–20 ms",
    );
    check(
        &reasons::restarted(2, 1),
        "It comes back as a follower with the state on its disk: term 2, 1 entry.",
        "它重新成为 Follower，从磁盘恢复：任期 2，1 个条目。",
    );
}

#[test]
fn message_texts_include_their_fate() {
    check(
        &messages::will_be_lost(messages::grants_vote(1, 2, 3)),
        "S1 votes for S2 in term 3 (will be lost in transit)",
        "S1 在任期 3 投票给 S2（将在途中丢失）",
    );
    check(
        &events::message_undeliverable(messages::heartbeat(1, 2)),
        "S1 sends S2 a heartbeat · the receiver was down",
        "S1 向 S2 发送心跳 · 到达时对方未运行",
    );
}

#[test]
fn a_server_lists_what_a_crash_would_lose() {
    let losses = vec![messages::entries(4, 6), logs::term(3), server::vote_for(2)];
    let joined = losses.into_iter().reduce(server::with).unwrap();
    check(
        &joined,
        "entries 4 to 6 · term 3 · its vote for S2",
        "条目 4–6 · 任期 3 · 投给 S2 的选票",
    );
    check(&server::due(1_234_567, 150), "1.234 s (150 ms)", "1.234 秒（150 ms）");
    check(&server::bytes(1), "1 byte", "1 字节");
}

#[test]
fn an_entry_is_described_for_screen_readers() {
    let state = logs::not_durable(logs::uncommitted());
    check(
        &logs::entry_facts(5, Some("x=7".into()), 2, state),
        "entry 5, x=7, term 2, not known to be committed, not on disk yet",
        "索引 5，x=7，任期 2，还不知道已提交，尚未落盘",
    );
    check(
        &logs::stored_on_too_few(1, 3),
        "Not committed: stored on 1 voter; 3 are needed.",
        "尚未提交：已在 1 个投票成员上落盘，需要 3 个。",
    );
}

#[test]
fn a_branch_says_how_it_ends() {
    check(
        &time::reaches(2_000_000, time::led_by(1, 2)),
        "runs to 2.000 s · S1 leads term 2",
        "到 2.000 秒 · S1 是任期 2 的 Leader",
    );
}

#[test]
fn a_write_names_how_many_servers_have_it() {
    check(&write::followers(1, 4), "1 of 4 followers", "4 个 Follower 中的 1 个");
    check(&write::others(1, 1), "1 of 1 other server", "其他 1 个节点中的 1 个");
    check(
        &write::uncommitted(1),
        "In 1 log, but not committed yet: it can still be lost.",
        "已在 1 份日志中，但尚未提交：仍可能丢失。",
    );
}
