//! Shorter names for the functions that a program takes from its script: those of wasm-bindgen end in random digits,
//! which do not compress.

use std::collections::BTreeMap;

use wasmparser::{Parser, Payload};

/// How many digits there are.
const DIGITS: usize = 16;
const IMPORTS: u8 = 2;

/// Renames these functions in a program and in its script.
pub(crate) fn shorten(program: &[u8], script: &str) -> Result<(Vec<u8>, String), String> {
    let problem = |error| format!("wasm-bindgen has written no program: {error}");
    let (mut short, mut script) = (BTreeMap::new(), script.to_owned());
    let mut before = 0;
    for part in Parser::new(0).parse_all(program) {
        let part = part.map_err(problem)?;
        let Payload::ImportSection(imports) = part else {
            before = match &part {
                Payload::Version { range, .. } => range.end as usize,
                part => part.as_section().map_or(before, |(_, range)| range.end as usize),
            };
            continue;
        };
        let range = imports.range();
        let (mut content, mut copied) = (Vec::new(), range.start as usize);
        for import in imports.into_imports() {
            let name = import.map_err(problem)?.name;
            if !has_digits(name) {
                continue;
            }
            let next = format!("f{}", short.len());
            let short = short.entry(name).or_insert(next);
            // Its length stands before each name.
            let start = name.as_ptr() as usize - program.as_ptr() as usize;
            content.extend(&program[copied..start - length(name.len()).len()]);
            content.extend(length(short.len()));
            content.extend(short.as_bytes());
            copied = start + name.len();
        }
        content.extend(&program[copied..range.end as usize]);
        for (name, short) in &short {
            script = script.replace(name, short);
        }
        let mut shortened = program[..before].to_vec();
        shortened.push(IMPORTS);
        shortened.extend(length(content.len()));
        shortened.extend(content);
        shortened.extend(&program[range.end as usize..]);
        return Ok((shortened, script));
    }
    Ok((program.to_vec(), script))
}

fn has_digits(name: &str) -> bool {
    let digits = name.rsplit('_').next().unwrap_or_default();
    digits.len() == DIGITS && digits.bytes().all(|digit| digit.is_ascii_hexdigit())
}

/// A length as programs write it: seven bits in each byte, the lowest first.
fn length(mut number: usize) -> Vec<u8> {
    let mut bytes = Vec::new();
    while number > 0x7F {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A program that only imports functions without parameters.
    fn program(names: &[&str]) -> Vec<u8> {
        let mut imports = length(names.len());
        for name in names {
            imports.extend([1, b'm']);
            imports.extend(length(name.len()));
            imports.extend(name.as_bytes());
            imports.extend([0, 0]);
        }
        let mut program = b"\0asm\x01\0\0\0\x01\x04\x01\x60\0\0\x02".to_vec();
        program.extend(length(imports.len()));
        program.extend(imports);
        program
    }

    #[test]
    fn names_with_digits_become_short() {
        let [then, now] = ["__wbg_then_c949d5a25a4e78f8", "__wbg_now_00000000000000ab"];
        let long = program(&[then, "__wbg_then", now, then]);
        let (short, script) = shorten(&long, &format!("{{ {then}: a, __wbg_then: b, {now}: c }}")).unwrap();
        assert_eq!(short, program(&["f0", "__wbg_then", "f1", "f0"]));
        assert_eq!(script, "{ f0: a, __wbg_then: b, f1: c }");
    }

    #[test]
    fn long_sections_keep_their_length() {
        let names: Vec<String> = (0..300).map(|number| format!("__wbg_{number:016x}")).collect();
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        let (short, _) = shorten(&program(&names), "").unwrap();
        let expected: Vec<String> = (0..300).map(|number| format!("f{number}")).collect();
        assert_eq!(short, program(&expected.iter().map(String::as_str).collect::<Vec<_>>()));
        assert!(shorten(b"no program", "").is_err_and(|why| why.contains("magic")));
    }
}
