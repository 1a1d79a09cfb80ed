//! The parts of the page that an author can choose.

use playground_text::{Text, problems};
use serde::{Deserialize, Serialize};

use crate::sequence_options::PictureKind;

/// The visible parts of a playground, as a bit set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PartSet(pub u16);

impl PartSet {
    pub const RING: PartSet = PartSet(1);
    pub const LOGS: PartSet = PartSet(2);
    pub const GUIDE: PartSet = PartSet(4);
    pub const GUARANTEES: PartSet = PartSet(8);
    pub const TIME: PartSet = PartSet(16);
    pub const CONTROLS: PartSet = PartSet(32);
    pub const RULES: PartSet = PartSet(64);
    pub const HEADLINE: PartSet = PartSet(128);
    pub const SEQUENCE: PartSet = PartSet(256);
    /// The whole page, with its menus. This is every bit but `SEQUENCE`, because the page has that diagram in a tab.
    pub const ALL: PartSet = PartSet(255);
    /// The default for an embed.
    pub const ARTICLE: PartSet = PartSet(PartSet::RING.0 | PartSet::HEADLINE.0 | PartSet::CONTROLS.0);
    const NAMES: [(&str, PartSet); 10] = [
        ("ring", PartSet::RING),
        ("logs", PartSet::LOGS),
        ("sequence", PartSet::SEQUENCE),
        ("headline", PartSet::HEADLINE),
        ("guide", PartSet::GUIDE),
        ("rules", PartSet::RULES),
        ("guarantees", PartSet::GUARANTEES),
        ("time", PartSet::TIME),
        ("controls", PartSet::CONTROLS),
        ("all", PartSet::ALL),
    ];

    pub fn has(self, part: PartSet) -> bool {
        self.0 & part.0 == part.0
    }

    /// The picture with which a figure of these parts starts.
    pub fn main_picture(self) -> PictureKind {
        match (
            self.has(PartSet::RING),
            self.has(PartSet::SEQUENCE),
            self.has(PartSet::LOGS),
        ) {
            (false, true, _) => PictureKind::Sequence,
            (false, false, true) => PictureKind::Logs,
            _ => PictureKind::Ring,
        }
    }

    /// The names of the parts that an example has only if its `show:` line asks for them, other than its pictures.
    pub fn names_besides_pictures(self) -> String {
        let optional = [PartSet::GUIDE, PartSet::RULES, PartSet::GUARANTEES, PartSet::TIME];
        let names = PartSet::NAMES
            .into_iter()
            .filter(|(_, part)| optional.contains(part) && self.has(*part));
        names.map(|(name, _)| name).collect::<Vec<_>>().join(" ")
    }

    /// Whether there is a place for an example's captions.
    pub fn has_captions(self) -> bool {
        self.has(PartSet::HEADLINE) || self.has(PartSet::GUIDE)
    }

    /// Adds the captions, and the buttons that lead through them.
    #[must_use]
    pub fn with_captions(self) -> PartSet {
        let captions = if self.has_captions() { 0 } else { PartSet::HEADLINE.0 };
        PartSet(self.0 | captions | PartSet::CONTROLS.0)
    }

    /// Parses a list of part names separated by spaces or commas.
    pub fn parse(text: &str) -> Result<PartSet, Text> {
        let mut shown = PartSet(0);
        for word in text.split([' ', ',']).filter(|word| !word.is_empty()) {
            let known = PartSet::NAMES.into_iter().find(|(name, _)| *name == word);
            let (_, part) = known.ok_or_else(|| problems::bad_part(word))?;
            shown.0 |= part.0;
        }
        if text.split([' ', ',']).any(|word| word == "all") {
            return Ok(PartSet::ALL);
        }
        // The guide replaces the headline anyway, and the first eight parts together would be mistaken for `all`.
        if shown.has(PartSet::GUIDE) {
            shown.0 &= !PartSet::HEADLINE.0;
        }
        Ok(match shown {
            PartSet(0) => PartSet::ARTICLE,
            // A sequence diagram alone would stay empty, because the reader could not move time forward.
            PartSet::SEQUENCE => shown.with_captions(),
            shown => shown,
        })
    }
}
