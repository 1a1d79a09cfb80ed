//! Checks singular and plural in the English lines. Chinese has no such forms.

use playground_text::{Arg, Lang, Text, beats};

/// How a sentence goes on if the list before is a single server or entry. A verb in -s counts too.
const SINGULAR_SEQUELS: [&str; 6] = ["’s", ", whose", ", which is", " for its", " yet: it", ", lacks"];
/// The same for the words before the list.
const SINGULAR_PRELUDES: [&str; 5] = [
    "Client ",
    "A heartbeat from ",
    "The clock on ",
    "leader, ",
    "The retry puts ",
];
const PLURAL_VERBS: [&str; 2] = ["are", "have"];

/// What is wrong with the number of the words around each list in a line.
pub(super) fn faults(line: &Text) -> Vec<String> {
    let sentence = line.text(Lang::En);
    let mut found = Vec::new();
    for (name, arg) in line.args() {
        match arg {
            Arg::Text(inner) => found.extend(faults(&inner)),
            Arg::List(items) if !agrees(&sentence, name, &items) => {
                found.push(format!("`{}` has the wrong number for `{name}`", line.name()));
            }
            _ => {}
        }
    }
    found
}

fn agrees(sentence: &str, name: &str, items: &[Text]) -> bool {
    let mut list = String::new();
    playground_text::template::fill("{0}", &[items.to_vec().into()], Lang::En.into(), &mut list);
    let (before, after) = sentence.split_once(&list).expect("a line contains its lists");
    // A verb after “from S1 and S2” belongs to an earlier noun.
    let is_subject = ![" from ", " to ", " on "].iter().any(|word| before.ends_with(word));
    let next_word = after
        .strip_prefix(' ')
        .and_then(|rest| rest.split([' ', ',', '.']).next())
        .unwrap_or_default();

    let is_plural = items.len() > 1 || (items[0].name() != "quoted" && list.split(' ').any(|word| word == "entries"));
    if !is_plural {
        return !(is_subject && PLURAL_VERBS.contains(&next_word) || before.ends_with("Clients "));
    }
    let has_singular_verb = is_subject && next_word.ends_with('s') && next_word != "its";
    let has_singular_pronoun = match name {
        "who" => after.contains(" its "),
        "things" => after.contains(" it ") || after.ends_with(" it."),
        _ => before.contains("message from"),
    };
    !(has_singular_verb
        || has_singular_pronoun
        || SINGULAR_SEQUELS.iter().any(|words| after.starts_with(words))
        || SINGULAR_PRELUDES.iter().any(|words| before.ends_with(words)))
}

#[test]
fn a_list_in_a_sentence_for_one_is_caught() {
    let one = || vec![beats::verbatim("A")];
    let two = || vec![beats::verbatim("B"), beats::verbatim("C")];
    for wrong in [
        beats::replicates_and_commits(two(), one()),
        beats::rule_is_off(beats::commits_short(two())),
        beats::overwrites(one(), one(), two()),
        beats::hears_heartbeat(one(), two()),
        beats::commits(one(), vec![playground_text::messages::entries(2, 4)]),
    ] {
        assert_eq!(faults(&wrong).len(), 1, "{wrong:?}");
    }
    assert_eq!(faults(&beats::crashes(two())), [""; 0]);
}

/// In `{who|votes|vote}` the singular comes first, and only the singular of a verb ends in -s.
#[test]
fn a_verb_after_its_subject_has_its_forms_in_order() {
    let templates = playground_text::all(Lang::En).filter(|(topic, ..)| *topic == "beats");
    let mut count = 0;
    for (_, name, template) in templates.filter(|(_, name, _)| !name.starts_with("wins")) {
        let Some((_, rest)) = template.split_once("{0} {0|") else {
            continue;
        };
        let forms: Vec<&str> = rest.split(['|', '}']).collect();
        assert!(forms[0].ends_with('s') && !forms[1].ends_with('s'), "{name}");
        count += 1;
    }
    assert!(count > 50, "{count}");
}
