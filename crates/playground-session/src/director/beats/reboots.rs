//! Tells the crashes and restarts of one instant in one line. A reboot is one instruction, but takes a crash and a
//! restart for each server.

use playground_model::Layers;
use playground_text::{Text, beats as words};
use playground_view::explain::happening::{Happening, What};

use super::folding::{Group, joined};

/// Makes one group of the crashes and restarts of an instant, if they include a reboot.
pub(super) fn fold<'a>(groups: &[Group<'a>]) -> Vec<Group<'a>> {
    let is_part = |group: &Group| group[0].what == What::Crashes || group[0].what.is_restart();
    let runs = groups.chunk_by(|one, next| is_part(one) && is_part(next) && one[0].moment.at == next[0].moment.at);
    runs.flat_map(|run| {
        let whole = run.concat();
        let undone = whole.iter().filter(|part| is_undone(part, &whole)).count();
        let crashes = whole.iter().filter(|part| part.what == What::Crashes).count();
        // “S1 and S2 crash” and “S2 restarts” take two instructions, and read better as two lines.
        let reboots = undone > 0 && (undone == crashes || run.len() > 2);
        // A line cannot tell that a server is down again after its restart.
        let ends_down = |restart: &&Happening| {
            let mut later = whole.iter().filter(|later| later.moment > restart.moment);
            restart.what.is_restart() && later.any(|later| later.who == restart.who)
        };
        if reboots && !whole.iter().any(ends_down) {
            vec![whole]
        } else {
            run.to_vec()
        }
    })
    .collect()
}

/// The line about a group that has restarts. It has a sentence for the servers that only crash, for those that reboot
/// and for those that only restart, in the order of events. The last sentence tells of the first loss.
pub(super) fn line(group: &[&Happening], layers: Layers) -> Option<Text> {
    let (restarts, crashes): (Group, Group) = group.iter().partition(|part| part.what.is_restart());
    if restarts.is_empty() {
        return None;
    }
    let has_loss = |restart: &&&Happening| restart.what != What::Restarts || !restart.things.is_empty();
    let first_loss = restarts.iter().find(has_loss);
    let (losses, mut plain): (Group, Group) = restarts.iter().partition(|restart| {
        first_loss.is_some_and(|loss| (&loss.what, &loss.things) == (&restart.what, &restart.things))
    });

    let (mut reboots, mut crashes): (Group, Group) = crashes.iter().partition(|crash| is_undone(crash, group));
    let is_told_by_loss = |crash: &&Happening| losses.iter().any(|loss| loss.who == crash.who);
    if reboots.iter().all(is_told_by_loss) {
        crashes.append(&mut reboots);
    }
    plain.retain(|restart| reboots.iter().all(|crash| crash.who != restart.who));

    let mut sentences = Vec::new();
    for alike in [crashes, plain] {
        sentences.extend(alike.first().map(|first| (first.moment, joined(&alike).line(layers))));
    }
    sentences.extend(
        reboots
            .first()
            .map(|first| (first.moment, joined(&reboots).line_of_reboot())),
    );
    sentences.sort_by_key(|(moment, _)| *moment);
    let loss = first_loss.map(|_| joined(&losses).line(layers));
    let texts = sentences.into_iter().map(|(_, text)| text);
    texts.chain(loss).reduce(words::and_then)
}

/// Whether a happening is a crash whose server restarts within the group.
fn is_undone(crash: &Happening, group: &[&Happening]) -> bool {
    let mut later = group.iter().filter(|later| later.moment > crash.moment);
    crash.what == What::Crashes && later.any(|later| later.what.is_restart() && later.who == crash.who)
}
