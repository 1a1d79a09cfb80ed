//! Tests the command line's parsing and messages, and that the manual and the workflows agree with it.

use super::*;

fn parse(line: &str) -> Result<(CommandFn, Flags), Error> {
    super::parse(line.split_whitespace().map(OsString::from).collect())
}

/// Parses a line that must be accepted.
pub(crate) fn flags(line: &str) -> Flags {
    match parse(line) {
        Ok((_, flags)) => flags,
        Err(answer) => panic!("`{line}` was not accepted: {answer}"),
    }
}

/// The message for a line that must be rejected.
fn error(line: &str) -> String {
    match parse(line) {
        Err(error) if error.exit_code() == 2 => error.to_string(),
        Err(help) => panic!("`{line}` was taken for a request for help: {help}"),
        Ok(_) => panic!("`{line}` was accepted"),
    }
}

fn help(line: &str) -> String {
    match parse(line) {
        Err(help) if help.exit_code() == 0 => help.to_string(),
        _ => panic!("`{line}` did not give help"),
    }
}

#[test]
fn declarations_are_consistent() {
    command_line().debug_assert();
}

/// The commands in a folder's files, each without `cargo xtask`. A command ends at a backtick or a comment.
fn commands_in(folder: &str) -> Vec<String> {
    let files = crate::files::read(&crate::process::root().join(folder)).expect("a folder of the repository");
    let text: String = files
        .into_values()
        .filter_map(|content| String::from_utf8(content).ok())
        .collect();

    let mut commands = Vec::new();
    for line in text.lines().filter(|line| !line.trim_start().starts_with('#')) {
        for rest in line.split("cargo xtask ").skip(1) {
            let command = rest.split(['`', '#']).next().unwrap_or_default();
            commands.push(command.trim().to_owned());
        }
    }
    commands
}

#[test]
fn a_workflow_runs_every_command() {
    let workflow_commands = [commands_in(".github/workflows"), commands_in(".ci")].concat();
    let listed = commands().into_iter().filter(|(command, _)| !command.is_hide_set());
    let names = listed.map(|(command, _)| command.get_name().to_owned());
    for name in names.chain(["bench --browser", "fuzz core", "fuzz code"].map(str::to_owned)) {
        let runs_command = |line: &String| format!("{line} ").starts_with(&format!("{name} "));
        assert!(
            workflow_commands.iter().any(runs_command),
            "no workflow runs `cargo xtask {name}`"
        );
    }
}

#[test]
fn every_command_in_the_manual_is_accepted() {
    let documented = commands_in("docs");
    assert!(documented.len() > 30, "{documented:?}");
    for line in documented.iter().filter(|line| !line.starts_with("COMMAND")) {
        // Prose may name a command without its required file, so only that error is allowed.
        if let Err(error) = parse(line) {
            assert_eq!(error.kind(), clap::error::ErrorKind::MissingRequiredArgument, "{line}");
        }
    }
}

#[test]
fn help_without_a_command_lists_all_commands() {
    for line in ["", "help", "--help", "-h"] {
        let text = help(line);
        for (command, _) in commands().iter().filter(|(command, _)| !command.is_hide_set()) {
            let about = command.get_about().expect("each command has a text").to_string();
            assert!(text.contains(&about), "{text}");
        }
    }
}

#[test]
fn help_for_a_command_lists_its_options() {
    for line in [
        "serve --help",
        "serve -h",
        "serve help",
        "help serve",
        "serve --prot 1 --help",
    ] {
        assert!(help(line).contains("--port <N>"), "{line}");
    }
    assert!(!help("build -h").contains("--port"));
    assert!(help("play --help").contains("<FILE>"));
}

#[test]
fn options_take_a_space_or_an_equals_sign() {
    assert_eq!(flags("serve --port 9000").get_one("port"), Some(&9000_u16));
    assert_eq!(flags("serve --port=9000").get_one("port"), Some(&9000_u16));
    assert_eq!(flags("fuzz --seconds 9").get_one("seconds"), Some(&9_u64));
    assert_eq!(flags("serve").get_one::<u16>("port"), None);
    assert!(flags("bench --browser").get_flag("browser"));
    assert!(!flags("bench").get_flag("browser"));
}

#[test]
fn a_repeated_option_replaces_the_earlier_one() {
    assert_eq!(flags("serve --port 1 --port 2").get_one("port"), Some(&2_u16));
    assert!(flags("bench --browser --browser").get_flag("browser"));
}

#[test]
fn play_takes_one_file_before_or_after_options() {
    for line in ["play a=1.raft --seed 7", "play --seed 7 a=1.raft"] {
        assert_eq!(flags(line).get_one("file"), Some(&PathBuf::from("a=1.raft")), "{line}");
        assert_eq!(flags(line).get_one("seed"), Some(&7_u64), "{line}");
    }
    assert!(error("play --seed 7").contains("cargo xtask play my.raft"));
    assert!(error("play a b").contains("'b'"));
    assert!(error("play a --speed").contains("'--speed'"));
}

#[test]
fn an_unknown_command_is_named_and_all_commands_are_listed() {
    let text = error("bild");
    assert!(text.contains("'bild'") && text.contains("'build'"), "{text}");
    assert!(text.contains("screenshots"), "{text}");
}

#[test]
fn an_unknown_option_is_named_and_all_options_are_listed() {
    let text = error("play a --al-rules");
    assert!(
        text.contains("'--al-rules'") && text.contains("'--all-rules'"),
        "{text}"
    );
    assert!(text.contains("--port <N>"), "{text}");
    assert!(error("build now").contains("'now'"));
}

#[test]
fn a_wrong_value_is_explained() {
    assert!(error("serve --port").contains("a value is required for '--port <N>'"));
    for port in ["0", "65536", "-1", "http"] {
        let text = error(&format!("serve --port {port}"));
        assert!(text.contains(&format!("'{port}' for '--port <N>'")), "{text}");
    }
    assert!(error("package --page example.org").contains("must begin with https://"));
    assert!(error("fuzz --seconds 0").contains("0 is not in 1..=65535"));
    assert!(error("bench --browser=yes").contains("unexpected value 'yes' for '--browser'"));
}

#[test]
fn fuzz_either_simulates_clusters_or_runs_one_fuzzer() {
    for line in [
        "fuzz",
        "fuzz core --seconds 9",
        "fuzz code",
        "fuzz --seeds 9 --from 3 --jobs 256",
        "fuzz --seconds 9",
    ] {
        flags(line);
    }
    for line in [
        "fuzz core code",
        "fuzz code --seeds 9",
        "fuzz --jobs 2 core",
        "fuzz --seeds 9 --seconds 9",
        "fuzz --jobs 0",
        "fuzz --jobs 257",
    ] {
        error(line);
    }
    let text = error("fuzz --seeds 9 --seconds 9");
    assert!(
        text.contains("'--seeds <N>'") && text.contains("'--seconds <N>'"),
        "{text}"
    );
}
