//! Finds the JSON objects in a line and passes each to the reader for its format. Records what could not be read.
//!
//! A trace is often mixed with other output, so a line can hold any number of objects, with a logger's text around
//! them. An object is an event in the native format or in etcd's, a marker that begins or ends a run, or a *wrapper*
//! whose fields contain events. Wrappers are searched recursively. Unreadable text is skipped; only a limit stops the
//! reading.
//!
//! For example, in `INFO {"events":[{"server":"S1",…}]}`, `read_text` finds the outer object. `read_object` sees that
//! it names no server, so `read_wrapped` passes the list back to `read_text`, which finds the event.
//!
//! Each event becomes a *record* in `Statements`, with the *facts* that it states, such as a term or a role. A *run* is
//! one cluster's part of the file, typically one test.

mod boundaries;

use std::mem;

use self::boundaries::{broken_len, closes_array, find, is_long_event, line_feeds, object_start, opening, opens_array};
use crate::etcd::EtcdReader;
use crate::json::{self, JsonValue, Malformed};
use crate::limits::{Limits, TooLarge};
use crate::native::{self, ParsedLine};
use crate::other_logs::{self, OtherLog};
use crate::problem::{self, Problem, Skipped};
use crate::rewrite::markers::Marker;
use crate::runs::RunMarkers;
use crate::statement::Statements;
use crate::test_notes::TEST_FAILED;
use crate::{field_aliases, time, unread};

/// How deeply events may be nested in other objects.
const WRAPPERS_MAX: u8 = 3;

/// A wrapper's field is searched only if it contains one of these signs of an event, a run marker or a Go test.
const TRACE_MARKERS: [&str; 5] = ["\"server\"", "\"nid\"", "{\"run\"", "{\"end\"", "=== "];

/// Collects what a file's lines state, where its runs begin and end, and what had to be skipped.
#[derive(Debug, Default)]
pub(crate) struct Objects {
    pub(crate) statements: Statements,
    pub(crate) marks: RunMarkers,
    pub(crate) skipped: Vec<Skipped>,
    /// The first line with an event that was skipped, or not read in full.
    pub(crate) first_unread_line: Option<u32>,
    /// Whether a JSON array has begun and not ended, so that the file must not end here.
    pub(crate) is_in_array: bool,
    /// How the last event began, up to the end of its first field's name.
    event_opening: Vec<u8>,
    /// The kind of log that the lines before the first event resemble.
    pub(crate) other_log: Option<OtherLog>,
    /// One per run, because tests can interleave their output.
    etcd: Vec<EtcdReader>,
    /// The current object's unreadable fields.
    field_problems: Vec<Problem>,
    limits: Limits,
}

/// Why an object was not read.
enum ObjectError {
    /// The object is skipped, and reading continues.
    Malformed(Malformed),
    /// An event inside the object exceeds a limit, so the whole file is refused.
    TooLarge(TooLarge),
}

impl From<Malformed> for ObjectError {
    fn from(error: Malformed) -> ObjectError {
        ObjectError::Malformed(error)
    }
}

/// Where a text is in the file.
#[derive(Clone, Copy, Default)]
struct Origin {
    line: u32,
    /// How many objects or strings enclose the text.
    wrappers: u8,
    /// The time that a logger wrote around it.
    at_ns: Option<i64>,
    /// Whether the text is the content of a string, whose line feeds are escapes in the file.
    is_quoted: bool,
}

impl Origin {
    /// The origin of what follows this text.
    fn after(self, text: &[u8]) -> Origin {
        let lines = if self.is_quoted { 0 } else { line_feeds(text) };
        Origin {
            line: self.line.saturating_add(lines),
            ..self
        }
    }
}

impl Objects {
    pub(crate) fn new(limits: Limits) -> Objects {
        Objects {
            limits,
            ..Objects::default()
        }
    }

    /// Reads the next line. After an error, no more lines may be pushed.
    pub(crate) fn push(&mut self, text: &[u8], line: u32) -> Result<(), TooLarge> {
        self.read_line(text, line)?;
        self.check_totals(line)
    }

    /// Checks the limits on everything that has been read up to this line.
    fn check_totals(&self, line: u32) -> Result<(), TooLarge> {
        let limits = &self.limits;
        if self.statements.records.len() > limits.events {
            return Err(TooLarge::Events { max: limits.events });
        }
        if self.marks.count() > limits.runs {
            return Err(TooLarge::Runs { max: limits.runs });
        }
        let bytes_max = limits.memory_bytes;
        if self.statements.memory_bytes() + self.marks.memory_bytes() > bytes_max {
            return Err(TooLarge::Memory { line, bytes_max });
        }
        Ok(())
    }

    /// Checks the length of the event at the start of a text.
    fn check_event_len(&self, text: &[u8], line: u32) -> Result<(), TooLarge> {
        let bytes_max = self.limits.event_bytes;
        if is_long_event(text, bytes_max) {
            return Err(TooLarge::Event { line, bytes_max });
        }
        Ok(())
    }

    /// Checks the lengths of the servers' names, except for the first `known`.
    fn check_names(&self, known: usize, line: u32) -> Result<(), TooLarge> {
        let bytes_max = self.limits.name_bytes;
        let new_names = &self.statements.servers[known..];
        if new_names.iter().any(|name| name.len() > bytes_max) {
            return Err(TooLarge::Name { line, bytes_max });
        }
        Ok(())
    }

    fn read_line(&mut self, text: &[u8], line: u32) -> Result<(), TooLarge> {
        if self.other_log.is_none() && self.statements.records.is_empty() && line <= other_logs::LINES_MAX {
            self.other_log = OtherLog::of(&String::from_utf8_lossy(text));
        }
        self.is_in_array = (self.is_in_array || opens_array(text)) && !closes_array(text);
        let origin = Origin {
            line,
            ..Origin::default()
        };
        self.read_text(text, origin)
    }

    /// Reads every object in a text, which can span several lines.
    fn read_text(&mut self, text: &[u8], mut origin: Origin) -> Result<(), TooLarge> {
        if object_start(text).is_none() {
            self.check_rest(text, text, origin);
            let has_quoted_events = self.read_quoted(text, origin)?;
            if !has_quoted_events {
                self.read_other_output(&String::from_utf8_lossy(text), origin.line);
            }
            return Ok(());
        }
        // An error without a length is only a character that is cut off at the end.
        if str::from_utf8(text).is_err_and(|error| error.error_len().is_some()) {
            self.skip(Problem::NotUtf8, origin.line);
        }

        let mut at = 0;
        let mut lines_counted_to = 0;
        let mut has_tried_torn = false;
        while let Some(start) = object_start(&text[at..]).map(|start| at + start) {
            if unread::is_debris(&text[at..start]) {
                self.lose_event(origin.line);
            }
            origin.at_ns = time::logged(&text[at..start]).or(origin.at_ns);
            origin = origin.after(&text[lines_counted_to..start]);
            lines_counted_to = start;

            let len = self.read_or_skip_object(&text[start..], origin, &mut has_tried_torn)?;
            let Some(len) = len else {
                // The object has no recognizable end, but the lines after it may be intact.
                if origin.wrappers == 0 {
                    self.read_following_lines(&text[start..], origin)?;
                }
                return Ok(());
            };
            at = start + len;
        }
        self.check_rest(text, &text[at..], origin);
        Ok(())
    }

    /// Looks at the `rest` of a text, after its last object, for what is left of a damaged line.
    fn check_rest(&mut self, text: &[u8], rest: &[u8], origin: Origin) {
        if unread::is_debris(rest) || (rest.ends_with(b"}") && unread::is_tail(text)) {
            self.lose_event(origin.line);
        }
    }

    /// Reads the object at the start of a text, or skips it if it has a syntax error. Returns its length, or `None` if
    /// its end cannot be found. Searching for the end of a *torn* (half-written) object is expensive, so
    /// `has_tried_torn` limits it to once per text.
    fn read_or_skip_object(
        &mut self,
        text: &[u8],
        origin: Origin,
        has_tried_torn: &mut bool,
    ) -> Result<Option<usize>, TooLarge> {
        // One line can hold millions of objects, so the totals are checked before each.
        self.check_totals(origin.line)?;
        self.check_event_len(text, origin.line)?;

        let facts_before = self.statements.facts.len();
        let servers_before = self.statements.servers.len();
        let len = match self.read_object(text, origin) {
            Ok(len) => Some(len),
            Err(ObjectError::TooLarge(limit)) => return Err(limit),
            Err(ObjectError::Malformed(error)) => {
                // Discard the facts that were read before the syntax error.
                self.statements.facts.truncate(facts_before);
                let problem = match error {
                    Malformed::CutOff => Problem::CutOff,
                    Malformed::At(_) => Problem::Malformed,
                };
                let len = broken_len(text, has_tried_torn);
                // A writer begins all its events with the same field, and a broken one may not get any further.
                if !self.event_opening.is_empty() && text.starts_with(&self.event_opening) {
                    self.lose_event(origin.line);
                }
                self.skip_text(&text[..len.unwrap_or(text.len())], problem, origin.line);
                len
            }
        };
        self.check_names(servers_before, origin.line)?;
        Ok(len)
    }

    /// Reads events that a logger has put in quotation marks, as in `msg="{\"t\":…}"`. Returns whether there are any.
    fn read_quoted(&mut self, mut text: &[u8], mut origin: Origin) -> Result<bool, TooLarge> {
        let mut has_events = false;
        origin.wrappers += 1;
        origin.is_quoted = true;
        while origin.wrappers <= WRAPPERS_MAX
            && let Some(start) = find(text, br#""{\""#)
        {
            has_events = true;
            let Ok((inner, len)) = json::string(&text[start..]) else {
                self.skip_text(&text[start..], Problem::CutOff, origin.line);
                break;
            };
            origin.at_ns = time::logged(&text[..start]).or(origin.at_ns);
            self.read_text(inner.as_bytes().trim_ascii(), origin)?;
            text = &text[start + len..];
        }
        Ok(has_events)
    }

    /// Skips the text's first line, and reads each of the others separately.
    fn read_following_lines(&mut self, text: &[u8], origin: Origin) -> Result<(), TooLarge> {
        for (text, line) in text.split(|&byte| byte == b'\n').zip(origin.line..=u32::MAX).skip(1) {
            self.read_line(text, line)?;
        }
        Ok(())
    }

    /// Reads the object at the start of a text, and returns its length.
    fn read_object(&mut self, text: &[u8], origin: Origin) -> Result<usize, ObjectError> {
        let records_before = self.statements.records.len();
        let facts_before = self.statements.facts.len();
        self.field_problems.clear();

        // Once the file is known to be etcd's, try that format first.
        let etcd_len = if self.statements.is_etcd {
            self.read_etcd(text, origin)?
        } else {
            None
        };
        let (parsed, len) = match etcd_len {
            Some(len) => (ParsedLine::Statement(None), len),
            None => native::read(
                text,
                origin.at_ns,
                origin.line,
                &mut self.statements,
                &mut self.field_problems,
            )?,
        };

        match parsed {
            ParsedLine::Statement(run) => {
                self.event_opening.clear();
                self.event_opening.extend(opening(text).unwrap_or_default());
                self.finish_event(&text[..len], run.as_deref(), records_before, facts_before, origin.line);
            }
            ParsedLine::Run(name) => {
                self.marks.begin(records_before, &name);
                self.read_run_fields(&text[..len], origin)?;
            }
            ParsedLine::End(name) => self.marks.end(&name),
            ParsedLine::Unread(problem) => self.skip_text(&text[..len], problem, origin.line),
            ParsedLine::Foreign(at_ns) => self.read_foreign(&text[..len], Origin { at_ns, ..origin })?,
        }
        Ok(len)
    }

    /// Assigns the event that was just read to its run, and reports its unreadable fields. If the run has already
    /// ended, discards the event by truncating the records and facts to their earlier lengths.
    fn finish_event(&mut self, text: &[u8], run: Option<&str>, records_before: usize, facts_before: usize, line: u32) {
        if let Some(name) = run {
            self.marks.resume(records_before, name);
        }
        if self.marks.has_ended() {
            self.statements.records.truncate(records_before);
            self.statements.facts.truncate(facts_before);
            self.skip(Problem::AfterEnd, line);
            if find(text, TEST_FAILED.as_bytes()).is_some() {
                self.lose_event(line);
            }
        } else if self
            .field_problems
            .iter()
            .any(|problem| unread::hides_fact(text, problem))
        {
            self.lose_event(line);
        }
        for problem in mem::take(&mut self.field_problems) {
            self.skip(problem, line);
        }
    }

    /// Handles a run marker's unrecognized fields. They may hold the run's events, as in `{"run":"a","events":[…]}`,
    /// and are reported as problems only if they do not.
    fn read_run_fields(&mut self, text: &[u8], origin: Origin) -> Result<(), ObjectError> {
        let field_problems = mem::take(&mut self.field_problems);
        if !field_problems.is_empty() && self.read_wrapped(text, origin)? {
            return Ok(());
        }
        // An event that names its run but no server looks like a marker.
        if unread::is_event(text, &Problem::Lacks("server")) {
            self.skip_text(text, Problem::Lacks("server"), origin.line);
        }
        for problem in field_problems {
            self.skip(problem, origin.line);
        }
        Ok(())
    }

    /// Reads an object that names no server: as a rewritten trace's marker, an etcd event, or a wrapper around events.
    fn read_foreign(&mut self, text: &[u8], origin: Origin) -> Result<(), ObjectError> {
        if let Some(marker) = Marker::read(text) {
            self.apply_marker(marker);
            return Ok(());
        }
        let is_read = self.read_etcd(text, origin)?.is_some() || self.read_wrapped(text, origin)?;
        if !is_read {
            let problem = field_aliases::find(text).map_or(Problem::Lacks("server"), Problem::OtherNames);
            self.skip_text(text, problem, origin.line);
        }
        Ok(())
    }

    fn apply_marker(&mut self, marker: Marker) {
        let record = self.statements.records.len();
        match marker {
            Marker::Begin(name) => self.marks.begin(record, &name),
            Marker::Resume(run) => self.marks.switch_to(record, run),
            Marker::Skipped {
                skipped,
                first_unread_line,
            } => {
                // The marker ends its file, and its list includes whatever has been skipped again.
                self.skipped = skipped;
                if let Some(line) = first_unread_line {
                    self.lose_event(line);
                }
            }
        }
    }

    /// Reads an etcd event and returns its length, or `None` if the object is in another format.
    fn read_etcd(&mut self, text: &[u8], origin: Origin) -> Result<Option<usize>, Malformed> {
        let mut event = None;
        let mut at_ns = origin.at_ns;
        let len = json::fields(text, |key, value| match (key, value) {
            ("event", JsonValue::Object(text)) => event = Some(text),
            // An object with etcd's node ID is itself the event.
            ("nid", _) => event = event.or(Some(text)),
            ("ts" | "time" | "t", value) => at_ns = time::in_any_unit(&value).map(|(at_ns, _)| at_ns),
            _ => (),
        })?;
        let (Some(event), Some(at_ns)) = (event, at_ns) else {
            return Ok(None);
        };
        // Reader 0 is for events outside any marked run.
        let run = self.marks.current().map_or(0, |run| run + 1);
        self.etcd.resize_with(self.etcd.len().max(run + 1), EtcdReader::default);
        let is_read = self.etcd[run].read(event, at_ns, origin.line, &mut self.statements)?;
        Ok(is_read.then_some(len))
    }

    /// Reads events inside another object: `{"events":[…]}`, Docker's log files, `go test -json`. Returns whether it
    /// has any.
    fn read_wrapped(&mut self, text: &[u8], origin: Origin) -> Result<bool, ObjectError> {
        // The callback cannot return an error, so the first exceeded limit is kept here.
        let mut within_limits = Ok(());
        let mut has_events = false;
        json::fields(text, |_, value| {
            // `offset` is where a list or an object starts in `text`, which gives its line number.
            let (inner, offset) = match &value {
                JsonValue::Text(inner) => (inner.as_bytes(), 0),
                JsonValue::List(inner) | JsonValue::Object(inner) => {
                    (*inner, inner.as_ptr().addr() - text.as_ptr().addr())
                }
                _ => return,
            };
            if may_contain_trace(inner) && origin.wrappers < WRAPPERS_MAX && within_limits.is_ok() {
                has_events = true;
                let mut inner_origin = origin.after(&text[..offset]);
                inner_origin.wrappers += 1;
                inner_origin.is_quoted |= matches!(value, JsonValue::Text(_));
                within_limits = self.read_text(inner.trim_ascii(), inner_origin);
            }
        })?;
        within_limits.map_err(ObjectError::TooLarge)?;
        Ok(has_events)
    }

    /// Handles output that is not JSON. The lines with which `go test` (`=== RUN name`) and MIT's course 6.5840
    /// (`Test (3A): …`) announce a test mark the runs.
    fn read_other_output(&mut self, text: &str, line: u32) {
        let record = self.statements.records.len();
        match text.split_once("=== ").and_then(|(_, rest)| rest.split_once(' ')) {
            Some(("RUN", name)) => self.marks.begin(record, name.trim()),
            Some(("CONT" | "NAME", name)) => self.marks.resume(record, name.trim()),
            Some(("PAUSE", _)) => (),
            _ => {
                if text.starts_with("Test (") {
                    self.marks.begin(record, text.trim_end_matches([' ', '.']));
                } else if !is_array_punctuation(text) {
                    self.skip_text(text.as_bytes(), why_not_json(text), line);
                }
            }
        }
    }

    /// Skips a text that may or may not be an event.
    fn skip_text(&mut self, text: &[u8], problem: Problem, line: u32) {
        if self.first_unread_line.is_none() && unread::is_event(text, &problem) {
            self.lose_event(line);
        }
        self.skip(problem, line);
    }

    pub(crate) fn lose_event(&mut self, line: u32) {
        self.first_unread_line = Some(self.first_unread_line.map_or(line, |first| first.min(line)));
    }

    pub(crate) fn skip(&mut self, problem: Problem, line: u32) {
        problem::record(&mut self.skipped, problem, line);
    }
}

fn may_contain_trace(text: &[u8]) -> bool {
    TRACE_MARKERS
        .iter()
        .any(|marker| find(text, marker.as_bytes()).is_some())
}

/// Whether a line has only the punctuation around the items of an array.
fn is_array_punctuation(text: &str) -> bool {
    text.bytes().all(|byte| b"[], ".contains(&byte))
}

/// Guesses what is wrong with a line in which no object was found.
fn why_not_json(text: &str) -> Problem {
    if text.contains("{'") || text.contains("{“") {
        Problem::OtherQuotes
    } else if text == "{" {
        Problem::CutOff
    } else if text.contains("{\0\"") {
        // PowerShell appends UTF-16 to any file.
        Problem::NotUtf8
    } else if text.starts_with('{') || text.contains("\"server\":") {
        Problem::Malformed
    } else {
        Problem::NotJson
    }
}
