//! Reads a list of links to solutions, as a teacher pastes it: from a sheet, a chat or a mail.

/// A link in the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Submission {
    /// The number of its line, from 1.
    pub(crate) line: u64,
    /// The text beside the link, or on the line above it.
    pub(crate) name: String,
    /// The name of the puzzle and the code of the solution, which may be empty; none: the line has no such link.
    pub(crate) link: Option<(String, String)>,
}

const PUZZLE_PREFIX: &str = "#puzzle=";

/// One row for each link, and one for each other line that is not the name of the links below it.
pub(crate) fn read_links(list: &str) -> Vec<Submission> {
    let mut rows: Vec<Submission> = Vec::new();
    for (line, text) in (1..).zip(list.lines()) {
        let (name, links) = read_line(text);
        let name = match rows.last() {
            Some(above) if name.is_empty() && !links.is_empty() => {
                let name = above.name.clone();
                rows.pop_if(|above| above.link.is_none());
                name
            }
            _ => name,
        };
        if links.is_empty() && !name.is_empty() {
            rows.push(Submission { line, name, link: None });
        } else {
            rows.extend(links.into_iter().map(|link| Submission {
                line,
                name: name.clone(),
                link: Some(link),
            }));
        }
    }
    rows
}

/// The text beside the links of a line, and the links.
fn read_line(line: &str) -> (String, Vec<(String, String)>) {
    let line = restored(line);
    let is_of_code = |letter: char| letter.is_ascii_alphanumeric() || "._-".contains(letter);
    let is_of_address = |letter: char| is_of_code(letter) || ":/?=&%~+".contains(letter);
    let take = |text: &str| -> String { text.chars().take_while(|&letter| is_of_code(letter)).collect() };
    let (mut beside, mut links, mut rest) = (String::new(), Vec::new(), &*line);
    while let Some((before, link)) = rest.split_once(PUZZLE_PREFIX) {
        let address = before.trim_end_matches(is_of_address).len();
        let scheme = ["http", "file:"]
            .iter()
            .find_map(|scheme| before[address..].find(scheme));
        beside.extend([&before[..address + scheme.unwrap_or(0)], " "]);
        let puzzle = take(link);
        let code = link[puzzle.len()..].strip_prefix('&').map(take).unwrap_or_default();
        rest = link.trim_start_matches(is_of_address);
        links.push([puzzle, code].map(|part| part.trim_end_matches('.').to_owned()).into());
    }
    beside += rest;
    let words = beside.split(|letter: char| letter.is_whitespace() || ",;:|<>\"，；：、。".contains(letter));
    (
        words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" "),
        links,
    )
}

/// Undoes what mail programs and chats do to a link, like `restored` in `web/element/address.js`.
fn restored(line: &str) -> String {
    let changes = [
        ("%25", "%"),
        ("%23", "#"),
        ("%26", "&"),
        ("%3d", "="),
        ("&amp;amp;", "&"),
        ("&amp;", "&"),
        (PUZZLE_PREFIX, PUZZLE_PREFIX),
    ];
    changes.iter().fold(line.to_owned(), |mut line, (from, to)| {
        // From the end, so that the other positions stay valid.
        for (at, _) in line.to_ascii_lowercase().rmatch_indices(from) {
            line.replace_range(at..at + from.len(), to);
        }
        line
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_links_are_found_however_they_are_pasted() {
        let list = "Row 1\thttps://example.org/raft/?lang=zh#puzzle=a-tie&v1.Ab-_9\n\n\
            第二组：http://127.0.0.1:8080/#puzzle=not-yet&amp;v1.x。\n\
            \"Row 3\",\"#puzzle=s1.Zz&v1.y\",\"#puzzle=the-hub\"\n\
            Row 4 has none\nRow 5:\n  <https://example.org/#puzzle=a-tie&v1.z>\n  https://example.org/#puzzle=not-yet&v1.w.";
        let rows = read_links(list).into_iter().map(|row| {
            let link = row.link.map(|(puzzle, code)| format!(" / {puzzle} / {code}"));
            format!("{} {}{}", row.line, row.name, link.unwrap_or_default())
        });
        let expected = [
            "1 Row 1 / a-tie / v1.Ab-_9",
            "3 第二组 / not-yet / v1.x",
            "4 Row 3 / s1.Zz / v1.y",
            "4 Row 3 / the-hub / ",
            "5 Row 4 has none",
            "7 Row 5 / a-tie / v1.z",
            "8 Row 5 / not-yet / v1.w",
        ];
        assert_eq!(rows.collect::<Vec<_>>(), expected);
    }
}
