//! Chooses the moments for a strip.
//!
//! The other shots come from the events of the history.

use playground_model::{Layers, Scene};
use playground_picture::svg::{Colors, Element};
use playground_picture::{Still, poster, strip};
use playground_text::{Text, share as words};

use super::calm::calm_layers;
use super::shots::Shot;
use super::{Clip, Look, Range, STILLS_MAX};

impl Clip {
    /// Draws a strip with one numbered still per shot.
    pub fn strip(&mut self, range: &Range, look: &Look) -> Result<Element, Text> {
        // The survey only serves to reject a range that is empty, too far ahead or too busy.
        self.survey(range)?;
        if look.is_sequence {
            return Ok(self.sequence_of_range(range, look));
        }
        let mut shots = self.main_shots(range);
        if shots.first().is_none_or(|first| !first.is_stop) {
            shots.insert(0, self.opening_shot(range, look.layers));
        }
        // The last shot's picture may not show all of its consequences yet.
        if let Some(last) = shots.last_mut().filter(|last| !last.is_stop) {
            last.pose.us = last.pose.us.max(*range.end());
        }
        self.draw_strip(&shots, None, look, |layers, _| layers)
    }

    /// Draws a strip of exactly the example's captions, however far apart they are.
    pub fn strip_of_example(&mut self, look: &Look) -> Result<Element, Text> {
        if self.stops.is_empty() {
            self.strip(&self.default_range(), look)
        } else {
            self.draw_strip(&self.stops.clone(), self.title().as_deref(), look, calm_layers)
        }
    }

    fn draw_strip(
        &mut self,
        shots: &[Shot],
        heading: Option<&str>,
        look: &Look,
        layers_for: fn(Layers, &Scene) -> Layers,
    ) -> Result<Element, Text> {
        if shots.len() > STILLS_MAX {
            return Err(words::too_many_stills(shots.len() as u64, STILLS_MAX as u64));
        }
        let panels: Vec<strip::Panel> = shots
            .iter()
            .map(|shot| (shot, self.scene_at_stop(shot.pose, shot.example_stop)))
            .map(|(shot, scene)| strip::Panel {
                layers: layers_for(look.layers, &scene),
                scene,
                now_us: shot.pose.us,
                caption: if look.has_captions {
                    shot.caption.clone()
                } else {
                    Vec::new()
                },
            })
            .collect();
        let width = look.width.unwrap_or(poster::WIDTH);
        let still = Still {
            colors: Colors::Flat(look.theme),
            ..self.still_settings(look)
        };
        Ok(strip::draw(&still, panels, width, heading, &self.describe(shots)))
    }
}
