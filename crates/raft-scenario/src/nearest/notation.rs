//! Repairs a line whose words are right, but whose notation is not: it lacks commas, quotation marks or a trigger like
//! "at 0 ms:". The repairs are only suggested to the author.

use raft_sim::Zones;

use crate::spelling::len_of_name;

/// Other notations for a line, in order of preference. They may be invalid.
pub(super) fn other_notations(written: &str) -> Vec<String> {
    let line = written.trim();
    let mut lines = vec![
        with_server_lists(line),
        with_quotes(line),
        line.replace('←', "="),
        line.replacen(" then ", ": ", 1),
    ];
    lines.retain(|other| other != line);
    lines.push(format!("at 0 ms: {line}"));
    lines
}

/// Turns "{S1 S2} {S3-S5}" into "S1, S2 | S3, S4, S5".
fn with_server_lists(line: &str) -> String {
    let line = if line.contains("partition ") {
        without_brackets(line)
    } else {
        line.to_owned()
    };
    let mut words: Vec<String> = line
        .split(' ')
        .map(|word| expand_server_range(word).unwrap_or(word.to_owned()))
        .collect();

    // Put a comma between adjacent servers.
    for next in 1..words.len() {
        let is_server = server_number(words[next].trim_end_matches([':', ';'])).is_some();
        if is_server && server_number(&words[next - 1]).is_some() {
            words[next - 1].push(',');
        }
    }
    words.join(" ")
}

/// Separates a partition's groups with bars. Elsewhere, removing brackets could change the meaning.
fn without_brackets(line: &str) -> String {
    let mut line = line.replace(['[', '('], "{").replace([']', ')'], "}");
    for gap in ["} and {", "}, {", "} {"] {
        line = line.replace(gap, " | ");
    }
    line.replace(['{', '}'], "")
}

/// Turns "S3-S5" into "S3, S4, S5". A range needs three servers, because "S3-S4" could just as well mean a link.
fn expand_server_range(word: &str) -> Option<String> {
    let (first, last) = word.split_once('-')?;
    let servers: Vec<String> = (server_number(first)?..=server_number(last)?)
        .map(|id| format!("S{id}"))
        .collect();
    (servers.len() > 2).then(|| servers.join(", "))
}

pub(super) fn server_number(word: &str) -> Option<u8> {
    word.strip_prefix(['S', 's'])?.parse().ok()
}

/// Quotes the keys and values that have signs in them, as in "user/1=-2.5".
fn with_quotes(line: &str) -> String {
    let quoted = |text: &str| {
        let needs_quotes = text.contains(['-', '.', '/', ':', '@']) && !text.contains('"');
        if needs_quotes {
            format!("\"{text}\"")
        } else {
            text.to_owned()
        }
    };
    let respell = |word: &str| {
        let (pair, punctuation) = word.split_at(word.trim_end_matches([':', ';', ',', '.']).len());
        match pair.split_once('=') {
            Some((key, value)) => format!("{}={}{punctuation}", quoted(key), quoted(value)),
            None => word.to_owned(),
        }
    };
    line.split(' ').map(respell).collect::<Vec<_>>().join(" ")
}

/// Turns `partition London | New York` into `partition zone London | zone "New York"`, if the cluster has such zones.
/// Returns `None` if that changes nothing.
pub(super) fn with_zone_keywords(clause: &str, zones: &Zones) -> Option<String> {
    let is_in_word = |char: char| char.is_alphanumeric() || "-_".contains(char);
    let mut changed = String::new();
    let mut rest = clause;
    while let Some(next) = rest.chars().next() {
        let name = rest.strip_prefix("zone ").unwrap_or(rest).trim_start_matches('"');
        let lens = zones.list.iter().filter_map(|zone| len_of_name(name, &zone.name));
        if !changed.ends_with(is_in_word)
            && let Some(len) = lens.filter(|&len| !name[len..].starts_with(is_in_word)).max()
        {
            let quote = if name[..len].chars().all(is_in_word) { "" } else { "\"" };
            changed.extend(["zone ", quote, &name[..len], quote]);
            rest = name[len..].trim_start_matches('"');
        } else {
            changed.push(next);
            rest = &rest[next.len_utf8()..];
        }
    }
    (changed != clause).then_some(changed)
}
