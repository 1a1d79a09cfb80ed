//! How a sequence diagram illustrates its captions: the tables of states, the breaks, and what an author hides.
//!
//! The diagram is checked as rows of text, from top to bottom. A script that begins with `ELECTED` has three servers,
//! led by S1.

use playground_session::model::MessageKind;

use super::*;

/// S1 is cut off with x=1, and loses that entry when it comes back.
const OVERWRITE: &str = "then: isolate S1; write x=1 by c1 to S1
when S1 has entry 2 on disk: time out S2
when S2 has committed 2
    say: The logs differ.
    begin the diagram
+1 ms: rejoin S1
when S1 removed 1 entry: say: They agree.
";

fn overwrite(header: &str) -> Session {
    played(&format!("show: sequence\n{header}\n{ELECTED}{OVERWRITE}")).expect("a valid script")
}

#[test]
fn a_break_begins_with_the_state_that_the_previous_caption_showed() {
    let mut session = overwrite("layers: +states -copies");
    let second = rows(&drawing(&mut session));
    let expected = [
        "State before: ",
        "healed: S1 ↔ S2, S3",
        "S1: deletes x=1",
        "State now: ",
    ];
    assert_in_order(&second, &expected);
    assert!(!second.concat().contains("RequestVote"), "{second:#?}");
    assert!(
        second[0].contains("entry 2 x=1, term 1 (not known to be committed); S2 leader, term 2"),
        "{second:#?}"
    );

    // The first caption's diagram ends with the same table of states.
    session.update(Action::GoToStop(0));
    let first = rows(&drawing(&mut session));
    assert_in_order(
        &first,
        &[
            "write x=1",
            "RequestVote",
            &second[0].replace("State before:", "State now: client no answer yet;"),
        ],
    );
}

#[test]
fn a_reader_who_acts_before_a_break_keeps_the_diagram() {
    let mut session = overwrite("");
    session.update(Action::GoToStop(0));
    session.update(Action::Toggle { server: 3 });
    session.update(Action::SeekTo {
        us: session.now_us() + 50_000,
    });
    assert_in_order(&rows(&drawing(&mut session)), &["write x=1", "S3: crashes"]);
}

#[test]
fn a_message_in_flight_at_a_break_is_drawn_when_it_arrives() {
    let steps = "then: write x=1 by c1 to S1\n+1 ms\n  say: Sent.\n  begin the diagram\nwhen S1 has x=1: say: Done.";
    let rows = rows_of(&format!("layers: +disks\n{ELECTED}{steps}"));
    assert_in_order(
        &rows,
        &[
            "client to S1: write x=1",
            "S1: appends x=1",
            "AppendEntries [x=1]",
            "S1: writes x=1 to disk",
            "S1: commits x=1",
        ],
    );
}

#[test]
fn each_server_shows_the_voters_that_it_knows() {
    let steps = "then: isolate S3; remove S3\nwhen S1 has committed 2: say: Removed.";
    let rows = rows_of(&format!("layers: +states +members -logs -copies\n{ELECTED}{steps}"));
    let states = "S2 follower, term 1, voters S1 S2; S3 follower, term 1, voters S1 S2 S3";
    assert_in_order(&rows, &["commits “remove S3”", states]);
}

#[test]
fn what_an_author_hides_is_named_in_the_footer() {
    let steps = "at 0 ms: begin the diagram; time out S1\nwhen S1 has all matched: write x=1 by c1 to S2\n\
                 when c1 was told x=1: say: Written.";
    assert_in_order(&rows_of(steps), &["State now", "Not shown: no-op messages"]);
    let all = rows_of(&format!("hide: nextIndex\n{steps}")).concat();
    let fewer = rows_of(&format!("hide: no-ops, retries, S1 <-> S3\n{steps}"));
    for hidden in ["[no-op]", "commits no-op", "redirect to S1", "S3 to S1"] {
        assert!(
            all.contains(hidden) && !fewer.concat().contains(hidden),
            "{hidden}: {fewer:#?}"
        );
    }
    assert_in_order(
        &rows_of(&format!("hide: no-ops, retries\n{steps}")),
        &["Not shown: no-op messages, other retries"],
    );
    let footer = "Not shown: other messages.";
    assert_in_order(&fewer, &["S1 to S2: AppendEntries [x=1]", "x=1 written", footer]);
}

#[test]
fn a_hidden_no_op_stays_if_it_overwrites_an_entry() {
    let rows = rows(&drawing(&mut overwrite("hide: no-ops")));
    assert_in_order(&rows, &["S2 to S1: AppendEntries [no-op]", "S1: deletes x=1"]);
}

#[test]
fn a_leader_counts_both_groups_of_a_joint_configuration() {
    let steps = "then: cut S1 <-> S4, S5; replace members by S1, S4, S5\n+50 ms: remove S2; expect S1 refused\n\
        then: say: Stuck.";
    let rows = rows_of(&format!("layers: +states\n{ELECTED}{steps}"));
    let refusal = "S1 to operator: refuses: a change is pending";
    assert_in_order(
        &rows,
        &[
            "change the voters to S1, S4 and S5",
            refusal,
            "3 of 3 old voters, 2 needed",
        ],
    );
    assert_in_order(&rows, &["1 of 3 new voters, 2 needed"]);
}

#[test]
fn a_caption_changes_the_look_of_its_own_step_only() {
    let script = |lines: &str| {
        format!(
            "show: sequence\nlayers: -replies\n{ELECTED}then: write x=1 by c1 to S1\nwhen S1 has x=1\n  say: One.\n\
                {lines}+20 ms: say: Two."
        )
    };
    let mut session = played(&script("  layers: +fields\n  lifelines: S1, S2\n")).unwrap();
    assert_in_order(&rows(&drawing(&mut session)), &["client to S1", "S1 to S2 and S3"]);

    session.update(Action::GoToStop(0));
    let expected = [
        "S1 to S2: AppendEntries [x=1]; term 1",
        "Not shown: S3, clients and AppendEntries replies",
    ];
    assert_in_order(&rows(&drawing(&mut session)), &expected);

    // An invalid display setting is reported with its own line.
    for (line, given) in [("  show: guide\n", "“guide”"), ("  layers: +stats\n", "“+stats”")] {
        let why = played(&script(line)).expect_err("a refusal");
        assert!(why.contains(given) && why.contains("line 11"), "{why}");
    }
}

#[test]
fn the_footer_does_not_answer_a_question_with_the_rule() {
    let names_rule = |caption: &str| {
        let rows = rows_of(&format!("without: persist-vote\n{ELECTED}then: {caption}"));
        rows.concat().contains("writes its vote to disk")
    };
    assert!(names_rule("say: Elected.") && !names_rule("ask: What is missing?"));
}

#[test]
fn a_reply_that_waits_for_the_disk_belongs_to_its_own_request() {
    // Several heartbeats arrive while the followers write the entry.
    let script = format!(
        "disk: 120 ms\nelection timeout: 1 to 2 s\n{ELECTED}then: write x=1 by c1 to S1\nwhen S1 has x=1: say: Done."
    );
    let sequence = sequence(&mut played(&script).unwrap());
    let mut replies = sequence.messages().filter(|message| message.content.kind.is_reply());
    let reply = replies.find(|reply| reply.content.index == Some(2)).unwrap();
    let request = sequence
        .messages()
        .find(|message| Some(message.sent.nth) == reply.request)
        .unwrap();
    assert_eq!(
        (request.to, request.content.kind),
        (reply.from, MessageKind::Entries(1))
    );
}

#[test]
fn a_removed_leader_sends_one_last_heartbeat_before_it_steps_down() {
    let rows = rows_of(&format!(
        "options: announce-commit\n{ELECTED}then: remove S1\nwhen S1 stepped down: say: Gone."
    ));
    let commit = rows.iter().position(|row| row.contains("commits “remove S1”")).unwrap();
    assert_in_order(&rows[commit..], &["S1 to S2 and S3: heartbeat", "S1: follower"]);
    assert_eq!(rows[commit..].concat().matches("S3: heartbeat").count(), 1, "{rows:#?}");
}

#[test]
fn a_no_op_that_commits_a_write_is_drawn_by_default() {
    let steps = "then: write x=1 by c1 to S1\nwhen S1 has x=1: crash S1\nwhen S2 has x=1: say: It survives.";
    assert_in_order(
        &rows_of(&format!("{ELECTED}{steps}")),
        &["S1: crashes", "OK: has no-op", "commits x=1"],
    );
}

/// For each caption, the row that is nearest to its number.
fn numbered_rows(script: &str) -> Vec<String> {
    let drawing = drawing(&mut played(&format!("show: sequence\n{script}")).unwrap());
    let row_beside = |shape: &Shape| {
        let Shape::Label(number) = shape else { return None };
        let distance = |part: &&Part| (part.y - number.bounds().center().y).abs();
        let labeled = drawing.parts.iter().filter(|part| !part.text.is_empty());
        let nearest = labeled.min_by(|one, other| distance(one).total_cmp(&distance(other)))?;
        Some(nearest.text.replace('\u{a0}', " "))
    };
    drawing.numbers.iter().filter_map(row_beside).collect()
}

#[test]
fn a_number_is_beside_the_event_that_its_caption_waited_for() {
    let write = numbered_rows(
        "leader: S1
at 0 ms: write x=1 by c1 to S1
when S1 logged x=1: say: One.
when S2 logged x=1: say: Two.
when x=1 is committed: say: Three.
when c1 was told x=1: say: Four.",
    );
    assert_in_order(&write, &["write x=1", "AppendEntries", "commits x=1", "x=1 written"]);

    // A server's vote shows in its reply, although the request arrives in the same step.
    let election = numbered_rows(
        "at 0 ms: time out S1
when S2 granted S1: say: One.
when S1 leads: say: Two.",
    );
    assert_in_order(&election, &["vote granted", "leader"]);
}

#[test]
fn a_tally_names_the_voters_that_have_no_lifeline() {
    let script = "leader: S1\nlifelines: S1, S2\nlayers: +states\nat 0 ms: write x=1 to S1\n+60 ms: say: Done.";
    assert_in_order(&rows_of(script), &["3 of 3 voters, 2 needed (including S3)"]);
}

/// The labels in the image of a script that S1 begins as the leader.
fn labels_of_image(script: &str) -> String {
    let session = &mut played(&format!("show: sequence\nleader: S1\n{script}")).unwrap();
    let look = Look {
        layers: Layers::DEFAULT,
        ..Look::default()
    };
    let svg = Clip::of_moment(session, Lang::En).sequence(None, &look).to_string();
    let labels = svg.split('<').filter_map(|tag| Some(tag.split_once('>')?.1.trim()));
    Vec::from_iter(labels.filter(|label| !label.is_empty()))
        .join("\n")
        .replace('\u{a0}', " ")
}

#[test]
fn an_image_ends_at_its_last_caption_without_heartbeats_that_cross_a_change_of_leader() {
    let labels = labels_of_image(
        "at 0 ms: drop the next entries from S1 to S2; write x=1 by c1 to S1
when c1 was told x=1: begin the diagram; transfer leadership to S2
when S2 leads: say: S2 wins.",
    );
    let (repair, election) = labels.split_once("\nTimeoutNow\n").expect(&labels);
    assert!(
        repair.contains("no entry 2") && election.contains("leader, term 2"),
        "{labels}"
    );
    assert_eq!(election.matches("vote granted").count(), 1, "{labels}");
    for absent in ["heartbeat,", "my term is 2", "no-op"] {
        assert!(!election.contains(absent), "{labels}");
    }
}

#[test]
fn a_timed_caption_keeps_the_messages_that_are_on_their_way() {
    let labels = labels_of_image("at 100 ms: write x=1 by c1 to S1\nwhen S1 logged x=1\n+1 ms: say: It is on its way.");
    assert!(labels.contains("AppendEntries [x=1]"), "{labels}");
}

#[test]
fn a_server_that_joins_a_zone_shares_its_band() {
    let labels = labels_of_image("zones: 2 + 1\nthen: add voter S4 in zone A\n+1 s: say: Look.");
    assert_eq!(labels.matches("Zone A").count(), 1, "{labels}");
    assert!(labels.contains("S1\nS2\nS4\nS3"), "{labels}");
}

#[test]
fn a_slide_has_only_the_last_rows_of_a_long_history() {
    let session = &mut shown(Session::new(7));
    for _ in 0..12 {
        session.update(Action::SeekTo {
            us: session.now_us() + 500_000,
        });
        session.update(Action::WriteNext);
    }
    let svg = Clip::of_session(session, Lang::En)
        .sequence_for_slide(&Look::default())
        .to_string();
    assert!(svg.contains("z=12") && !svg.contains("x=7"));
}
