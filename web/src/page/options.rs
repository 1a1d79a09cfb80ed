//! Parses the element's attributes.
//!
//! An invalid attribute is replaced by its default and reported to the user. It never stops the playground.

use std::rc::Rc;

use js_sys::Reflect;
use playground_text::{Lang, Text, problems};
use raft_playground::model::Highlight;
use raft_playground::session::{Config, OPTIONS, SLOWDOWN_MILLI_MAX, SLOWDOWN_MILLI_MIN, read_options};
use raft_playground::view::Layers;
use wasm_bindgen::JsValue;

pub(crate) use raft_playground::session::{parse_nodes, parse_seed, parse_writes};

/// The element's attributes as a plain object. A missing property is a missing attribute.
pub(crate) struct Attributes<'a>(pub(crate) &'a JsValue);

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Options {
    /// The code of a recording. It overrides `seed` and `config`.
    pub(crate) state: Option<Rc<str>>,
    pub(crate) seed: u64,
    pub(crate) slowdown_milli: Option<u64>,
    pub(crate) config: Config,
    pub(crate) theme: Theme,
    pub(crate) lang: Lang,
    pub(crate) autoplay: bool,
    pub(crate) show: PartSet,
    pub(crate) layers: Layers,
    pub(crate) highlight: Highlight,
    /// Whether the playground is read-only.
    pub(crate) readonly: bool,
    /// Whether the playground is the whole page, not embedded in another one.
    pub(crate) full_page: bool,
    /// Whether this is the full page and its address has no parameters.
    pub(crate) is_plain_address: bool,
    /// The step at which the user left the tour, or 1 if they have not started it.
    pub(crate) tour_step: usize,
    /// The version and the commit of the build.
    pub(crate) version: Rc<str>,
    /// An error message for each invalid attribute.
    pub(crate) problems: Rc<[Text]>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Theme {
    /// Follows the browser's setting.
    Auto,
    Light,
    Dark,
}

/// The visible parts of a playground, as a bit set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PartSet(pub(crate) u8);

impl PartSet {
    pub(crate) const RING: PartSet = PartSet(1);
    pub(crate) const LOGS: PartSet = PartSet(2);
    pub(crate) const GUIDE: PartSet = PartSet(4);
    pub(crate) const GUARANTEES: PartSet = PartSet(8);
    pub(crate) const TIME: PartSet = PartSet(16);
    pub(crate) const CONTROLS: PartSet = PartSet(32);
    pub(crate) const RULES: PartSet = PartSet(64);
    pub(crate) const HEADLINE: PartSet = PartSet(128);
    /// The whole page, with its menus.
    pub(crate) const ALL: PartSet = PartSet(255);
    /// The default for an embed.
    pub(crate) const ARTICLE: PartSet = PartSet(PartSet::RING.0 | PartSet::HEADLINE.0 | PartSet::CONTROLS.0);
    const NAMES: [(&str, PartSet); 9] = [
        ("ring", PartSet::RING),
        ("logs", PartSet::LOGS),
        ("headline", PartSet::HEADLINE),
        ("guide", PartSet::GUIDE),
        ("rules", PartSet::RULES),
        ("guarantees", PartSet::GUARANTEES),
        ("time", PartSet::TIME),
        ("controls", PartSet::CONTROLS),
        ("all", PartSet::ALL),
    ];

    pub(crate) fn has(self, part: PartSet) -> bool {
        self.0 & part.0 == part.0
    }

    /// Parses a list of part names separated by spaces or commas.
    pub(crate) fn parse(text: &str) -> Result<PartSet, Text> {
        let mut shown = PartSet(0);
        for word in text.split([' ', ',']).filter(|word| !word.is_empty()) {
            let known = PartSet::NAMES.into_iter().find(|(name, _)| *name == word);
            shown.0 |= known.ok_or_else(|| problems::bad_part(word))?.1.0;
        }
        // The guide replaces the headline anyway, and all eight parts together would be mistaken for `all`.
        if shown.has(PartSet::GUIDE) && !text.split([' ', ',']).any(|word| word == "all") {
            shown.0 &= !PartSet::HEADLINE.0;
        }
        Ok(if shown.0 == 0 { PartSet::ARTICLE } else { shown })
    }
}

impl Attributes<'_> {
    fn get(&self, name: &str) -> JsValue {
        Reflect::get(self.0, &name.into()).unwrap_or(JsValue::UNDEFINED)
    }

    fn text(&self, name: &str) -> Option<String> {
        self.get(name).as_string()
    }

    /// The language in the `lang` attribute, or else the first of the user's preferred languages that the playground
    /// supports.
    pub(crate) fn language(&self) -> Lang {
        let preferred = js_sys::Array::from(&self.get("languages"));
        let mut tags = std::iter::once(self.get("lang")).chain(preferred.iter());
        tags.find_map(|tag| Lang::from_tag(&tag.as_string()?))
            .unwrap_or_default()
    }

    pub(crate) fn parse(self) -> Options {
        let mut problems = Vec::new();
        let seed = self
            .text("seed")
            .map_or_else(|| Ok(random_seed()), |seed| parse_seed(&seed));
        let seed = seed.unwrap_or_else(|problem| {
            let seed = random_seed();
            problems.extend([problem, problems::other_seed(seed)]);
            seed
        });
        let speed = self.text("speed").map(|speed| parse_speed(&speed));
        let slowdown_milli = speed.and_then(|speed| speed.map_err(|problem| problems.push(problem)).ok());
        let cluster: Vec<_> = OPTIONS
            .iter()
            .filter_map(|&name| Some((name, self.text(name)?)))
            .collect();
        let (config, unread) = read_options(cluster.iter().map(|(name, value)| (*name, &**value)));
        problems.extend(unread);
        let theme = parse_theme(&self.text("theme").unwrap_or_default());
        let theme = theme.map_err(|problem| problems.push(problem)).unwrap_or(Theme::Auto);
        let full_page = self.get("fullPage").is_truthy();
        let show = match full_page {
            true => Ok(PartSet::ALL),
            false => PartSet::parse(&self.text("show").unwrap_or_default()),
        };
        let show = show
            .map_err(|problem| problems.push(problem))
            .unwrap_or(PartSet::ARTICLE);
        let layers = Layers::parse(&self.text("layers").unwrap_or_default());
        let layers = layers
            .map_err(|problem| problems.push(problem))
            .unwrap_or(Layers::DEFAULT);
        let highlight = Highlight::parse(&self.text("highlight").unwrap_or_default());
        let highlight = highlight.map_err(|problem| problems.push(problem)).unwrap_or_default();
        Options {
            state: self.text("state").map(|code| code.trim().into()),
            seed,
            slowdown_milli,
            config,
            theme,
            lang: self.language(),
            autoplay: self.get("autoplay").is_truthy(),
            show,
            layers,
            highlight,
            readonly: self.get("readonly").is_truthy(),
            full_page,
            is_plain_address: self.get("plainAddress").is_truthy(),
            version: self.text("version").unwrap_or_default().into(),
            tour_step: self.text("tour").and_then(|step| step.parse().ok()).unwrap_or(1),
            problems: problems.into(),
        }
    }
}

pub(crate) fn random_seed() -> u64 {
    // If the browser provides no randomness, a fixed seed still gives a working cluster.
    getrandom::u64().unwrap_or(1)
}

/// Parses a slowdown (real seconds per simulated second) and returns it in thousandths.
pub(crate) fn parse_speed(text: &str) -> Result<u64, Text> {
    let milli =
        parse_thousandths(text.trim()).filter(|milli| (SLOWDOWN_MILLI_MIN..=SLOWDOWN_MILLI_MAX).contains(milli));
    milli.ok_or_else(|| problems::bad_speed(text))
}

/// Parses a time such as `520 ms` or `1.5 s` and returns it in microseconds. A number without a unit is already in
/// microseconds.
pub(crate) fn parse_time(text: &str) -> Result<u64, Text> {
    let mut units = [("ms", 1_000), ("us", 1), ("s", 1_000_000), ("", 1)].into_iter();
    let found = units.find_map(|(unit, us)| Some((text.trim().strip_suffix(unit)?, us)));
    let us = found.and_then(|(number, us)| parse_thousandths(number.trim())?.checked_mul(us));
    us.map(|milli| milli / 1_000).ok_or_else(|| problems::bad_at(text))
}

/// Parses a decimal number such as `2.5` and returns it in thousandths. Further digits are ignored.
fn parse_thousandths(text: &str) -> Option<u64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
    let all_digits = |digits: &str| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    if !all_digits(whole) || !all_digits(fraction) {
        return None;
    }
    let fraction = format!("{fraction:0<3}");
    let whole_milli = whole.parse::<u64>().ok()?.checked_mul(1_000)?;
    whole_milli.checked_add(fraction[..3].parse().ok()?)
}

pub(crate) fn parse_theme(text: &str) -> Result<Theme, Text> {
    match text.trim() {
        "" | "auto" => Ok(Theme::Auto),
        "light" => Ok(Theme::Light),
        "dark" => Ok(Theme::Dark),
        _ => Err(problems::bad_theme(text)),
    }
}

impl Theme {
    /// The value of `data-theme`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Theme::Auto => "auto",
            Theme::Light => "light",
            Theme::Dark => "dark",
        }
    }
}
