//! Tests the linearizability checker with short scripts of calls and answers.
//!
//! Each line of a script names a client, followed by a call or an answer. The calls are `put x 1`, `cas x 1 2`
//! (compare-and-set), `read x` and `local x` (a local read). The answers are `done`, `failed` and `got 1`. A minus sign
//! means no value. Random histories are tested in [`history`](crate::history).
//!
//! In the expected violations, `2.1` means client 2's first call, and "the start" means that no other call is to
//! blame. An *explanation* is one way in which the calls so far may have taken effect. If a key has too many, or has a
//! violation, the checker gives up on it for a while and counts its answers as *unjudged*.

use std::sync::Arc;

use raft_core::ReadMode;

use super::*;
use crate::kv::Write;

/// Runs a script and collects the violations. Calls are named by their client and their number.
#[derive(Default)]
struct CallScript {
    checker: Linearizability,
    /// The serial number of each client's latest call.
    serials: [u64; 20],
    violations: Vec<String>,
}

impl CallScript {
    fn run(&mut self, lines: &[&str]) {
        for line in lines {
            self.run_line(line);
        }
    }

    fn run_line(&mut self, line: &str) {
        let words: Vec<_> = line.split_whitespace().collect();
        let client: usize = words[0].parse().unwrap();
        let value = |word: &str| (word != "-").then(|| Arc::from(word));
        let read = |key: &str, mode| Operation::Read { key: key.into(), mode };
        match words[1..] {
            ["put", key, value] => {
                let write = Write::Put {
                    key: key.into(),
                    value: value.into(),
                };
                self.call(client, &Operation::Write(write));
            }
            ["cas", key, expected, new] => {
                let write = Write::CompareAndSet {
                    key: key.into(),
                    expected: value(expected),
                    value: new.into(),
                };
                self.call(client, &Operation::Write(write));
            }
            ["read", key] => self.call(client, &read(key, ReadMode::ReadIndex)),
            ["local", key] => self.call(client, &read(key, ReadMode::Local)),
            ["done"] => self.answer(client, &Answer::Written),
            ["failed"] => self.answer(client, &Answer::NotAsExpected),
            ["got", seen] => self.answer(client, &Answer::Value(value(seen))),
            _ => panic!("no such line: {line}"),
        }
    }

    fn call(&mut self, client: usize, operation: &Operation) {
        self.serials[client] += 1;
        let serial = Serial(self.serials[client]);
        self.checker.called(ClientId(client as u64), serial, operation);
    }

    fn answer(&mut self, client: usize, answer: &Answer) {
        let serial = Serial(self.serials[client]);
        if let Err(violation) = self.checker.returned(ClientId(client as u64), serial, answer) {
            self.violations.push(describe(violation));
        }
    }
}

fn describe(violation: NotLinearizable) -> String {
    let name = |call: CallId| format!("{}.{}", call.client.0, call.serial.0);
    let against = match violation.against {
        Against::Told(call) => name(call),
        Against::Rival(call) => format!("its rival {}", name(call)),
        Against::Seen(call) => format!("{}, who saw its value", name(call)),
        Against::Start => "the start".to_string(),
    };
    format!("{} contradicts {against}", name(violation.call))
}

/// Asserts that the script causes exactly the expected violations.
fn check(lines: &[&str], expected: &[&str]) {
    let mut script = CallScript::default();
    script.run(lines);
    assert_eq!(script.violations, expected);
}

/// Like [`check`], for the script `start` followed by `rest`.
fn check_continued(start: &[&str], rest: &[&str], expected: &[&str]) {
    check(&[start, rest].concat(), expected);
}

#[test]
fn sequential_calls_see_the_latest_write() {
    check(
        &["1 read x", "1 got -", "1 put x 1", "1 done", "2 read x", "2 got 1"],
        &[],
    );
}

#[test]
fn a_stale_read() {
    let start = ["1 put y 1", "1 done", "1 put y 2", "1 done", "2 read y", "2 got 1"];
    check(&start, &["2.1 contradicts 1.2"]);
}

#[test]
fn stale_read_is_allowed_locally_or_on_another_key() {
    check(&["1 put x 1", "1 done", "2 local x", "2 got -"], &[]);
    check(&["1 put x 1", "1 done", "2 read y", "2 got -"], &[]);
}

#[test]
fn a_lost_write() {
    check(
        &["1 put x 1", "1 done", "2 read x", "2 got -"],
        &["2.1 contradicts 1.1"],
    );
}

#[test]
fn a_value_out_of_nowhere() {
    check(&["1 read x", "1 got 7"], &["1.1 contradicts the start"]);
    check(
        &["1 put x 1", "1 done", "2 read x", "2 got 7"],
        &["2.1 contradicts 1.1"],
    );
}

#[test]
fn concurrent_read_sees_either_value() {
    for seen in ["2 got -", "2 got 1"] {
        check(&["1 put x 1", "2 read x", seen, "1 done"], &[]);
        check(&["1 put x 1", "2 read x", "1 done", seen], &[]);
    }
}

#[test]
fn a_later_read_cannot_miss_a_write_that_was_already_read() {
    let seen = ["1 put x 1", "2 read x", "2 got 1", "3 read x", "3 got -"];
    check(&seen, &["3.1 contradicts 2.1"]);
    // The two reads overlap, so they may have taken effect in the other order.
    let seen = ["1 put x 1", "2 read x", "3 read x", "2 got 1", "3 got -"];
    check(&seen, &[]);
}

#[test]
fn abandoned_write_can_take_effect_later() {
    // Client 1's put never returns. It takes effect between the two reads.
    let start = [
        "1 put x 1",
        "2 put x 2",
        "2 done",
        "2 read x",
        "2 got 2",
        "3 read x",
        "3 got 1",
    ];
    check(&start, &[]);
    // The put can take effect only once.
    let twice = ["3 put x 3", "3 done", "4 read x", "4 got 1"];
    check_continued(&start, &twice, &["4.1 contradicts 3.2"]);
}

#[test]
fn overwritten_before_it_was_read() {
    // The put of 1 returns last and was overwritten immediately; the concurrent read may have seen it.
    let start = [
        "1 put x 1",
        "2 read x",
        "3 put x 3",
        "3 done",
        "4 read x",
        "4 got 3",
        "1 done",
    ];
    check_continued(&start, &["4 read x", "4 got 3", "2 got 1"], &[]);
    // The put of 1 came either before or after the put of 3. Once client 4 has read 1, it cannot read 3 again.
    let both = ["2 got 1", "4 read x", "4 got 1", "4 read x", "4 got 3"];
    check_continued(&start, &both, &["4.3 contradicts 4.2"]);
}

#[test]
fn two_writes_are_seen_in_one_order() {
    let start = ["1 put x 1", "2 put x 2", "1 done", "2 done", "3 read x", "3 got 1"];
    check(&start, &[]);
    check_continued(&start, &["4 read x", "4 got 2"], &["4.1 contradicts 3.1"]);
}

#[test]
fn compare_and_set_succeeds_or_fails() {
    let start = [
        "1 cas x - 1",
        "1 done",
        "2 cas x 7 2",
        "2 failed",
        "2 cas x 1 2",
        "2 done",
    ];
    check(&start, &[]);
    check_continued(&start, &["3 read x", "3 got 2"], &[]);
    check_continued(&start, &["3 read x", "3 got 1"], &["3.1 contradicts 2.2"]);
}

#[test]
fn compare_and_set_must_succeed_exactly_if_the_value_matches() {
    check(
        &["1 put x 1", "1 done", "2 cas x 1 2", "2 failed"],
        &["2.1 contradicts 1.1"],
    );
    check(
        &["1 put x 1", "1 done", "2 cas x - 2", "2 done"],
        &["2.1 contradicts 1.1"],
    );
    check(&["1 cas x - 1", "1 failed"], &["1.1 contradicts the start"]);
}

#[test]
fn two_clients_cannot_both_take_a_lock() {
    let start = ["1 cas lock - 1", "2 cas lock - 2", "1 done"];
    check_continued(&start, &["2 failed"], &[]);
    check_continued(&start, &["2 done"], &["2.1 contradicts its rival 1.1"]);
    // As above, but only a third client's answer shows that the first client holds the lock.
    let start = ["1 cas lock - 1", "2 cas lock - 2", "3 read lock", "3 got 1"];
    check_continued(&start, &["2 done"], &["2.1 contradicts its rival 1.1"]);
}

#[test]
fn a_compare_and_set_that_is_applied_twice() {
    // The first attempt succeeded, and its answer was lost; the second attempt found its own value.
    let start = ["1 cas x - 1", "2 read x", "2 got 1", "1 failed"];
    check(&start, &["1.1 contradicts 2.1, who saw its value"]);
    let start = ["1 cas x - 1", "1 failed"];
    check(&start, &["1.1 contradicts the start"]);
}

#[test]
fn a_put_that_is_applied_twice() {
    // The second attempt overwrote what others had written in the meantime.
    let start = ["1 put x 1", "2 read x", "2 got 1", "3 put x 3", "3 done", "1 done"];
    check_continued(&start, &["2 read x", "2 got 1"], &["2.2 contradicts 3.1"]);
}

#[test]
fn open_calls_at_the_end_need_no_explanation() {
    check(&["1 put x 1", "2 cas x 1 2", "3 read x", "4 read x", "4 got 2"], &[]);
}

#[test]
fn an_answer_that_does_not_belong_to_the_call() {
    check(&["1 put x 1", "1 got 1"], &["1.1 contradicts the start"]);
}

#[test]
fn an_answer_without_a_call_is_ignored() {
    check(&["1 done"], &[]);
}

#[test]
fn checking_resumes_after_a_violation() {
    let mut script = CallScript::default();
    // "2 got -" misses the write. The two answers after it are wrong too, but their reads overlap.
    let lines = [
        "1 put x 1",
        "1 done",
        "2 read x",
        "3 read x",
        "2 got -",
        "2 read x",
        "3 got 5",
        "2 got 6",
    ];
    script.run(&lines);
    assert_eq!(
        script.violations,
        ["2.1 contradicts 1.1"],
        "a violation is reported once"
    );
    assert_eq!(script.checker.unjudged(), 2, "the other answers could not be checked");

    // A read that overlaps no other call is not checked itself, but it reveals the value.
    script.run(&["2 read x", "2 got 8"]);
    assert_eq!(script.checker.unjudged(), 3);

    // The next read is checked against that value.
    script.run(&["2 read x", "2 got 9"]);
    assert_eq!(script.violations[1..], ["2.4 contradicts 2.3"]);
    assert_eq!(script.checker.unjudged(), 3);
}

#[test]
fn sixteen_open_writes_need_few_explanations() {
    let mut script = CallScript::default();
    for client in 1..=16 {
        script.run_line(&format!("{client} put x {client}"));
    }
    for client in 1..=16 {
        script.run_line(&format!("{client} done"));
        assert!(script.checker.explanations() <= client);
    }
    assert_eq!(script.violations.len(), 0);
    assert_eq!(script.checker.unjudged(), 0);
}

#[test]
fn a_key_with_too_many_explanations_is_not_checked() {
    let mut script = CallScript::default();
    // While the put of c is open, fifteen clients try to flip the value between a and b.
    script.run(&["1 put x a", "1 done", "1 put x c"]);
    for client in 2..=9 {
        script.run_line(&format!("{client} cas x a b"));
    }
    for client in 10..=16 {
        script.run_line(&format!("{client} cas x b a"));
    }
    assert_eq!(script.checker.unjudged(), 0);

    // Too many combinations of them can have come before the put, so the checker gives up when it returns.
    script.run_line("1 done");
    assert_eq!(script.checker.unjudged(), 1);
    assert_eq!(script.checker.explanations(), 0);

    // The fifteen other answers are not checked either.
    for client in 2..=16 {
        script.run_line(&format!("{client} done"));
    }
    assert_eq!(script.checker.unjudged(), 16);

    // The check continues after the next call that runs alone, which is not checked itself.
    script.run(&["1 put x d", "1 done", "1 read x", "1 got c"]);
    assert_eq!(script.violations, ["1.4 contradicts 1.3"]);
}

#[test]
fn a_read_that_stays_open_is_not_checked() {
    let mut script = CallScript::default();
    script.run_line("1 read x");
    // The read could return any of these values, which are more than the checker remembers.
    for value in 0..2 * Linearizability::VALUES_MAX {
        script.run_line(&format!("2 put x {value}"));
        script.run_line("2 done");
    }
    assert!(script.checker.unjudged() > 0);
    assert_eq!(script.violations.len(), 0);
}
