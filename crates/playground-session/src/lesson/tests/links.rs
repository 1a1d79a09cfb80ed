//! Editing a lesson, and encoding it in a link.
//!
//! Each moment has a *target*, such as `at_stop("a", 1)`, the first stop of the example "a". *Homework* is a lesson
//! with a single moment.

use super::*;

/// People keep their links, so never change the link in this test.
#[test]
fn a_link_of_version_1_opens_for_ever() {
    let link = "v1.0iUxpoiHiFUEKJqBAA&lesson=l1.MzY3NTYzMzc0NOJ6vmaNgrHCi3Wb3u-Z9bKh88mOfZxVGbrOflxlhnoGmaEVBfmZHpluo\
        a7eXoVOjo6cLzY0Ptkz6-neyUC17_fM50yMKUmKyYuJyVNQy0ktLs7Ps1X4MH9mE1dqRWJuQU6qbVE-UFituCS1wNZILbHE1tDI2MTUjJOTq6C0\
        qgoon6hbkpkK5AIA";
    assert_eq!(Lesson::in_link(link), Some(Ok(sample_lesson())));
}

#[test]
fn a_link_is_found_in_the_middle_of_a_sentence() {
    let in_a_mail = format!("See https://example.org/#{}. Bye", sample_lesson().link().unwrap());
    assert_eq!(Lesson::in_link(&in_a_mail), Some(Ok(sample_lesson())));
}

#[test]
fn a_link_to_an_example_has_no_lesson() {
    assert_eq!(Lesson::in_link("#example=roles&step=1"), None);
}

#[test]
fn a_damaged_link_never_opens_another_lesson() {
    let code = sample_lesson().encode();
    // Cut the code off, or change one letter, at each position after the version.
    for offset in "l1.".len()..code.len() {
        assert_eq!(Lesson::decode(&code[..offset]), Err(LinkError::Damaged));

        for letter in ["A", "z", "-"] {
            let mut mistyped = code.clone();
            mistyped.replace_range(offset..=offset, letter);
            let changed = Lesson::decode(&mistyped);
            // The change can be harmless, for example if the code already had this letter here.
            assert!(
                changed == Err(LinkError::Damaged) || changed == Ok(sample_lesson()),
                "{offset}"
            );
        }
    }
}

#[test]
fn a_later_version_is_told_apart_from_damage() {
    assert_eq!(Lesson::decode("l2.AAAA"), Err(LinkError::Newer));
}

#[test]
fn a_lesson_without_moments_counts_as_damaged() {
    let empty = format!("#v1.x&lesson={}", Lesson::default().encode());
    assert_eq!(Lesson::in_link(&empty), Some(Err(LinkError::Damaged)));
}

#[test]
fn a_target_ignores_the_pages_other_parameters() {
    for link in ["example=roles&step=2&question=1", "example=roles&step=2&failure-table"] {
        assert_eq!(LinkTarget::read(link), Some(LinkTarget::at_stop(&"roles".into(), 2)));
    }
}

#[test]
fn a_target_rejects_characters_that_are_not_url_safe() {
    assert_eq!(LinkTarget::read("example=a\"b&step=1"), None);
}

#[test]
fn edits_swap_and_remove_moments() {
    let mut edited = lesson(&[at_stop("a", 1), at_stop("b", 1), at_stop("c", 1)]);
    assert!(edited.edit(Edit::Swap(1, 2), Lang::En));
    assert!(edited.edit(Edit::Remove(0), Lang::En));
    assert_eq!(edited, lesson(&[at_stop("c", 1), at_stop("b", 1)]));
}

#[test]
fn an_edit_is_refused_for_a_bad_index_or_too_many_moments() {
    let mut edited = lesson(&[at_stop("c", 1), at_stop("b", 1)]);
    let one_too_many = vec![Moment::at(at_stop("d", 1)); MOMENTS_MAX - 1];
    for edit in [Edit::Swap(1, 2), Edit::Remove(2), Edit::Add(one_too_many)] {
        assert!(!edited.edit(edit, Lang::En));
    }
}

#[test]
fn homework_carries_its_note_and_language_into_links() {
    let mut edited = lesson(&[at_stop("c", 1), at_stop("b", 1)]);
    // A long note is truncated, and the lesson takes its author's language.
    edited.edit(Edit::Note(1, "注".repeat(NOTE_MAX + 1).into()), Lang::Zh);
    let homework = edited.homework(1, None).unwrap();
    assert_eq!(homework.moments[0].note.chars().count(), NOTE_MAX);
    assert_eq!(&*homework.lang, Lang::Zh.tag());

    // Homework is appended to links, but the longer lesson is not.
    assert_eq!(
        Lesson::in_link(&homework_suffix(&homework).unwrap()),
        Some(Ok(homework))
    );
    assert_eq!(homework_suffix(&edited), None);
}
