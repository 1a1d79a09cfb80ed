//! Editing a lesson, and encoding it in a link.

use super::*;

/// People keep their links, so never change the link in this test.
#[test]
fn a_link_of_version_1_opens_for_ever() {
    let link = "v1.0iUxpoiHiFUEKJqBAA&lesson=l1.MzY3NTYzMzc0NOJ6vmaNgrHCi3Wb3u-Z9bKh88mOfZxVGbrOflxlhnoGmaEVBfmZHpluo\
        a7eXoVOjo6cLzY0Ptkz6-neyUC17_fM50yMKUmKyYuJyVNQy0ktLs7Ps1X4MH9mE1dqRWJuQU6qbVE-UFituCS1wNZILbHE1tDI2MTUjJOTq6C0\
        qgoon6hbkpkK5AIA";
    assert_eq!(Lesson::in_link(link), Some(Ok(sample_lesson())));

    // A link is found even in the middle of a sentence.
    let in_a_mail = format!("See https://example.org/#{}. Bye", sample_lesson().link().unwrap());
    assert_eq!(Lesson::in_link(&in_a_mail), Some(Ok(sample_lesson())));
    assert_eq!(Lesson::in_link("#example=roles&step=1"), None);
}

#[test]
fn a_damaged_link_never_opens_another_lesson() {
    let code = sample_lesson().encode();
    // Cut the code off, or change one letter, at each position after the version.
    for offset in "l1.".len()..code.len() {
        assert_eq!(Lesson::decode(&code[..offset]), Err(LinkError::Damaged));

        for letter in ["A", "z", "-"] {
            let changed = Lesson::decode(&[&code[..offset], letter, &code[offset + 1..]].concat());
            assert!(
                changed == Err(LinkError::Damaged) || changed == Ok(sample_lesson()),
                "{offset}"
            );
        }
    }

    // A later version is told apart from damage, but a lesson without moments counts as damaged.
    assert_eq!(Lesson::decode("l2.AAAA"), Err(LinkError::Newer));
    let empty = format!("#v1.x&lesson={}", Lesson::default().encode());
    assert_eq!(Lesson::in_link(&empty), Some(Err(LinkError::Damaged)));

    // A target ignores the page's other parameters, and rejects characters that are not URL-safe.
    for link in ["example=roles&step=2&question=1", "example=roles&step=2&failure-table"] {
        assert_eq!(LinkTarget::read(link), Some(LinkTarget::step(&"roles".into(), 2)));
    }
    assert_eq!(LinkTarget::read("example=a\"b&step=1"), None);
}

#[test]
fn edits_order_and_limit_the_moments() {
    let mut edited = lesson(&[step("a", 1), step("b", 1), step("c", 1)]);
    assert!(edited.edit(Edit::Swap(1, 2), Lang::En));
    assert!(edited.edit(Edit::Remove(0), Lang::En));
    assert_eq!(edited, lesson(&[step("c", 1), step("b", 1)]));

    // An edit is refused if its index is out of range or it would add too many moments.
    let many = vec![Moment::at(step("d", 1)); MOMENTS_MAX - 1];
    for edit in [Edit::Swap(1, 2), Edit::Remove(2), Edit::Add(many)] {
        assert!(!edited.edit(edit, Lang::En));
    }

    // A long note is truncated, and the lesson takes its author's language.
    edited.edit(Edit::Note(1, "注".repeat(NOTE_MAX + 1).into()), Lang::Zh);
    let homework = edited.homework(1, None).unwrap();
    assert_eq!(homework.moments[0].note.chars().count(), NOTE_MAX);
    assert_eq!(&*homework.lang, Lang::Zh.tag());

    // Only homework, a lesson of one moment, is appended to links.
    assert_eq!(
        Lesson::in_link(&homework_suffix(&homework).unwrap()),
        Some(Ok(homework))
    );
    assert_eq!(homework_suffix(&edited), None);
}
