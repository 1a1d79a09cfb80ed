//! Decides how a write is labeled in a given width, for every picture and table.
//!
//! The value is what a reader follows, so the rest of a label is given up first:
//!
//! ```text
//! balance=100→200    whole
//! bal…=100→200       with a part of the key
//! 100→200            without the key
//! →200               without the value that a conditional write expects
//! 2…0                with a part of the value
//! 2… #3              with a number, if no part that fits tells the write from the others
//! ```
//!
//! A *form* is one of these ways to write a label. A form is *telling* if it could not also be a form of another write
//! in the same picture. Only those are used, so two writes never look the same, even in places of different widths.
//!
//! Callers measure texts in their own fonts, and pass a function that says whether a text `fits`.

use std::rc::Rc;

use super::cuts::{could_be, cut};

/// The labels of all writes in one picture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Labels {
    /// Sorted, without duplicates.
    writes: Vec<Rc<str>>,
    /// The key that the picture names once, and that the labels therefore leave out.
    named_key: Option<Rc<str>>,
}

impl FromIterator<Rc<str>> for Labels {
    fn from_iter<I: IntoIterator<Item = Rc<str>>>(labels: I) -> Labels {
        let mut writes = Vec::from_iter(labels);
        writes.sort_unstable();
        writes.dedup();
        Labels {
            writes,
            named_key: None,
        }
    }
}

impl Labels {
    pub fn iter(&self) -> impl Iterator<Item = &str> {
        self.writes.iter().map(|label| &**label)
    }

    /// Leaves out the key if all writes have the same one. The picture then has to show the [`Labels::named_key`].
    pub fn name_shared_key(&mut self) {
        let mut parts = self.writes.iter().map(|label| Parts::of(label));
        // In a trace's `set x=1`, the part before the sign is more than a key.
        let is_key = |part: &Parts| part.separator == "=" && !part.key.contains([' ', '{', '(', '"']);
        let shared = parts
            .next()
            .filter(|first| is_key(first) && parts.all(|other| other.key == first.key));
        self.named_key = shared.map(|first| first.key.into());
    }

    pub fn named_key(&self) -> Option<&str> {
        self.named_key.as_deref()
    }

    /// The longest telling form that fits.
    pub fn fit(&self, label: &str, fits: impl Fn(&str) -> bool) -> String {
        let change = Parts::of(label).shortest_change;
        let numbered = |text: &str| self.numbered(text, label);
        let other_changes = self.others(label).map(|other| other.shortest_change);
        // A read's label is a key.
        let read = self.others(label).find(|other| other.key == label);
        self.fit_with_whole_value(label, &fits)
            .or_else(|| self.fit_key(read?.whole, &fits))
            .or_else(|| Some(numbered(change)).filter(|form| fits(form)))
            .or_else(|| cut(change, other_changes, &fits, |form| self.is_telling(form, label)))
            .or_else(|| cut(change, [], |part| fits(&numbered(part)), |_| true).map(|part| numbered(&part)))
            .unwrap_or_else(|| numbered("…"))
    }

    /// The longest telling form that fits and has the whole value, but no number.
    pub fn fit_with_whole_value(&self, label: &str, fits: impl Fn(&str) -> bool) -> Option<String> {
        let parts = Parts::of(label);
        let needs_key = self.named_key() != Some(parts.key);
        if needs_key && fits(label) {
            return Some(label.to_owned());
        }
        let is_usable = |form: &String| fits(form) && self.is_telling(form, label);
        let with_change = |change: &str| {
            let join = |key: &str| format!("{key}{}{change}", parts.separator);
            let key = if needs_key {
                self.fit_key(label, |key| fits(&join(key)))
            } else {
                None
            };
            let forms = key.map(|key| join(&key)).into_iter().chain([change.to_owned()]);
            forms.into_iter().find(is_usable)
        };
        with_change(parts.change).or_else(|| with_change(parts.shortest_change))
    }

    /// The value for one line and the key for the next, if the label does not fit in one. The `term` follows the key
    /// if both fit. `None` if the label needs no key, or if too little of the key fits.
    pub fn fit_in_two_lines(
        &self,
        label: &str,
        term: Option<&str>,
        first_fits: impl Fn(&str) -> bool,
        second_fits: impl Fn(&str) -> bool,
    ) -> Option<[String; 2]> {
        let Parts {
            key, shortest_change, ..
        } = Parts::of(label);
        if self.named_key() == Some(key) || first_fits(label) {
            return None;
        }
        // The second line tells apart the writes that have the same value.
        let rivals = self.writes.iter().filter(|other| {
            let other = Parts::of(other);
            other.key == key || other.shortest_change != shortest_change
        });
        let rivals = Labels {
            writes: rivals.cloned().collect(),
            named_key: Some(key.into()),
        };
        let key = self.fit_key(label, &second_fits)?;
        let with_term = term.map(|term| format!("{key} · {term}"));
        let second = with_term.filter(|text| second_fits(text)).unwrap_or(key);
        Some([rivals.fit(label, first_fits), second])
    }

    /// A label's key, or a part that tells it from the other keys.
    fn fit_key(&self, label: &str, fits: impl Fn(&str) -> bool) -> Option<String> {
        let key = Parts::of(label).key;
        if key.is_empty() {
            return None;
        }
        if fits(key) {
            return Some(key.to_owned());
        }
        let other_keys = || self.others(label).map(|other| other.key).filter(|&other| other != key);
        cut(key, other_keys(), fits, |part| {
            !other_keys().any(|other| could_be(part, other))
        })
    }

    fn is_telling(&self, form: &str, label: &str) -> bool {
        !self.others(label).any(|other| {
            let without_expected = format!("{}{}{}", other.key, other.separator, other.shortest_change);
            [other.whole, &without_expected, other.change, other.shortest_change]
                .into_iter()
                .any(|text| could_be(form, text))
        })
    }

    fn others<'a>(&'a self, label: &'a str) -> impl Iterator<Item = Parts<'a>> {
        self.iter().filter(move |&other| other != label).map(Parts::of)
    }

    fn numbered(&self, text: &str, label: &str) -> String {
        let number = self.iter().take_while(|&other| other < label).count() + 1;
        format!("{text} #{number}")
    }
}

/// The part of a label that is given up last: the value, after an arrow if the write expects another.
pub fn value(label: &str) -> &str {
    Parts::of(label).shortest_change
}

/// Whether a fitted line lacks a part of its key or its values. What it keeps then depends on the other writes.
pub fn is_cut(line: &str) -> bool {
    line.contains('…') || line.starts_with('→')
}

/// A label taken apart. In a trace, it can be any text: in `put color red`, the last word counts as the value.
struct Parts<'a> {
    whole: &'a str,
    /// Empty if the whole label is the value.
    key: &'a str,
    separator: &'a str,
    /// What follows the key: `200` or `100→200`.
    change: &'a str,
    /// `200` or `→200`.
    shortest_change: &'a str,
}

impl Parts<'_> {
    fn of(whole: &str) -> Parts<'_> {
        // Base64 ends in equals signs that separate nothing.
        let at = whole.trim_end_matches('=').find('=').or_else(|| whole.rfind(' '));
        let (key, separator, change) = match at {
            Some(at) => (&whole[..at], &whole[at..=at], &whole[at + 1..]),
            None => ("", "", whole),
        };
        Parts {
            whole,
            key,
            separator,
            change,
            shortest_change: &change[change.find('→').unwrap_or(0)..],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The labels of one picture, each in at most this many letters.
    fn fitted(writes: &[&str], letters_max: usize) -> Vec<String> {
        let labels: Labels = writes.iter().map(|&write| write.into()).collect();
        let fit = |write: &&str| labels.fit(write, |text| text.chars().count() <= letters_max);
        writes.iter().map(fit).collect()
    }

    #[test]
    fn the_key_is_given_up_before_the_value() {
        let at = |letters| fitted(&["stock=1250→1249"], letters).remove(0);
        assert_eq!(
            [15, 13, 9, 5, 4].map(at),
            ["stock=1250→1249", "st…=1250→1249", "1250→1249", "→1249", "→1…9"]
        );
    }

    #[test]
    fn a_key_keeps_the_part_that_tells_it_from_the_others() {
        assert_eq!(
            fitted(&["order:17=paid", "order:18=paid"], 10),
            ["or…17=paid", "or…18=paid"]
        );
        assert_eq!(fitted(&["/cluster/replicas=3"], 14), ["…/replicas=3"]);
        assert_eq!(
            fitted(&["/services/web/enabled=on", "/services/api/enabled=on"], 9),
            ["…web/…=on", "…api/…=on"]
        );
    }

    #[test]
    fn a_read_keeps_the_part_that_tells_its_key_from_the_others() {
        let labels = Labels::from_iter(["/web/replicas/max=3".into(), "/api/replicas/max=5".into()]);
        let fitted = labels.fit("/web/replicas/max", |text| text.chars().count() <= 13);
        assert_eq!(fitted, "/web/r…as/max");
    }

    #[test]
    fn a_value_is_left_alone_only_if_no_other_write_has_it() {
        assert_eq!(fitted(&["east=healthy", "west=failed"], 7), ["healthy", "failed"]);
        assert_eq!(fitted(&["node-a=up", "node-b=up"], 5), ["…a=up", "…b=up"]);
        assert_eq!(
            fitted(&["n/a/a=up", "n/a/b=up", "n/b/a=up"], 5),
            ["up #1", "…b=up", "up #3"]
        );
    }

    #[test]
    fn above_its_key_a_value_keeps_the_part_that_tells_it_from_other_values() {
        let writes = [
            "store/4=10.0.1.14:20160",
            "store/5=10.0.1.15:20160",
            "store/6=10.0.1.15:20160",
        ];
        let labels = Labels::from_iter(writes.map(Into::into));
        let fits = |text: &str| text.chars().count() <= 9;
        let [first, second, third] = writes.map(|write| labels.fit_in_two_lines(write, None, fits, fits).unwrap());
        assert_ne!(first[0], second[0]);
        assert_eq!(second[0], third[0]);
    }

    #[test]
    fn only_a_key_that_all_writes_share_is_named() {
        let named = |writes: &[&str]| {
            let mut labels: Labels = writes.iter().map(|&write| write.into()).collect();
            labels.name_shared_key();
            (labels.named_key().map(String::from), labels.fit(writes[0], |_| true))
        };
        assert_eq!(named(&["stock=1", "stock=2"]), (Some("stock".into()), "1".into()));
        assert_eq!(named(&["stock=1", "price=2"]), (None, "stock=1".into()));
        assert_eq!(named(&["set stock=1", "set stock=2"]), (None, "set stock=1".into()));
    }

    #[test]
    fn a_traces_command_keeps_its_last_word() {
        assert_eq!(fitted(&["put color green"], 10), ["pu…r green"]);
        assert_eq!(fitted(&["cmFmdCBsb2c="], 7), ["cmF…2c="]);
    }
}
