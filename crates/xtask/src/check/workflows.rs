//! Checks that each workflow in `.github` is valid YAML with the required keys. GitHub runs none of an invalid
//! workflow's jobs, so CI itself cannot be relied on to catch this.

use yaml_rust2::YamlLoader;

use super::tidy::files_below;
use crate::process;

pub(super) fn problems() -> Result<Vec<String>, String> {
    let files = files_below(&process::root().join(".github/workflows"))?;
    let problems = files.iter().filter_map(|file| {
        let problem = problem_of(&file.text)?;
        Some(format!("{}: {problem}", file.path.display()))
    });
    Ok(problems.collect())
}

fn problem_of(text: &str) -> Option<String> {
    let documents = match YamlLoader::load_from_str(text) {
        Ok(documents) => documents,
        Err(error) => return Some(format!("not valid YAML: {error}")),
    };
    let has = |key: &str| documents.first().is_some_and(|workflow| !workflow[key].is_badvalue());
    let missing = ["on", "jobs"].into_iter().find(|key| !has(key))?;
    Some(format!("a workflow needs the key `{missing}`"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_that_ends_with_a_colon_needs_quotes() {
        let workflow = |command| format!("on: push\njobs:\n  a:\n    steps:\n      - run: {command}\n");
        assert_eq!(problem_of(&workflow("\"cargo test puzzles::\"")), None);
        let problem = problem_of(&workflow("cargo test puzzles::")).expect("it is not YAML");
        assert!(problem.contains("line 5"), "{problem}");
    }

    #[test]
    fn a_workflow_needs_jobs() {
        assert_eq!(
            problem_of("on: push\n").as_deref(),
            Some("a workflow needs the key `jobs`")
        );
    }
}
