//! The typeface of the ring (the picture of the cluster) and the widths of its letters.
//!
//! Labels are laid out without a browser, so the ring uses typefaces that share Helvetica's widths instead of the
//! system's own, whose widths differ by a quarter between platforms.
//!
//! A text's width is the sum of its letters' widths, without kerning. A text that is too wide can lose its end
//! ([`Font::shortened`]) or its middle ([`Font::abridged`]), give way to a shorter wording ([`Font::fitting`]), get a
//! smaller font ([`Font::shrunk_for`]) or take more lines ([`Font::wrapped`]).

use unicode_segmentation::UnicodeSegmentation;

/// If none of the first four fonts is installed, the picture squeezes the fallback font to the same widths. Linux's
/// usual fonts come before the Chinese ones, which would draw an English apostrophe full-width. resvg also needs them
/// by name, because it takes `sans-serif` to mean Arial, and draws no text without a font.
pub const FONT_FAMILY: &str = "Helvetica, Arial, 'Liberation Sans', Arimo, 'Noto Sans', 'DejaVu Sans', \
    'PingFang SC', 'Microsoft YaHei', 'Noto Sans CJK SC', sans-serif";

/// The monospaced fonts. A Linux font comes first, because CairoSVG tries only the first and usually runs on Linux.
pub const CODE_FAMILY: &str = "'DejaVu Sans Mono', Menlo, 'Liberation Mono', 'Courier New', monospace";

/// The widths of the printable ASCII characters, in hundredths of an em.
const REGULAR: [u8; 95] = [
    28, 28, 35, 56, 56, 89, 67, 19, 33, 33, 39, 58, 28, 33, 28, 28, 56, 56, 56, 56, 56, 56, 56, 56, 56, 56, 28, 28, 58,
    58, 58, 56, 102, 67, 67, 72, 72, 67, 61, 78, 72, 28, 50, 67, 56, 83, 72, 78, 67, 78, 72, 67, 61, 72, 67, 94, 67,
    67, 61, 28, 28, 28, 47, 56, 33, 56, 56, 50, 56, 56, 28, 56, 56, 22, 22, 50, 22, 83, 56, 56, 56, 56, 33, 50, 28, 56,
    50, 72, 50, 50, 50, 33, 26, 33, 58,
];
const BOLD: [u8; 95] = [
    28, 33, 47, 56, 56, 89, 72, 24, 33, 33, 39, 58, 28, 33, 28, 28, 56, 56, 56, 56, 56, 56, 56, 56, 56, 56, 33, 33, 58,
    58, 58, 61, 98, 72, 72, 72, 72, 67, 61, 78, 72, 28, 56, 72, 61, 83, 72, 78, 67, 78, 72, 67, 61, 72, 67, 94, 67, 67,
    61, 33, 28, 33, 58, 56, 33, 56, 61, 56, 61, 56, 33, 61, 61, 28, 28, 56, 28, 89, 61, 61, 61, 61, 39, 56, 33, 61, 56,
    78, 56, 56, 50, 39, 28, 39, 58,
];
/// The regular widths of DejaVu Sans, which is the widest of the usual fallback fonts.
const FALLBACK: [u8; 95] = [
    32, 40, 46, 84, 64, 95, 78, 27, 39, 39, 50, 84, 32, 36, 32, 34, 64, 64, 64, 64, 64, 64, 64, 64, 64, 64, 34, 34, 84,
    84, 84, 53, 100, 68, 69, 70, 77, 63, 58, 77, 75, 29, 29, 66, 56, 86, 75, 79, 60, 79, 69, 63, 61, 73, 68, 99, 69,
    61, 69, 39, 34, 39, 84, 50, 50, 61, 63, 55, 63, 62, 35, 63, 63, 28, 28, 58, 28, 97, 63, 61, 63, 63, 41, 52, 39, 63,
    59, 82, 59, 59, 52, 64, 34, 64, 84,
];
const FALLBACK_BOLD_RATIO: f64 = 1.12;
/// The width reserved for a letter whose real width is not known, in hundredths of an em.
const UNKNOWN: u8 = 115;
/// The width of every ASCII character in a monospaced font, in hundredths of an em.
const MONOSPACED: u8 = 60;
const NO_BREAK_SPACE: char = '\u{a0}';

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Font {
    size_tenths: u16,
    pub is_bold: bool,
    pub is_italic: bool,
    pub is_code: bool,
}

impl Font {
    pub const fn regular(size: f64) -> Font {
        Font {
            size_tenths: (size * 10.0) as u16,
            is_bold: false,
            is_italic: false,
            is_code: false,
        }
    }

    pub const fn bold(size: f64) -> Font {
        Font {
            is_bold: true,
            ..Font::regular(size)
        }
    }

    pub const fn italic(size: f64) -> Font {
        Font {
            is_italic: true,
            ..Font::regular(size)
        }
    }

    pub fn size(self) -> f64 {
        f64::from(self.size_tenths) / 10.0
    }

    pub fn scaled(self, factor: f64) -> Font {
        Font {
            size_tenths: (f64::from(self.size_tenths) * factor) as u16,
            ..self
        }
    }

    pub fn with_weight(self, is_bold: bool) -> Font {
        Font { is_bold, ..self }
    }

    /// The monospaced font that looks as large as this one.
    pub fn for_code(self) -> Font {
        Font {
            is_code: true,
            ..Font::regular(self.size() * 0.9)
        }
    }

    pub fn width(self, text: &str) -> f64 {
        let hundredths = text
            .chars()
            .map(|letter| f64::from(self.letter_width(letter).unwrap_or(UNKNOWN)));
        hundredths.sum::<f64>() * self.size() / 100.0
    }

    /// The width that a text needs whichever font draws it, if nothing squeezes it.
    pub fn width_in_any_font(self, text: &str) -> f64 {
        let hundredths = text.chars().map(|letter| {
            let own = self.letter_width(letter).unwrap_or(UNKNOWN);
            f64::from(own).max(self.fallback_width(letter))
        });
        hundredths.sum::<f64>() * self.size() / 100.0
    }

    /// Whether [`Font::width`] is exact for a text rather than an upper bound.
    pub fn knows(self, text: &str) -> bool {
        text.chars().all(|letter| self.letter_width(letter).is_some())
    }

    /// Truncates a text to a width, with an ellipsis.
    pub fn shortened(self, text: &str, width_max: f64) -> String {
        if self.width(text) <= width_max {
            return text.to_owned();
        }
        let mut width = self.width("…");
        let mut short = String::new();
        for letter in text.graphemes(true) {
            width += self.width(letter);
            let fits = width <= width_max;
            if !fits {
                break;
            }
            short.push_str(letter);
        }
        short + "…"
    }

    /// Breaks a text into lines; see [`break_lines`].
    pub fn wrapped(self, text: &str, width_max: f64) -> Vec<String> {
        let lines = break_lines(text.chars().map(|letter| (letter, self)), width_max, Font::width);
        lines
            .iter()
            .map(|line| line.iter().map(|(letter, _)| letter).collect())
            .collect()
    }

    /// Shortens a text in the middle, because values and the names of zones often differ only at the end.
    pub fn abridged(self, text: &str, width_max: f64) -> String {
        if self.width(text) <= width_max {
            return text.to_owned();
        }
        let (start, end) = text.split_at(self.suffix_offset(text, width_max / 3.0));
        self.shortened(&format!("{start}…"), width_max - self.width(end)) + end
    }

    /// The byte offset of the end that an abridged text keeps: two letters, one or none, whichever fits the width.
    fn suffix_offset(self, text: &str, width_max: f64) -> usize {
        for letter_count in [2, 1] {
            if let Some((offset, _)) = text.grapheme_indices(true).nth_back(letter_count - 1)
                && self.width(&text[offset..]) <= width_max
            {
                return offset;
            }
        }
        text.len()
    }

    /// The first wording that fits, or else the last one, truncated.
    pub fn fitting(self, wordings: impl IntoIterator<Item = String>, width_max: f64) -> String {
        let mut last = String::new();
        for wording in wordings {
            if self.width(&wording) <= width_max {
                return wording;
            }
            last = wording;
        }
        self.shortened(&last, width_max)
    }

    /// This font, shrunk as far as `size_min` if the text would not fit otherwise.
    pub fn shrunk_for(self, text: &str, width_max: f64, size_min: f64) -> Font {
        // Width is proportional to size. Round down to tenths so that the text fits. An empty text counts as 1 wide,
        // to avoid dividing by zero.
        let tenths = (10.0 * self.size() * width_max / self.width(text).max(1.0)).floor();
        let size = (tenths / 10.0).max(size_min);
        Font::regular(size.min(self.size())).with_weight(self.is_bold)
    }

    /// A letter's width in the widest fallback font, in hundredths of an em; 0 if it is not known.
    fn fallback_width(self, letter: char) -> f64 {
        if self.is_code || !matches!(letter, ' '..='~') {
            return 0.0;
        }
        let regular = f64::from(FALLBACK[letter as usize - ' ' as usize]);
        if self.is_bold {
            regular * FALLBACK_BOLD_RATIO
        } else {
            regular
        }
    }

    /// A letter's width in hundredths of an em, if it is known.
    fn letter_width(self, letter: char) -> Option<u8> {
        let widths = if self.is_bold { &BOLD } else { &REGULAR };
        match letter {
            ' '..='~' if self.is_code => Some(MONOSPACED),
            ' '..='~' => Some(widths[letter as usize - ' ' as usize]),
            NO_BREAK_SPACE | '·' | '’' => Some(28),
            '“' | '”' => Some(50),
            '–' | '−' | '§' | '×' => Some(57),
            // The ranges are CJK characters and full-width forms.
            '…' | '→' | '←' | '\u{3000}'..='\u{9fff}' | '\u{ff01}'..='\u{ff5e}' => Some(100),
            _ => None,
        }
    }
}

/// Breaks a text at spaces and between Chinese characters, but not before a closing or after an opening punctuation
/// mark. A word that is longer than a line is split.
///
/// Each letter has its own font, so a line can mix styles. `measure` gives a text's width, as [`Font::width`] does.
pub fn break_lines(
    letters: impl Iterator<Item = (char, Font)>,
    width_max: f64,
    measure: fn(Font, &str) -> f64,
) -> Vec<Vec<(char, Font)>> {
    let letters: Vec<(char, Font)> = letters.collect();
    let text: String = letters.iter().map(|(letter, _)| letter).collect();
    let width = |&(letter, font): &(char, Font)| measure(font, letter.encode_utf8(&mut [0; 4]));
    let mut lines = Vec::new();
    let mut line: Vec<(char, Font)> = Vec::new();
    // Where the line's characters begin. One character, such as a joined emoji, can consist of several letters.
    let mut starts: Vec<usize> = Vec::new();
    let mut rest = &letters[..];
    for character in text.graphemes(true) {
        let (character, after) = rest.split_at(character.chars().count());
        rest = after;
        let (letter, font) = character[0];
        if letter.is_whitespace() && letter != NO_BREAK_SPACE {
            // A run of whitespace becomes one space, and none at the start of a line.
            if line.last().is_some_and(|&(last, _)| last != ' ') {
                starts.push(line.len());
                line.push((' ', font));
            }
            continue;
        }
        let start = line.len();
        starts.push(start);
        line.extend(character);
        if start > 0 && line.iter().map(width).sum::<f64>() > width_max {
            // The line has overflowed. Whatever follows its last possible break begins the next line.
            let last_break = starts[1..].iter().rfind(|&&at| can_break(line[at - 1].0, line[at].0));
            // Without a break, only the character that overflowed moves down.
            let end = last_break.copied().unwrap_or(start);
            lines.push(line.drain(..end).collect());
            starts = starts.iter().filter_map(|at| at.checked_sub(end)).collect();
        }
    }
    if !line.is_empty() {
        lines.push(line);
    }

    // A line that was broken at a space still ends with it.
    for line in &mut lines {
        line.pop_if(|(letter, _)| *letter == ' ');
    }
    lines
}

/// Whether a line can end between two letters.
fn can_break(before: char, after: char) -> bool {
    const FIRST_CJK: char = '\u{2e80}';
    const NEVER_FIRST: &str = "，。、；：？！）》”… ";
    const NEVER_LAST: &str = "（《“";
    let is_beside_cjk = before >= FIRST_CJK || after >= FIRST_CJK;
    before == ' ' || (is_beside_cjk && !NEVER_FIRST.contains(after) && !NEVER_LAST.contains(before))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chinese_fonts_draw_only_what_the_latin_fonts_lack() {
        let families: Vec<&str> = FONT_FAMILY.split(", ").map(|name| name.trim_matches('\'')).collect();
        let position = |name| families.iter().position(|&family| family == name).expect(name);
        for latin in ["Arial", "Noto Sans", "DejaVu Sans"] {
            for chinese in ["PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC"] {
                assert!(position(latin) < position(chinese), "{chinese} would draw “S1’s”");
            }
        }
    }

    #[test]
    fn lines_break_between_words_and_keep_their_punctuation() {
        let font = Font::regular(10.0);
        assert_eq!(
            font.wrapped("S1 wins the\nelection.", 55.0),
            ["S1 wins the", "election."]
        );
        assert_eq!(
            font.wrapped("节点超时，开始选举。", 40.0),
            ["节点超", "时，开始", "选举。"]
        );
        assert_eq!(font.wrapped("0123456789", 25.0), ["0123", "4567", "89"]);
        assert!(font.wrapped(" ", 25.0).is_empty());
    }

    #[test]
    fn nothing_breaks_inside_a_character() {
        let font = Font::regular(10.0);
        let family = "👨\u{200d}👩\u{200d}👧";
        assert_eq!(font.wrapped(&format!("x={family}🎉"), 25.0), ["x=", family, "🎉"]);
        assert_eq!(font.shortened(&format!("x={family}🎉"), 45.0), "x=…");
    }

    #[test]
    fn a_shortened_text_fits() {
        let font = Font::bold(12.0);
        for text in ["name=Wolfgang Amadeus", "键=一个很长很长的值", "ключ=значение"] {
            let short = font.shortened(text, 60.0);
            assert!(font.width(&short) <= 60.0 && short.ends_with('…'), "{short}");
        }
        assert_eq!(font.shortened("x=1", 60.0), "x=1");
    }
}
