//! What a puzzle allows the reader to do, and how moves are counted.
//!
//! Both depend only on the recorded commands, so a link is checked in the same way as a reader's clicks.
//!
//! A move is what one click does. A tool is a kind of move, such as crashing a server, and a permit allows one tool.

mod moves;

use playground_text::grammar;
use raft_core::NodeId;

use crate::error::ParseError;
use crate::line::Line;
use crate::server_selector::ServerSelector;
use crate::tool::{NAMES, Tool};

/// "everything" excludes these tools, because they change the Raft that the puzzle is about.
const BEYOND_EVERYTHING: [Tool; 3] = [Tool::EraseDisks, Tool::Rules, Tool::Options];

/// A puzzle's `may:` line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Allowed {
    /// Whether the puzzle says "everything".
    pub is_everything: bool,
    /// In the order in which the puzzle lists them.
    pub permits: Vec<Permit>,
}

/// An allowed tool, with its limits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Permit {
    pub tool: Tool,
    /// The maximum number of moves with this tool; `None` if there is no limit.
    pub times_max: Option<u64>,
    /// The servers that the tool must not affect, including their links.
    pub except: Vec<NodeId>,
}

impl Allowed {
    /// Parses a list like "crash once, cut links except those of S4".
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<Allowed, ParseError> {
        let mut allowed = Allowed {
            is_everything: false,
            permits: Vec::new(),
        };
        loop {
            if line.accept("everything") {
                allowed.is_everything = true;
            } else {
                allowed.permits.push(Permit::parse(line)?);
            }
            let has_more = line.accept_sign(",") || line.accept("and");
            if !has_more {
                break;
            }
        }
        // The final period is optional.
        line.accept_sign(".");
        line.expect_end()?;
        Ok(allowed)
    }

    /// The permit for a tool, or `None` if the tool is forbidden. A listed tool keeps its limits despite "everything".
    pub fn permit(&self, tool: Tool) -> Option<Permit> {
        if let Some(listed) = self.permits.iter().find(|permit| permit.tool == tool) {
            return Some(listed.clone());
        }
        let is_included = self.is_everything && !BEYOND_EVERYTHING.contains(&tool);
        is_included.then(|| Permit {
            tool,
            times_max: None,
            except: Vec::new(),
        })
    }

    /// The total number of allowed moves; `None` if a tool has no limit or the sum overflows.
    pub(crate) fn moves_max(&self) -> Option<u64> {
        if self.is_everything {
            return None;
        }
        let mut total: u64 = 0;
        for permit in &self.permits {
            total = total.checked_add(permit.times_max?)?;
        }
        Some(total)
    }
}

impl Permit {
    /// Parses a tool and its optional limits, as in "crash twice except S1".
    fn parse(line: &mut Line<'_>) -> Result<Permit, ParseError> {
        let tool = parse_tool(line)?;
        let times_max = parse_times_max(line)?;
        let except = parse_exceptions(line)?;
        Ok(Permit {
            tool,
            times_max,
            except,
        })
    }
}

fn parse_tool(line: &mut Line<'_>) -> Result<Tool, ParseError> {
    for &(names, tool) in NAMES {
        if line.accept_any(names) {
            return Ok(tool);
        }
    }
    Err(line.expected(grammar::kind_of_move()))
}

/// Parses "once", "twice" or "3 times". Returns `None` if no such limit follows.
fn parse_times_max(line: &mut Line<'_>) -> Result<Option<u64>, ParseError> {
    if line.accept("once") {
        Ok(Some(1))
    } else if line.accept("twice") {
        Ok(Some(2))
    } else if line.is_at_digit() {
        let times = line.integer(grammar::number())?;
        line.expect("times")?;
        Ok(Some(times))
    } else {
        Ok(None)
    }
}

/// Parses "except S1" or "but not those of S4". Returns no servers if no exception follows.
fn parse_exceptions(line: &mut Line<'_>) -> Result<Vec<NodeId>, ParseError> {
    if !line.accept_any(&["except", "but not"]) {
        return Ok(Vec::new());
    }
    // These words are optional.
    line.accept("those of");
    let start = *line;
    match ServerSelector::parse_joined(line)? {
        ServerSelector::Server(id) => Ok(vec![id]),
        ServerSelector::List(ids) => Ok(ids),
        // The servers must be named. A selector like "the leader" depends on the cluster's state.
        _ => Err(start.expected(grammar::list_of_servers())),
    }
}
