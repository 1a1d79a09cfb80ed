//! `cargo xtask lines`: runs the example `lines` of `playground-session`, which prints the built-in examples as text.

use crate::flags::Flags;
use crate::native;
use crate::process::{self, TaskResult};

pub(crate) fn run(flags: &Flags) -> TaskResult {
    let mut command = process::program(native::build_example("lines")?);
    command.args(flags.get_one::<String>("lang"));
    command.args(flags.get_many::<String>("examples").into_iter().flatten());
    match command.status() {
        Ok(status) if status.success() => Ok(()),
        Ok(_) => Err("the examples cannot be printed: see above".to_owned()),
        Err(error) => Err(format!(
            "the program that prints the examples could not be started: {error}"
        )),
    }
}
