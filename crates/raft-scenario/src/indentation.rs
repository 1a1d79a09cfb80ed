//! Compares the indentation of lines that may mix tabs and spaces.

/// The widths that a tab may have had for the author. The usual one comes first.
const TAB_WIDTHS: [usize; 3] = [4, 1, 8];

/// A line's indentation in columns, for each of the [`TAB_WIDTHS`].
#[derive(Clone, Copy)]
pub(crate) struct Indentation([usize; 3]);

impl Indentation {
    pub(crate) fn of(line: &str) -> Indentation {
        Indentation(TAB_WIDTHS.map(|tab| {
            let spaces = line.chars().take_while(|char| char.is_whitespace());
            spaces.fold(0, |column, space| match space {
                '\t' => column + tab - column % tab,
                // A full-width space.
                '\u{3000}' => column + tab.min(2),
                _ => column + 1,
            })
        }))
    }

    pub(crate) fn looks_deeper_than(self, other: Indentation) -> bool {
        self.0[0] > other.0[0]
    }

    /// Whether it is deeper in every editor.
    pub(crate) fn is_deeper_than(self, other: Indentation) -> bool {
        self.0.into_iter().zip(other.0).all(|(own, other)| own > other)
    }
}
