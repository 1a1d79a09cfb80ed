//! Keeps the author's solution out of links. A custom puzzle's ID is its whole script, so a link that leaves out the
//! solution has another ID. That puzzle has the same start and goals, and accepts the same moves.
//!
//! Throughout, `names` are the page's names for the servers, which a script can use without declaring them.

use playground_text::Names;
use raft_scenario::{before_solution, unsolved};
use raft_sim::{example_name, example_text};

use super::link::{FIELD, field_in, split_fields};
use super::{Lesson, LinkTarget, Moment};

/// A link's fragment, or just its `&lesson=…` suffix, without the solution of any custom puzzle. An attempt keeps its
/// moves, and a step of the solution becomes the puzzle's start.
pub fn without_scripted_solutions(fragment: &str, names: Names) -> String {
    let (target, fields) = split_fields(fragment);
    let target = unsolved_target(target, names).unwrap_or_else(|| target.to_owned());
    match (field_in(fields, FIELD), Lesson::in_link(fields)) {
        (Some(code), Some(Ok(lesson))) if lesson.has_scripted_solution() => {
            target + &fields.replacen(code, &lesson.without_scripted_solutions(names).encode(), 1)
        }
        _ => target + fields,
    }
}

/// Works on the text, because the page's links can have fields that a [`LinkTarget`] does not allow.
fn unsolved_target(target: &str, names: Names) -> Option<String> {
    let (kind, address) = target.split_once('=')?;
    let (id, place) = address.split_at(address.find('&').unwrap_or(address.len()));
    let moves = if kind == "puzzle" { place } else { "" };
    Some(format!("puzzle={}{moves}", unsolved_id(id, names)?))
}

/// The ID of a custom puzzle without its solution. `None` if there is no solution to leave out.
fn unsolved_id(id: &str, names: Names) -> Option<String> {
    Some(example_name(&unsolved(&example_text(id)?, names)?))
}

impl Lesson {
    /// Whether a moment is in a custom puzzle whose script has a solution.
    pub fn has_scripted_solution(&self) -> bool {
        let mut scripts = self.moments.iter().filter_map(Moment::custom_script);
        scripts.any(|script| before_solution(&script).is_some())
    }

    /// The same lesson without the solution of any custom puzzle, as in [`without_scripted_solutions`].
    #[must_use]
    pub fn without_scripted_solutions(&self, names: Names) -> Lesson {
        let mut lesson = self.clone();
        for moment in &mut lesson.moments {
            let Some(id) = moment.target.example().and_then(|(id, _)| unsolved_id(id, names)) else {
                continue;
            };
            let proof = match &moment.target {
                LinkTarget::Puzzle { proof, .. } => proof.clone(),
                _ => None,
            };
            moment.target = LinkTarget::Puzzle { id: id.into(), proof };
        }
        lesson
    }
}
