//! The servers, clients and log entries that an author has asked the picture to emphasize.

use std::rc::Rc;

use playground_text::{Text, problems};

/// Something in the picture that can be highlighted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    Server(u64),
    Client(u64),
    /// An index in every log.
    Index(u64),
    /// An index in one server's log.
    Entry {
        server: u64,
        index: u64,
    },
}

/// The highlighted things. A target that does not exist at the moment is not drawn, so an author can point at an entry
/// before it arrives.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Highlight(Rc<[Target]>);

impl Highlight {
    /// Parses a list such as `S1, index 2, S3 index 4`. An empty text and `none` highlight nothing.
    pub fn parse(text: &str) -> Result<Highlight, Text> {
        let items = text.split([',', '，', '、']).map(str::trim);
        let items = items.filter(|item| !item.is_empty() && !item.eq_ignore_ascii_case("none"));
        items
            .map(|item| Target::parse(item).ok_or_else(|| problems::bad_highlight(item, "S1, index 2, S3 index 4")))
            .collect()
    }

    /// The lowest index that is highlighted in any log.
    pub fn first_index(&self) -> Option<u64> {
        let index = |target| match target {
            Target::Index(index) | Target::Entry { index, .. } => Some(index),
            Target::Server(_) | Target::Client(_) => None,
        };
        self.targets().filter_map(index).min()
    }

    pub fn targets(&self) -> impl Iterator<Item = Target> {
        self.0.iter().copied()
    }

    pub fn has(&self, target: Target) -> bool {
        self.0.contains(&target)
    }

    /// Whether this index is highlighted, either in this server's log or in every log.
    pub fn covers(&self, server: u64, index: u64) -> bool {
        self.has(Target::Index(index)) || self.has(Target::Entry { server, index })
    }
}

impl FromIterator<Target> for Highlight {
    fn from_iter<I: IntoIterator<Item = Target>>(targets: I) -> Highlight {
        Highlight(targets.into_iter().collect())
    }
}

impl Target {
    /// Parses one item in any letter case: `S1`, `C2`, `index 3` or `S1 index 3`. Numbers start at 1.
    fn parse(item: &str) -> Option<Target> {
        // Scenarios call an index an entry, as in `look at entry 2`.
        let item = item.to_lowercase().replace("entry", "index");
        let number = |text: &str| text.trim().parse().ok().filter(|&number: &u64| number > 0);
        let server = |text: &str| number(text.strip_prefix('s')?);
        Some(match item.split_once("index") {
            Some(("", index)) => Target::Index(number(index)?),
            Some((name, index)) => Target::Entry {
                server: server(name)?,
                index: number(index)?,
            },
            None => match item.strip_prefix('c') {
                Some(client) => Target::Client(number(client)?),
                None => Target::Server(server(&item)?),
            },
        })
    }
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;

    use super::*;

    #[test]
    fn a_list_names_servers_clients_indexes_and_entries() {
        let highlight = Highlight::parse(" S1,index 2，s3 Entry 4, C2,").unwrap();
        let entry = Target::Entry { server: 3, index: 4 };
        let expected = [Target::Server(1), Target::Index(2), entry, Target::Client(2)];
        assert!(highlight.targets().eq(expected));

        // "index 2" applies to every server, but "s3 Entry 4" only to S3.
        assert!(highlight.covers(5, 2));
        assert!(highlight.covers(3, 4));
        assert!(!highlight.covers(1, 4));

        assert_eq!(Highlight::parse("none"), Ok(Highlight::default()));
    }

    #[test]
    fn an_error_quotes_the_item_that_is_wrong() {
        for item in ["S0", "2", "index", "index -1", "C1 index 2", "S1 S2", "领导者"] {
            let problem = Highlight::parse(&format!("S1, {item}")).unwrap_err().text(Lang::En);
            assert!(problem.starts_with(&format!("“{item}”")), "{problem}");
        }
    }
}
