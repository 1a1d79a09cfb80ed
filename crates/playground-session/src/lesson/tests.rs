//! Tests lessons: their links, their edits and the presenter's remote. This file has the shared helpers.

mod links;
mod presenting;

use std::collections::BTreeSet;

use playground_model::Action;
use playground_model::example::{Example, OpenExample};
use playground_view::library;

use super::*;
use crate::session::Session;

thread_local! {
    static LIBRARY: Rc<Library> = Rc::new(library(Lang::En));
}

/// A key on the presenter's remote.
#[derive(Clone, Copy)]
enum Key {
    Forward,
    Back,
}

/// The most real time that one frame can advance.
const LONG_FRAME_US: u64 = 250_000;

/// What the class sees.
#[derive(Debug, PartialEq)]
struct Screen {
    /// The index of the lesson's current moment, if a lesson is open.
    moment: Option<usize>,
    target: LinkTarget,
}

fn at_moment(nth: usize, target: LinkTarget) -> Screen {
    Screen {
        moment: Some(nth),
        target,
    }
}

/// Stands in for the page during a class: it holds the session and the lesson, and applies each navigation.
struct Class {
    session: Session,
    library: Rc<Library>,
    progress: Option<LessonProgress>,
    has_audience: bool,
}

impl Class {
    fn new(targets: &[LinkTarget]) -> Class {
        let mut class = Class {
            session: Session::new(1),
            library: LIBRARY.with(Rc::clone),
            progress: LessonProgress::new(lesson(targets)),
            has_audience: true,
        };
        class.navigate(targets.first().cloned().map(Navigation::Open));
        class
    }

    fn open_example(&mut self) -> Option<OpenExample> {
        self.session.scene().example.clone()
    }

    fn act(&mut self, action: Action) {
        self.navigate(Some(Navigation::Act(action)));
    }

    /// Applies a navigation and waits for the example to pause. Returns false if there is no navigation.
    fn navigate(&mut self, navigation: Option<Navigation>) -> bool {
        match navigation {
            None => return false,
            Some(Navigation::Act(action)) => self.session.update(action),
            Some(Navigation::Open(LinkTarget::Recording(code))) => {
                self.session.open_code(&code).unwrap();
            }
            Some(Navigation::Open(target)) => {
                let (id, stop_number) = target.example().unwrap();
                if let Some(example) = self
                    .library
                    .find(id)
                    .or_else(|| custom_example(id, Lang::En).map(Rc::new))
                {
                    let stop = stop_number - 1;
                    self.session.update(Action::OpenExample { example, stop });
                }
            }
        }

        // The range only limits the number of frames, so that a stuck example fails the test instead of hanging it.
        let mut ticks = 0..20_000;
        while self.session.is_playing() && self.is_in_film() {
            ticks.next().expect("the example reaches its next caption");
            self.session.tick(LONG_FRAME_US);
        }
        let open = self.open_example();
        let seen = self
            .progress
            .as_ref()
            .and_then(|progress| progress.after_seeing(&self.session, open.as_ref()));
        self.progress = seen.or(self.progress.take());
        true
    }

    fn is_in_film(&mut self) -> bool {
        self.open_example().is_some_and(|open| open.is_running)
    }

    /// Presses a key through any lines, up to a caption or a moment. Returns whether it got there.
    fn press(&mut self, key: Key) -> bool {
        for _ in 0..100 {
            let had_effect = self.press_once(key);
            if !had_effect || !self.is_in_film() {
                return had_effect;
            }
        }
        panic!("the key is stuck among the lines");
    }

    fn press_once(&mut self, key: Key) -> bool {
        let open = self.open_example();
        let remote = Remote {
            session: &self.session,
            open: open.as_ref(),
            library: Some(&self.library),
            has_audience: self.has_audience,
        };
        let navigation = match key {
            Key::Forward => remote.forward(self.progress.as_mut()),
            Key::Back => remote.backward(self.progress.as_mut()),
        };
        self.navigate(navigation)
    }

    fn screen(&mut self) -> Screen {
        let open = self.open_example();
        Screen {
            moment: self.progress.as_ref().map(LessonProgress::nth),
            target: LinkTarget::of(&self.session, open.as_ref()),
        }
    }

    fn progress(&self) -> &LessonProgress {
        self.progress.as_ref().expect("a lesson is open")
    }

    /// Everything shown while pressing the key until it has no effect.
    fn press_until_end(&mut self, key: Key) -> Vec<Screen> {
        let mut shown = vec![self.screen()];
        while self.press(key) {
            shown.push(self.screen());
            assert!(shown.len() < 200, "navigation loops: {shown:?}");
        }
        shown
    }
}

fn lesson(targets: &[LinkTarget]) -> Lesson {
    Lesson {
        moments: targets.iter().cloned().map(Moment::at).collect(),
        ..Lesson::default()
    }
}

/// A moment at one of an example's captions, counted from 1.
fn at_stop(id: &str, stop_number: usize) -> LinkTarget {
    LinkTarget::at_stop(&id.into(), stop_number)
}

/// A moment from the teacher's own cluster, in which this server has crashed.
fn recording(crashed: u64) -> LinkTarget {
    let mut session = Session::new(7);
    session.update(Action::SeekTo { us: 500_000 });
    session.update(Action::Crash { server: crashed });
    session.update(Action::SeekTo { us: 900_000 });
    LinkTarget::of(&session, None)
}

fn example_with_rule_off() -> Rc<Example> {
    LIBRARY.with(|library| library.first_with_rule().unwrap())
}

/// A lesson with one target of each kind, and with texts that need escaping.
fn sample_lesson() -> Lesson {
    let puzzle = LinkTarget::Puzzle {
        id: "a-tie".into(),
        proof: None,
    };
    let between = LinkTarget::Example {
        id: "roles".into(),
        stop_number: 2,
        us: Some(123_456),
    };
    let mut lesson = lesson(&[LinkTarget::Recording(CODE.into()), between, puzzle]);
    lesson.edit(Edit::Name("第 3 讲：选举".into()), Lang::Zh);
    lesson.edit(Edit::Title(0, "谁会当选？".into()), Lang::Zh);
    lesson.edit(Edit::Note(0, "a\tb\n\\n &lesson= 🙂".into()), Lang::Zh);
    lesson
}

/// An encoded recording. The permanent link in `links.rs` contains it, so it must not change.
const CODE: &str = "v1.0iUxpoiHiFUEKJqBAA";
