//! Compares the indentation of lines that may mix tabs and spaces.

/// The widths that a tab may have had for the author. The usual one comes first.
const TAB_WIDTHS: [usize; 3] = [4, 1, 8];

/// A line's indentation in columns, for each of the [`TAB_WIDTHS`].
#[derive(Clone, Copy)]
pub(crate) struct Indentation([usize; 3]);

impl Indentation {
    pub(crate) fn of(line: &str) -> Indentation {
        Indentation(TAB_WIDTHS.map(|tab_width| indentation_columns(line, tab_width)))
    }

    /// Whether this indentation is deeper with the usual tab width.
    pub(crate) fn looks_deeper_than(self, other: Indentation) -> bool {
        self.0[0] > other.0[0]
    }

    /// Whether this indentation is deeper with every tab width.
    pub(crate) fn is_deeper_than(self, other: Indentation) -> bool {
        self.0.into_iter().zip(other.0).all(|(own, other)| own > other)
    }
}

fn indentation_columns(line: &str, tab_width: usize) -> usize {
    let mut column = 0;
    for space in line.chars().take_while(|char| char.is_whitespace()) {
        column += match space {
            // Advance to the next tab stop.
            '\t' => tab_width - column % tab_width,
            // A full-width space takes two columns, except with a tab width of 1, which simply counts characters.
            '\u{3000}' => tab_width.min(2),
            _ => 1,
        };
    }
    column
}
