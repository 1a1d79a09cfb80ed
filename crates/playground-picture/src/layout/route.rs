//! A message's path, and the cache of a layout's paths.

use std::cell::RefCell;

use playground_model::Actor;
use rustc_hash::FxHashMap;

use super::Curve;

/// A message's path, and the parameters at which things happen on it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Route {
    pub curve: Curve,
    /// Where the curve leaves the sender and where it reaches the destination.
    pub line: CurveRange,
    /// The stretch on which the message touches neither end.
    pub clear: CurveRange,
    /// Where the message's center is when it is sent and when it arrives.
    pub travel: CurveRange,
}

/// A part of a curve, between two parameters from 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CurveRange {
    pub start: f64,
    pub end: f64,
}

impl Route {
    /// The curve parameter once this share of the flight has passed.
    pub fn parameter(&self, share: f64) -> f64 {
        self.travel.start + (self.travel.end - self.travel.start) * share
    }
}

/// The sender, the receiver, the width and height of the message, and the ends of the walls to go around.
type Key = (Actor, Actor, [u16; 2], Vec<[i16; 2]>);

#[derive(Debug, Default)]
pub(super) struct RouteCache(pub(super) RefCell<FxHashMap<Key, Route>>);
