//! Clients, in the corners of the ring's picture.

use super::{Point, RING_HEIGHT, RING_WIDTH};

/// From the centre of a client to the edge of the picture.
const CLIENT_MARGIN: f64 = 24.0;

/// The position of a client, by its number from 1. Clients fill the corners, where no server and no label is: odd numbers
/// on the right, even numbers on the left.
pub fn client_center(client: u64) -> Point {
    let pair = client.saturating_sub(1) / 2;
    let (inwards, y) = match pair {
        0..=4 => (pair as f64 * 38.0, CLIENT_MARGIN),
        // Stacked vertically, because the lowest servers' labels are beside them.
        5 => (0.0, RING_HEIGHT - CLIENT_MARGIN),
        6 => (0.0, RING_HEIGHT - CLIENT_MARGIN - 32.0),
        _ => (0.0, CLIENT_MARGIN + 32.0),
    };
    let from_edge = CLIENT_MARGIN + inwards;
    let x = if client % 2 == 1 {
        RING_WIDTH - from_edge
    } else {
        from_edge
    };
    Point { x, y }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::layout::{Ring, SERVERS_MAX};

    #[test]
    fn clients_overlap_nothing() {
        let (clients, half) = (1..=16, 15.0);
        for servers in 1..=SERVERS_MAX {
            let ring = Ring::new(servers);
            for client in clients.clone() {
                let at = client_center(client);
                assert!(at.x >= half && at.x <= RING_WIDTH - half, "{client}");
                assert!(at.y >= half && at.y <= RING_HEIGHT - half, "{client}");
                for other in 1..client {
                    let other = client_center(other);
                    assert!((at.x - other.x).hypot(at.y - other.y) > 30.0, "{client}");
                }
                for (server, center) in (1..).zip(&ring.centers) {
                    let (dx, dy) = ((at.x - center.x).abs(), at.y - center.y);
                    assert!(
                        dx.hypot(dy) > ring.radius + 30.0,
                        "C{client} and S{server} of {servers}"
                    );
                    let beyond = if ring.label_above(server) { -dy } else { dy };
                    let words =
                        dx < 45.0 + half && (ring.radius + 12.0 - half..ring.radius + 42.0 + half).contains(&beyond);
                    assert!(!words, "C{client} overlaps the label of S{server} of {servers}");
                }
            }
        }
    }
}
