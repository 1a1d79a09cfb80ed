//! What a report says about one failure or warning, and its layout. The conclusion comes last, below the code.
//!
//! A `Place` is a line of the student's code with a sentence about what happened there. The `Outline` holds the source
//! from which places are quoted.

use raft_trace_report::conclusion;
use raft_trace_text::{lab_causes, lab_code as texts};

use super::cause::{BlindSpot, Cause};
use crate::finding::timed;
use crate::lab::solution::place::Place;
use crate::lab::solution::protocol::LabRun;
use crate::lab::solution::source::Outline;

#[derive(Default)]
pub(super) struct Explanation {
    pub(super) headline: String,
    /// What the course's tests could see, as newline-terminated lines. `--no-hints` hides all the fields below.
    pub(super) facts: String,
    /// What else the run has shown, as newline-terminated lines.
    pub(super) observations: String,
    /// The first known place is where the failure was noticed, and the others are involved in it. None is accused.
    pub(super) places: Vec<Place>,
    /// `None` if the headline says it all.
    pub(super) conclusion: Option<Conclusion>,
    /// The event of the violation that the failure has been traced back to, if any.
    pub(super) origin_event: Option<u32>,
    pub(super) earlier: Option<EarlierViolation>,
}

/// A guarantee that was broken before the failure. The run does not show whether the two are related.
pub(super) struct EarlierViolation {
    pub(super) guarantee_name: String,
    /// Each step is a time in microseconds and a sentence.
    pub(super) steps: Vec<(u64, String)>,
    /// The bug behind the violation, which need not be the bug behind the failure.
    pub(super) proof: Option<Proof>,
}

impl EarlierViolation {
    fn text(&self, outline: &Outline) -> String {
        let mut text = texts::seen_earlier(&self.guarantee_name) + &timed(&self.steps);
        if let Some(proof) = &self.proof {
            text += &texts::earlier_mistake(texts::summary(proof.cause.text(), proof.line.position(outline)));
        }
        text
    }
}

pub(super) enum Conclusion {
    Proven(Proof),
    /// The cause is unknown, but this step is a better place to start than where the failure was noticed.
    Suspicious(Place),
    Unknown(BlindSpot),
}

/// A line that the run shows breaking a rule. Only a proof gets "The cause" and the `>` mark.
pub(super) struct Proof {
    pub(super) cause: Cause,
    pub(super) line: Place,
    /// The time and the values that show the violation, unless the rest of the report has them.
    pub(super) evidence: Option<(u64, String)>,
}

impl Proof {
    pub(super) fn new(cause: Cause, line: Place) -> Proof {
        Proof {
            cause,
            line,
            evidence: None,
        }
    }

    pub(super) fn with_evidence(self, at_us: u64, what: String) -> Proof {
        Proof {
            evidence: Some((at_us, what)),
            ..self
        }
    }
}

impl Explanation {
    /// Takes the headline from the first line of `text`, and puts the other lines before the facts.
    pub(super) fn headed_by(self, text: &str) -> Explanation {
        let mut lines = text.lines();
        Explanation {
            headline: lines.next().unwrap_or_default().to_owned(),
            facts: lines.flat_map(|line| [line, "\n"]).collect::<String>() + &self.facts,
            ..self
        }
    }

    pub(super) fn text(&self, run: &LabRun) -> String {
        let mut text = format!("{}\n{}", self.headline, self.facts);
        if !run.withholds_hints {
            text += &self.observations;
            text += &self.code_and_conclusion(run);
        }
        text.trim_end().to_owned()
    }

    /// A one-line summary, for a mistake that is not the finding.
    pub(super) fn summary(&self, run: &LabRun) -> String {
        let place = self.proof().map(|proof| &proof.line);
        match place.or(self.known_places(&run.outline).next()) {
            Some(place) if !run.withholds_hints => texts::summary(&self.headline, place.position(&run.outline)),
            _ => self.headline.clone(),
        }
    }

    pub(super) fn proof(&self) -> Option<&Proof> {
        match &self.conclusion {
            Some(Conclusion::Proven(proof)) => Some(proof),
            _ => None,
        }
    }

    pub(super) fn is_cause_unknown(&self) -> bool {
        self.conclusion.is_some() && self.proof().is_none()
    }

    fn code_and_conclusion(&self, run: &LabRun) -> String {
        let outline = &run.outline;
        let earlier = self
            .earlier
            .as_ref()
            .map_or_else(String::new, |earlier| earlier.text(outline));
        match &self.conclusion {
            Some(Conclusion::Proven(proof)) => self.quote_proof(proof, outline),
            Some(Conclusion::Suspicious(step)) => {
                let code = self.quote_among_places(step, texts::suspicious_step(), outline);
                code + &earlier + &lab_causes::unknown(lab_causes::unseen_reason())
            }
            Some(Conclusion::Unknown(blind_spot)) => {
                let blind_spot = if run.has_journal {
                    *blind_spot
                } else {
                    BlindSpot::Interrupted
                };
                let code = self.quote_first_place(texts::noticed_here(), outline);
                code + &earlier + &lab_causes::unknown(blind_spot.text())
            }
            None => self.quote_first_place("", outline),
        }
    }

    /// The evidence, where the failure was noticed, the line at fault and the cause.
    fn quote_proof(&self, proof: &Proof, outline: &Outline) -> String {
        let mut text = timed(proof.evidence.as_slice());
        if let Some(noticed) = self.places.first()
            && noticed.is_known(outline)
            && !noticed.is_at(&proof.line)
        {
            text += &noticed.line(outline);
        }
        text += &proof.line.line(outline);
        text += &proof.line.quote(outline, true);
        text.extend(conclusion(&[proof.cause.text()], true));
        text
    }

    /// Lists the places, and quotes the first one under the heading.
    fn quote_first_place(&self, heading: &str, outline: &Outline) -> String {
        match self.known_places(outline).next() {
            Some(noticed) => self.quote_among_places(noticed, heading, outline),
            None => String::new(),
        }
    }

    /// Lists the other places, and then quotes this one under the heading.
    fn quote_among_places(&self, quoted: &Place, heading: &str, outline: &Outline) -> String {
        let others = self.known_places(outline).filter(|place| !place.is_at(quoted));
        let mut others: Vec<String> = others.map(|place| place.line(outline)).collect();
        others.dedup();
        others.concat() + heading + &quoted.line(outline) + &quoted.quote(outline, false)
    }

    fn known_places<'a>(&'a self, outline: &'a Outline) -> impl Iterator<Item = &'a Place> {
        self.places.iter().filter(|place| place.is_known(outline))
    }
}
