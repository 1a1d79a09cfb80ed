//! Decides which clauses of the rules figure are lit at the cursor.
//!
//! An *act* is a server executing a clause, or skipping it because a rule is off. Each recent act lights its clause,
//! and one light is *quoted*: its source lines are shown. Events are read from the cursor backward.
//!
//! Only events that a timeline always remembers are considered, so the result does not depend on how the cursor got
//! there.
//!
//! The lights are not part of the scene, because they fade between events. They fade in cluster time, so a moment
//! always looks the same.

use playground_model::clauses::{Act, Clause, Light, Lights};
use raft_core::{ElectionStyle, Rules};
use raft_sim::{Command, EventKind, Timeline};

use crate::explain::acts::acts;

/// How long a clause stays lit. This is one second at the default speed, and short enough for the light to go out
/// between heartbeats.
const LIT_US: u64 = 40_000;
/// A skipped clause stays lit longer, because the harm comes a few messages later.
const SKIPPED_LIT_US: u64 = 120_000;
/// How long a clause's source lines stay visible if no other clause lights up.
const QUOTED_US: u64 = 500_000;
/// In a busy cluster, only this many recent steps are considered.
const STEPS_MAX: u64 = 1_000;

struct LitClause {
    light: Light,
    /// The step of the act that is shown.
    step: u64,
}

pub fn lights(timeline: &Timeline) -> Lights {
    let world = timeline.world();
    let events = timeline.events();
    let is_two_stage = world.settings().election_style != ElectionStyle::Standard;
    // The rules that have not been switched since the event being examined. Once a rule is switched, its earlier
    // effects are no longer shown.
    let mut unchanged_rules = Rules::ALL;
    let mut lit: Vec<LitClause> = Vec::new();
    // The latest light that has gone out. It is quoted if nothing is lit.
    let mut last_lit = None;

    for (index, event) in events.iter().enumerate().rev() {
        let age_us = world.now().since_us(event.at);
        // No act older than `SKIPPED_LIT_US` is lit, so look further back only to find a light to quote.
        let has_light_to_quote = !lit.is_empty() || last_lit.is_some();
        let age_us_max = if has_light_to_quote { SKIPPED_LIT_US } else { QUOTED_US };
        if age_us >= age_us_max || event.step + STEPS_MAX < world.steps() {
            break;
        }
        if let EventKind::Commanded(Command::SetRule { rule, .. }) = event.kind {
            unchanged_rules = unchanged_rules.without(rule);
        }

        let Some(server) = event.server else { continue };
        for act in acts(event, events[..index].last(), is_two_stage) {
            if !reflects_current_rules(act, world.rules(), unchanged_rules) {
                continue;
            }
            let light = Light {
                act,
                servers: vec![server.0],
            };
            let lit_us = if act.missing.is_some() { SKIPPED_LIT_US } else { LIT_US };
            if age_us < lit_us {
                add_earlier(
                    &mut lit,
                    LitClause {
                        light,
                        step: event.step,
                    },
                );
            } else {
                last_lit.get_or_insert(light);
            }
        }
    }

    lit.sort_by_key(|shown| shown.light.act.clause as usize);
    let most_telling = lit.iter().max_by_key(|shown| QuoteRank::of(shown));
    Lights {
        quoted: most_telling.map(|shown| shown.light.clone()).or(last_lit),
        lit: lit.into_iter().map(|shown| shown.light).collect(),
    }
}

/// Whether an act is still shown under the current rules. Its rule must not have been switched since the act, and must
/// be on if the clause was executed. `act.missing` is the disabled rule that made a server skip the clause.
fn reflects_current_rules(act: Act, enabled: Rules, unchanged: Rules) -> bool {
    match act.missing {
        Some(missing) => unchanged.has(missing),
        None => act
            .clause
            .rule()
            .is_none_or(|rule| unchanged.has(rule) && enabled.has(rule)),
    }
}

/// Adds an act that precedes all lit ones. If a clause has two acts, the later one is shown, unless only the earlier
/// one was affected by a disabled rule.
fn add_earlier(lit: &mut Vec<LitClause>, earlier: LitClause) {
    let act = earlier.light.act;
    let Some(later) = lit.iter_mut().find(|later| later.light.act.clause == act.clause) else {
        lit.push(earlier);
        return;
    };
    if later.light.act == act {
        // A new light has exactly one server.
        let server = earlier.light.servers[0];
        if let Err(index) = later.light.servers.binary_search(&server) {
            later.light.servers.insert(index, server);
        }
    } else if later.light.act.missing.is_none() && act.missing.is_some() {
        *later = earlier;
    }
}

/// The light with the highest rank is quoted. The fields are compared in order.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct QuoteRank {
    is_rule_off: bool,
    is_unusual: bool,
    step: u64,
    is_main_decision: bool,
}

impl QuoteRank {
    fn of(shown: &LitClause) -> QuoteRank {
        use Clause::*;
        let act = shown.light.act;
        QuoteRank {
            is_rule_off: act.missing.is_some(),
            is_unusual: !matches!(act.clause, Heartbeat | ResetTimer | Apply),
            step: shown.step,
            is_main_decision: matches!(act.clause, Campaign | Win | GiveWay | OneVote | Store),
        }
    }
}
