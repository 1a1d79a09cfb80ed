//! The servers, clients and log entries that an author has asked the picture to emphasize.

use std::rc::Rc;

use playground_text::{Names, Text, problems};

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
    /// Parses a list such as `S1, index 2, db-3 index 4`. An empty text and `none` highlight nothing.
    pub fn parse(text: &str, names: Names) -> Result<Highlight, Text> {
        let sample = || format!("{}, index 2, {} index 4", names.of(1), names.of(3));
        let items = text.split([',', '，', '、']).map(str::trim);
        let items = items.filter(|item| !item.is_empty() && !item.eq_ignore_ascii_case("none"));
        items
            .map(|item| Target::parse(item, names).ok_or_else(|| problems::bad_highlight(item, &sample())))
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
    /// Parses one item in any letter case: `S1`, `C2`, `index 3` or `S1 index 3`. A name can replace `S1` or `C2`.
    fn parse(item: &str, names: Names) -> Option<Target> {
        let item = item.to_lowercase();
        let server = |text: &str| {
            let named = names.given().iter().position(|name| name.to_lowercase() == text.trim());
            named.map(|nth| nth as u64 + 1).or_else(|| number_after("s", text))
        };
        let client = || {
            let (client, _) = names.clients().find(|(_, name)| name.to_lowercase() == item)?;
            Some(Target::Client(client))
        };
        let entry = || {
            let (owner, index) = split_index(&item)?;
            if owner.is_empty() {
                return Some(Target::Index(index));
            }
            server(owner).map(|server| Target::Entry { server, index })
        };
        entry()
            .or_else(|| number_after("c", &item).map(Target::Client))
            .or_else(|| server(&item).map(Target::Server))
            .or_else(client)
    }
}

/// Splits `db-1 index 3` into what comes before the index, and the index. A name can contain the keyword too.
fn split_index(item: &str) -> Option<(&str, u64)> {
    // Scenarios call an index an entry, as in `look at entry 2`.
    ["index", "entry"].into_iter().find_map(|keyword| {
        let (owner, index) = item.split_at(item.rfind(keyword)?);
        Some((owner, number_after(keyword, index)?))
    })
}

/// The number in a text such as `s2` or `index 2`. Numbers start at 1.
fn number_after(prefix: &str, text: &str) -> Option<u64> {
    let number = text.strip_prefix(prefix)?.trim().parse().ok()?;
    (number > 0).then_some(number)
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;

    use super::*;

    #[test]
    fn a_client_can_be_named_by_its_label() {
        let names = Names::default().with_clients(&["", "Billing"]);
        assert!(Highlight::parse("billing", names).unwrap().has(Target::Client(2)));
    }

    #[test]
    fn a_list_names_servers_clients_indexes_and_entries() {
        let highlight = Highlight::parse(" S1,index 2，s3 Entry 4, C2,", Names::default()).unwrap();
        let entry = Target::Entry { server: 3, index: 4 };
        let expected = [Target::Server(1), Target::Index(2), entry, Target::Client(2)];
        assert!(highlight.targets().eq(expected));

        // "index 2" applies to every server, but "s3 Entry 4" only to S3.
        assert!(highlight.covers(5, 2));
        assert!(highlight.covers(3, 4));
        assert!(!highlight.covers(1, 4));

        assert_eq!(Highlight::parse("none", Names::default()), Ok(Highlight::default()));
    }

    #[test]
    fn a_server_goes_by_its_name_or_its_number() {
        let given = [
            "db-1",
            "rabbit@host-1",
            "10.0.0.1",
            "北京",
            "Cache",
            "index-1",
            "sentry",
            "east 2",
        ];
        let names = Names::new(&given);
        for (server, name) in (1..).zip(given) {
            let text = format!("{name}, {} index 4, {name} entry 5, S{server}", name.to_uppercase());
            let entry = |index| Target::Entry { server, index };
            let expected = [Target::Server(server), entry(4), entry(5), Target::Server(server)];
            assert_eq!(Highlight::parse(&text, names), Ok(expected.into_iter().collect()));
        }

        let problem = Highlight::parse("db-2", names).unwrap_err().text(Lang::En);
        assert!(problem.ends_with("db-1, index 2, 10.0.0.1 index 4"), "{problem}");
    }

    #[test]
    fn an_error_quotes_the_item_that_is_wrong() {
        for item in ["S0", "2", "index", "index -1", "C1 index 2", "S1 S2", "领导者"] {
            let parsed = Highlight::parse(&format!("S1, {item}"), Names::default());
            let problem = parsed.unwrap_err().text(Lang::En);
            assert!(problem.starts_with(&format!("“{item}”")), "{problem}");
        }
    }
}
