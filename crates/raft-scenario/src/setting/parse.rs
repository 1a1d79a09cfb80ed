//! Parses a setting: its name, optionally some servers, a colon and its value, as in "heartbeat of S2: 50 ms".
//!
//! A [`Line`] is a cursor into one line of the script. Its `accept` methods skip the given words if they come next, and
//! return whether they did; its `expect` methods fail instead. Copying a `Line` saves a position, to look ahead from or
//! to point an error at.

use playground_text::{grammar, hints};
use raft_core::{ElectionStyle, ReadMode, Retention, Rule};

use super::{Setting, former_leaders_name, reserve_name};
use crate::error::{NameKind, ParseError, ParseErrorKind};
use crate::line::Line;
use crate::lists::one_of;
use crate::server_selector::ServerSelector;
use crate::timeouts::refuse_manual;
use raft_sim::{ConfigError, DiskConfig, Workload, Zones};

impl Setting {
    /// Parses a setting, and the servers that it is for if it is not for all: "options of S2: pre-vote". `None` if the
    /// line does not begin with a setting.
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<Option<(Setting, Option<ServerSelector>)>, ParseError> {
        let start = *line;
        Setting::parse_after(&start, line)
    }

    /// Like [`Setting::parse`], after the beginning of an instruction like "set". An error's hint quotes the line from
    /// `beginning` on.
    pub(crate) fn parse_after(
        beginning: &Line<'_>,
        line: &mut Line<'_>,
    ) -> Result<Option<(Setting, Option<ServerSelector>)>, ParseError> {
        let start = *line;
        let mut name = NameReader {
            start,
            // Only an instruction has words before the name.
            is_instruction: beginning.column() < start.column(),
            servers: None,
            missing_colon: None,
        };
        let Some(setting) = Setting::parse_name_and_value(&mut name, line)? else {
            if let Some(mut name_end) = name.missing_colon {
                // A name matched but no colon follows, so this fails with the right error.
                name_end.expect_colon(beginning)?;
            }
            return Ok(None);
        };

        // Reject "of S2" on a setting that all servers share.
        if name.servers.is_some() && !setting.can_differ_by_server() {
            let hint = if setting.can_differ_by_link() {
                hints::without_of_or_links()
            } else {
                hints::without_of()
            };
            return Err(start.error(ParseErrorKind::SameForAll).with_hint(hint));
        }
        Ok(Some((setting, name.servers)))
    }

    /// Tries each setting's name, and parses the value of the first one that matches.
    fn parse_name_and_value<'a>(name: &mut NameReader<'a>, line: &mut Line<'a>) -> Result<Option<Setting>, ParseError> {
        let setting = if name.accept(line, "servers") {
            let servers = line.integer(grammar::number_of_servers())?;
            // The unit is optional: "servers: 3 servers".
            line.accept("servers");
            Setting::Servers(servers)
        } else if name.accept(line, "zones") {
            Setting::Zones(parse_zones(line)?)
        } else if name.accept(line, "election timeout") {
            refuse_manual(*line)?;
            let (min, max) = line.time_range_us()?;
            Setting::ElectionTimeout(min, max)
        } else if name.accept(line, "heartbeat") {
            Setting::Heartbeat(line.time_us()?)
        } else if name.accept(line, "election") {
            Setting::Election(parse_election(line)?)
        } else if name.accept(line, "heartbeat timeout") {
            Setting::HeartbeatTimeout(line.time_us()?)
        } else if name.accept(line, "options") {
            parse_options(line)?
        } else if name.accept(line, "lease drift") {
            Setting::LeaseDrift(if line.accept("none") {
                None
            } else {
                Some(line.percent_ppm()?)
            })
        } else if name.accept(line, "batch") {
            Setting::Batch(line.bytes()?)
        } else if name.accept(line, "in flight") {
            Setting::InFlight(line.quantity("messages", grammar::number_of_messages())?)
        } else if name.accept(line, "uncommitted") {
            Setting::Uncommitted(line.bytes()?)
        } else if name.accept(line, "compaction keeps") {
            Setting::CompactionKeeps(line.quantity("entries", grammar::number_of_entries())?)
        } else if name.accept(line, "snapshot chunk") {
            Setting::SnapshotChunk(line.bytes()?)
        } else if name.accept(line, "without") {
            Setting::Without(parse_rules(line)?)
        } else if name.accept(line, "latency") {
            let (min, max) = line.time_range_us()?;
            Setting::Latency(min, max)
        } else if name.accept(line, "loss") {
            Setting::Loss(line.share_ppm()?)
        } else if name.accept(line, "duplication") {
            Setting::Duplication(line.share_ppm()?)
        } else if name.accept(line, "reordering") {
            Setting::Reordering(line.share_ppm()?)
        } else if name.accept(line, "disk") {
            Setting::Disk(parse_disk_config(line)?)
        } else if name.accept(line, "client timeout") {
            Setting::ClientTimeout(line.time_us()?)
        } else if name.accept(line, "snapshot every") {
            Setting::SnapshotEvery(line.quantity("entries", grammar::number_of_entries())?)
        } else if name.accept(line, "manual snapshot reserve") {
            Setting::ManualSnapshotReserve(parse_reserve(line)?)
        } else if name.accept(line, "former leaders") {
            Setting::FormerLeadersAnswer(parse_former_leaders(line)?)
        } else if name.accept(line, "workload") {
            Setting::Workload(parse_workload(line)?)
        } else {
            return Ok(None);
        };
        Ok(Some(setting))
    }
}

/// Reads the part of a setting before its value, like "options of S2:". The caller tries one name after another.
struct NameReader<'a> {
    /// Where the name begins.
    start: Line<'a>,
    /// In an instruction, "to" can replace the colon: "set heartbeat to 75 ms".
    is_instruction: bool,
    /// The servers that follow the accepted name, if any.
    servers: Option<ServerSelector>,
    /// The end of a name that lacks its colon. If one name is a prefix of another, the longer one counts.
    missing_colon: Option<Line<'a>>,
}

impl<'a> NameReader<'a> {
    /// Moves `line` to the value if the setting has this name. Returns whether the name matched.
    fn accept(&mut self, line: &mut Line<'a>, name: &'static str) -> bool {
        let mut ahead = self.start;
        if !ahead.accept_synonyms(other_names(name)) && !ahead.accept(name) {
            return false;
        }
        let servers = ahead.optional(parse_affected_servers);
        if ahead.accept_sign(":") || (self.is_instruction && ahead.accept_synonyms(&["to"])) {
            *line = ahead;
            self.servers = servers;
            return true;
        }

        // The missing colon is not an error yet, because a longer name may still match: "heartbeat" is tried before
        // "heartbeat timeout".
        if self.missing_colon.is_none_or(|end| end.column() <= ahead.column()) {
            self.missing_colon = Some(ahead);
        }
        false
    }
}

/// Parses "of S2" or "for S2".
fn parse_affected_servers(line: &mut Line<'_>) -> Result<ServerSelector, ParseError> {
    if !line.accept("for") {
        line.expect("of")?;
    }
    ServerSelector::parse_joined(line)
}

/// What else people call a setting.
fn other_names(name: &str) -> &'static [&'static str] {
    match name {
        "servers" => &["nodes"],
        "heartbeat" => &["heartbeat interval"],
        _ => &[],
    }
}

fn parse_zones(line: &mut Line<'_>) -> Result<Zones, ParseError> {
    let start = *line;
    if line.is_at_end() {
        return Err(line.expected(grammar::zones()));
    }
    let error = |error| start.error(ParseErrorKind::Config(ConfigError::Zones(error)));
    line.rest_before_comment().parse().map_err(error)
}

fn parse_election(line: &mut Line<'_>) -> Result<ElectionStyle, ParseError> {
    if line.accept("standard") {
        Ok(ElectionStyle::Standard)
    } else if line.accept_any(&["two-stage", "two stages"]) {
        Ok(ElectionStyle::TWO_STAGE)
    } else {
        Err(line.expected(one_of(&["standard", "two-stage"])))
    }
}

/// Parses which entries a server retains after a manual snapshot. Scripts call these entries the *reserve*.
fn parse_reserve(line: &mut Line<'_>) -> Result<Retention, ParseError> {
    for retention in [Retention::Nothing, Retention::ForFollowers, Retention::ForNextLeader] {
        if line.accept(reserve_name(retention)) {
            return Ok(retention);
        }
    }
    Err(line.expected(one_of(&["none", "for followers", "for the next leader"])))
}

/// Parses "answer" or "stay silent". Returns whether former leaders answer.
fn parse_former_leaders(line: &mut Line<'_>) -> Result<bool, ParseError> {
    let answer = former_leaders_name(true);
    let stay_silent = former_leaders_name(false);
    if line.accept(answer) {
        Ok(true)
    } else if line.accept(stay_silent) {
        Ok(false)
    } else {
        Err(line.expected(one_of(&[answer, stay_silent])))
    }
}

/// Parses "none", or a list like "pre-vote, check-quorum". The options that are not listed are off.
fn parse_options(line: &mut Line<'_>) -> Result<Setting, ParseError> {
    let mut pre_vote = false;
    let mut check_quorum = false;
    let mut announce_commit = false;
    // An option must come first, unless the list says "none", and after each separator. Separators are optional.
    let mut needs_option = !line.accept_any(&["none", "off"]);
    loop {
        if line.accept_any(&["pre-vote", "prevote"]) {
            pre_vote = true;
        } else if line.accept_any(&["check-quorum", "checkquorum"]) {
            check_quorum = true;
        } else if line.accept_any(&["announce-commit", "announcecommit"]) {
            announce_commit = true;
        } else if needs_option {
            return Err(line.expected(one_of(&["pre-vote", "check-quorum", "announce-commit", "none"])));
        } else {
            break;
        }
        needs_option = line.accept_sign(",") || line.accept("and");
    }
    Ok(Setting::Options {
        pre_vote,
        check_quorum,
        announce_commit,
    })
}

/// Parses "3 clients every 100 ms" and the optional parts that follow, in any order.
fn parse_workload(line: &mut Line<'_>) -> Result<Workload, ParseError> {
    let clients = line.quantity("clients", grammar::number_of_clients())?;
    line.expect("every")?;
    let mut workload = Workload {
        clients,
        ..Workload::puts(line.time_us()?)
    };
    while line.accept_sign(",") {
        if line.accept("with lease") {
            workload.read_mode = ReadMode::Lease;
        } else if line.accept("locally") {
            workload.read_mode = ReadMode::Local;
        } else {
            parse_workload_quantity(line, &mut workload)?;
        }
    }
    Ok(workload)
}

/// Parses "4 keys", "30% reads" or "10% compare-and-sets" into the workload.
fn parse_workload_quantity(line: &mut Line<'_>, workload: &mut Workload) -> Result<(), ParseError> {
    let number = line.integer(one_of(&["4 keys", "30% reads", "with lease", "locally"]))?;
    if line.accept("keys") {
        workload.keys = number;
        return Ok(());
    }
    if !line.accept_sign("%") {
        return Err(line.expected(one_of(&["keys", "%"])));
    }
    if line.accept("reads") {
        workload.reads_percent = number;
    } else if line.accept("compare-and-sets") {
        workload.compare_and_sets_percent = number;
    } else {
        return Err(line.expected(one_of(&["reads", "compare-and-sets"])));
    }
    Ok(())
}

pub(crate) fn parse_disk_config(line: &mut Line<'_>) -> Result<DiskConfig, ParseError> {
    let (write_us_min, write_us_max) = line.time_range_us()?;
    Ok(DiskConfig {
        write_us_min,
        write_us_max,
    })
}

fn parse_rules(line: &mut Line<'_>) -> Result<Vec<Rule>, ParseError> {
    let mut rules = vec![parse_rule(line)?];
    while line.accept_sign(",") {
        rules.push(parse_rule(line)?);
    }
    Ok(rules)
}

pub(crate) fn parse_rule(line: &mut Line<'_>) -> Result<Rule, ParseError> {
    let found = Rule::ALL.iter().find(|rule| line.accept(rule.id()));
    found.copied().ok_or_else(|| line.unknown(NameKind::Rule))
}
