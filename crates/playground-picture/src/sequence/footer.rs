//! The sentences below a sequence diagram. Among other things, they explain its *walls*, which are red bars that show a
//! partition, and its *crosses*, which mark messages that were not delivered.

use playground_model::Layer;
use playground_model::rules::{rule_name, rule_texts};
use playground_model::sequence::{Fate, Item};
use playground_text::{Text, beats, mistakes, sequence as words};

use super::Subject;
use super::selection::Selection;

/// Says how this Raft differs from the paper's, what walls and crosses mean, and what is left out.
pub(super) fn sentences(subject: &Subject, selection: &Selection, has_walls: bool) -> Vec<Text> {
    if !subject.layers.has(Layer::Key) {
        return Vec::new();
    }

    let mut ends = selection
        .items
        .iter()
        .flat_map(Item::messages)
        .filter_map(|message| message.end);
    let cross = ends.any(|(_, fate)| fate != Fate::Arrived).then(words::cross_key);
    let left_out = (!selection.left_out.is_empty()).then(|| words::left_out(selection.left_out.clone()));
    let last_line = [has_walls.then(words::wall_key), cross, left_out]
        .into_iter()
        .flatten()
        .reduce(mistakes::sentences);

    let variant = subject.sequence.has_two_stage_elections.then(words::two_stages);
    let rules = rules_remark(subject);
    [variant, rules, last_line].into_iter().flatten().collect()
}

/// Names the rules of Raft that are switched off.
fn rules_remark(subject: &Subject) -> Option<Text> {
    match &subject.sequence.rules_off[..] {
        [] => None,
        // While the caption asks the reader a question, naming the rule would give away the answer.
        _ if subject.current_stop().is_some_and(|stop| stop.is_question) => None,
        [only] => {
            let [wording, _] = rule_texts(*only);
            Some(words::without_rule(wording))
        }
        several => {
            let names = several.iter().map(|&rule| beats::quoted(rule_name(rule)));
            Some(words::rules_off(several.len() as u64, names.collect()))
        }
    }
}
