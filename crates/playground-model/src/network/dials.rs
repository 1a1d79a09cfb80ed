//! The sliders for latency, message faults and disk speed.
//!
//! A slider's *value* is in the simulator's units: microseconds for a time, and millionths for a share of messages. The
//! user sees milliseconds or percent, and chooses among a few fixed positions, the *stops*.

use playground_text::{Text, cluster, controls};
use raft_sim::{DiskConfig, NetworkConfig};

/// A slider for a link or disk parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Dial {
    LatencyMin,
    LatencyMax,
    /// The share of messages that are lost.
    Loss,
    /// The share of messages that arrive twice.
    Duplication,
    /// The share of messages that are delayed, so that later ones overtake them.
    Reordering,
    /// The longest time that a disk write takes. The shortest is half as long.
    Disk,
}

/// A slider with its current value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    pub dial: Dial,
    /// In microseconds, or millionths for shares of messages.
    pub value: u64,
    /// The value for the other direction of a link, if it differs.
    pub back: Option<u64>,
}

const MS_STOPS: [u64; 17] = [0, 1, 2, 4, 5, 10, 15, 20, 30, 50, 75, 100, 150, 200, 300, 500, 1_000];
const PERCENT_STOPS: [u64; 14] = [0, 1, 2, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100];

impl Dial {
    pub const ALL: [Dial; 6] = [
        Dial::LatencyMin,
        Dial::LatencyMax,
        Dial::Loss,
        Dial::Duplication,
        Dial::Reordering,
        Dial::Disk,
    ];

    /// The sliders that apply to links.
    pub const LINK: [Dial; 5] = [
        Dial::LatencyMin,
        Dial::LatencyMax,
        Dial::Loss,
        Dial::Duplication,
        Dial::Reordering,
    ];

    /// Whether the slider's value is a time in microseconds rather than a share in millionths.
    pub fn is_time(self) -> bool {
        matches!(self, Dial::LatencyMin | Dial::LatencyMax | Dial::Disk)
    }

    /// The slider's positions, in milliseconds or percent.
    fn stops(self) -> &'static [u64] {
        if self.is_time() { &MS_STOPS } else { &PERCENT_STOPS }
    }

    /// The microseconds in a millisecond, or the millionths in a percent.
    fn unit(self) -> u64 {
        if self.is_time() { 1_000 } else { 10_000 }
    }

    /// Reads the slider's value from the link's or the disk's settings.
    pub fn of(self, link: &NetworkConfig, disk: &DiskConfig) -> u64 {
        match self {
            Dial::LatencyMin => link.latency_us_min,
            Dial::LatencyMax => link.latency_us_max,
            Dial::Loss => link.loss_ppm,
            Dial::Duplication => link.duplication_ppm,
            Dial::Reordering => link.reordering_ppm,
            Dial::Disk => disk.write_us_max,
        }
    }

    /// Sets the value on the link or the disk. The minimum latency never exceeds the maximum.
    pub fn change(self, value: u64, link: &mut NetworkConfig, disk: &mut DiskConfig) {
        match self {
            Dial::LatencyMin => {
                link.latency_us_min = value;
                link.latency_us_max = link.latency_us_max.max(value);
            }
            Dial::LatencyMax => {
                link.latency_us_max = value;
                link.latency_us_min = link.latency_us_min.min(value);
            }
            Dial::Loss => link.loss_ppm = value,
            Dial::Duplication => link.duplication_ppm = value,
            Dial::Reordering => link.reordering_ppm = value,
            Dial::Disk => {
                *disk = DiskConfig {
                    write_us_min: value / 2,
                    write_us_max: value,
                }
            }
        }
    }

    /// Formats a value in milliseconds or percent, such as `2.5`.
    pub fn write(self, value: u64) -> String {
        let unit = self.unit();
        let whole = (value / unit).to_string();
        let rest = value % unit;
        if rest == 0 {
            return whole;
        }
        // Adding the unit keeps the fraction's leading zeros: 50 microseconds give "1050", and then ".05".
        let digits = (unit + rest).to_string();
        whole + "." + digits[1..].trim_end_matches('0')
    }

    /// Parses the output of [`Dial::write`]. Returns `None` if the text is not a number or is too large.
    pub fn read(self, text: &str) -> Option<u64> {
        let unit = self.unit();
        let (whole, fraction) = text.trim().split_once('.').unwrap_or((text.trim(), "0"));
        let number = |text: &str| {
            let is_number = text.bytes().all(|byte| byte.is_ascii_digit());
            if is_number { text.parse::<u64>().ok() } else { None }
        };
        let digits = unit.ilog10() as usize;
        if fraction.len() > digits {
            return None;
        }
        // Padding with zeros converts the fraction: the "5" of 2.5 ms is 500 microseconds.
        let fraction = number(&format!("{fraction:0<digits$}"))?;
        let value = number(whole)?.checked_mul(unit)?.checked_add(fraction)?;
        (value <= self.value(self.last_stop())).then_some(value)
    }

    /// The index of the last position.
    pub fn last_stop(self) -> usize {
        self.stops().len() - 1
    }

    /// The value at a position of the slider.
    pub fn value(self, stop: usize) -> u64 {
        self.stops()[stop.min(self.last_stop())] * self.unit()
    }

    /// The position nearest to a value.
    pub fn stop(self, value: u64) -> usize {
        let stops = 0..=self.last_stop();
        stops.min_by_key(|&stop| self.value(stop).abs_diff(value)).unwrap_or(0)
    }

    /// A value with its unit.
    pub fn amount(self, value: u64) -> Text {
        if self.is_time() {
            controls::milliseconds(value)
        } else {
            cluster::percent(value)
        }
    }

    pub fn name(self) -> Text {
        match self {
            Dial::LatencyMin => cluster::latency_min(),
            Dial::LatencyMax => cluster::latency_max(),
            Dial::Loss => cluster::loss(),
            Dial::Duplication => cluster::duplication(),
            Dial::Reordering => cluster::reordering(),
            Dial::Disk => cluster::disk_write(),
        }
    }
}
