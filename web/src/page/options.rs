//! Parses the element's attributes.
//!
//! An invalid attribute is replaced by its default and reported to the user. It never stops the playground.

use std::rc::Rc;

use js_sys::Reflect;
use playground_session::model::{Highlight, Layers, PartSet, Presentation};
use playground_session::session::{Config, OPTIONS, SLOWDOWN_MILLI_MAX, SLOWDOWN_MILLI_MIN, read_options};
use playground_session::view::{self};
use playground_text::{Lang, Names, Text, problems};
use wasm_bindgen::JsValue;

pub(crate) use playground_session::session::{parse_nodes, parse_seed, parse_writes};

/// The element's attributes as a plain object. A missing property is a missing attribute.
pub(crate) struct Attributes<'a>(pub(crate) &'a JsValue);

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Options {
    /// The code of a recording. It overrides `seed` and `config`.
    pub(crate) state: Option<Rc<str>>,
    pub(crate) seed: u64,
    /// The `speed` attribute: real seconds per simulated second, in thousandths.
    pub(crate) slowdown_milli: Option<u64>,
    /// Whether that speed only scales the film. It does if a paced element is attached to the document again.
    pub(crate) is_paced: bool,
    pub(crate) config: Config,
    pub(crate) theme: Theme,
    pub(crate) lang: Lang,
    pub(crate) autoplay: bool,
    pub(crate) presentation: Presentation,
    pub(crate) highlight: Highlight,
    pub(crate) readonly: bool,
    /// Whether the playground is the whole page, not embedded in another one.
    pub(crate) full_page: bool,
    /// Whether this is the full page and its address has no parameters.
    pub(crate) is_plain_address: bool,
    /// Whether an embed's attributes leave its history to the playground, which then plays the opening.
    pub(crate) plays_opening: bool,
    /// The step at which the user left the tour, or 1 if they have not started it.
    pub(crate) tour_step: usize,
    /// The version and the commit of the build.
    pub(crate) version: Rc<str>,
    /// An error message for each invalid attribute.
    pub(crate) problems: Rc<[Text]>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Theme {
    /// Follows the browser's setting.
    #[default]
    Auto,
    Light,
    Dark,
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

    pub(crate) fn parse(&self) -> Options {
        let mut problems = Vec::new();
        let seed = self.seed(&mut problems);
        let speed = self.text("speed").map(|speed| parse_speed(&speed));
        let slowdown_milli = or_default(speed.transpose(), &mut problems);

        let cluster: Vec<_> = OPTIONS
            .iter()
            .filter_map(|&name| Some((name, self.text(name)?)))
            .collect();
        let (config, config_problems) = read_options(cluster.iter().map(|(name, value)| (*name, &**value)));
        problems.extend(config_problems);

        let text = |name| self.text(name).unwrap_or_default();
        let theme = or_default(parse_theme(&text("theme")), &mut problems);
        let full_page = self.get("fullPage").is_truthy();
        let show = if full_page {
            Some(PartSet::ALL)
        } else {
            or_default(parse_override(&text("show"), PartSet::parse), &mut problems)
        };
        let presentation = Presentation {
            show,
            layers: or_default(parse_override(&text("layers"), Layers::parse), &mut problems),
            names: or_default(parse_names(&text("names")), &mut problems),
            ..Presentation::default()
        };
        let highlight = or_default(Highlight::parse(&text("highlight"), presentation.names), &mut problems);

        Options {
            state: self.text("state").map(|code| code.trim().into()),
            seed,
            slowdown_milli,
            is_paced: self.get("paced").is_truthy(),
            config,
            theme,
            lang: self.language(),
            autoplay: self.get("autoplay").is_truthy(),
            presentation,
            highlight,
            readonly: self.get("readonly").is_truthy(),
            full_page,
            is_plain_address: self.get("plainAddress").is_truthy(),
            plays_opening: self.get("playsOpening").is_truthy(),
            version: self.text("version").unwrap_or_default().into(),
            tour_step: self.text("tour").and_then(|step| step.parse().ok()).unwrap_or(1),
            problems: problems.into(),
        }
    }

    fn seed(&self, problems: &mut Vec<Text>) -> u64 {
        let Some(text) = self.text("seed") else {
            return random_seed();
        };
        parse_seed(&text).unwrap_or_else(|problem| {
            let seed = random_seed();
            problems.extend([problem, problems::other_seed(seed)]);
            seed
        })
    }
}

/// Replaces an invalid value by the default, and notes the problem.
fn or_default<T: Default>(parsed: Result<T, Text>, problems: &mut Vec<Text>) -> T {
    parsed.unwrap_or_else(|problem| {
        problems.push(problem);
        T::default()
    })
}

/// Parses an attribute that overrides a scenario's own choice, unless it is blank.
pub(crate) fn parse_override<T>(text: &str, parse: fn(&str) -> Result<T, Text>) -> Result<Option<T>, Text> {
    if text.trim().is_empty() {
        return Ok(None);
    }
    parse(text).map(Some)
}

pub(crate) fn parse_names(text: &str) -> Result<Names, Text> {
    view::parse_names(text).map_err(problems::bad_names)
}

pub(crate) fn random_seed() -> u64 {
    // If the browser provides no randomness, a fixed seed still gives a working cluster.
    getrandom::u64().unwrap_or(1)
}

/// Parses a slowdown (real seconds per simulated second) and returns it in thousandths.
pub(crate) fn parse_speed(text: &str) -> Result<u64, Text> {
    match parse_thousandths(text.trim()) {
        Some(milli @ SLOWDOWN_MILLI_MIN..=SLOWDOWN_MILLI_MAX) => Ok(milli),
        _ => Err(problems::bad_speed(text)),
    }
}

/// Parses a time such as `520 ms` or `1.5 s` and returns it in microseconds. A number without a unit is already in
/// microseconds.
pub(crate) fn parse_time(text: &str) -> Result<u64, Text> {
    for (unit, unit_us) in [("ms", 1_000), ("us", 1), ("s", 1_000_000), ("", 1)] {
        if let Some(number) = text.trim().strip_suffix(unit)
            && let Some(thousandths) = parse_thousandths(number.trim())
            && let Some(ns) = thousandths.checked_mul(unit_us)
        {
            return Ok(ns / 1_000);
        }
    }
    Err(problems::bad_at(text))
}

/// Parses a decimal number such as `2.5` and returns it in thousandths. Further digits are ignored.
fn parse_thousandths(text: &str) -> Option<u64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
    let all_digits = |digits: &str| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    if !all_digits(whole) || !all_digits(fraction) {
        return None;
    }
    // Pad with zeros on the right: the "5" of "2.5" is 500 thousandths.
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
