//! Explains entries and snapshots that a server hands to its state machine in the wrong order, or with the wrong content.

use command_text::{deliveries as texts, lab_code};
use serde::Deserialize;

use super::explanation::{Explanation, Focus, Place};
use super::harm::Harm;
use super::journal::{Field, Write};
use super::protocol::LabRun;
use super::source::Frame;
use super::{lost_state, stricter};
use crate::judge::timed;
use crate::protocol::short;
use crate::server::name;

/// An entry or a snapshot that a server has handed to its state machine, or the snapshot from which it has started.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Delivery {
    pub(super) kind: String,
    server: usize,
    us: u64,
    pub(super) index: i64,
    command: String,
    /// The index that `Start` has returned for the command, or 0.
    promised: i64,
    at: Vec<String>,
    /// Whether a snapshot has replaced later entries.
    is_outdated: bool,
}

/// Explains why two servers applied different commands. The cause is usually in the logs, which the caller examines.
pub(super) fn disagreement(harm: &Harm, run: &LabRun) -> Explanation {
    let index = harm.this.index;
    let found = Explanation {
        headline: texts::disagreement(index),
        facts: deliveries(harm),
        ..Explanation::default()
    };
    let is_misplaced = |it: &&Delivery| it.promised != 0 && it.promised != it.index;
    let misplaced = [&harm.this, &harm.other].into_iter().find(is_misplaced);
    match (misplaced, uneven_trim(run)) {
        (Some(delivery), Some(trim)) => Explanation {
            places: vec![trim, misplacement(run), delivery.place()],
            ..found
        }
        .with_causes(&[texts::wrong_trim(), texts::wrong_index()], false),
        (Some(delivery), None) => Explanation {
            places: vec![misplacement(run), delivery.place()],
            ..found
        }
        .with_causes(&[texts::wrong_index()], false),
        (None, _) => Explanation {
            places: vec![harm.this.place()],
            ..found
        },
    }
}

/// Finds the change that first put an entry at the wrong index. Other servers only copy the mistake.
fn misplacement(run: &LabRun) -> Place {
    let writes = run.journal.all();
    let noticed = writes.iter().position(|it| it.kind == Field::Misplaced && it.new == 1);
    let change = noticed.and_then(|slot| {
        let is_change = |it: &&Write| it.server == writes[slot].server && it.kind == Field::Log && !it.at.is_empty();
        writes[..slot].iter().rfind(is_change)
    });
    let server = change.map_or(String::new(), |it| name(it.server));
    Place::of_write(texts::misplaced(&server), change)
}

/// Finds the first call to `Snapshot` that shortened the log by a different amount than it advanced its index. This
/// needs no guessed offset, which such a bug spoils. A single call in which the two agree clears the function.
fn uneven_trim(run: &LabRun) -> Option<Place> {
    let is_in_snapshot = |it: &&Write| run.sources.frames(&it.at).iter().any(|it| it.function == "Snapshot");
    let is_relevant = |it: &&Write| it.kind == Field::Log || is_snapshot_index(it);
    let writes = run.journal.all().iter().filter(is_relevant);
    let writes: Vec<&Write> = writes.filter(is_in_snapshot).collect();
    let mut first = None;
    for call in writes.chunk_by(|a, b| (a.server, a.us) == (b.server, b.us)) {
        let (trims, indexes): (Vec<&Write>, Vec<&Write>) = call.iter().partition(|it| it.is_log);
        let (Some(trim), Some(index)) = (trims.first(), indexes.iter().max_by_key(|it| it.new)) else {
            continue;
        };
        let removed: i64 = trims.iter().map(|it| it.old - it.new).sum();
        if indexes.iter().any(|it| it.new - it.old == removed) {
            return None;
        }
        let what = texts::trimmed_unevenly(name(trim.server), &index.field, index.old, index.new, removed);
        first.get_or_insert(Place::new(what, &trim.at));
    }
    first
}

/// Explains a skipped or repeated entry.
pub(super) fn disorder(harm: &Harm, run: &LabRun) -> Explanation {
    let (server, this, next) = (name(harm.server), harm.this.index, harm.other.index + 1);
    let channel = if run.is_tinykv { "CommittedEntries" } else { "applyCh" };
    let (headline, found) = match harm.kind.as_str() {
        "gap" => (texts::skips(&server, channel), gap(harm, run)),
        _ => (texts::repeats(&server, channel), repeat(harm, run)),
    };
    Explanation {
        headline: texts::out_of_order(&headline, this, next),
        facts: deliveries(harm) + stricter::gap_remark(harm, run),
        ..found
    }
}

/// Explains a snapshot whose data does not match its index.
pub(super) fn damaged_snapshot(harm: &Harm, run: &LabRun) -> Explanation {
    let (server, index) = (name(harm.server), harm.this.index);
    let content = match harm.other.index {
        0 => texts::data_damaged().to_owned(),
        other => texts::data_ends_at(other),
    };
    let handed = Place::new(texts::handed_it_over(&server), &harm.at);
    let dropping = run.journal.all().iter().rfind(|it| drops_snapshot(it));
    let found = match (dropping, installation(harm, run)) {
        _ if index == 0 => {
            let is_next = |it: &&Write| it.kind == Field::Next && run.journal.is_about(it, harm.server);
            let next = run.journal.all().iter().rfind(is_next).filter(|it| it.new <= 0);
            let lowered = next.map(|it| Place::new(lab_code::set(name(it.server), &it.field, it.new), &it.at));
            explain(
                vec![lowered.unwrap_or_default(), handed],
                &[texts::no_snapshot_yet()],
                true,
            )
        }
        (Some(write), _) if harm.other.index == 0 => {
            let mut found = erasure(run, write);
            found.places.push(handed);
            Explanation {
                is_certain: false,
                ..found
            }
        }
        // The journal does not follow the data, so either end of the RPC can be at fault.
        (_, Some(write)) => explain(
            vec![moved(write), handed],
            &[texts::data_not_kept(), texts::data_not_sent()],
            false,
        ),
        _ => explain(vec![handed], &[texts::wrong_snapshot()], false),
    };
    Explanation {
        headline: texts::damaged_snapshot(&server, index, &content),
        ..found
    }
}

/// Finds the write with which a follower took over the damaged snapshot's index from its leader.
fn installation<'a>(harm: &Harm, run: &'a LabRun) -> Option<&'a Write> {
    let is_index = |it: &&Write| it.new == harm.this.index && is_snapshot_index(it);
    let mut writes = run.journal.before(harm.server, u64::MAX).filter(is_index);
    writes.find(|it| installs_snapshot(run, it))
}

fn gap(harm: &Harm, run: &LabRun) -> Explanation {
    let (this, before, journal) = (harm.this.place(), &harm.other, &run.journal);
    if harm.is_overtaken {
        let what = texts::handed_over_late(name(harm.server));
        let cause = if harm.senders_differ {
            texts::two_senders()
        } else {
            texts::wrong_order()
        };
        return explain(vec![Place::new(what, &harm.late_at), this], &[cause], true);
    }
    if before.is_outdated {
        let causes: &[&str] = if harm.senders_differ {
            &[texts::old_snapshot(), texts::two_senders()]
        } else {
            &[texts::old_snapshot()]
        };
        return explain(vec![before.place(), this], causes, true);
    }
    let mut applied = journal
        .before(harm.server, harm.this.us)
        .filter(|it| it.kind == Field::Applied);
    let passed = applied.find(|it| (it.is_first || it.old <= before.index) && it.new > before.index);
    let is_restart = before.is_restart();
    match passed {
        Some(write) if write.is_first && is_restart => lost_snapshot(harm, run),
        Some(write) if installs_snapshot(run, write) => {
            explain(vec![moved(write), this], &[texts::snapshot_not_sent()], true)
        }
        Some(write) if before.kind == "snapshot" => explain(
            vec![moved(write), this],
            &[texts::snapshot_index(), texts::advances_unsent()],
            false,
        ),
        Some(write) if is_restart && run.has_snapshots && before.index == 0 => {
            let lost = lost_snapshot(harm, run);
            match lost.is_certain {
                true => lost,
                false => explain(
                    vec![moved(write), this],
                    &[texts::snapshot_not_sent(), texts::snapshot_not_saved()],
                    false,
                ),
            }
        }
        Some(write) if run.has_snapshots => explain(
            vec![moved(write), this],
            &[texts::snapshot_not_sent(), texts::advances_unsent()],
            false,
        ),
        Some(write) => explain(vec![moved(write), this], &[texts::advances_unsent()], false),
        None if is_restart && run.has_snapshots => lost_snapshot(harm, run),
        None if run.has_snapshots => explain(
            vec![this],
            &[
                texts::snapshot_not_sent(),
                texts::advances_unsent(),
                texts::wrong_index(),
            ],
            false,
        ),
        None => explain(vec![this], &[texts::advances_unsent(), texts::wrong_index()], false),
    }
}

/// Explains a server that resumes after a restart from a later index than its saved snapshot's.
fn lost_snapshot(harm: &Harm, run: &LabRun) -> Explanation {
    let (server, started) = (harm.server, &harm.other);
    let restored = lost_state::restoring(run, server);
    let is_earlier = |it: &&Write| it.server == server && it.us <= started.us && !it.is_first;
    let on_disk = run
        .journal
        .all()
        .iter()
        .filter(is_earlier)
        .rfind(|it| it.kind == Field::SavedSnapshot);
    match on_disk {
        Some(write) if drops_snapshot(write) => erasure(run, write),
        _ if !run.has_snapshots || run.is_tinykv => {
            explain(vec![restored, harm.this.place()], &[texts::restart_index()], false)
        }
        _ => {
            let cause = if started.index == 0 {
                texts::snapshot_not_saved()
            } else {
                texts::wrong_snapshot()
            };
            let trimmed = run
                .journal
                .all()
                .iter()
                .filter(is_earlier)
                .rfind(|it| it.removes_entries());
            let trimmed = Place::of_write(texts::last_trimmed(name(server)), trimmed);
            explain(vec![restored, trimmed], &[texts::restart_index(), cause], false)
        }
    }
}

/// Explains a save that has erased the snapshot on the disk. If it is the first save since a restart, and the same line
/// has saved a snapshot before, then the server has probably not restored what that line passes.
fn erasure(run: &LabRun, write: &Write) -> Explanation {
    let restored = lost_state::restoring(run, write.server);
    let life = run.journal.life(write.server, write.us);
    let earlier = life.into_iter().take_while(|it| !std::ptr::eq(*it, write));
    let is_first_save = earlier.filter(|it| it.kind == Field::Saves && !it.is_first).count() <= 1;
    let line = |it: &Write| {
        let frames = run.sources.frames(&it.at);
        frames.get(Focus::Statement.among(&frames)).map(Frame::position)
    };
    let saves_snapshot = |it: &Write| it.kind == Field::SavedSnapshot && it.new > 0 && line(it) == line(write);
    let reads_snapshot = |function: &str| {
        let frames = run.sources.frames(&run.sources.function(&[function]));
        frames.iter().any(|it| it.mentions("readsnapshot"))
    };
    let is_read = reads_snapshot("Make") || reads_snapshot("readPersist");
    if is_first_save && !is_read && run.journal.all().iter().any(saves_snapshot) {
        let causes = [texts::snapshot_not_read(), texts::snapshot_not_saved()];
        explain(vec![restored, dropped(write)], &causes, false)
    } else {
        explain(vec![dropped(write), restored], &[texts::snapshot_not_saved()], true)
    }
}

fn repeat(harm: &Harm, run: &LabRun) -> Explanation {
    let (this, before) = (harm.this.place(), &harm.other);
    let applied = run
        .journal
        .before(harm.server, harm.this.us)
        .filter(|it| it.kind == Field::Applied);
    let fell = applied
        .clone()
        .find(|it| it.new < it.old && it.new <= harm.this.index && it.old >= harm.this.index);
    let has_reached = applied.clone().any(|it| it.new >= before.index);
    let is_known = applied.clone().next().is_some();
    match (before.kind.as_str(), fell) {
        (_, Some(write)) => explain(vec![moved(write), this], &[texts::moves_back()], true),
        ("start", _) => {
            let cause = if run.is_tinykv {
                texts::ignores_applied()
            } else {
                texts::restart_index()
            };
            explain(vec![lost_state::restoring(run, harm.server), this], &[cause], true)
        }
        ("snapshot", _) if is_known && !has_reached => {
            explain(vec![before.place(), this], &[texts::snapshot_index()], true)
        }
        ("snapshot", _) if harm.senders_differ && is_known => {
            explain(vec![before.place(), this], &[texts::two_senders()], true)
        }
        ("snapshot", _) if harm.senders_differ => explain(
            vec![before.place(), this],
            &[texts::two_senders(), texts::snapshot_index()],
            false,
        ),
        ("snapshot", _) => explain(
            vec![this, before.place()],
            &[texts::snapshot_index(), texts::wrong_order()],
            false,
        ),
        _ if harm.senders_differ => explain(
            vec![this, before.place()],
            &[texts::two_senders(), texts::not_advanced()],
            false,
        ),
        // The last applied index is correct, so the bug is in the code that sends on the channel.
        _ if has_reached => explain(vec![this], &[], false),
        _ => explain(vec![this], &[texts::not_advanced()], false),
    }
}

fn explain(places: Vec<Place>, causes: &[&str], is_certain: bool) -> Explanation {
    Explanation {
        places,
        ..Explanation::default()
    }
    .with_causes(causes, is_certain)
}

fn drops_snapshot(write: &Write) -> bool {
    write.kind == Field::SavedSnapshot && write.old > 0 && write.new == 0
}

/// Whether the field could be the index of the server's snapshot.
fn is_snapshot_index(write: &Write) -> bool {
    let is_number = write.kind == Field::Other && !write.is_log && !write.field.contains('[');
    is_number && !write.name().to_lowercase().contains("term")
}

fn installs_snapshot(run: &LabRun, write: &Write) -> bool {
    let frames = run.sources.frames(&write.at);
    frames
        .iter()
        .any(|it| it.function.ends_with("InstallSnapshot") || it.function == "handleSnapshot")
}

fn dropped(write: &Write) -> Place {
    let what = texts::saved_without_snapshot(name(write.server));
    Place::new(what, &write.at)
}

fn moved(write: &Write) -> Place {
    let Write { field, old, new, .. } = write;
    let server = name(write.server);
    Place::new(texts::moved(&server, field, old, new), &write.at)
}

impl Delivery {
    pub(super) fn is_restart(&self) -> bool {
        self.kind == "start" && self.us > 0
    }

    fn place(&self) -> Place {
        let (server, index) = (name(self.server), self.index);
        let what = match self.kind.as_str() {
            "snapshot" => texts::handed_over_snapshot(&server),
            _ => texts::handed_over_entry(&server, index),
        };
        Place::new(what, &self.at)
    }
}

fn deliveries(harm: &Harm) -> String {
    let line = |delivery: &Delivery| {
        let (server, index) = (name(delivery.server), delivery.index);
        let command = match delivery.promised {
            0 if delivery.command == "<nil>" => texts::no_command().to_owned(),
            0 => short(&delivery.command),
            _ => format!("write {}", delivery.command),
        };
        let what = match delivery.kind.as_str() {
            "start" if index == 0 => texts::started_empty(&server),
            "start" => texts::started_from(&server, index),
            "snapshot" => texts::handed_over_up_to(&server, index),
            _ => texts::applied(&server, index, &command),
        };
        (delivery.us, what)
    };
    timed(&[line(&harm.other), line(&harm.this)])
}
