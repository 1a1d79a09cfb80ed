//! Parses and formats *zones*, groups of servers that are close together. Scenarios, HTML attributes, URLs and the
//! page's menu all use this syntax.
//!
//! The standard syntax is `east: 2 + west: 2/1L + cloud: 1 @ 2, 30, 30 ms`. Each zone has an optional name and a size,
//! where `2/1L` means two voters and one learner. The optional round-trip times after `@` are in milliseconds: either
//! one for all pairs of zones, or one for each pair.
//!
//! People also type informal layouts such as `2-2-1`. Those are rewritten in the standard syntax and then read again.
//!
//! The text includes the round trips, because two separate attributes would conflict while a script changes them one at
//! a time.

use std::fmt;
use std::str::FromStr;

use super::{Zone, Zones};
use crate::Config;

/// The default names for unnamed zones.
const DEFAULT_NAMES: [&str; Zones::ZONES_MAX] = ["A", "B", "C", "D", "E"];
/// The default round-trip time between zones. URLs depend on it, so it never changes.
const ROUND_TRIP_US_DEFAULT: u64 = 10_000;

/// Why a zone layout is invalid. Zones are numbered from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the fields are explained by their names")]
pub enum ZonesError {
    /// There is no zone, or there are more than [`Zones::ZONES_MAX`].
    Count,
    /// A zone's name is invalid or already taken.
    Name { nth: u64 },
    /// A zone has no servers, or their number cannot be read.
    Size { nth: u64 },
    /// The layout mentions a witness, which the simulator does not support.
    Witness,
    /// There are too many servers, or no voters.
    Total,
    /// A round trip is missing, superfluous, unreadable or too long. `pairs` is the number of pairs of zones.
    RoundTrips { pairs: u64 },
    /// The zones do not add up to [`Config::servers`].
    OtherServers,
    /// There are both learners and initial disks.
    LearnersWithInitialDisks,
}

impl FromStr for Zones {
    type Err = ZonesError;

    /// An empty string means a cluster without zones.
    fn from_str(text: &str) -> Result<Zones, ZonesError> {
        let text: String = text.chars().map(half_width).collect();
        let mut zones = Zones::default();
        if text.trim().is_empty() {
            return Ok(zones);
        }

        let (list, times) = match text.split_once('@') {
            Some((list, times)) => (list, Some(times)),
            None => (&*text, None),
        };
        zones.list = match read_any_list(list) {
            Err(_) if has_witness(list) => return Err(ZonesError::Witness),
            result => result?,
        };

        if zones.list.len() == 1 && times.is_some() {
            return Err(ZonesError::RoundTrips { pairs: 0 });
        }
        zones.round_trips_us = match times {
            // Unreadable times become an empty list, which `check` rejects below.
            Some(times) => read_times(times).unwrap_or_default(),
            None => vec![ROUND_TRIP_US_DEFAULT],
        };
        // A single time applies to every pair of zones.
        if let [for_all] = zones.round_trips_us[..] {
            zones.round_trips_us = vec![for_all; zones.pairs().count()];
        }
        zones.check()?;
        Ok(zones)
    }
}

/// Reads the standard syntax or, failing that, an informal one.
fn read_any_list(text: &str) -> Result<Vec<Zone>, ZonesError> {
    let standard = read_standard_list(text);
    if standard.is_err()
        && let Some(rewritten) = rewrite_informal(text)
    {
        return read_standard_list(&rewritten);
    }
    standard
}

/// Reads the zones before the `@` in the standard syntax.
fn read_standard_list(mut text: &str) -> Result<Vec<Zone>, ZonesError> {
    let mut list = Vec::new();
    while let Some(start) = text.find(|letter| !is_separator(letter)) {
        let default_name = DEFAULT_NAMES.get(list.len()).ok_or(ZonesError::Count)?;
        let nth = list.len() as u64 + 1;
        let (zone, after) = read_zone(&text[start..], default_name).ok_or(ZonesError::Size { nth })?;
        list.push(zone);
        text = after;
    }
    Ok(list)
}

/// Rewrites informal layouts such as `2-2-1`, `2/2/1`, `5 nodes`, `dc1 3 + dc2 2` or `北京2 上海2` in the standard syntax.
/// Returns `None` for any other form.
fn rewrite_informal(text: &str) -> Option<String> {
    // Either every part is a bare size, or the zones have names.
    let sizes: Option<Vec<String>> = text.split(['-', '/', '+']).map(size_without_unit).collect();
    match sizes {
        Some(sizes) => Some(sizes.join("+")),
        None => rewrite_named_zones(text),
    }
}

/// Rewrites `dc1 3 dc2 2` as `dc1:3+dc2:2`. The words before each size are that zone's name.
fn rewrite_named_zones(text: &str) -> Option<String> {
    let mut zones = Vec::new();
    let mut name_words = Vec::new();
    for word in text.split(is_separator).filter(|word| !word.is_empty()) {
        // Chinese has no spaces, so the size is the word's ASCII suffix: `2` in `北京2`. For `dc1`, that suffix is the
        // whole word, which is not a size and so belongs to the name.
        let prefix = word.trim_end_matches(|letter: char| letter.is_ascii());
        let suffix = &word[prefix.len()..];
        if read_size(suffix).is_none() {
            name_words.push(word);
            continue;
        }

        // A size ends the zone, which must have a name.
        if !prefix.is_empty() {
            name_words.push(prefix);
        }
        if name_words.is_empty() {
            return None;
        }
        zones.push(format!("{}:{suffix}", name_words.join(" ")));
        name_words.clear();
    }

    // Leftover words are a name without a size. A text with `:` or `=` was meant to be in the standard syntax.
    if !name_words.is_empty() || text.contains([':', '=']) {
        return None;
    }
    Some(zones.join("+"))
}

/// Turns `3` and `3 nodes` into `3`, and `1 learner` into `1L`.
fn size_without_unit(size: &str) -> Option<String> {
    let size = size.trim();
    let digits_end = size.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(size.len());
    let (count, unit) = size.split_at(digits_end);
    let count: u64 = count.parse().ok()?;

    // Ignore the Chinese measure word, as in `3个节点` ("3 nodes"), and the English plural.
    let unit = unit.trim().trim_start_matches('个').trim().to_lowercase();
    match unit.trim_end_matches('s') {
        "" | "node" | "server" | "voter" | "节点" | "投票节点" | "投票成员" | "台" => {
            Some(count.to_string())
        }
        "learner" | "observer" | "学习者" => Some(format!("{count}L")),
        _ => None,
    }
}

/// Whether the text names a server that votes but stores no data.
fn has_witness(text: &str) -> bool {
    let text = text.to_lowercase();
    ["witness", "arbiter", "见证", "仲裁"]
        .iter()
        .any(|word| text.contains(word))
}

/// Parses one zone and returns it along with the remaining text.
fn read_zone<'a>(text: &'a str, default_name: &str) -> Option<(Zone, &'a str)> {
    // A zone that starts with its size has no name.
    let (name, text) = match read_size(first_word(text)) {
        Some(_) => (default_name, text),
        None => text.split_once([':', '='])?,
    };
    let text = text.trim_start();
    let word = first_word(text);
    let (voters, learners) = read_size(word)?;
    let zone = Zone {
        name: name.trim().into(),
        voters,
        learners,
        newcomers: Vec::new(),
    };
    Some((zone, &text[word.len()..]))
}

/// Parses `3`, `2L` or `2/1L` into the numbers of voters and learners.
fn read_size(word: &str) -> Option<(u64, u64)> {
    let (voters, learners) = match word.strip_suffix(['L', 'l']) {
        Some(counts) => counts.split_once('/').unwrap_or(("0", counts)),
        None => (word, "0"),
    };
    Some((voters.parse().ok()?, learners.parse().ok()?))
}

fn read_times(text: &str) -> Option<Vec<u64>> {
    let words = text.split(is_separator).map(|word| word.trim_end_matches("ms"));
    words
        .filter(|word| !word.is_empty())
        .map(Zones::read_round_trip)
        .collect()
}

fn first_word(text: &str) -> &str {
    text.split(is_separator).next().unwrap_or_default()
}

/// Whitespace separates zones too, because a plus sign turns into a space in a URL.
fn is_separator(letter: char) -> bool {
    matches!(letter, '+' | ',' | '、') || letter.is_whitespace()
}

/// Converts a full-width character, as typed on a Chinese keyboard, to ASCII. The two ranges are in the same order.
fn half_width(letter: char) -> char {
    const FULL_WIDTH_OFFSET: u32 = 0xfee0;
    match letter {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(letter as u32 - FULL_WIDTH_OFFSET).unwrap_or(letter),
        _ => letter,
    }
}

/// Whether a name is short enough and survives being written and read.
pub(super) fn is_name(name: &str) -> bool {
    let is_allowed =
        |letter: char| half_width(letter) == letter && (letter.is_alphanumeric() || " -_.".contains(letter));
    // The name `2 east` would be read back as an unnamed zone of two servers, followed by the zone `east`.
    let starts_with_size = name
        .split_once(' ')
        .is_some_and(|(first, _)| read_size(first).is_some());
    (1..=Zones::NAME_CHARS_MAX).contains(&name.chars().count())
        && name.chars().all(is_allowed)
        && name.trim() == name
        && !starts_with_size
}

impl Zones {
    /// Reads milliseconds, such as `2.5` or `30 ms`, as microseconds. `None` if it is not a valid round trip.
    #[must_use]
    pub fn read_round_trip(text: &str) -> Option<u64> {
        let text: String = text.chars().map(half_width).collect();
        let text = text.trim().trim_end_matches("ms").trim_end();
        if matches!(text, "" | ".") {
            return None;
        }
        let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
        // Padded to three decimals, the digits are the microseconds: `2.5` becomes `2500`. More decimals are rejected.
        let padding = "000".get(fraction.len()..)?;
        let us = format!("{whole}{fraction}{padding}").parse().ok()?;
        (us <= Zones::ROUND_TRIP_US_MAX).then_some(us)
    }

    /// The inverse of [`Zones::read_round_trip`].
    #[must_use]
    pub fn write_round_trip(us: u64) -> String {
        let text = format!("{}.{:03}", us / 1_000, us % 1_000);
        text.trim_end_matches('0').trim_end_matches('.').to_owned()
    }

    /// The text form without the round trips, such as `2+2+1`.
    #[must_use]
    pub fn layout(&self) -> String {
        let zones = self.list.iter().zip(DEFAULT_NAMES);
        let texts: Vec<String> = zones
            .map(|(zone, default_name)| write_zone(zone, default_name))
            .collect();
        texts.join("+")
    }
}

/// The inverse of [`read_zone`].
fn write_zone(zone: &Zone, default_name: &str) -> String {
    let Zone {
        name, voters, learners, ..
    } = zone;
    let size = match (voters, learners) {
        (_, 0) => voters.to_string(),
        (0, _) => format!("{learners}L"),
        _ => format!("{voters}/{learners}L"),
    };
    if **name == *default_name {
        size
    } else {
        format!("{name}:{size}")
    }
}

impl fmt::Display for Zones {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Equal round trips are written only once, and not at all if they are the default.
        let mut times = self.round_trips_us.clone();
        if times.iter().all(|&us| us == times[0]) {
            times.truncate(1);
        }
        f.write_str(&self.layout())?;
        if times != [ROUND_TRIP_US_DEFAULT] {
            for (position, us) in times.into_iter().enumerate() {
                f.write_str(if position == 0 { "@" } else { "," })?;
                f.write_str(&Zones::write_round_trip(us))?;
            }
        }
        Ok(())
    }
}

impl fmt::Display for ZonesError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Count => write!(f, "there must be 1 to {} zones", Zones::ZONES_MAX),
            Self::Name { nth } => write!(
                f,
                "zone {nth} needs a name of its own with up to {} letters or digits",
                Zones::NAME_CHARS_MAX
            ),
            Self::Size { nth } => write!(f, "zone {nth} needs a size like \"3\", \"east: 3\" or \"2/1L\""),
            Self::Witness => f.write_str("there are no witnesses; count each as a voter, like \"2 + 2 + 1\""),
            Self::Total => write!(
                f,
                "the zones need a voter and can have up to {} servers",
                Config::SERVERS_MAX
            ),
            Self::RoundTrips { pairs: 0 } => f.write_str("\"@\" needs at least two zones"),
            Self::RoundTrips { pairs } => write!(
                f,
                "\"@\" needs round trips of up to 1000 ms: one for all pairs of zones or one per pair ({pairs} in all)"
            ),
            Self::OtherServers => f.write_str("the zones add up to a different number of servers"),
            Self::LearnersWithInitialDisks => f.write_str("a cluster that starts with logs cannot start with learners"),
        }
    }
}

impl std::error::Error for ZonesError {}
