//! Chooses the moments for a strip.
//!
//! The other shots come from the events of the history.

use playground_model::{Layers, Scene};
use playground_picture::svg::{Colors, Element};
use playground_picture::{Still, poster, strip};
use playground_text::{Text, problems, share as words};

use super::calm::calm_layers;
use super::shots::Shot;
use super::{Checkpoint, Clip, Look, Range, STILLS_MAX};

impl Clip {
    /// Draws a strip with one numbered still per shot.
    pub async fn strip(&mut self, range: &Range, look: &Look, checkpoint: impl Checkpoint) -> Result<Element, Text> {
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
        self.draw_strip(&shots, None, look, |layers, _| layers, checkpoint)
            .await
    }

    /// Draws a strip of exactly the example's captions, however far apart they are.
    pub async fn strip_of_example(&mut self, look: &Look, checkpoint: impl Checkpoint) -> Result<Element, Text> {
        if self.stops.is_empty() {
            self.strip(&self.default_range(), look, checkpoint).await
        } else {
            let title = self.title();
            self.draw_strip(&self.stops.clone(), title.as_deref(), look, calm_layers, checkpoint)
                .await
        }
    }

    async fn draw_strip(
        &mut self,
        shots: &[Shot],
        heading: Option<&str>,
        look: &Look,
        layers_for: fn(Layers, &Scene) -> Layers,
        mut checkpoint: impl Checkpoint,
    ) -> Result<Element, Text> {
        if shots.len() > STILLS_MAX {
            return Err(words::too_many_stills(shots.len() as u64, STILLS_MAX as u64));
        }
        let mut goes_on = async |done: usize| checkpoint(words::drawing(done as u64, shots.len() as u64)).await;
        let mut panels = Vec::new();
        for shot in shots {
            if !goes_on(0).await {
                return Err(problems::cancelled());
            }
            let scene = self.scene_at_stop(shot.pose, shot.example_stop);
            panels.push(strip::Panel {
                layers: layers_for(look.layers, &scene),
                scene,
                now_us: shot.pose.us,
                caption: if look.has_captions {
                    shot.caption.clone()
                } else {
                    Vec::new()
                },
            });
        }
        let width = look.width.unwrap_or(poster::WIDTH);
        let still = Still {
            colors: Colors::Flat(look.theme),
            ..self.still_settings(look)
        };
        let strip = strip::draw(&still, panels, width, heading, &self.describe(shots), goes_on).await;
        strip.ok_or_else(problems::cancelled)
    }
}
