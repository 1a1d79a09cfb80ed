//! Parses the attributes of the element.
//!
//! An invalid attribute is replaced by its default and reported as a text. It never stops the playground.

use std::rc::Rc;

use js_sys::Reflect;
use playground_text::{Lang, Text, problems};
use raft_playground::session::{Config, OPTIONS, SLOWDOWN_MILLI_MAX, SLOWDOWN_MILLI_MIN, read_options};
use wasm_bindgen::JsValue;

pub(crate) use raft_playground::session::{parse_nodes, parse_seed, parse_writes};

/// The attributes as they were written.
pub(crate) struct Attributes {
    /// The code of a recording.
    state: Option<String>,
    seed: Option<String>,
    speed: Option<String>,
    /// The options of the cluster, by name.
    cluster: Vec<(&'static str, String)>,
    theme: Option<String>,
    /// The attribute `lang`.
    lang: Option<String>,
    /// The languages that the page and the browser prefer, best first.
    languages: Vec<String>,
    autoplay: bool,
    show: Option<String>,
    readonly: bool,
    full_page: bool,
    is_plain_address: bool,
    /// The step of the tour at which the user left it.
    tour: Option<String>,
    version: Option<String>,
}

/// The parsed attributes.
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
    /// The parts that are shown.
    pub(crate) show: Show,
    /// Whether the user can only watch.
    pub(crate) readonly: bool,
    /// Whether the playground is the whole page, not embedded in another one.
    pub(crate) full_page: bool,
    /// Whether it is the page at an address that asks for nothing.
    pub(crate) is_plain_address: bool,
    /// The step of the tour at which the user left it; 1 if there is none.
    pub(crate) tour_step: usize,
    /// The version and the commit of the build.
    pub(crate) version: Rc<str>,
    /// A text for each invalid attribute.
    pub(crate) problems: Rc<[Text]>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Theme {
    /// Follows the setting of the browser.
    Auto,
    Light,
    Dark,
}

/// Which parts of a playground are shown. Each is a bit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Show(pub(crate) u8);

impl Show {
    pub(crate) const RING: Show = Show(1);
    pub(crate) const LOGS: Show = Show(2);
    pub(crate) const GUIDE: Show = Show(4);
    pub(crate) const GUARANTEES: Show = Show(8);
    pub(crate) const TIME: Show = Show(16);
    pub(crate) const CONTROLS: Show = Show(32);
    pub(crate) const RULES: Show = Show(64);
    /// The whole page, with its menus.
    pub(crate) const ALL: Show = Show(255);
    /// What an article shows if it does not choose.
    pub(crate) const ARTICLE: Show = Show(Show::RING.0 | Show::GUIDE.0 | Show::CONTROLS.0);

    const NAMES: [(&str, Show); 8] = [
        ("ring", Show::RING),
        ("logs", Show::LOGS),
        ("guide", Show::GUIDE),
        ("rules", Show::RULES),
        ("guarantees", Show::GUARANTEES),
        ("time", Show::TIME),
        ("controls", Show::CONTROLS),
        ("all", Show::ALL),
    ];

    pub(crate) fn has(self, part: Show) -> bool {
        self.0 & part.0 == part.0
    }

    /// Parses the names of parts, with spaces between them.
    pub(crate) fn parse(text: &str) -> Result<Show, Text> {
        let mut shown = Show(0);
        for word in text.split([' ', ',']).filter(|word| !word.is_empty()) {
            let known = Show::NAMES.into_iter().find(|(name, _)| *name == word);
            shown.0 |= known.ok_or_else(|| problems::bad_part(word))?.1.0;
        }
        Ok(if shown.0 == 0 { Show::ARTICLE } else { shown })
    }
}

impl Attributes {
    /// Reads them from a plain object. A missing property is a missing attribute.
    pub(crate) fn of(object: &JsValue) -> Attributes {
        let get = |name: &str| Reflect::get(object, &name.into()).unwrap_or(JsValue::UNDEFINED);
        let text = |name: &str| get(name).as_string();
        Attributes {
            state: text("state"),
            seed: text("seed"),
            speed: text("speed"),
            cluster: OPTIONS.iter().filter_map(|&name| Some((name, text(name)?))).collect(),
            theme: text("theme"),
            lang: text("lang"),
            languages: js_sys::Array::from(&get("languages"))
                .iter()
                .filter_map(|tag| tag.as_string())
                .collect(),
            autoplay: get("autoplay").is_truthy(),
            show: text("show"),
            readonly: get("readonly").is_truthy(),
            full_page: get("fullPage").is_truthy(),
            is_plain_address: get("plainAddress").is_truthy(),
            tour: text("tour"),
            version: text("version"),
        }
    }

    /// The language of the attribute, or else the first preferred one that the playground supports.
    pub(crate) fn language(&self) -> Lang {
        let mut tags = self.lang.iter().chain(&self.languages);
        tags.find_map(|tag| Lang::from_tag(tag)).unwrap_or_default()
    }

    pub(crate) fn parse(self) -> Options {
        let lang = self.language();
        let mut problems = Vec::new();
        let seed = self
            .seed
            .as_deref()
            .map_or_else(|| Ok(random_seed()), parse_seed)
            .unwrap_or_else(|problem| {
                let seed = random_seed();
                problems.extend([problem, problems::other_seed(seed)]);
                seed
            });
        let slowdown_milli = self.speed.as_deref().map(parse_speed).and_then(|parsed| {
            let parsed = parsed.map_err(|problem| problems.push(problem));
            parsed.ok()
        });
        let cluster = self.cluster.iter().map(|(name, value)| (*name, &**value));
        let (config, unread) = read_options(cluster);
        problems.extend(unread);
        let theme = self
            .theme
            .as_deref()
            .map_or(Ok(Theme::Auto), parse_theme)
            .unwrap_or_else(|problem| {
                problems.push(problem);
                Theme::Auto
            });
        let show = match &self.show {
            _ if self.full_page => Ok(Show::ALL),
            None => Ok(Show::ARTICLE),
            Some(parts) => Show::parse(parts),
        };
        let show = show.unwrap_or_else(|problem| {
            problems.push(problem);
            Show::ARTICLE
        });
        Options {
            state: self.state.as_deref().map(str::trim).map(Rc::from),
            seed,
            slowdown_milli,
            config,
            theme,
            lang,
            autoplay: self.autoplay,
            show,
            readonly: self.readonly,
            full_page: self.full_page,
            is_plain_address: self.is_plain_address,
            version: self.version.unwrap_or_default().into(),
            tour_step: self.tour.and_then(|step| step.parse().ok()).unwrap_or(1),
            problems: problems.into(),
        }
    }
}

pub(crate) fn random_seed() -> u64 {
    // If the browser provides no randomness, a fixed seed still gives a working cluster.
    getrandom::u64().unwrap_or(1)
}

/// Parses a slowdown, that is how many seconds one second of the cluster takes, and returns it in thousandths.
pub(crate) fn parse_speed(text: &str) -> Result<u64, Text> {
    let milli =
        parse_thousandths(text.trim()).filter(|milli| (SLOWDOWN_MILLI_MIN..=SLOWDOWN_MILLI_MAX).contains(milli));
    milli.ok_or_else(|| problems::bad_speed(text))
}

/// Parses a time such as `520 ms` or `1.5 s`, and returns it in microseconds. Without a unit it is in microseconds.
pub(crate) fn parse_time(text: &str) -> Result<u64, Text> {
    let mut units = [("ms", 1_000), ("us", 1), ("s", 1_000_000), ("", 1)].into_iter();
    let found = units.find_map(|(unit, us)| Some((text.trim().strip_suffix(unit)?, us)));
    let us = found.and_then(|(number, us)| parse_thousandths(number.trim())?.checked_mul(us));
    us.map(|milli| milli / 1_000).ok_or_else(|| problems::bad_at(text))
}

/// Parses a decimal number such as `2.5` in thousandths, and ignores further digits.
fn parse_thousandths(text: &str) -> Option<u64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
    let all_digits = |digits: &str| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    if !all_digits(whole) || !all_digits(fraction) {
        return None;
    }
    let fraction = format!("{fraction:0<3}");
    whole
        .parse::<u64>()
        .ok()?
        .checked_mul(1_000)?
        .checked_add(fraction[..3].parse().ok()?)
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
