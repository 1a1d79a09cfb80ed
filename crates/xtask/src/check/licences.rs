//! Checks that the licences of all dependencies fit into a project under MIT OR Apache-2.0.

use spdx::{Expression, LicenseReq, ParseMode};

use crate::metadata::{Metadata, Package};

/// Licences that only require their text to be kept.
const ALLOWED: &[&str] = &[
    "0BSD",
    "Apache-2.0",
    "BSD-2-Clause",
    "BSD-3-Clause",
    "BSL-1.0",
    "CC0-1.0",
    "ISC",
    "MIT",
    "MIT-0",
    "Unicode-3.0",
    "Unlicense",
    "Zlib",
];

/// Exceptions grant additional permissions, so they do no harm to an allowed licence.
const ALLOWED_EXCEPTIONS: &[&str] = &["LLVM-exception"];

/// Lax, because old manifests write `/` for OR. An unknown licence parses, and is then reported as not allowed.
const MODE: ParseMode = ParseMode {
    allow_imprecise_license_names: false,
    allow_unknown: true,
    ..ParseMode::LAX
};

pub(super) fn problems(metadata: &Metadata) -> Vec<String> {
    let others = metadata.packages.iter().filter(|package| !package.is_ours);
    others.filter_map(problem).collect()
}

fn problem(package: &Package) -> Option<String> {
    let reason = match &package.license {
        None => "does not declare a license".to_owned(),
        Some(license) => match Expression::parse_mode(license, MODE) {
            Ok(expression) if expression.evaluate(is_allowed) => return None,
            Ok(_) => format!("is licensed under {license}, which is not allowed"),
            Err(error) => format!("has an invalid license expression:\n{error}"),
        },
    };
    Some(format!("`{}` {} {reason}", package.name, package.version))
}

fn is_allowed(required: &LicenseReq) -> bool {
    if let Some(exception) = &required.addition
        && !exception.id().is_some_and(|id| ALLOWED_EXCEPTIONS.contains(&id.name))
    {
        return false;
    }
    required.license.id().is_some_and(|id| ALLOWED.contains(&id.name))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn problem_of(license: &str) -> Option<String> {
        problem(&Package {
            license: Some(license.to_owned()),
            ..Package::default()
        })
    }

    fn check(license: &str, should_be_allowed: bool) {
        match problem_of(license) {
            None => assert!(should_be_allowed, "{license} is allowed"),
            Some(problem) => assert!(!should_be_allowed && problem.contains("is not allowed"), "{problem}"),
        }
    }

    #[test]
    fn single_licences() {
        check("MIT", true);
        check("Unicode-3.0", true);
        check("MPL-2.0", false);
        check("GPL-3.0-only", false);
        check("mit", false);
    }

    #[test]
    fn or_needs_one_allowed_licence_but_and_needs_all() {
        check("MIT OR GPL-3.0-only", true);
        check("GPL-3.0-only OR MIT", true);
        check("MIT/Apache-2.0", true);
        check("MIT AND GPL-3.0-only", false);
        check("(MIT OR Apache-2.0) AND Unicode-3.0", true);
        check("(MIT OR Apache-2.0) AND MPL-2.0", false);
    }

    #[test]
    fn and_binds_tighter_than_or() {
        check("MIT OR MPL-2.0 AND GPL-3.0-only", true);
        check("MPL-2.0 AND GPL-3.0-only OR MIT", true);
        check("(MIT OR MPL-2.0) AND GPL-3.0-only", false);
    }

    #[test]
    fn only_listed_exceptions_are_allowed() {
        check("Apache-2.0 WITH LLVM-exception OR Apache-2.0 OR MIT", true);
        check("Apache-2.0 WITH LLVM-exception", true);
        check("Apache-2.0 WITH Other-exception", false);
        check("GPL-2.0-only WITH LLVM-exception", false);
    }

    #[test]
    fn malformed_expressions_are_reported() {
        for malformed in ["", "MIT OR", "MIT MIT", "(MIT", "MIT)", "AND MIT", "MIT WITH"] {
            let problem = problem_of(malformed);
            assert!(
                problem.is_some_and(|text| text.contains("invalid license expression")),
                "`{malformed}`"
            );
        }
    }

    #[test]
    fn only_third_party_packages_are_checked() {
        let package = |license: Option<&str>, is_ours| Package {
            license: license.map(str::to_owned),
            is_ours,
            ..Package::default()
        };
        assert!(problem(&package(None, false)).is_some_and(|text| text.contains("does not declare a license")));
        let packages = vec![package(None, true), package(Some("MIT"), false)];
        assert!(
            problems(&Metadata {
                packages,
                uses: Vec::new()
            })
            .is_empty()
        );
    }
}
