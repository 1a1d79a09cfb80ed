//! Scenarios: a cluster and a script, as a text that people can read and write.
//!
//! ```text
//! # A comment.
//! version: 2
//! title: Two leaders of one term
//! 标题: 同一任期，两个领导者
//! text: S1 and S2 time out together. Without the rule …
//!     Indented lines continue the text.
//! 说明: S1 和 S2 同时超时……
//! servers: 3
//! without: one-vote-per-term
//! latency: 10 ms
//!
//! at 50 ms:
//!     time out S1
//!     time out S2
//! when S1 leads and S2 leads: write x=1 by c1 to S1
//! +100 ms:
//!     crash the leader
//! expect violated election-safety
//! expect c1 waits
//! ```
//!
//! **The header** has a title, an optional text, and [settings](Setting), each with a name, a colon and a value. The
//! title and the text can be in English, Chinese or both. Missing settings default to [`Config::default`];
//! `seed` is 1, and `patience` is 5 s. A setting can be for some servers only: `options of S2: pre-vote`. Servers
//! can start with a log: `log of S1: 1 1 2`. Without `version: 2`, a script gets several [`Attempts`].
//!
//! **The script** is a list of [`Block`]s, which the manual calls steps. A block begins with its time:
//!
//! - `at 50 ms`: the time since the start of the cluster, or since the election that `leader: S1` asks for;
//! - `+20 ms` or `then`: the time since the block before;
//! - `when …`: as soon as a [condition](Condition) is true. Events count from the last `when` on, including those
//!   during timed blocks like `+20 ms`. An event that happened while the last `when` waited for something else counts
//!   too, if it does not happen again in time.
//!
//! `within 500 ms` limits the wait of a `when`, and lets an expectation wait. `for 200 ms` ends a fault by itself.
//!
//! The block's [instructions](Instruction) follow a colon or go on indented lines below.
//!
//! **Failures** do not stop a script. A block that waits longer than the `patience` of the scenario fails, but its
//! instructions are carried out. An instruction fails if it can do nothing: if it names a server that does not exist
//! (yet), if no message matches, if a setting does not fit the others, or if a server refuses what it is asked. Links
//! can be changed before their servers are added. Crashing, restarting or resuming a server that is already down, up or
//! running is not a failure.
//!
//! **Expectations** begin with `expect` and contain the same conditions. They are checked where they appear, and events
//! count since the start of the cluster. If the script does not expect a property to be violated, a violation is a
//! failure. If the answer to a condition is [unknown](Unknown), neither the condition nor its negation holds.
//!
//! **Captions** narrate a moment: `say: …` or `说: …` in Chinese, `ask: …` or `问: …` for a question that the
//! next caption answers, `look at S1, entry 3 and c1`, and `note on S4: never started`.
//! More deeply indented lines continue their text. Each caption
//! becomes a stop in the [`Play`], at which the page pauses.
//!
//! **Narration** is shown while the picture moves: `narrate: …`, or `旁白: …` in Chinese. It is no stop.
//!
//! **Choices** below a question, `choice: nobody leads | Nobody | 谁也没有`, are its possible answers. At the next caption
//! exactly one of their conditions must be true.
//!
//! **Goals** are a [`Task`] for the reader. Below a caption they make it a step of a tour. In the header they make the
//! scenario a [`Puzzle`]: its first caption is the task, and the script can go on after `solution:`.
//!
//! **Questions** that a scenario answers are listed in its header, each with its answer: `question: …` and `answer: …`,
//! or `问题: …` and `回答: …`. There can be several.
//!
//! **Keywords**, `keywords: …` or `关键词: …`, are additional search terms.
//!
//! **Spelling** is tolerant: full-width characters (`：，；｜`), the dashes and arrows of word processors, singular and
//! plural, upper and lower case, and spaces make no difference. A semicolon separates several instructions on one line,
//! and `#` begins a comment. If a line cannot be understood, the error names the line, what is wrong and, if possible,
//! how to fix it.
//!
//! **Roles** such as `the leader` are looked up when an instruction is carried out, and messages are selected when they
//! are sent. So a [`Play`] results in an ordinary [`Recording`](raft_sim::Recording), which can be replayed and shared.
//!
//! `cargo xtask play FILE` plays a scenario from a file, reports its failures, and prints a link to the page.
//!
//! **Conditions can be combined**: `not` negates a condition; `and` and `or` join several, and `and` binds more
//! tightly. `S1 or S2 leads` is short for `S1 leads or S2 leads`. A `when` that waits until something happens `twice`
//! continues after the second time; an expectation fails if it happened a third time.
//!
//! `docs/scenarios.md` lists all instructions, messages and conditions.
//!
//! # The source
//!
//! `parse` reads a scenario, and `play` turns it into a recording. `evaluate` decides conditions, and collects the
//! [`Evidence`] of those that fail. `judge` checks a recording against a puzzle's goals and allowed moves. `completion`
//! and `script_of` serve the editor, and `advice` is the table of advice for wordings that the language lacks.

#![cfg_attr(not(test), warn(unused_crate_dependencies))]
#![allow(missing_docs, reason = "not a library: most names need no explanation")]

mod advice;
mod allowed;
mod attempts;
mod caption;
mod completion;
mod condition;
mod disks;
mod ending;
mod error;
mod evaluate;
mod failure;
mod failure_kind;
mod file;
mod head;
mod homework;
pub mod included;
mod indentation;
mod instruction;
mod invalid;
mod judge;
mod keys;
mod limits;
mod line;
mod lists;
mod message_filter;
mod newcomers;
mod opening;
mod parse;
mod phrase;
mod play;
mod presentation;
mod progress;
mod puzzle;
mod quantities;
mod refusal;
mod repair;
mod script_of;
#[cfg(not(target_family = "wasm"))]
mod search;
mod server_selector;
mod set_heading;
mod setting;
mod situation;
mod size;
mod spelling;
mod tally;
mod task;
mod timeouts;
mod times;
mod tool;
mod truth;
mod warning;

use raft_core::{Instant, NodeId, Rules};

pub use allowed::{Allowed, Permit};
pub use attempts::{Attempts, Judged};
pub use caption::{Annotation, Caption, Highlight, Lifeline, Narration, NoteOwner, Stop};
pub use completion::{Completions, completions};
pub use condition::{
    Belief, ClientState, Condition, DenialReason, EventFilter, MemberList, Membership, ServerEvent, ServerState,
};
pub use error::{NameKind, ParseError, ParseErrorKind};
pub use evaluate::{CountedEvents, Evidence, WaitingClient};
pub use failure::Failure;
pub use failure_kind::{Defeat, FailureKind};
pub use file::check_file;
pub use homework::{before_solution, unsolved, without_solution};
pub use instruction::{
    AdminRequest, Group, Instruction, LinkChange, LinkEnds, MessageFault, MessageScope, ServerAction,
};
pub use invalid::describe_zones_error;
pub use judge::{Judge, Verdict};
pub use message_filter::{Endpoint, MessageFate, MessageFilter, MessageKind};
pub use phrase::{Phrase, PhraseError};
pub use play::{Play, PlayProgress, Playing};
pub use presentation::{ImageKind, ImageSetting, PageSetting, Presentation, parse_names, split_labels, unquoted};
pub use puzzle::Puzzle;
pub use script_of::{ScriptWriter, is_quotable, script_of};
#[cfg(not(target_family = "wasm"))]
pub use search::{Findings, Solution};
pub use server_selector::{ServerSelector, Status};
pub use set_heading::{with_heading, without_lines};
pub use setting::Setting;
pub use size::SizeLimit;
pub use tally::Sample;
pub use task::{Choice, Goal, Task};
pub use times::Times;
pub use tool::{Limit, Objection, Tool};
pub use truth::Unknown;
pub use warning::{Audience, Warning};

use raft_sim::{Config, Property};

/// A cluster, a script of what to do to it, and what to expect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    pub title: LocalizedText,
    /// The scenario's description.
    pub text: LocalizedText,
    /// The questions that the scenario answers.
    pub questions: Vec<Question>,
    /// Additional search terms: words and questions, separated by commas.
    pub keywords: LocalizedText,
    pub presentation: Presentation,
    pub config: Config,
    /// Whether the parser had to choose the servers' initial terms. A server normally starts in the term of its last
    /// entry, but some sets of initial logs can only arise with higher terms.
    pub has_chosen_terms: bool,
    unspecified: attempts::UnspecifiedSettings,
    /// The election that `leader:` asks for.
    opening: Option<opening::Opening>,
    /// The servers that would be in no zone if they were added, although the cluster has zones.
    unplaced: Vec<NodeId>,
    /// The warnings from parsing. Playing can add more.
    warnings: Vec<Warning>,
    pub seed: u64,
    /// How long a block waits for its condition, in microseconds.
    pub wait_us_max: u64,
    pub script: Vec<Block>,
    /// `None` if the scenario is not a puzzle.
    pub puzzle: Option<Puzzle>,
}

/// A question that people ask, with its answer in a sentence or two.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub question: LocalizedText,
    pub answer: LocalizedText,
}

/// An author's text, in English and Chinese.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LocalizedText {
    pub en: String,
    pub zh: String,
}

impl LocalizedText {
    /// A text in only one language is used for both.
    fn of(en: &str, zh: &str) -> LocalizedText {
        let en = en.trim();
        let zh = zh.trim();
        let or = |text: &str, other: &str| if text.is_empty() { other } else { text }.to_string();
        LocalizedText {
            en: or(en, zh),
            zh: or(zh, en),
        }
    }

    fn words_mut(&mut self, is_chinese: bool) -> &mut String {
        if is_chinese { &mut self.zh } else { &mut self.en }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Block {
    /// The number of the block's first line.
    pub line: usize,
    /// The text of that line.
    pub text: String,
    pub when: When,
    /// How long the block waits for its condition, in microseconds, if `within` overrides the scenario's patience.
    pub wait_us_max: Option<u64>,
    /// The block's actions, each with its line number and text.
    pub actions: Vec<(usize, String, ScriptAction)>,
}

/// Whether a line of narration speaks of the crash or the restart that an instruction orders.
fn names_fault(line: &LocalizedText, instruction: &str) -> bool {
    let faults = [("crash", "宕机"), ("restart", "重启")];
    let is_named = |en, zh| line.en.to_lowercase().contains(en) || line.zh.contains(zh);
    faults
        .into_iter()
        .any(|(en, zh)| instruction.starts_with(en) && is_named(en, zh))
}

impl Block {
    /// Whether the `narrate` line at or above `position` is about the instructions below it instead of what is above.
    /// From the first line that has nothing above it, all lines announce. So they do if the line directly below a
    /// `when` names the fault that follows. Both need an instruction after the last line.
    fn announces_instructions(&self, position: usize) -> bool {
        let is_caption = |(.., action): &(usize, String, ScriptAction)| matches!(action, ScriptAction::Say(_));
        let caption_above = self.actions[..position].iter().rposition(is_caption);
        let first = caption_above.map_or(0, |caption| caption + 1);
        let stretch: Vec<_> = (first..)
            .zip(self.actions[first..].iter().take_while(|action| !is_caption(action)))
            .filter(|(_, (.., action))| matches!(action, ScriptAction::Narrate(_) | ScriptAction::Do(_)))
            .collect();
        if !matches!(stretch.last(), Some((_, (.., ScriptAction::Do(_))))) {
            return false;
        }

        let mut has_subject = caption_above.is_none() && matches!(self.when, When::Until(_));
        for (nth, pair) in stretch.windows(2).take_while(|pair| pair[0].0 <= position).enumerate() {
            let [(_, (.., action)), (_, (_, below, _))] = pair else {
                continue;
            };
            if let ScriptAction::Narrate(text) = action
                && (!has_subject || (nth == 0 && names_fault(text, below)))
            {
                return true;
            }
            has_subject = matches!(action, ScriptAction::Do(_));
        }
        false
    }

    /// The block's captions, each with its line number.
    fn captions(&self) -> impl Iterator<Item = (usize, &Caption)> {
        self.actions.iter().filter_map(|(line, _, action)| match action {
            ScriptAction::Say(caption) => Some((*line, caption)),
            ScriptAction::Do(_)
            | ScriptAction::Expect(_)
            | ScriptAction::ExpectWithin(..)
            | ScriptAction::Narrate(_)
            | ScriptAction::Note(..)
            | ScriptAction::BeginDiagram => None,
        })
    }
}

/// When a block runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum When {
    At(Instant),
    /// At this time, after at most this many of the simulator steps that are due at the same time.
    AtStep(Instant, u64),
    /// This many microseconds after the previous block.
    After(u64),
    /// As soon as all these conditions hold. Events count since the last block of this kind.
    Until(Vec<Condition>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScriptAction {
    Do(Instruction),
    /// Checks that all these conditions hold. Events count since the start of the cluster.
    Expect(Vec<Condition>),
    /// Like [`ScriptAction::Expect`], but first waits up to this many microseconds for the conditions to hold.
    ExpectWithin(Vec<Condition>, u64),
    Say(Caption),
    /// A line that is shown while the picture moves. Playback does not pause for it.
    Narrate(LocalizedText),
    /// Where the scenario's sequence diagram begins. It does nothing to the cluster.
    BeginDiagram,
    /// A note without a caption. It stays on the lifelines of a sequence diagram.
    Note(NoteOwner, LocalizedText),
}

impl Scenario {
    /// The properties whose violation the script expects or sets as a goal, in the order written.
    pub fn violates(&self) -> Vec<Property> {
        fn violated(condition: &Condition) -> Vec<Property> {
            match condition {
                Condition::Violated(properties) => properties.clone(),
                Condition::Either(groups) => groups.iter().flatten().flat_map(violated).collect(),
                _ => Vec::new(),
            }
        }
        let actions = self.script.iter().flat_map(|block| &block.actions);
        let conditions = actions.flat_map(|(_, _, action)| match action {
            ScriptAction::Expect(conditions) | ScriptAction::ExpectWithin(conditions, _) => conditions.iter().collect(),
            ScriptAction::Say(caption) => caption.task.goals.iter().flat_map(|goal| &goal.conditions).collect(),
            ScriptAction::Do(_) | ScriptAction::Narrate(_) | ScriptAction::Note(..) | ScriptAction::BeginDiagram => {
                Vec::new()
            }
        });
        conditions.flat_map(violated).collect()
    }

    /// The same script in a cluster with all rules on, so that whatever a rule prevents does not happen.
    pub fn with_all_rules(mut self) -> Scenario {
        self.config.raft.rules = Rules::ALL;
        for block in &mut self.script {
            block
                .actions
                .retain(|(_, _, action)| !matches!(action, ScriptAction::Do(Instruction::Rule(_, false))));
        }
        self
    }
}
