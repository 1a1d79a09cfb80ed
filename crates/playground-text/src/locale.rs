//! What a text needs besides its arguments: a language, and the names of servers and clients.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use crate::Lang;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Locale {
    pub lang: Lang,
    pub names: Names,
}

impl From<Lang> for Locale {
    fn from(lang: Lang) -> Locale {
        Locale {
            lang,
            names: Names::default(),
        }
    }
}

/// The names that an author or a trace gives to the first servers, and to clients. The others are called `S4`, `C2` and
/// so on.
///
/// Nearly every view needs them, so each distinct list is interned and then passed around as freely as a language.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Names {
    servers: &'static [String],
    /// By number, from 1. An empty string stands for a client without a name.
    clients: &'static [String],
}

impl Names {
    pub fn new(names: &[impl AsRef<str>]) -> Names {
        Names {
            servers: interned(names),
            clients: &[],
        }
    }

    /// Replaces the clients' names. An empty string leaves a client without one.
    #[must_use]
    pub fn with_clients(self, names: &[impl AsRef<str>]) -> Names {
        Names {
            clients: interned(names),
            ..self
        }
    }

    /// The servers' names.
    pub fn given(self) -> &'static [String] {
        self.servers
    }

    /// The list that was passed to [`Names::with_clients`].
    pub fn given_to_clients(self) -> &'static [String] {
        self.clients
    }

    /// The clients that have a name, each with its number.
    pub fn clients(self) -> impl Iterator<Item = (u64, &'static str)> {
        let all = (1..).zip(self.clients.iter().map(String::as_str));
        all.filter(|(_, name)| !name.is_empty())
    }

    /// These names, and the `others` for the servers or the clients if these have none for them.
    #[must_use]
    pub fn or(self, others: Names) -> Names {
        let or = |own: &'static [String], other| if own.is_empty() { other } else { own };
        Names {
            servers: or(self.servers, others.servers),
            clients: or(self.clients, others.clients),
        }
    }

    /// The name of a server, numbered from 1.
    pub fn of(self, server: u64) -> Cow<'static, str> {
        let given = server
            .checked_sub(1)
            .and_then(|nth| self.servers.get(usize::try_from(nth).ok()?));
        given.map_or_else(|| format!("S{server}").into(), Cow::from)
    }

    /// The name that a client has been given, if any.
    pub fn of_client(self, client: u64) -> Option<&'static str> {
        self.clients()
            .find(|&(number, _)| number == client)
            .map(|(_, name)| name)
    }

    /// A client's name, or else `C1`.
    pub fn client_in_short(self, client: u64) -> Cow<'static, str> {
        self.of_client(client)
            .map_or_else(|| format!("C{client}").into(), Cow::from)
    }
}

fn interned(names: &[impl AsRef<str>]) -> &'static [String] {
    static INTERNED: Mutex<BTreeSet<&[String]>> = Mutex::new(BTreeSet::new());
    let names: Vec<String> = names.iter().map(|name| name.as_ref().to_owned()).collect();
    let mut interned = INTERNED.lock().unwrap_or_else(PoisonError::into_inner);
    let names = interned.get(&names[..]).copied().unwrap_or_else(|| names.leak());
    interned.insert(names);
    names
}
