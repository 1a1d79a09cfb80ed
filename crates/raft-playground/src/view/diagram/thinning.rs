//! Omits arrows and points when there are too many to tell apart.

use std::collections::HashMap;

use crate::model::diagram::{Arrow, Point, PointKind};

/// Beyond this many, arrows cannot be told apart.
const ARROWS_MAX: usize = 360;

/// Beyond this many, points cannot be told apart.
const POINTS_MAX: usize = 240;

/// When there are too many arrows or points, the window is divided into this many bins.
const BINS: u64 = 40;

/// Keeps one arrow per link in each bin, plus all highlighted arrows.
pub(crate) fn thin_out(arrows: &mut Vec<Arrow>, from_us: u64, to_us: u64) {
    if arrows.len() <= ARROWS_MAX {
        return;
    }
    let mut last = HashMap::new();
    arrows.retain(|arrow| {
        let bin = arrow.sent_us.saturating_sub(from_us) * BINS / (to_us - from_us);
        arrow.is_highlighted || last.insert((arrow.from, arrow.to), bin) != Some(bin)
    });
    if arrows.len() > ARROWS_MAX {
        let every = arrows.len().div_ceil(ARROWS_MAX);
        let mut index = 0;
        arrows.retain(|arrow| {
            index += 1;
            arrow.is_highlighted || index % every == 0
        });
    }
}

/// Keeps one commit, one request and one answer per server in each bin, plus all other points.
pub(crate) fn thin_out_points(points: &mut Vec<Point>, from_us: u64, to_us: u64) {
    if points.len() <= POINTS_MAX {
        return;
    }
    let mut last = HashMap::new();
    points.retain(|point| {
        let frequent_kind = match point.kind {
            PointKind::Committed => 0_u8,
            PointKind::Requested => 1,
            PointKind::Answered => 2,
            PointKind::BecameCandidate
            | PointKind::Elected
            | PointKind::Crashed
            | PointKind::Started
            | PointKind::Violated => {
                return true;
            }
        };
        let bin = point.at_us.saturating_sub(from_us) * BINS / (to_us - from_us);
        point.is_highlighted || last.insert((point.server, frequent_kind), bin) != Some(bin)
    });
}
