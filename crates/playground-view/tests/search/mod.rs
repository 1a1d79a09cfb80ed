//! The search for examples: real questions, titles, typing errors, and questions that no example answers.
//!
//! Each example has a title and a list of questions with their answers. A search hit names an example and, if it was
//! found through one of those questions, that question's index.

use playground_model::library::Article;
use playground_model::library::SearchHit;
use playground_text::Lang;
use playground_view::library;

const FIRST_CHINESE_CHARACTER: char = '\u{3400}';

/// How well the search did on a list of questions.
#[derive(Debug, Default)]
struct Counts {
    /// The questions that an example answers, and how often such an example is listed first and in the top three.
    answerable: usize,
    first: usize,
    top_three: usize,
    /// The questions that no example answers, and how many of them have no results.
    unanswerable: usize,
    no_results: usize,
    /// The non-empty result lists with no answer in their top three.
    misses: usize,
    /// The misses that warn the user of a weak match.
    admitted_misses: usize,
    /// The result lists that warn although their top three contain an answer.
    needless_warnings: usize,
}

impl Counts {
    /// Counts one question's results. `examples` has the IDs of the examples that answer it, or `-` if none does.
    fn record(&mut self, found: &[SearchHit], examples: &str) {
        let is_answer = |hit: &SearchHit| examples.split(' ').any(|id| id == &*hit.example.id);
        let is_in_top_three = found.iter().take(3).any(is_answer);

        if examples == "-" {
            self.unanswerable += 1;
            self.no_results += usize::from(found.is_empty());
        } else {
            self.answerable += 1;
            self.first += usize::from(found.first().is_some_and(is_answer));
            self.top_three += usize::from(is_in_top_three);
        }

        // A list comes with a warning if its best hit is weak.
        let Some(best) = found.first() else { return };
        if is_in_top_three {
            self.needless_warnings += usize::from(best.is_weak);
        } else {
            self.misses += 1;
            self.admitted_misses += usize::from(best.is_weak);
        }
    }
}

/// Searches for each question in a file. A line is `question | ids`, with `-` if no example answers the question.
fn measure(questions: &str) -> Counts {
    let [en, zh] = [Lang::En, Lang::Zh].map(library);
    let mut counts = Counts::default();
    for line in rows(questions) {
        let (question, examples) = line.rsplit_once(" | ").expect("a question and its examples");
        let is_chinese = question.contains(|letter| letter >= FIRST_CHINESE_CHARACTER);
        let library = if is_chinese { &zh } else { &en };
        counts.record(&library.search(question), examples);
    }
    counts
}

fn rows(table: &str) -> impl Iterator<Item = &str> {
    table.lines().filter(|line| !line.starts_with('#') && !line.is_empty())
}

/// Each bound is a percentage: for example, at least 75% of the answerable questions must list their example first.
#[test]
#[ignore = "slow"]
fn known_questions_find_their_examples() {
    let counts = measure(include_str!("questions.txt"));
    println!("{counts:?}");
    assert!(counts.first * 100 >= counts.answerable * 75, "{counts:?}");
    assert!(counts.top_three * 100 >= counts.answerable * 92, "{counts:?}");
    assert!(counts.no_results * 100 >= counts.unanswerable * 80, "{counts:?}");
    assert!(counts.admitted_misses * 100 >= counts.misses * 60, "{counts:?}");
    assert!(counts.needless_warnings * 100 <= counts.top_three * 20, "{counts:?}");
}

#[test]
fn an_unknown_id_gets_a_suggestion() {
    for lang in [Lang::En, Lang::Zh] {
        for (given, meant) in [("figure-8", "“commit-own-term-only”"), ("split_votes", "“split-vote”")] {
            let text = library(lang).unknown_id(given).text(lang);
            assert!(text.contains(meant), "{text}");
        }
    }
}

/// Prints the figures for `docs/contributing/verification.md`.
#[test]
fn held_out_questions_find_their_examples() {
    let counts = measure(include_str!("held-out.txt"));
    println!("{counts:?}");
    assert!(counts.top_three * 100 >= counts.answerable * 70, "{counts:?}");
}

#[test]
fn the_words_of_the_lecture_find_their_examples() {
    let libraries = [Lang::En, Lang::Zh].map(library);
    let mut failures = Vec::new();
    for line in rows(include_str!("lecture.txt")) {
        let (queries, expected) = line.rsplit_once(" | ").expect("two queries and an example");
        for (library, query) in libraries.iter().zip(queries.split(" | ")) {
            let found = library.search(query);
            let top_three: Vec<String> = found.iter().take(3).map(label).collect();
            let is_expected = |label: &String| label == expected || label.split('#').next() == Some(expected);
            if !top_three.iter().any(is_expected) {
                failures.push(format!("{query}: expected {expected}, found {top_three:?}"));
            } else if found[0].is_weak {
                failures.push(format!("{query}: warns of a weak match above {top_three:?}"));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn the_question_about_roles_comes_first_with_its_diagram() {
    for (lang, query) in [
        (Lang::En, "roles"),
        (Lang::En, "role transitions"),
        (Lang::Zh, "角色、任期及角色转变"),
    ] {
        let SearchHit { example, question, .. } = &library(lang).search(query)[0];
        assert!(
            question.is_some_and(|index| example.answers_with_role_diagram(index)),
            "{query}"
        );
    }
}

/// A hit as `lecture.txt` writes it: `terms`, or `terms#3` if it is listed with its third question.
fn label(hit: &SearchHit) -> String {
    match hit.question {
        Some(index) => format!("{}#{}", hit.example.id, index + 1),
        None => hit.example.id.to_string(),
    }
}

#[test]
fn words_that_no_example_knows_do_not_hide_the_answer() {
    for (lang, query, id) in [
        (
            Lang::En,
            "in my golang raft the leader keeps changing",
            "impatient-followers",
        ),
        (
            Lang::En,
            "MIT 6.824 lab 2B TestBackup fails: follower with many conflicting entries takes too long",
            "divergence-and-repair",
        ),
        (Lang::Zh, "事务提交后leader挂了会丢吗", "crash-after-the-answer"),
    ] {
        let found = library(lang).search(query);
        assert!(found.iter().take(3).any(|hit| &*hit.example.id == id), "{query}");
    }
}

#[test]
fn operators_find_their_examples_in_either_language() {
    for library in [Lang::En, Lang::Zh].map(library) {
        for (query, id) in [
            ("data center", "two-data-centers"),
            ("availability zone", "two-data-centers"),
            ("can I run etcd across two data centers", "two-data-centers"),
            ("2 node cluster", "two-servers"),
            ("2 voters", "two-servers"),
            ("deploy in different IDCs", "two-data-centers"),
            ("witness", "third-site"),
            ("quorum lost", "after-quorum-loss"),
            ("集群如果一半节点挂了之后，不能重新选主？", "four-servers"),
            ("Leader宕机后其他两台没有重新选举", "heartbeat-timeout"),
            ("写入流程", "way-of-a-request"),
            ("我要选举", "two-stages"),
            ("我要投票", "first-come-first-served"),
            ("等待响应", "giving-way"),
            ("为什么需要过半数", "majority"),
            ("双机房", "two-data-centers"),
            ("同城双活", "two-data-centers"),
            ("两地三中心", "third-site"),
        ] {
            assert_eq!(&*library.search(query)[0].example.id, id, "{query}");
        }
    }
}

#[test]
fn common_questions_are_shown_their_answers() {
    let library = library(Lang::En);
    for (query, part_of_answer) in [
        (
            "a follower rejoins with a far bigger term, how does it get the log",
            "replicates the missing entries",
        ),
        (
            "all three nodes stay candidates and the election never ends",
            "no majority before it times out",
        ),
        ("is in-order delivery of messages required", "duplicated or reordered"),
        ("my one node cluster has no leader", "its own vote is a majority"),
        ("handling a delayed AppendEntries response", "never lower matchIndex"),
        ("matchIndex vs commitIndex", "how far the follower has stored"),
        ("how does a write work", "appends the write to its log"),
        ("can a committed write be lost?", "never lost or overwritten"),
        ("could a non-voter be elected", "Not until it is promoted"),
    ] {
        let found = library.search(query);
        let mut answers = Vec::new();
        for hit in found.iter().take(3) {
            if let Some(index) = hit.question {
                let (_, answer) = &hit.example.questions[index];
                answers.push(answer);
            }
        }
        assert!(
            answers.iter().any(|answer| answer.contains(part_of_answer)),
            "{query}: {answers:?}"
        );
    }
}

#[test]
fn a_question_that_no_example_answers_has_no_results() {
    let library = library(Lang::En);
    for query in [
        "how do I renew my passport",
        "which garden plants like shade",
        "raft vs paxos",
        "怎么导出报表",
    ] {
        assert_eq!(library.search(query), [], "{query}");
    }
}

#[test]
fn a_question_that_an_article_answers_leads_there() {
    let library = library(Lang::Zh);
    for (query, article) in [
        ("paxos", Article::Comparison),
        ("raft和paxos的区别", Article::Comparison),
        ("拜占庭", Article::Limits),
    ] {
        assert_eq!(library.articles(query), [article], "{query}");
    }
    assert_eq!(library.articles("split vote"), []);
}

#[test]
fn a_question_about_choosing_timeouts_finds_its_example() {
    let hits = library(Lang::Zh).search("选举超时时间怎么设置");
    assert_eq!(&*hits[0].example.id, "impatient-followers");
}

#[test]
fn a_keyword_leads_to_the_question_that_it_belongs_to() {
    let library = library(Lang::En);
    for (query, start) in [
        ("availability zone", "Can I spread"),
        ("promote non-voters when the main site is down", "Can I promote"),
        ("failure table", "Which failures"),
        ("failback", "After forcing"),
    ] {
        let SearchHit { example, question, .. } = &library.search(query)[0];
        let (question, _) = &example.questions[question.unwrap()];
        assert!(question.starts_with(start), "{query}: {question}");
    }
}

#[test]
#[ignore = "slow"]
fn the_question_of_an_example_finds_it_first() {
    for library in [Lang::En, Lang::Zh].map(library) {
        let chapters = library.chapters.iter().filter(|chapter| !chapter.is_course);
        for example in chapters.flat_map(|chapter| &chapter.examples) {
            for (nth, (question, _)) in example.questions.iter().enumerate() {
                let found = library.search(question);
                let first = found.iter().find(|hit| hit.question.is_some()).expect("an answer");
                assert_eq!(first.example.id, example.id, "{question}");
                assert_eq!(first.question, Some(nth), "{question}");
            }
        }
    }
}

#[test]
fn a_whole_title_finds_its_example_first() {
    for library in [Lang::En, Lang::Zh].map(library) {
        let chapters = library.chapters.iter().filter(|chapter| !chapter.is_course);
        for example in chapters.flat_map(|chapter| &chapter.examples) {
            let found = &library.search(&example.title)[0];
            assert_eq!(found.example.id, example.id, "{}", example.title);
            assert_eq!(found.question, None, "{}", example.title);
        }
    }
}

#[test]
fn words_of_a_title_find_it_first() {
    let en = library(Lang::En);
    let zh = library(Lang::Zh);
    for query in ["split", "spli", "Split vote", "split votes", "a split vote"] {
        assert_eq!(&*en.search(query)[0].example.id, "split-vote", "{query}");
    }
    assert_eq!(&*zh.search("瓜分")[0].example.id, "split-vote");
}

#[test]
fn an_example_found_by_its_title_is_followed_by_its_first_question() {
    let found = library(Lang::Zh).search("两地三中心");
    assert_eq!(&*found[0].example.id, "third-site");
    assert_eq!(found[0].question, None);
    assert_eq!(&*found[1].example.id, "third-site");
    assert_eq!(found[1].question, Some(0));
}

#[test]
fn unfinished_and_misspelt_words_are_understood() {
    let library = library(Lang::En);
    let first = |query: &str| library.search(query).first().map(|found| found.example.id.to_string());
    for query in ["snapshot", "snaps", "snapshto", "SNAPSHOTS", "快照"] {
        assert_eq!(first(query).as_deref(), Some("snapshot-for-a-late-follower"), "{query}");
    }
}

#[test]
fn nonsense_has_no_results() {
    let library = library(Lang::En);
    // An unknown word, a mix of multibyte and ASCII letters, and no word at all.
    for query in ["qwertz", "쀀쀀s", "   "] {
        assert_eq!(library.search(query), [], "{query}");
    }
}

#[test]
fn valid_words_are_left_alone() {
    let library = library(Lang::En);
    for word in [
        "stuck", "larger", "loader", "packer", "string", "logger", "contract", "memo", "form", "app",
    ] {
        assert!(library.reads_as(word, word), "{word}");
    }

    // Typos are corrected, and an unfinished last word is completed.
    for (typed, meant) in [
        ("quourm", "quorum"),
        ("followwers lag", "followers lag"),
        ("lost heartb", "lost heartbeat"),
    ] {
        assert!(library.reads_as(typed, meant), "{typed}");
    }
}
