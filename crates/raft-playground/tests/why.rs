//! Causes of events, stages of a write, and what pauses playback.

use playground_text::Lang;
use playground_text::{Text, events, story, write};
use raft_core::{Index, Instant, NodeId, Reason, Rule, VoteDenial};
use raft_playground::model::cluster::Switch;
use raft_playground::model::details::{Details, EventDetails, RootCause, Statement, WriteDetails, WriteOutcome};
use raft_playground::model::network::Preset;
use raft_playground::model::rules::rule_texts;
use raft_playground::model::{Actor, Role, Scene, Selection, Story, StoryKind, VoteState};
use raft_playground::session::{Action, Command, Links, Session};
use raft_sim::{ClientId, Event, EventKind, InFlight, Milestone, MilestoneKind, Packet};

use crate::limit::Limit;

const SECOND_US: u64 = 1_000_000;

fn text(text: &Text) -> String {
    text.text(Lang::En)
}

/// An event and then its causes, in English.
fn cause_chain(why: &EventDetails) -> Vec<String> {
    let causes = why.causes.iter().map(|line| line.what.text(Lang::En));
    std::iter::once(text(&why.what)).chain(causes).collect()
}

/// A session with a leader, one second in.
fn with_leader(seed: u64) -> Session {
    let mut session = Session::new(seed);
    session.update(Action::SeekTo { us: SECOND_US });
    assert!(
        session.scene().leader.is_some(),
        "seed {seed} has a leader after a second"
    );
    session
}

fn write_of(session: &mut Session) -> WriteDetails {
    session.update(Action::Select(Selection::LatestWrite));
    match session.scene().details.as_deref() {
        Some(Details::Write(details)) => details.clone(),
        other => panic!("{other:?}"),
    }
}

fn event_of(session: &mut Session, event: u64) -> EventDetails {
    session.update(Action::Select(Selection::Event(event)));
    match session.scene().details.as_deref() {
        Some(Details::Event(details)) => details.clone(),
        other => panic!("{other:?}"),
    }
}

fn done(details: &WriteDetails) -> Vec<bool> {
    details.stages.iter().map(|stage| stage.done.is_some()).collect()
}

fn stages_done(details: &WriteDetails) -> usize {
    done(details).iter().filter(|done| **done).count()
}

/// Steps until a server learns of a higher term, and returns that event.
fn steps_down(session: &mut Session, server: NodeId) -> u64 {
    let until_us = session.now_us() + 3 * SECOND_US;
    let mut limit = Limit::default();
    while session.now_us() < until_us {
        limit.count();
        session.update(Action::StepForward);
        let is_it = |event: &&Event| {
            event.server == Some(server) && matches!(event.kind, EventKind::Because(Reason::HigherTerm { .. }))
        };
        if let Some(event) = session.timeline().events().iter().find(is_it) {
            return event.id.0;
        }
    }
    panic!("S{} never sees a higher term", server.0);
}

#[test]
fn write_details_are_empty_before_the_first_write() {
    let details = write_of(&mut with_leader(7));
    assert_eq!((details.request, details.outcome), (None, WriteOutcome::NothingWritten));
}

#[test]
fn an_entry_links_to_its_write() {
    let mut session = with_leader(7);
    session.update(Action::WriteNext);
    session.update(Action::SeekTo { us: 2 * SECOND_US });
    session.update(Action::WriteNext);
    session.update(Action::SeekTo {
        us: 2 * SECOND_US + 200_000,
    });
    let entry = |index| Selection::Entry {
        server: 1,
        index,
        term: 1,
    };
    let mut followed = Vec::new();
    for index in [2, 3] {
        session.update(Action::Select(entry(index)));
        let Some(Details::Entry(details)) = session.scene().details.as_deref().cloned() else {
            panic!("expected the details of entry {index}");
        };
        let (client, serial) = details.write.unwrap();
        session.update(Action::Select(Selection::Write { client, serial }));
        let Some(Details::Write(write)) = session.scene().details.as_deref().cloned() else {
            panic!("expected write details");
        };
        assert_eq!(write.request, Some((details.label, client)));
        followed.push((write.stages.len(), write.outcome));
    }
    // The leader's no-op does not belong to a write.
    session.update(Action::Select(entry(1)));
    assert!(matches!(session.scene().details.as_deref(), Some(Details::Entry(details)) if details.write.is_none()));
    assert_eq!(followed, [(8, WriteOutcome::Safe); 2]);
    // If the request is not visible from the cursor, the details say so.
    session.update(Action::SeekTo { us: SECOND_US / 2 });
    session.update(Action::Select(Selection::Write { client: 1, serial: 2 }));
    let Some(Details::Write(write)) = session.scene().details.as_deref().cloned() else {
        panic!("expected write details");
    };
    assert_eq!((write.request, write.outcome), (None, WriteOutcome::NotRecorded));
}

#[test]
fn a_write_goes_through_its_stages_in_order() {
    let mut session = with_leader(7);
    session.update(Action::WriteAndFollow);
    let mut seen = Vec::new();
    let mut limit = Limit::default();
    while write_of(&mut session).can_progress {
        limit.count();
        let now_us = session.now_us();
        session.update(Action::NextStage);
        assert!(session.now_us() > now_us, "time advances");
        seen.push(stages_done(&write_of(&mut session)));
    }
    assert!(
        seen.is_sorted() && seen.len() > 6 && seen.ends_with(&[8; 4]),
        "{seen:?}"
    );
    let details = write_of(&mut session);
    assert_eq!(details.outcome, WriteOutcome::Safe);
    assert_eq!(details.stages[7].notes[..], [write::others(4, 4)]);
    let times: Vec<u64> = details.stages.iter().filter_map(|stage| Some(stage.done?.1)).collect();
    assert!(times.is_sorted(), "{times:?}");
}

#[test]
fn a_write_reports_waiting_and_pauses_at_a_retry() {
    let mut session = with_leader(7);
    let leader = session.scene().leader.unwrap();
    session.update(Action::WriteAndFollow);
    for _ in 0..2 {
        session.update(Action::NextStage);
    }
    // A leader that gets no acknowledgement waits, and so does the client.
    for from in (1..=5).map(NodeId).filter(|id| id.0 != leader) {
        let to = NodeId(leader);
        session.update(Action::Do(Command::Cut { from, to }));
    }
    let mut limit = Limit::default();
    let asked = loop {
        limit.count();
        session.update(Action::NextStage);
        let details = write_of(&mut session);
        if let Some(tries) = details.stages[0]
            .notes
            .get(1)
            .filter(|note| note.is_like(&write::tries(0)))
        {
            break tries.clone();
        }
        assert!(session.now_us() < 5 * SECOND_US, "{details:?}");
    };
    assert_eq!(asked, write::tries(2));
    // The write completes on every server except the crashed one.
    let mut session = with_leader(7);
    let leader = session.scene().leader.unwrap();
    let server = leader % 5 + 1;
    session.update(Action::Crash { server });
    session.update(Action::WriteAndFollow);
    let mut limit = Limit::default();
    let now_us = loop {
        limit.count();
        let now_us = session.now_us();
        session.update(Action::NextStage);
        if matches!(session.scene().details.as_deref(), Some(Details::Write(details)) if details.is_stuck) {
            break now_us;
        }
    };
    assert_eq!(session.now_us(), now_us, "time has not moved");
    assert_eq!(write_of(&mut session).stages[7].notes[..], [write::others(3, 4)]);
    session.update(Action::Restart { server });
    session.update(Action::NextStage);
    assert_eq!(write_of(&mut session).stages[7].notes[..], [write::others(4, 4)]);
    assert!(!write_of(&mut session).can_progress);
}

#[test]
fn a_write_to_a_new_leader_completes() {
    for seed in 0..8 {
        let mut session = Session::new(seed);
        let mut limit = Limit::default();
        while session.scene().leader.is_none() {
            limit.count();
            session.update(Action::StepForward);
        }
        session.update(Action::Play);
        session.update(Action::WriteAndFollow);
        assert!(!session.is_playing());
        let mut limit = Limit::default();
        while write_of(&mut session).can_progress {
            limit.count();
            let now_us = session.now_us();
            session.update(Action::NextStage);
            assert!(session.now_us() > now_us, "seed {seed}: {:?}", write_of(&mut session));
        }
        assert_eq!(stages_done(&write_of(&mut session)), 8, "seed {seed}");
    }
}

#[test]
fn an_overwrite_is_not_counted_and_cites_the_heal() {
    let mut session = with_leader(7);
    let leader = session.scene().leader.unwrap();
    session.update(Action::WriteAndFollow);
    session.update(Action::NextStage);
    let near = NodeId(leader % 5 + 1);
    let of_leader = vec![NodeId(leader), near];
    let others = (1..=5).map(NodeId).filter(|id| !of_leader.contains(id)).collect();
    let groups = vec![of_leader, others];
    session.update(Action::Do(Command::Partition { groups }));
    let mut limit = Limit::default();
    while !matches!(write_of(&mut session).outcome, WriteOutcome::Overwritten(_)) {
        limit.count();
        session.update(Action::StepForward);
    }
    let details = write_of(&mut session);
    assert_eq!(details.stages[3].notes[..], [write::followers(1, 4)]);
    assert!(details.stages[4].failed, "{details:?}");

    session.update(Action::Do(Command::HealAll));
    let down = steps_down(&mut session, NodeId(leader));
    let lines = cause_chain(&event_of(&mut session, down));
    assert!(
        lines.contains(&"All links were healed · manual".to_owned()),
        "{lines:?}"
    );
}

#[test]
fn a_retry_explains_the_timeout() {
    // What is done to the leader S2 before the request, 5 ms after it and 490 ms after it, and the expected
    // explanation.
    type Disturbance = fn(&mut Session);
    type Way = (Disturbance, Disturbance, Disturbance, Option<&'static str>);
    let isolate: Disturbance = |s| s.update(Action::Isolate { server: 2 });
    let pause: Disturbance = |s| s.update(Action::Do(Command::Pause { server: NodeId(2) }));
    let resume: Disturbance = |s| s.update(Action::Do(Command::Resume { server: NodeId(2) }));
    let crash: Disturbance = |s| s.update(Action::Crash { server: 2 });
    let restart: Disturbance = |s| s.update(Action::Restart { server: 2 });
    let crash_4: Disturbance = |s| s.update(Action::Crash { server: 4 });
    let crash_345: Disturbance = |s| (3..=5).for_each(|server| s.update(Action::Crash { server }));
    let crash_1: Disturbance = |s| s.update(Action::Crash { server: 1 });
    let cut_one: Disturbance = |s| {
        let (from, to) = (NodeId(2), NodeId(3));
        s.update(Action::Do(Command::Cut { from, to }));
    };
    let deaf: Disturbance = |s| {
        for from in [1, 3, 4].map(NodeId) {
            s.update(Action::Do(Command::Cut { from, to: NodeId(2) }));
        }
    };
    let part: Disturbance = |s| s.update(Action::Partition(Preset::LeaderInMinority));
    let part_others: Disturbance = |s| {
        let groups = vec![[1, 2, 3].map(NodeId).to_vec(), [4, 5].map(NodeId).to_vec()];
        s.update(Action::Do(Command::Partition { groups }));
    };
    let heal: Disturbance = |s| s.update(Action::Do(Command::HealAll));
    let lose: Disturbance = |s| s.update(Action::Do(lossy_for_all()));
    let drop: Disturbance = |s| {
        let is_it = |flight: &&InFlight| matches!(flight.packet, Packet::Request(_));
        let question = s.world().in_flight().find(is_it).unwrap().id;
        s.update(Action::Do(Command::Drop { message: question }));
    };
    let stall: Disturbance = |s| {
        for server in (3..=5).map(NodeId) {
            s.update(Action::Do(Command::StallDisk { server }));
        }
    };
    let part_23: Disturbance = |s| {
        let groups = vec![[2, 3].map(NodeId).to_vec(), [1, 4, 5].map(NodeId).to_vec()];
        s.update(Action::Do(Command::Partition { groups }));
    };
    let slow: Disturbance = |s| {
        s.update(Action::Do(Command::SetLatency {
            on: Links::All,
            us_min: 2_000_000,
            us_max: 2_000_000,
        }));
    };
    let lose_here: Disturbance = |s| {
        for to in [1, 3, 4].map(NodeId) {
            s.update(Action::Do(lossy(to, NodeId(2))));
        }
    };
    let heal_and_lose: Disturbance = |s| {
        s.update(Action::Isolate { server: 2 });
        s.update(Action::Do(Command::HealAll));
        s.update(Action::Do(lossy_for_all()));
    };
    let stop_and_go: Disturbance = |s| {
        for server in (3..=5).map(NodeId) {
            s.update(Action::Do(Command::StallDisk { server }));
            s.update(Action::Do(Command::UnstallDisk { server }));
        }
        s.update(Action::Do(lossy_for_all()));
    };
    let nothing: Disturbance = |_| {};
    let lost = Some("All links: 100% of messages are lost · manual");
    let split = Some("The network was partitioned: S2 S3 | S1 S4 S5 · manual");
    let ways: [Way; 23] = [
        (isolate, nothing, nothing, Some("S2 can no longer reach S4 · manual")),
        (pause, nothing, nothing, Some("S2 was paused · manual")),
        (nothing, pause, resume, Some("S2 was paused · manual")),
        (nothing, crash, nothing, Some("S2 crashed · manual")),
        (crash, restart, nothing, Some("S2 crashed · manual")),
        (crash_345, nothing, nothing, Some("S5 crashed · manual")),
        // An additional fault is not the cause.
        (isolate, nothing, crash_4, Some("S2 can no longer reach S4 · manual")),
        (crash_345, crash_1, nothing, Some("S5 crashed · manual")),
        (crash_345, part, nothing, Some("S5 crashed · manual")),
        (deaf, nothing, crash_4, Some("S4 can no longer reach S2 · manual")),
        (
            part,
            nothing,
            nothing,
            Some("The network was partitioned: S2 S3 | S1 S4 S5 · manual"),
        ),
        (
            stall,
            nothing,
            nothing,
            Some("S5 can no longer write to its disk · manual"),
        ),
        (lose, nothing, nothing, lost),
        (cut_one, lose, nothing, lost),
        (nothing, lose, isolate, lost),
        (part_others, crash_1, heal, Some("S1 crashed · manual")),
        // Nor is a fault that is over: S2 is in the minority of the second partition, but not of the first.
        (part_others, part_23, nothing, split),
        (cut_one, part_23, nothing, split),
        (heal_and_lose, nothing, nothing, lost),
        (stop_and_go, nothing, nothing, lost),
        (
            slow,
            nothing,
            nothing,
            Some("All links: messages take 2000 ms · manual"),
        ),
        (
            lose_here,
            nothing,
            nothing,
            Some("S4 to S2: 100% of messages are lost · manual"),
        ),
        (
            nothing,
            nothing,
            nothing,
            Some("Client 1 to S2: a message was dropped · manual"),
        ),
    ];
    for (way, (before, after, later, told_of)) in ways.into_iter().enumerate() {
        let mut session = with_leader(7);
        assert_eq!(session.scene().leader, Some(2));
        before(&mut session);
        session.update(Action::Do(Command::put(ClientId(1), "x", "1").to(NodeId(2))));
        if way == 22 {
            drop(&mut session);
        }
        for (ms, deeds) in [(5, after), (490, later)] {
            session.update(Action::SeekTo {
                us: SECOND_US + ms * 1_000,
            });
            deeds(&mut session);
        }
        let again = loop {
            session.update(Action::StepForward);
            let is_it = |event: &&Event| matches!(event.kind, EventKind::ClientTimedOut { .. });
            if let Some(event) = session.timeline().events().iter().find(is_it) {
                break event.id.0;
            }
            assert!(session.now_us() < 5 * SECOND_US, "way {way}: no retry");
        };
        let lines = cause_chain(&event_of(&mut session, again));
        let by_hand = lines.iter().filter(|line| line.ends_with("manual"));
        let asked = "Client 1 asked S2 to write x=1 · manual";
        let others: Vec<&str> = by_hand.map(String::as_str).filter(|line| *line != asked).collect();
        assert_eq!(others, Vec::from_iter(told_of), "way {way}: {lines:?}");
        assert!(lines.iter().any(|line| line == asked), "way {way}: {lines:?}");
        // Later commands do not change the explanation.
        let rule = Rule::Majority;
        session.update(Action::Do(Command::SetRule { rule, on: false }));
        session.update(Action::SeekTo {
            us: session.now_us() + 50_000,
        });
        assert_eq!(cause_chain(&event_of(&mut session, again)), lines, "way {way}");
    }
}

#[test]
fn a_lost_answer_explains_the_timeout() {
    let mut session = with_leader(7);
    session.update(Action::Do(Command::put(ClientId(1), "x", "1").to(NodeId(2))));
    let mut limit = Limit::default();
    let answer = loop {
        limit.count();
        session.update(Action::StepForward);
        let is_it = |flight: &&InFlight| matches!(flight.packet, Packet::Reply(_));
        if let Some(answer) = session.world().in_flight().find(is_it) {
            break answer.id;
        }
    };
    session.update(Action::Do(Command::Drop { message: answer }));
    session.update(Action::Crash { server: 2 });
    session.update(Action::SeekTo { us: 2 * SECOND_US });
    let is_it = |event: &&Event| matches!(event.kind, EventKind::ClientTimedOut { .. });
    let again = session.timeline().events().iter().find(is_it).unwrap().id.0;
    let lines = cause_chain(&event_of(&mut session, again));
    assert_eq!(
        lines[1..],
        [
            "S2 to Client 1: a message was dropped · manual",
            "Client 1 asked S2 to write x=1 · manual"
        ]
    );
}

#[test]
fn only_a_recent_delay_explains_the_timeout() {
    for is_first in [true, false] {
        let mut session = with_leader(7);
        let put = Command::put(ClientId(1), "x", "1").to(NodeId(2));
        session.update(Action::Do(put.clone()));
        let question = |session: &Session| {
            let is_it = |flight: &&InFlight| matches!(flight.packet, Packet::Request(_));
            session.world().in_flight().find(is_it).unwrap().id
        };
        let message = question(&session);
        let by_us = if is_first { 600_000 } else { 150_000 };
        session.update(Action::Do(Command::Delay { message, by_us }));
        session.update(Action::SeekTo { us: 2 * SECOND_US });
        if !is_first {
            session.update(Action::Do(lossy_for_all()));
            session.update(Action::Do(put));
            session.update(Action::SeekTo { us: 3 * SECOND_US });
        }
        let is_it = |event: &&Event| matches!(event.kind, EventKind::ClientTimedOut { .. });
        let again = session.timeline().events().iter().find(is_it).unwrap().id.0;
        let lines = cause_chain(&event_of(&mut session, again));
        let is_told = lines.iter().any(|line| line.contains("delayed by 600 ms"));
        assert_eq!(is_told, is_first, "{lines:?}");
        assert!(!lines.iter().any(|line| line.contains("150 ms")), "{lines:?}");
    }
}

#[test]
fn adopting_a_term_or_leader_is_explained() {
    let mut session = with_leader(7);
    let decisions = |reason: fn(&Reason) -> bool, session: &Session| -> Vec<Event> {
        let events = session.timeline().events().iter();
        let is_it = |event: &&Event| matches!(&event.kind, EventKind::Because(why) if reason(why));
        events.filter(is_it).cloned().collect()
    };
    let took_over = decisions(|reason| matches!(reason, Reason::HigherTerm { .. }), &session);
    let heard = decisions(|reason| matches!(reason, Reason::LeaderHeard { .. }), &session);
    for (events, words) in [(took_over, "moved to term 1"), (heard, "follows S2")] {
        assert!(!events.is_empty());
        for event in events {
            let what = event_of(&mut session, event.id.0).what.text(Lang::En);
            assert_eq!(what, format!("S{} {words}", event.server.unwrap()), "{event:?}");
        }
    }
}

#[test]
fn violation_causes_include_the_disabled_rule() {
    for (seed, servers) in [(7, 5), (7, 4), (8, 4)] {
        let mut session = Session::new(seed);
        session.update(Action::SetServers { servers });
        session.update(Action::SetWritesPerSecond { writes: 5 });
        session.update(Action::SeekTo { us: SECOND_US / 2 });
        for on in [false, true, false] {
            let rule = Rule::Majority;
            session.update(Action::Do(Command::SetRule { rule, on }));
        }
        session.update(Action::Do(Command::SetRule {
            rule: Rule::LeaseMargin,
            on: false,
        }));
        session.update(Action::SwitchAllRulesOn);
        session.update(Action::Do(Command::SetRule {
            rule: Rule::Majority,
            on: false,
        }));
        session.update(Action::Partition(Preset::Halves));
        let broken = loop {
            session.update(Action::StepForward);
            let scene = session.scene();
            if let Some(broken) = scene.properties.iter().find_map(|property| property.violation.as_ref()) {
                break broken.event;
            }
            assert!(session.now_us() < 5 * SECOND_US, "seed {seed}: no violation");
        };
        let lines = cause_chain(&event_of(&mut session, broken));
        let [majority, _] = rule_texts(Rule::Majority);
        let of_rules: Vec<&String> = lines.iter().filter(|line| line.contains("rule")).collect();
        // A rule that was only off for a while counts too: its effects may matter now.
        assert_eq!(of_rules.len(), 2, "seed {seed}: {lines:?}");
        assert_eq!(
            *of_rules[0],
            text(&events::by_hand(story::rule_off(majority.clone()))),
            "seed {seed}: {lines:?}"
        );
        // No commit claims a majority that it did not have.
        let story = session.scene().story.clone();
        let whys = story.iter().filter_map(|line| Some(line.why.as_ref()?.text(Lang::En)));
        for why in whys.filter(|why| why.contains(" is stored on ") && !why.contains("no majority")) {
            let words: Vec<&str> = why.split(' ').collect();
            let of = words
                .windows(4)
                .find(|words| words[1] == "of" && words[3].starts_with("voters"));
            let [count, servers] = [0, 2].map(|index| of.unwrap()[index].parse::<u64>().unwrap());
            assert!(2 * count > servers, "{why}");
        }
    }
}

#[test]
fn causes_name_a_workload_clients_first_request() {
    let mut session = Session::new(7);
    session.update(Action::SetWritesPerSecond { writes: 10 });
    session.update(Action::SeekTo { us: 3 * SECOND_US / 2 });
    let scene = session.scene();
    let applied = scene
        .story
        .iter()
        .rev()
        .find(|line| line.what.text(Lang::En).contains(" applied "));
    let applied = applied.unwrap().event;
    let why = event_of(&mut session, applied);
    let lines = cause_chain(&why);
    let first = lines.last().unwrap();
    assert!(
        first.starts_with("Client ") && first.contains(" to write "),
        "{lines:?}"
    );
}

#[test]
fn write_stages_handle_restarts_and_one_server() {
    let mut session = with_leader(7);
    let leader = session.scene().leader.unwrap();
    session.update(Action::WriteAndFollow);
    let mut limit = Limit::default();
    while write_of(&mut session).can_progress {
        limit.count();
        session.update(Action::NextStage);
    }
    // A restarted server applies every entry again.
    let server = leader % 5 + 1;
    session.update(Action::Crash { server });
    session.update(Action::Restart { server });
    let us = session.now_us() + 400_000;
    session.update(Action::SeekTo { us });
    let applied = session.timeline().events().iter().filter(|event| {
        event.server == Some(NodeId(server)) && matches!(event.kind, EventKind::Applied { index: Index(2), .. })
    });
    assert_eq!(applied.count(), 2);
    let details = write_of(&mut session);
    assert_eq!(details.stages[7].notes[..], [write::others(4, 4)]);
    assert!(!details.can_progress);
    // A removed server has nothing to learn.
    let change = raft_core::Change::Remove(NodeId(server));
    session.update(Action::Do(Command::ChangeMembers { change }));
    session.update(Action::SeekTo { us: us + SECOND_US });
    session.update(Action::WriteAndFollow);
    session.update(Action::SeekTo {
        us: us + SECOND_US + 300_000,
    });
    let details = write_of(&mut session);
    assert_eq!(details.stages[7].notes[..], [write::others(3, 3)]);
    assert!(!details.can_progress);

    let mut session = Session::new(7);
    session.update(Action::SetServers { servers: 1 });
    session.update(Action::SeekTo { us: SECOND_US });
    session.update(Action::WriteAndFollow);
    let mut limit = Limit::default();
    while write_of(&mut session).can_progress {
        limit.count();
        let now_us = session.now_us();
        session.update(Action::NextStage);
        assert!(session.now_us() > now_us);
    }
    let details = write_of(&mut session);
    assert_eq!(done(&details), [true; 5], "{details:?}");
    assert_eq!(details.outcome, WriteOutcome::Safe);
}

#[test]
fn the_followed_write_does_not_change_under_a_workload() {
    let mut session = Session::new(7);
    session.update(Action::SetWritesPerSecond { writes: 100 });
    session.update(Action::SeekTo { us: SECOND_US });
    session.update(Action::Select(Selection::LatestWrite));
    let followed = |session: &mut Session| match session.scene().details.as_deref() {
        Some(Details::Write(details)) => details.request.clone(),
        other => panic!("{other:?}"),
    };
    session.update(Action::NextStage);
    let first = followed(&mut session);
    assert!(first.is_some());
    for _ in 0..8 {
        session.update(Action::NextStage);
        assert_eq!(followed(&mut session), first);
    }
    // Once the reader writes, that write is followed instead.
    session.update(Action::WriteNext);
    assert_ne!(followed(&mut session), first);
}

/// The lecture's leader-crash cases, by how many stages were complete at the crash.
#[test]
fn write_outcomes_after_a_leader_crash() {
    let fates = |stages: usize| {
        let mut session = with_leader(7);
        let leader = session.scene().leader.unwrap();
        session.update(Action::WriteNext);
        let mut limit = Limit::default();
        while stages_done(&write_of(&mut session)) < stages {
            limit.count();
            session.update(Action::NextStage);
        }
        session.update(Action::Crash { server: leader });
        let now = write_of(&mut session);
        session.update(Action::SeekTo {
            us: session.now_us() + 3 * SECOND_US,
        });
        (now, write_of(&mut session))
    };
    // Before the request arrives: the client retries on other servers until it reaches the next leader.
    let (now, later) = fates(1);
    assert_eq!(now.outcome, WriteOutcome::NotAppended);
    assert_eq!(later.outcome, WriteOutcome::Safe);
    assert!(later.stages[0].notes[1].is_like(&write::tries(2)), "{later:?}");
    // Only the leader has the entry, which may or may not have reached its disk.
    let (now, later) = fates(3);
    assert!(
        matches!(now.outcome, WriteOutcome::Gone | WriteOutcome::Uncommitted(1)),
        "{now:?}"
    );
    assert_eq!(later.outcome, WriteOutcome::Safe, "the client retried");
    // Some of the followers have the entry.
    let (now, later) = fates(4);
    assert!(matches!(now.outcome, WriteOutcome::Uncommitted(1..)), "{now:?}");
    assert_eq!(later.outcome, WriteOutcome::Safe);
    // Once a majority has the entry, the write is safe, whether or not the client knows.
    let (now, later) = fates(6);
    assert!(
        matches!(now.outcome, WriteOutcome::SafeUnanswered | WriteOutcome::Safe),
        "{now:?}"
    );
    assert_eq!(later.outcome, WriteOutcome::Safe);
}

/// The sending and the arrival of the last message that has reached the leader.
fn last_acknowledgement(session: &Session) -> (Event, Event) {
    let timeline = session.timeline();
    let leader = session.world().leader();
    let mut arrival = None;
    timeline.replay_between(Instant(session.now_us() - SECOND_US), session.world().now(), |event| {
        if matches!(event.kind, EventKind::Delivered { .. }) && event.server == leader {
            arrival = Some(event.clone());
        }
    });
    let arrival = arrival.expect("an acknowledgement has arrived");
    let sent = arrival.cause.and_then(|cause| timeline.event(cause));
    (sent.expect("it was sent"), arrival)
}

#[test]
fn acknowledgement_causes_skip_heartbeats() {
    let mut session = with_leader(7);
    session.update(Action::SeekTo { us: 3 * SECOND_US });
    let (sent, arrival) = last_acknowledgement(&session);
    let follower = sent.server.unwrap().0;
    let leader = arrival.server.unwrap().0;

    let left = cause_chain(&event_of(&mut session, sent.id.0));
    assert_eq!(left[0], format!("S{follower} acknowledges S{leader}’s message"));
    assert_eq!(left[1], format!("S{leader}’s heartbeat timer expired"));
    assert_eq!(left[2], format!("S{leader} became the leader of term 1"));
    let voted = format!(" voted for S{leader} in term 1");
    let voter = left.iter().find_map(|line| line.strip_suffix(&voted)).expect("a vote");
    let durable = format!("The vote for S{leader} in term 1 is on {voter}’s disk");
    assert!(left.contains(&durable), "{left:?}");
    assert!(left.len() < 10, "{left:?}");

    let arrived = cause_chain(&event_of(&mut session, arrival.id.0));
    assert_eq!(
        arrived[0],
        format!("S{follower} acknowledges S{leader}’s message · arrived")
    );
    assert_eq!(arrived[1], format!("S{leader} sends S{follower} a heartbeat · arrived"));
    assert_eq!(arrived[2..], left[1..]);

    // The causes stay the same however long the leader's term lasts, and however much of the story is dropped.
    for minute in 1..=3 {
        session.update(Action::SeekTo {
            us: minute * 60 * SECOND_US,
        });
    }
    let (sent, _) = last_acknowledgement(&session);
    let why = event_of(&mut session, sent.id.0);
    let much = cause_chain(&why);
    assert!(much.contains(&left[2]), "{much:?}");
    assert_eq!(why.root, RootCause::Outside, "{much:?}");
}

#[test]
fn election_causes_end_at_the_users_crash() {
    // Also while the leader's last message is still in flight.
    let ways = ["crashed", "was paused"].map(|happened| (0..10).map(move |step| (happened, step)));
    for (happened, step) in ways.into_iter().flatten() {
        let mut session = with_leader(7);
        let leader = session.scene().leader.expect("a leader");
        for _ in 0..step {
            session.update(Action::StepForward);
        }
        let server = NodeId(leader);
        session.update(Action::Do(match happened {
            "crashed" => Command::Crash { server },
            _ => Command::Pause { server },
        }));
        let done = session.timeline().events().last().unwrap().id.0;
        let why = event_of(&mut session, done);
        assert_eq!((why.causes.len(), why.root), (0, RootCause::ByHand));
        session.update(Action::SeekTo { us: 3 * SECOND_US });
        let is_elected = |milestone: &&Milestone| matches!(milestone.kind, MilestoneKind::Elected(_));
        let elected = *session.timeline().milestones().iter().rev().find(is_elected).unwrap();
        let next = elected.server.unwrap().0;
        assert_ne!(next, leader);
        let lines = cause_chain(&event_of(&mut session, elected.event.0));
        let gone = lines
            .iter()
            .position(|line| *line == format!("S{leader} {happened} · manual"));
        let stood = lines
            .iter()
            .position(|line| *line == text(&story::started_election(next, 2)));
        let gone = gone.expect("why it stood");
        let stood = stood.expect("that it stood");
        let is_late_heartbeat = lines[stood + 1].contains("reset its election timer");
        assert_eq!(gone, stood + 1 + usize::from(is_late_heartbeat), "{lines:?}");
    }
}

#[test]
fn crash_causes_include_the_disk_fault() {
    let mut session = with_leader(7);
    let leader = session.scene().leader.unwrap();
    let server = NodeId(leader % 5 + 1);
    session.update(Action::Do(Command::FailWrite { server }));
    session.update(Action::WriteNext);
    let us = session.now_us() + 200_000;
    session.update(Action::SeekTo { us });
    let events = session.timeline().events();
    let crashed = events
        .iter()
        .find(|event| matches!(event.kind, EventKind::Crashed { .. }));
    let crashed = crashed.expect("the server stops").id.0;
    let causes = cause_chain(&event_of(&mut session, crashed));
    let fault = format!("S{server} will fail its next disk write · manual");
    assert!(causes.contains(&fault), "{causes:?}");
}

#[test]
fn election_causes_include_a_clock_jump() {
    let mut session = with_leader(7);
    let server = NodeId(session.scene().leader.unwrap());
    let by_us = -SECOND_US.cast_signed();
    session.update(Action::Do(Command::SetClock { server, by_us }));
    session.update(Action::SeekTo { us: 2 * SECOND_US });
    let is_elected = |milestone: &&Milestone| matches!(milestone.kind, MilestoneKind::Elected(_));
    let elected = *session.timeline().milestones().iter().rev().find(is_elected).unwrap();
    assert_ne!(elected.server, Some(server));
    let causes = cause_chain(&event_of(&mut session, elected.event.0));
    let set_back = format!("S{server} had its clock set back by 1000 ms · manual");
    assert!(causes.contains(&set_back), "{causes:?}");
}

#[test]
fn commit_causes_skip_an_overtaking_heartbeat() {
    // At any moment between two heartbeats.
    for (seed, wait_us) in (1..8).flat_map(|seed| (0..50_000).step_by(2_000).map(move |wait_us| (seed, wait_us))) {
        let mut session = with_leader(seed);
        session.update(Action::SeekTo {
            us: SECOND_US + wait_us,
        });
        session.update(Action::WriteNext);
        session.update(Action::SeekTo { us: 2 * SECOND_US });
        let story = session.scene().story.clone();
        let about_it = story.iter().filter(|line| line.at_us > SECOND_US);
        for line in about_it.filter(|line| text(&line.what).contains("x=1")) {
            let why = event_of(&mut session, line.event);
            assert_eq!(why.root, RootCause::ByHand, "seed {seed}: {:?}", cause_chain(&why));
        }
    }
}

#[test]
fn election_causes_skip_writes() {
    let mut session = with_leader(7);
    let server = session.scene().leader.expect("a leader");
    session.update(Action::WriteNext);
    session.update(Action::SeekTo {
        us: session.now_us() + 30_000,
    });
    session.update(Action::Crash { server });
    session.update(Action::SeekTo { us: 3 * SECOND_US });
    let is_elected = |milestone: &&Milestone| matches!(milestone.kind, MilestoneKind::Elected(_));
    let elected = session
        .timeline()
        .milestones()
        .iter()
        .rev()
        .find(is_elected)
        .unwrap()
        .event
        .0;
    let why = event_of(&mut session, elected);
    let lines = cause_chain(&why);
    assert!(
        lines.contains(&format!("S{server} became the leader of term 1")),
        "{lines:?}"
    );
    assert!(lines.contains(&format!("S{server} crashed · manual")), "{lines:?}");
    assert!(!lines.iter().any(|line| line.contains("Client")), "{lines:?}");
    assert_eq!(why.root, RootCause::Outside);
}

#[test]
fn election_causes_name_what_silenced_the_leader() {
    // What is done after one second, given the leader and the eventual candidate, and whether that is the cause.
    type Disturbance = fn(NodeId, NodeId, NodeId) -> Vec<Command>;
    let cut: Disturbance = |leader, next, _| vec![Command::Cut { from: leader, to: next }];
    let cut_and_healed: Disturbance = |leader, next, _| {
        let (from, to) = (leader, next);
        vec![Command::Cut { from, to }, Command::Heal { from, to }, lossy(from, to)]
    };
    let partition: Disturbance = |leader, next, _| {
        let others = (1..=5).map(NodeId).filter(|id| ![leader, next].contains(id));
        let groups = vec![others.chain([leader]).collect(), vec![next]];
        vec![Command::Partition { groups }]
    };
    let of_another: Disturbance = |leader, next, other| {
        let others = (1..=5).map(NodeId).filter(|id| *id != other);
        let groups = vec![others.collect(), vec![other]];
        vec![Command::Partition { groups }, lossy(leader, next)]
    };
    let ways = [
        (cut, true),
        (cut_and_healed, false),
        (partition, true),
        (of_another, false),
    ];
    for (way, (deeds, is_why)) in ways.into_iter().enumerate() {
        let mut session = with_leader(7);
        let leader = session.scene().leader.expect("a leader");
        let next = NodeId(leader % 5 + 1);
        for command in deeds(NodeId(leader), next, NodeId(next.0 % 5 + 1)) {
            session.update(Action::Do(command));
        }
        let stood = loop {
            session.update(Action::StepForward);
            let step = session.timeline().moment().step;
            let now = session
                .timeline()
                .events()
                .iter()
                .rev()
                .take_while(|event| event.step == step);
            let mut stood = now.filter(|event| {
                event.server == Some(next) && matches!(event.kind, EventKind::Because(Reason::ElectionTimedOut { .. }))
            });
            if let Some(event) = stood.next() {
                break event.id.0;
            }
            assert!(session.now_us() < 3 * SECOND_US, "way {way}: no candidacy");
        };
        let why = event_of(&mut session, stood);
        let silenced = why.causes.iter().any(|line| match &line.what {
            Statement::ByHand(what) => {
                let what = what.text(Lang::En);
                what.contains("can no longer reach") || what.contains("was partitioned")
            }
            _ => false,
        });
        assert_eq!(silenced, is_why, "way {way}: {:?}", cause_chain(&why));
    }
}

/// From here on, every message is lost.
fn lossy_for_all() -> Command {
    Command::SetLoss {
        on: Links::All,
        ppm: 1_000_000,
    }
}

/// From here on, every message on this link is lost.
fn lossy(from: NodeId, to: NodeId) -> Command {
    let on = Links::One { from, to };
    Command::SetLoss { on, ppm: 1_000_000 }
}

#[test]
fn causes_include_earlier_decisions() {
    // A server that denies a vote has already voted; a follower that commits has learned of the leader's commit.
    let mut seen = [0; 2];
    for seed in 0..60 {
        let mut session = Session::new(seed);
        session.update(Action::SeekTo { us: SECOND_US });
        session.update(Action::WriteNext);
        session.update(Action::SeekTo { us: SECOND_US + 20_000 });
        // The next leader announces this leader's commit, or commits its entry.
        if let Some(server) = session.scene().leader {
            session.update(Action::Crash { server });
        }
        session.update(Action::SeekTo { us: 2 * SECOND_US });
        for event in session.timeline().events().to_vec() {
            let Some(NodeId(server)) = event.server else { continue };
            match event.kind {
                EventKind::Because(Reason::VoteDenied {
                    by: VoteDenial::AlreadyVoted { for_ },
                    ..
                }) => {
                    let lines = cause_chain(&event_of(&mut session, event.id.0));
                    let itself = format!("S{server} became a candidate in term ");
                    let other = format!("S{server} voted for S{} in term ", for_.0);
                    let own = if for_.0 == server { itself } else { other };
                    assert!(lines.iter().any(|line| line.starts_with(&own)), "{own}: {lines:?}");
                    seen[0] += 1;
                }
                EventKind::Applied { index, .. } | EventKind::Because(Reason::CommitLearned { index, .. }) => {
                    let mut turns = session.timeline().milestones().iter();
                    let is_commit =
                        |milestone: &&Milestone| matches!(milestone.kind, MilestoneKind::Committed(to) if to >= index);
                    let commit = *turns.find(is_commit).unwrap();
                    let why = event_of(&mut session, event.id.0);
                    let is_told = why.causes.iter().any(|line| line.event == commit.event.0);
                    assert!(is_told || commit.moment.step == event.step, "S{server}: {why:?}");
                    // The causes lead to the committed entry, not to the message that announced the commit.
                    let commit = event_of(&mut session, commit.event.0);
                    let last = why.causes.last();
                    let first = commit.causes.last();
                    assert_eq!(last, first, "S{server}: {why:?}");
                    seen[1] += 1;
                }
                _ => {}
            }
        }
    }
    assert!(seen[0] > 0 && seen[1] > 100, "{seen:?}");
}

#[test]
fn step_down_causes_name_the_candidate() {
    let mut seen = 0;
    for seed in 0..20 {
        let mut session = with_leader(seed);
        let leader = session.scene().leader.expect("a leader");
        // The leader eventually learns of the new term from the other followers' replies.
        let (from, to) = (NodeId(leader), NodeId(leader % 5 + 1));
        session.update(Action::Do(Command::Cut { from, to }));
        session.update(Action::Do(Command::Cut { from: to, to: from }));
        let down = steps_down(&mut session, from);
        let lines = cause_chain(&event_of(&mut session, down));
        // No other server campaigns meanwhile, so its last candidacy began the term.
        let began = format!("S{} became a candidate in term ", to.0);
        let stood = lines.iter().find(|line| line.contains("became a candidate"));
        assert!(
            stood.is_some_and(|line| line.starts_with(&began)),
            "seed {seed}: {lines:?}"
        );
        let cut = format!("S{leader} can no longer reach S{} · manual", to.0);
        seen += u64::from(lines.contains(&cut));
    }
    assert!(seen > 0, "no reply carried the new term");
}

#[test]
fn term_causes_skip_an_unheard_candidate() {
    let mut seen = 0;
    for seed in 0..10 {
        let mut session = with_leader(seed);
        let leader = session.scene().leader.expect("a leader");
        let alone = leader % 5 + 1;
        let next = NodeId((leader + 1) % 5 + 1);
        session.update(Action::Isolate { server: alone });
        session.update(Action::SeekTo { us: 2 * SECOND_US });
        if session.scene().leader != Some(leader) {
            continue;
        }
        let (from, to) = (NodeId(leader), next);
        session.update(Action::Do(Command::Cut { from, to }));
        session.update(Action::Do(Command::Cut { from: to, to: from }));
        let down = steps_down(&mut session, from);
        let lines = cause_chain(&event_of(&mut session, down));
        let stood = |server: u64| format!("S{server} became a candidate in term ");
        let has = |start: &str| lines.iter().any(|line| line.starts_with(start));
        assert!(has(&stood(next.0)) && !has(&stood(alone)), "seed {seed}: {lines:?}");
        seen += 1;
    }
    assert!(seen > 5, "{seen}");
}

#[test]
fn term_causes_name_the_candidate_that_was_heard() {
    let mut seen = 0;
    for seed in 0..40 {
        let mut session = with_leader(seed);
        let server = session.scene().leader.expect("a leader");
        session.update(Action::Crash { server });
        session.update(Action::SeekTo { us: SECOND_US * 3 / 2 });
        let milestones = session.timeline().milestones().to_vec();
        for event in session.timeline().events().to_vec() {
            let EventKind::Because(Reason::HigherTerm { from, theirs, .. }) = event.kind else {
                continue;
            };
            let stood: Vec<_> = milestones
                .iter()
                .filter(|milestone| {
                    milestone.kind == MilestoneKind::BecameCandidate(theirs) && milestone.event < event.id
                })
                .filter_map(|milestone| milestone.server)
                .collect();
            if stood.len() > 1 && stood[1..].contains(&from) {
                let lines = cause_chain(&event_of(&mut session, event.id.0));
                let own = text(&story::started_election(from.0, theirs.0));
                assert!(lines.contains(&own), "seed {seed}: {lines:?}");
                let other = text(&story::started_election(stood[0].0, theirs.0));
                assert!(!lines.contains(&other), "seed {seed}: {lines:?}");
                seen += 1;
            }
        }
    }
    assert!(seen > 5, "{seen}");
}

#[test]
fn causes_reach_beyond_the_story() {
    let mut session = Session::new(7);
    session.update(Action::SetWritesPerSecond { writes: 10 });
    session.update(Action::SeekTo { us: 2 * SECOND_US });
    let leader = session.scene().leader.expect("a leader");
    let events = session.timeline().events();
    let durable = events.iter().rev().find_map(|event| match (&event.kind, event.server) {
        (EventKind::WriteDurable { .. }, Some(NodeId(server))) if server != leader => Some((event.id.0, server)),
        _ => None,
    });
    let (event, follower) = durable.expect("a follower's write");
    for minute in 1..=3 {
        session.update(Action::SeekTo {
            us: minute * 60 * SECOND_US,
        });
    }
    let lines = cause_chain(&event_of(&mut session, event));
    let is_on_disk = |line: &str| line.starts_with("Entry ") && line.ends_with(&format!(" is on S{follower}’s disk"));
    assert!(is_on_disk(&lines[0]), "{lines:?}");
    assert_eq!(lines[1], format!("S{leader} sends entries to S{follower} · arrived"));
}

/// The latest line of the story that is not a consequence of another one.
fn latest_key_event(scene: &Scene) -> Option<&Story> {
    let mut losers = Vec::new();
    scene.story.iter().find(|story| match story.kind {
        StoryKind::LostElection => {
            losers.push(story.who);
            false
        }
        StoryKind::StartedElection => !losers.contains(&story.who),
        StoryKind::Consequence => false,
        _ => true,
    })
}

#[test]
fn story_kinds_single_out_the_election() {
    for switch in [None, Some(Switch::PreVote), Some(Switch::TwoStage)] {
        for seed in 0..20 {
            let mut session = Session::new(seed);
            session.update(Action::SeekTo { us: 0 });
            if let Some(switch) = switch {
                session.update(Action::ToggleSwitch(switch));
            }
            session.update(Action::SeekTo { us: 3 * SECOND_US });
            let scene = session.scene();
            let server = scene.leader.expect("a leader");
            let turn = latest_key_event(&scene).map(|turn| (turn.kind, turn.who));
            let expected = (StoryKind::Elected, Actor::Server(server));
            assert_eq!(turn, Some(expected), "{switch:?}, seed {seed}");
            session.update(Action::Crash { server });
            let scene = session.scene();
            let turn = latest_key_event(&scene).map(|turn| &turn.what);
            assert_eq!(turn, Some(&story::crashed(server)));
        }
    }
}

#[test]
fn commit_causes_end_at_the_clients_request() {
    let mut session = with_leader(7);
    session.update(Action::WriteNext);
    session.update(Action::SeekTo {
        us: session.now_us() + SECOND_US,
    });
    let details = write_of(&mut session);
    let (committed, _) = details.stages[4].done.unwrap();
    let why = event_of(&mut session, committed);
    assert!(why.causes.len() >= 3, "{why:?}");
    let times: Vec<u64> = why.causes.iter().map(|line| line.at_us).collect();
    assert!(times.iter().rev().is_sorted(), "latest first: {times:?}");
    let first = why.causes.last().unwrap();
    assert!(
        why.root == RootCause::ByHand && first.at_us <= details.stages[0].done.unwrap().1,
        "{why:?}"
    );
    // Going to a cause moves the cursor and keeps the details open.
    session.update(Action::GoToEvent { event: first.event });
    assert_eq!(session.now_us(), first.at_us);
    assert!(matches!(session.scene().details.as_deref(), Some(Details::Event(details)) if details.event == committed));
    // An event that does not exist in the new branch is deselected.
    session.update(Action::Crash { server: 1 });
    assert_eq!(session.scene().selection, Selection::LatestWrite);
}

#[test]
fn an_event_without_a_story_line_has_a_description() {
    let mut session = with_leader(7);
    let events = session.timeline().events();
    let mut fired = events.iter().filter(|event| event.kind == EventKind::TimerFired);
    let fired = fired.next().unwrap().id.0;
    let why = event_of(&mut session, fired);
    assert!(
        why.what.text(Lang::En).ends_with("’s election timer expired"),
        "{why:?}"
    );
}

#[test]
fn time_stops_where_a_property_is_violated() {
    let split = |scene: &Scene| scene.properties.iter().any(|property| property.violation.is_some());
    // Every server grants every vote, and all campaign at once, so some term has two leaders.
    for seed in 0..50 {
        let mut session = Session::new(seed);
        for rule in [Rule::OneVotePerTerm, Rule::RandomizedTimeouts] {
            session.update(Action::Do(Command::SetRule { rule, on: false }));
        }
        session.update(Action::SetSlowdown { milli: 100 });
        session.update(Action::Play);
        for _ in 0..40 {
            session.tick(16_667);
        }
        let scene = session.scene();
        if !split(&scene) {
            continue;
        }
        assert!(!session.is_playing(), "seed {seed}");
        let broken = scene
            .properties
            .iter()
            .find_map(|property| property.violation.as_ref())
            .unwrap();
        assert_eq!(broken.at_us, session.now_us(), "paused at the violation");
        assert!(broken.without.contains(&Rule::OneVotePerTerm));
        assert!(
            scene
                .servers
                .iter()
                .any(|server| server.violates_property && server.role == Role::Leader)
        );
        assert_eq!(scene.selection, Selection::Guarantees);
        assert!(event_of(&mut session, broken.event).causes.len() > 1);
        let leaders = scene.servers.iter().filter(|server| server.role == Role::Leader);
        let terms: Vec<u64> = leaders.map(|server| server.term).collect();
        let is_shared = |term: &u64| terms.iter().filter(|other| *other == term).count() > 1;
        assert!(terms.iter().any(is_shared), "the ring shows both leaders: {terms:?}");
        return;
    }
    panic!("none of the fifty seeds elects two leaders in one term");
}

#[test]
fn every_server_message_explains_why_it_was_sent() {
    let mut session = with_leader(7);
    session.update(Action::SetWritesPerSecond { writes: 50 });
    session.update(Action::Play);
    let mut reasons = std::collections::BTreeSet::new();
    let mut asked = 0;
    for us in (0..3 * SECOND_US).step_by(3_000) {
        session.update(Action::SeekTo { us });
        if us == 1_500_000 {
            let server = session.scene().leader.expect("somebody leads");
            session.update(Action::Crash { server });
        }
        let Some(message) = session.scene().messages.last().cloned() else {
            continue;
        };
        session.update(Action::Select(Selection::Message(message.id)));
        let Some(Details::Message(details)) = session.scene().details.as_deref().cloned() else {
            panic!("expected message details");
        };
        let (why, _) = details.why.unwrap_or_else(|| panic!("{us}: why {message:?}?"));
        let words = why.text(Lang::En);
        reasons.insert(words.replace(|letter: char| letter.is_ascii_digit(), ""));
        let event = event_of(&mut session, details.sent);
        assert_eq!(event.why, Some(why), "the event gives the same reason");
        asked += 1;
    }
    assert!(asked > 300 && reasons.len() >= 6, "{asked}: {reasons:?}");
}

#[test]
fn each_vote_can_be_selected() {
    let mut session = Session::new(7);
    let mut seen = [0; 3];
    for us in (0..SECOND_US).step_by(500) {
        session.update(Action::SeekTo { us });
        let scene = session.scene();
        let Some(candidate) = scene.servers.iter().find(|server| server.role == Role::Candidate) else {
            continue;
        };
        for mark in &*candidate.votes {
            session.update(Action::SelectVote {
                candidate: candidate.id,
                voter: mark.from,
            });
            let selection = session.scene().selection;
            let details = session.scene().details.clone();
            match (mark.state, selection) {
                (VoteState::Granted, Selection::Event(_)) if mark.from != candidate.id => {
                    let Some(Details::Event(event)) = details.as_deref() else {
                        panic!("expected event details");
                    };
                    let counted = events::counted_vote(candidate.id, mark.from);
                    assert_eq!(event.what, counted);
                    assert!(event.why.is_some());
                    seen[0] += 1;
                }
                (VoteState::Pending, Selection::Message(_)) => seen[1] += 1,
                (_, Selection::Event(_)) => seen[2] += 1,
                other => panic!("{other:?}"),
            }
        }
    }
    assert!(seen.iter().all(|&times| times > 0), "{seen:?}");
}

#[test]
fn write_details_are_unchanged_minutes_later() {
    let mut session = with_leader(7);
    session.update(Action::WriteNext);
    session.update(Action::SeekTo {
        us: session.now_us() + SECOND_US,
    });
    let soon = write_of(&mut session);
    assert_eq!(soon.outcome, WriteOutcome::Safe);
    for _ in 0..3 {
        session.update(Action::SeekTo {
            us: session.now_us() + 60 * SECOND_US,
        });
    }
    assert_eq!(write_of(&mut session), soon);
    session.update(Action::SeekTo {
        us: session.now_us() - 60 * SECOND_US,
    });
    assert_eq!(write_of(&mut session), soon);
}

/// The append is no longer recorded, but the commit is a milestone, so the link leads there.
#[test]
fn an_old_entry_has_details() {
    let mut session = with_leader(7);
    session.update(Action::SetWritesPerSecond { writes: 10 });
    session.update(Action::SeekTo { us: 60 * SECOND_US });
    session.update(Action::Select(Selection::Entry {
        server: 1,
        index: 3,
        term: 1,
    }));
    let Some(Details::Entry(details)) = session.scene().details.as_deref().cloned() else {
        panic!("expected entry details");
    };
    let (client, serial) = details.write.unwrap();
    session.update(Action::Select(Selection::Write { client, serial }));
    let Some(Details::Write(write)) = session.scene().details.as_deref().cloned() else {
        panic!("expected write details")
    };
    assert_eq!((write.outcome, write.can_progress), (WriteOutcome::Safe, false));
    session.update(Action::Back);
    let event = details.origin.expect("the entry is committed").event;
    session.update(Action::GoToEvent { event });
    let Some(Details::Entry(details)) = session.scene().details.as_deref().cloned() else {
        panic!("expected the entry to stay selected");
    };
    assert!(details.write.is_some(), "the write is available at the commit");
}

/// Also when stepping from event to event, or following a write.
#[test]
fn every_way_forward_stops_where_a_property_is_violated() {
    let violated = |session: &Session| {
        session
            .world()
            .properties()
            .is_some_and(|properties| properties.violations().next().is_some())
    };
    let mut stopped = [0; 2];
    for seed in 0..50 {
        for (way, action) in [Action::StepForward, Action::NextStage].into_iter().enumerate() {
            let mut session = Session::new(seed);
            for rule in [Rule::OneVotePerTerm, Rule::RandomizedTimeouts] {
                session.update(Action::Do(Command::SetRule { rule, on: false }));
            }
            // A write that is still looking for a leader always has a next stage.
            session.update(Action::WriteNext);
            let mut steps = None;
            while !violated(&session) && session.now_us() < 2 * SECOND_US && steps != Some(session.world().steps()) {
                steps = Some(session.world().steps());
                session.update(action.clone());
            }
            if violated(&session) {
                let scene = session.scene();
                assert_eq!(scene.selection, Selection::Guarantees, "seed {seed}");
                let violation = scene.properties.iter().find_map(|property| property.violation.as_ref());
                assert_eq!(violation.unwrap().at_us, session.now_us(), "at the violation");
                stopped[way] += 1;
            }
        }
    }
    assert!(stopped.iter().all(|&times| times > 0), "{stopped:?}");
}

#[test]
fn a_stale_read_shows_both_answers_and_the_server() {
    let play = raft_scenario::included::named("confirm-leadership-for-reads")
        .unwrap()
        .scenario()
        .play();
    let code = raft_sim::Code::new(play.recording.clone(), play.end, play.trace_hash).encode();
    let (mut session, _) = Session::with_code(&code).unwrap();
    let scene = session.scene();
    let mut broken = scene
        .properties
        .iter()
        .filter_map(|property| property.violation.as_ref());
    let broken = broken.next().unwrap();
    let facts = broken.facts.sentence(Lang::En);
    assert_eq!(
        facts,
        "The reply to client 3’s request 1 contradicts the earlier reply to client 2’s request 1."
    );
    let answers: Vec<String> = broken.answers.iter().map(|line| line.what.text(Lang::En)).collect();
    assert_eq!(
        answers,
        [
            "Client 2 received S2’s reply: x=2 is written",
            "Client 3 received S1’s reply: x = 1"
        ]
    );
    let accused: Vec<u64> = scene
        .servers
        .iter()
        .filter(|server| server.violates_property)
        .map(|server| server.id)
        .collect();
    assert_eq!(accused, [1]);
}

#[test]
fn violation_answers_survive_redraws() {
    let mut told = 0;
    for included in raft_scenario::included::all() {
        let play = included.scenario().play();
        let code = raft_sim::Code::new(play.recording.clone(), play.end, play.trace_hash).encode();
        let (mut session, _) = Session::with_code(&code).unwrap();
        let answers = |session: &mut Session| -> Vec<Vec<_>> {
            let scene = session.scene();
            let broken = scene
                .properties
                .iter()
                .filter_map(|property| property.violation.as_ref());
            broken.map(|broken| broken.answers.to_vec()).collect()
        };
        let first = answers(&mut session);
        session.update(Action::Select(Selection::Server(1)));
        assert_eq!(answers(&mut session), first, "{}", included.name);
        told += first.iter().filter(|answers| !answers.is_empty()).count();
    }
    assert!(told > 3, "{told}");
}

#[test]
fn the_commit_stage_names_the_disabled_majority_rule() {
    let mut session = Session::new(7);
    session.update(Action::SeekTo { us: SECOND_US });
    let rule = Rule::Majority;
    session.update(Action::Do(Command::SetRule { rule, on: false }));
    session.update(Action::WriteAndFollow);
    let mut limit = Limit::default();
    while write_of(&mut session).can_progress {
        limit.count();
        session.update(Action::NextStage);
    }
    let commit = &write_of(&mut session).stages[4];
    let said = format!("{:?} {:?}", commit.what, commit.notes);
    assert!(
        said.starts_with("The leader commits") && said.contains("Without the rule"),
        "{said}"
    );
}
