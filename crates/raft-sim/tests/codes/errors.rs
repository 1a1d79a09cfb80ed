//! Decoding rejects an invalid code, and says what is wrong and where.

use raft_core::Settings;
use raft_sim::{Code, CodeError, CodeProblem, CodeSection, Command, ConfigError, Instant, Moment};

use super::lengths::typical_code;

fn error_in(section: CodeSection, problem: CodeProblem) -> Result<Code, CodeError> {
    Err(CodeError::Wrong {
        place: section,
        problem,
    })
}

#[test]
fn invalid_codes_are_rejected_with_a_reason() {
    // The version is missing or unknown.
    assert_eq!(Code::decode(""), Err(CodeError::NoVersion));
    assert_eq!(Code::decode("1.AAAA"), Err(CodeError::NoVersion));
    assert_eq!(Code::decode("vx.AAAA"), Err(CodeError::NoVersion));
    assert_eq!(Code::decode("v2.AAAA"), Err(CodeError::UnknownVersion { version: 2 }));

    // The rest is not base64url. A single letter has only six bits, less than a byte.
    assert_eq!(
        Code::decode("v1.AA+A"),
        Err(CodeError::NotALetter { nth: 6, found: '+' })
    );
    assert_eq!(Code::decode("v1.A"), Err(CodeError::Torn));

    // The content is missing. `AQ` is the byte that announces deflated content.
    assert_eq!(Code::decode("v1."), error_in(CodeSection::Head, CodeProblem::EndsEarly));
    assert_eq!(Code::decode("v1.AQ"), Err(CodeError::Damaged));

    let bytes = Code::LEN_MAX + 1;
    assert_eq!(Code::decode(&"x".repeat(bytes)), Err(CodeError::TooLong { bytes }));
}

#[test]
fn extended_and_truncated_codes_are_rejected() {
    let text = typical_code().encode();
    let more = format!("{text}AAAA");
    assert_eq!(Code::decode(&more), error_in(CodeSection::End, CodeProblem::GoesOn));

    for end in "v1.A".len()..text.len() {
        let error = Code::decode(&text[..end]).expect_err("the code is truncated");
        let is_cut_off = matches!(
            error,
            CodeError::Torn
                | CodeError::Wrong {
                    problem: CodeProblem::EndsEarly,
                    ..
                }
        );
        assert!(is_cut_off, "{end} characters: {error}");
    }
}

/// Changes a valid code, encodes it and decodes it again.
fn decode_changed(change: fn(&mut Code)) -> Result<Code, CodeError> {
    let mut code = typical_code();
    change(&mut code);
    Code::decode(&code.encode())
}

/// The result of decoding a code whose `nth` command is invalid. `nth` counts from 1, so `commands[4]` is number 5.
fn error_in_command(nth: u64, problem: CodeProblem) -> Result<Code, CodeError> {
    error_in(CodeSection::Command { nth }, problem)
}

#[test]
fn invalid_configurations_and_settings_are_rejected() {
    let config_error = |error| error_in(CodeSection::Config, CodeProblem::Config(error));
    assert_eq!(decode_changed(|_| ()), Ok(typical_code()));
    assert_eq!(
        decode_changed(|code| code.recording.config.servers = 0),
        config_error(ConfigError::Servers(0))
    );
    assert_eq!(
        decode_changed(|code| code.recording.config.network.loss_ppm = 2_000_000),
        config_error(ConfigError::Ppm(2_000_000))
    );
    assert_eq!(
        decode_changed(|code| {
            let raft = Settings {
                in_flight_max: 0,
                ..Settings::default()
            };
            code.recording.commands[2].1 = Command::SetSettings(raft.into());
        }),
        error_in_command(3, CodeProblem::Settings(raft_core::SettingsError::NothingInFlight))
    );
}

#[test]
fn commands_out_of_order_are_rejected() {
    assert_eq!(
        decode_changed(|code| code.recording.commands[4].0 = code.recording.commands[3].0),
        error_in_command(5, CodeProblem::OutOfOrder)
    );
    assert_eq!(
        decode_changed(|code| code.recording.commands[4].0.step = 0),
        error_in_command(5, CodeProblem::OutOfOrder)
    );
    // A code stores the time since the previous command, which cannot be negative.
    assert_eq!(
        decode_changed(|code| code.recording.commands[4].0.at = Instant(0)),
        error_in_command(5, CodeProblem::NumberTooLarge)
    );
}

#[test]
fn overlong_lists_are_rejected() {
    assert_eq!(
        decode_changed(|code| code.recording.commands[0].1 = Command::Partition {
            groups: vec![vec![]; 65]
        }),
        error_in_command(1, CodeProblem::TooMany { count: 65, max: 64 })
    );

    let many = decode_changed(|code| {
        let command_at = |step| (Moment { step, at: Instant(0) }, Command::HealAll);
        code.recording.commands = (0..10_001).map(command_at).collect();
    });
    assert_eq!(
        many,
        error_in(
            CodeSection::Commands,
            CodeProblem::TooMany {
                count: 10_001,
                max: 10_000
            }
        )
    );
}

#[test]
fn errors_have_readable_messages() {
    let message_for = |text: &str| {
        Code::decode(text)
            .map_err(|error| error.to_string())
            .expect_err("an invalid code")
    };
    assert_eq!(message_for("hello"), "a code must start with its version, like `v1.`");
    assert_eq!(
        message_for("v7.AAAA"),
        "the code is version 7, but only version 1 is supported"
    );
    assert_eq!(
        message_for("v1.AAAA="),
        "character 8 is `=`, but after the version a code can only contain letters, digits, `-` and `_`"
    );
    assert_eq!(
        message_for("v1.AAAA"),
        "at the start of the code: the code ends too soon"
    );
    let mut code = typical_code();
    code.recording.config.servers = 11;
    assert_eq!(
        message_for(&code.encode()),
        "in the configuration: there must be 1 to 9 servers, not 11"
    );
}
