//! Figures for other people's documentation: their names, notes, posters and strips.
//!
//! An author can give the servers names, which must never change the history. Histories are compared by their `code`,
//! which is the encoded recording. A [`Clip`] draws a session's posters and strips.

use playground_session::clip::{Clip, Look};
use playground_session::model::Layer;
use playground_session::model::example::Example;
use playground_session::view::{ImageKind, library, parse_names, with_heading};

use super::*;
use crate::at_once::{AtOnce, finish};

/// A script that mentions servers in many kinds of lines, so that replacing them with names covers much of the grammar.
const SCRIPT: &str = "title: Names
servers: 3
log of S2: 1
log of S1, S3: 1
latency S1 <-> S3: 12 ms
at 0 ms: time out S1
when S1 leads and S2 follows S1: write x=1 by c1 to S1
when S1 or S2 has x=1
    partition S3 | S1, S2, S4
    cut S2 -> S3
    drop the next vote from S3 to S1
    expect S1 cannot reach S3 and not a vote from S2 to S1 is in flight
    expect a client waits or S3 is up
    say: A follower is cut off.
    look at S3, S1 and entry 1
+50 ms:
    add voter S4
    crash S4
    say: `member add` raises the majority.
    note on S4: never started | 从未启动
+50 ms: crash a follower; restart S2
";

/// Plays a script. The error is the message about its first mistake or failed expectation.
pub(super) fn example(script: &str) -> Result<Example, String> {
    let result = ScenarioRun::new(script).and_then(|run| run.finish(Lang::En));
    let played = result.map_err(|why| why.text(Lang::En))?;
    match played.failure {
        Some(failure) => Err(failure.text(Lang::En)),
        None => Ok(played.example),
    }
}

/// [`SCRIPT`] with these comma-separated names in place of S1, S2 and so on.
fn script_with_names(names: &str) -> String {
    let mut script = SCRIPT.to_owned();
    for (id, name) in (1..).zip(names.split(", ")) {
        script = script.replace(&format!("S{id}"), name);
    }
    // Declare the names at the end of the header, just before the first instruction.
    script.replace("at 0 ms", &format!("names: {names}\nat 0 ms"))
}

pub(super) fn session_at_stop(example: impl Into<Rc<Example>>, stop: usize) -> Session {
    let mut session = Session::new(0);
    session.update(Action::OpenExample {
        example: example.into(),
        stop,
    });
    session
}

fn clip_of(script: &str) -> Clip {
    let mut session = session_at_stop(example(script).unwrap(), 0);
    Clip::of_session(&mut session, Lang::En)
}

/// The strings that a picture displays.
fn texts(svg: &Element) -> Vec<String> {
    words(svg).into_iter().map(|word| word.text).collect()
}

#[test]
fn instructions_accept_names_and_the_history_stays_the_same() {
    let code = example(SCRIPT).unwrap().code;
    for names in [
        "infra1, infra2, infra3, infra4",
        "rabbit@host-1, rabbit@host-2, rabbit@host-10, rabbit@host-5",
        "A, B, C, D",
        "c, b, a, x",
        "Node 0, Node 1, Node 2, Node 3",
        "leader@east, follower 1, follower 2, learner.a",
        "10.0.0.1, 10.0.0.2:2380, 10.0.0.3, 10.0.0.11",
        "北京, 上海, Москва, Zürich",
    ] {
        assert_eq!(
            example(&script_with_names(names)).map(|example| example.code),
            Ok(code.clone()),
            "{names}"
        );
    }
}

#[test]
fn a_role_or_a_number_as_a_name_is_only_displayed() {
    let script = "servers: 3\nat 0 ms: time out S3\nwhen S3 leads: crash the leader\n\
        +1 ms: expect S3 is down and S1 is in term 1";
    let code = |names: &str| example(&format!("version: 2\ntitle: t\n{names}\n{script}")).map(|example| example.code);
    assert!(code("").is_ok());
    // In the script, "the leader" still means S3, and "1" still means a term.
    assert_eq!(code("names: Leader, 1, 0"), code(""));
}

#[test]
fn using_a_role_as_a_name_in_an_instruction_suggests_the_number() {
    let error = example("title: t\nnames: a, Leader\nat 0 ms: crash Leader").unwrap_err();
    assert!(error.contains("write S2"), "{error}");
}

#[test]
fn a_name_that_could_be_mistaken_is_refused() {
    for (names, reason) in [
        ("a, b, A", "two servers"),
        ("S2, S1", "ambiguous"),
        ("c1", "ambiguous"),
        ("a,, b", "empty"),
        ("a|b", "cannot contain"),
        ("a-very-long-host-name", "longer than 16"),
    ] {
        let error = example(&format!("title: t\nnames: {names}\nat 0 ms: heal")).unwrap_err();
        assert!(
            error.contains(reason) && error.to_lowercase().contains("line 2"),
            "{error}"
        );
    }
}

#[test]
fn a_server_can_keep_its_own_number_as_its_name() {
    assert!(parse_names("S1, spare").is_ok());
}

#[test]
fn an_unknown_layer_or_part_is_reported_with_its_line() {
    for line in ["layers: -hartbeats", "show: rings"] {
        let error = example(&format!("title: t\n{line}\nat 0 ms: heal")).unwrap_err();
        assert!(error.to_lowercase().contains("line 2"), "{error}");
    }
}

#[test]
fn a_minus_hides_only_the_named_layers() {
    let layers = Layers::parse("-heartbeats -copies").unwrap();
    assert!(!layers.has(Layer::Heartbeats) && !layers.has(Layer::Copies));
    assert!(layers.has(Layer::Roles) && layers.has(Layer::Commits));
}

#[test]
fn a_note_or_highlight_without_a_server_is_reported_with_its_own_line() {
    for line in ["note on S4: late", "look at S4", "note on the leader: late"] {
        let error = example(&format!("title: t\nservers: 3\nat 0 ms:\n  say: Hello.\n  {line}")).unwrap_err();
        assert!(
            error.to_lowercase().contains("line 5") && error.contains(line),
            "{error}"
        );
    }
}

/// Opens [`SCRIPT`] with long names at its second caption, which has a note, and draws that session's poster.
fn named_session_and_poster() -> (Session, Element) {
    let script = script_with_names("rabbit@host-1, rabbit@host-2, rabbit@host-3, rabbit@host-4");
    let mut session = session_at_stop(example(&script).unwrap(), 1);
    let poster = Clip::of_session(&mut session, Lang::En).poster(None, &Look::default());
    (session, poster)
}

#[test]
fn names_and_notes_reach_the_picture_and_the_story() {
    let (mut session, poster) = named_session_and_poster();

    // The story is the list of sentences that describe the events so far.
    let scene = session.scene();
    let story: Vec<String> = scene
        .story
        .iter()
        .map(|line| line.what.sentence(scene.locale(Lang::En)))
        .collect();
    assert!(
        story.iter().any(|line| line.starts_with("rabbit@host-4 crashed")),
        "{story:?}"
    );

    // The names replace S1 to S4 everywhere, even in a small picture.
    let on_phone = draw(&mut session, &still((348.0, 300.0), Lang::En));
    for svg in [&poster, &on_phone] {
        let texts = texts(svg);
        for wanted in ["rabbit@host-1", "rabbit@host-3", "never started"] {
            assert!(texts.iter().any(|text| text == wanted), "{wanted}: {texts:?}");
        }
        let has_number = |text: &&String| (1..=4).any(|id| text.contains(&format!("S{id}")));
        assert_eq!(texts.iter().chain(&story).find(has_number), None);
    }

    // A note disappears as soon as the cluster moves on.
    session.update(Action::StepForward);
    assert!(session.scene().notes().is_empty());
}

#[test]
fn backticks_in_a_caption_mark_code() {
    let (_, poster) = named_session_and_poster();
    // The caption's `member add` is set as code, in a span of its own.
    assert!(poster.to_string().contains(">member add</tspan><tspan> raises"));
}

#[test]
fn a_puzzle_can_state_its_goal_with_names() {
    let script = "title: t\nnames: east, west\ngoal: west is down\nmay: crash\nat 0 ms: say: Crash it.";
    let mut session = session_at_stop(example(script).unwrap(), 0);
    session.update(Action::Toggle { server: 2 });
    assert!(session.take_solution().is_some());
}

#[test]
fn every_step_has_a_poster_of_the_same_size() {
    let mut clip = clip_of(SCRIPT);
    let [by_default, first, second] = [None, Some(0), Some(1)].map(|stop| clip.poster(stop, &Look::default()));
    assert_eq!(by_default, first);
    assert_ne!(first, second);
    assert_eq!(frame(&first), frame(&second));
}

#[test]
fn a_strip_is_legible_in_a_column_and_describes_every_panel() {
    let example = library(Lang::En).find("commit-own-term-only").unwrap();
    let mut clip = Clip::of_session(&mut session_at_stop(example.clone(), 0), Lang::En);
    for arrangement in [Arrangement::RingOnly, Arrangement::LogsOnly] {
        let look = Look {
            arrangement,
            ..Look::default()
        };
        let strip = clip.strip_at_once(&clip.default_range(), &look).unwrap();

        // The strip fits an article's column, with hardly any shrinking.
        assert_eq!(attribute(&strip, "width"), Some("680"));
        assert!(smallest_panel_scale(&strip) >= 0.92);

        // The first child is the text for screen readers.
        let description = &strip.children[0].text;
        assert!(example.stops.iter().all(|stop| description.contains(&*stop.text)));

        // Not every SVG renderer supports this attribute.
        assert!(!strip.to_string().contains("paint-order"));
    }
}

/// The third number in a panel's transform is its scale.
fn smallest_panel_scale(strip: &Element) -> f64 {
    let transforms = strip.children.iter().filter_map(|child| attribute(child, "transform"));
    let scales = transforms.filter_map(|transform| numbers(transform).get(2).copied());
    scales.reduce(f64::min).unwrap()
}

#[test]
fn the_lines_of_a_caption_start_at_one_edge_whatever_the_font() {
    let script = format!("title: t\nat 0 ms: say: {}", "Again and again. ".repeat(12));
    let poster = clip_of(&script).poster(None, &Look::default());
    let lines = poster.children.iter().filter(|child| child.text.contains("again"));
    let starts: Vec<_> = lines
        .filter(|line| line.name == "text")
        .map(|line| (attribute(line, "text-anchor"), attribute(line, "x")))
        .collect();
    // The caption wraps into three lines, all anchored at the left margin.
    assert_eq!(starts, [(Some("start"), Some("15")); 3]);
}

/// A standalone image of the second caption of [`SCRIPT`].
fn image_in(theme: Theme) -> Element {
    let mut clip = Clip::of_moment(&mut session_at_stop(example(SCRIPT).unwrap(), 1), Lang::En);
    let look = Look {
        theme,
        ..Look::default()
    };
    clip.poster(Some(1), &look)
}

#[test]
fn an_image_has_no_step_counter() {
    let image = image_in(Theme::Light);
    assert!(!texts(&image).iter().any(|text| text.ends_with(" of 2")));
}

#[test]
fn an_image_turns_every_color_dark() {
    let light = image_in(Theme::Light);
    let dark = image_in(Theme::Dark);

    // An image that follows the reader's theme is the light one plus a style sheet, which must give the dark one.
    let mut image = light.following_theme();
    let style_sheet = image.children.pop().unwrap().text;
    apply_dark_colors(&mut image, &style_sheet);
    assert_eq!(image, dark);
}

/// Replaces each class with the color from its rule, which looks like `svg:root .fill-panel{fill:#1b1e24}`.
fn apply_dark_colors(element: &mut Element, style_sheet: &str) {
    let (_, classes) = element
        .attributes
        .pop_if(|(name, _)| *name == "class")
        .unwrap_or_default();
    for class in classes.split_whitespace() {
        for (name, value) in &mut element.attributes {
            if let Some((_, rest)) = style_sheet.split_once(&format!(".{class}{{{name}:")) {
                rest.split_once('}').unwrap().0.clone_into(value);
            }
        }
    }
    for child in &mut element.children {
        apply_dark_colors(child, style_sheet);
    }
}

/// [`SCRIPT`] with `image: step 2`. The new heading goes on line 3, after a comment and the version.
fn script_with_image_heading() -> String {
    with_heading(&format!("# A comment.\r\nversion: 2\r\n{SCRIPT}"), "image", "step 2")
}

#[test]
fn the_header_says_what_the_image_shows() {
    let image_heading = |script: &str| {
        let played = ScenarioRun::new(script).and_then(|run| run.finish(Lang::En));
        played.map_err(|why| why.text(Lang::En)).unwrap().image
    };
    assert!(image_heading(SCRIPT).is_none());

    let script = script_with_image_heading();
    let poster = image_heading(&script).unwrap();
    assert_eq!(poster.line, 3);
    assert_eq!(poster.kind, ImageKind::Step(2));

    // Setting the heading again replaces it.
    let strip = image_heading(&with_heading(&script, "image", "Strip")).unwrap();
    assert_eq!(strip.line, 3);
    assert_eq!(strip.kind, ImageKind::Strip);
}

#[test]
fn the_image_heading_does_not_change_the_history() {
    let with_image = example(&script_with_image_heading()).unwrap();
    let without_image = example(&format!("version: 2\n{SCRIPT}")).unwrap();
    assert_eq!(with_image.code, without_image.code);
}

#[test]
fn an_invalid_image_heading_is_reported_with_its_line() {
    for wrong in ["2", "step", "step two", "strip 3"] {
        let problem = example(&with_heading(SCRIPT, "image", wrong)).unwrap_err();
        assert!(problem.contains("line 1"), "{wrong}: {problem}");
    }
}

/// Long names and a long entry compete for room in the table of logs. The second caption adds a note.
const CROWDED_TABLE: &str = "title: t
servers: 3
names: rabbit@host-1, rabbit@host-2, rabbit@host-3
at 0 ms: time out S1
when S1 leads: write leader=rabbit-1234567 by c1 to S1
+100 ms: say: Written.
+1 ms:
  say: Noted.
  note on S1: knows no better";

fn logs_only() -> Look {
    Look {
        arrangement: Arrangement::LogsOnly,
        ..Look::default()
    }
}

#[test]
fn a_table_shows_roles_beside_notes() {
    let noted = texts(&clip_of(CROWDED_TABLE).poster(Some(1), &logs_only()));
    for wanted in ["leader", "knows no better", "leader=rabbit-1234567"] {
        assert!(noted.iter().any(|text| text == wanted), "{wanted}: {noted:?}");
    }
}

#[test]
fn a_table_has_room_for_entries_on_a_phone() {
    let mut clip = clip_of(CROWDED_TABLE);
    let look = logs_only();
    // A responsive poster ends with its layout for phones.
    let responsive = clip.choose_poster(Some(0), &look).draw_responsive();
    let on_phone = texts(responsive.children.last().unwrap());
    assert!(on_phone.iter().any(|text| text == "no-op"), "{on_phone:?}");
}

#[test]
fn a_strip_has_its_whole_title_and_a_note_moves_no_column() {
    let title = "A title that goes on for so long that it cannot possibly fit on one line above the strip, up to here";
    let steps = "at 0 ms: say: Plain.\n+1 ms: say: Noted.\n  note on S2: has a lot to say for itself";
    let mut clip = clip_of(&format!("title: {title}\nleader: S1\n{steps}"));
    let strip = finish(clip.strip_of_example(&logs_only(), async |_| true)).unwrap();
    assert!(texts(&strip).iter().any(|text| text.ends_with("up to here")));

    // Each panel's position is in its own transform, so its children's positions can be compared.
    let contents = strip.children.iter().flat_map(|panel| &panel.children);
    let entries = contents.flat_map(words).filter(|word| word.text == "no-op");
    let lefts: Vec<f64> = entries.map(|word| word.bounds.left).collect();
    assert!(
        lefts.len() > 5 && lefts.iter().all(|left| (left - lefts[0]).abs() < 0.1),
        "{lefts:?}"
    );
}

#[test]
fn a_still_leaves_out_the_routine_but_not_the_news() {
    let poster = |steps: &str, layers: &str| {
        let look = Look {
            layers: Layers::parse(layers).unwrap(),
            ..Look::default()
        };
        let script = format!("title: t\nleader: S1\n{steps}\n+5 ms: say: Now.");
        clip_of(&script).poster(None, &look).to_string()
    };
    let routine = "when S1 sent heartbeat to S2";
    assert_eq!(poster(routine, ""), poster(routine, "-messages -timers"));
    assert!(poster(routine, "-replies").contains("data-message"));
    assert!(poster("at 0 ms: write k=7 to S1\nwhen S1 logged k=7", "").contains("data-message"));
    assert_ne!(poster("at 0 ms: crash S1", ""), poster("at 0 ms: crash S1", "-timers"));
}

fn poster_texts(script: &str, look: &Look) -> Vec<String> {
    texts(&clip_of(script).poster(Some(0), look))
}

const TWO_LEADERS: &str = "version: 2
title: Two leaders
leader: S1
client timeout: 5 s
at 0 ms: partition S1, S2 | the rest; write x=1 by c1 to S1
+100 ms: time out S3
when S3 leads: write x=2 by c2 to S3
+200 ms: say: Both lead.";

#[test]
fn a_ring_without_no_ops_shows_only_the_writes() {
    let shown = poster_texts(&with_heading(TWO_LEADERS, "hide", "no-ops"), &Look::default());
    let count = |text: &str| shown.iter().filter(|word| *word == text).count();
    assert_eq!(count("no-op"), 0, "{shown:?}");
    assert_eq!([count("T1"), count("T2"), count("3")], [2, 3, 0], "{shown:?}");
    assert_eq!([count("x=1"), count("x=2")], [2, 3]);
}

#[test]
fn a_lone_table_marks_the_servers_that_are_cut_off() {
    let cut_off = |look: &Look| {
        poster_texts(TWO_LEADERS, look)
            .iter()
            .filter(|text| *text == "cut off")
            .count()
    };
    assert_eq!(cut_off(&logs_only()), 2);
    let with_ring = Look {
        arrangement: Arrangement::LogsBelow,
        ..Look::default()
    };
    assert_eq!(cut_off(&with_ring), 0);
}

#[test]
fn a_table_without_captions_explains_its_cells_and_says_nothing_else() {
    let script = "version: 2\ntitle: Quiet\nservers: 3\nleader: S1\nat 0 ms: write x=1 to S1\nwhen S2 logged x=1";
    let shown = poster_texts(script, &logs_only());
    assert!(shown.iter().any(|text| text == "not on disk yet"), "{shown:?}");
    assert!(!shown.iter().any(|text| text.ends_with('.')), "{shown:?}");
}

#[test]
fn a_line_that_changes_nothing_in_the_picture_gets_a_warning() {
    for (show, heading, value, has_effect) in [
        ("ring", "hide", "no-ops", true),
        ("ring", "hide", "S4, nextIndex", false),
        ("ring logs", "hide", "S4", true),
        ("logs", "hide", "retries", false),
        ("ring", "lifelines", "S1, S2", false),
        ("sequence", "lifelines", "S1, S2", true),
        ("ring", "layers", "+fields", false),
        ("logs", "layers", "-timers", false),
        ("logs", "layers", "-progress", true),
    ] {
        let script = with_heading(&with_heading(TWO_LEADERS, "show", show), heading, value);
        let played = ScenarioRun::new(&script).and_then(|run| run.finish(Lang::En)).unwrap();
        assert_eq!(played.note.is_none(), has_effect, "{script}");
    }
}

#[test]
fn a_clip_runs_from_the_first_action_to_the_last_caption() {
    let example = Rc::new(example(TWO_LEADERS).unwrap());
    let mut session = session_at_stop(Rc::clone(&example), 0);
    let mut clip = Clip::of_story(&mut session, Lang::En);
    assert_eq!(clip.default_range(), example.start_us..=example.stops[0].us);

    let reel = clip.reel_at_once(&clip.default_range(), &Look::default()).unwrap();
    let first_lines: Vec<String> = (0..2).flat_map(|nth| texts(&clip.frame(&reel, nth).unwrap())).collect();
    assert!(
        first_lines.iter().any(|text| text.contains("network splits")),
        "{first_lines:?}"
    );
}

#[test]
fn a_small_tray_shows_the_entry_that_a_caption_points_at() {
    let writes = "write a=1 to S1; write b=2 to S1; write c=3 to S1; write d=4 to S1";
    let script =
        format!("version: 2\ntitle: T\nleader: S1\nat 0 ms: {writes}\n+200 ms: say: Here.\n    look at entry 2");
    let mut session = session_at_stop(example(&script).unwrap(), 0);
    session.update(Action::GoToStop(0));
    let name = session.scene().logs[0].entry(2).unwrap().label;
    let shown = texts(&draw(&mut session, &still((390.0, 400.0), Lang::En)));
    assert_eq!(shown.iter().filter(|text| **text == *name).count(), 5, "{shown:?}");
}

#[test]
fn replacing_a_header_line_keeps_its_comment() {
    let script = with_heading("title: T\nshow: ring # for the blog\n", "show", "logs");
    assert_eq!(script, "title: T\nshow: logs # for the blog\n");
}

#[test]
fn a_write_that_a_hidden_no_op_replaces_is_seen_to_go() {
    let script =
        format!("{TWO_LEADERS}\n    heal everything\nwhen S1 removed 1 entry\nwhen S2 removed 1 entry: say: Gone.");
    let mut clip = clip_of(&with_heading(&script, "hide", "no-ops"));
    let shown = texts(&clip.poster(Some(1), &Look::default()));
    let count = |text: &str| shown.iter().filter(|word| *word == text).count();
    assert_eq!(
        [count("x=2"), count("T2"), count("x=1 overwritten")],
        [5, 5, 2],
        "{shown:?}"
    );
    assert!(count("x=1") > 0, "{shown:?}");
}

#[test]
fn a_no_op_has_a_tally_if_its_caption_is_about_it() {
    let has_tally = |caption: &str| {
        let script = format!("version: 2\ntitle: t\nat 0 ms: time out S1\n+100 ms: say: {caption}");
        let texts = poster_texts(&script, &Look::default());
        texts.iter().any(|text| text.contains("5 copies"))
    };
    assert!(has_tally("The no-op is committed."));
    assert!(!has_tally("S1 leads."));
}
