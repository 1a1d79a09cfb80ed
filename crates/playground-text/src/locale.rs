//! What a text needs besides its arguments: a language, and the servers' names.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use crate::Lang;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Locale {
    pub lang: Lang,
    pub names: ServerNames,
}

impl From<Lang> for Locale {
    fn from(lang: Lang) -> Locale {
        Locale {
            lang,
            names: ServerNames::default(),
        }
    }
}

/// The names that an author or a trace gives to the first servers. The others are called `S4`, `S5` and so on.
///
/// Nearly every view needs them, so each distinct list is interned and then passed around as freely as a language.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ServerNames(&'static [String]);

impl ServerNames {
    pub fn new(names: &[impl AsRef<str>]) -> ServerNames {
        static INTERNED: Mutex<BTreeSet<&[String]>> = Mutex::new(BTreeSet::new());
        let names: Vec<String> = names.iter().map(|name| name.as_ref().to_owned()).collect();
        let mut interned = INTERNED.lock().unwrap_or_else(PoisonError::into_inner);
        let names = interned.get(&names[..]).copied().unwrap_or_else(|| names.leak());
        interned.insert(names);
        ServerNames(names)
    }

    pub fn given(self) -> &'static [String] {
        self.0
    }

    /// These names, unless there are none.
    #[must_use]
    pub fn or(self, others: ServerNames) -> ServerNames {
        if self.0.is_empty() { others } else { self }
    }

    /// The name of a server, numbered from 1.
    pub fn of(self, server: u64) -> Cow<'static, str> {
        let given = server
            .checked_sub(1)
            .and_then(|nth| self.0.get(usize::try_from(nth).ok()?));
        given.map_or_else(|| format!("S{server}").into(), Cow::from)
    }
}
