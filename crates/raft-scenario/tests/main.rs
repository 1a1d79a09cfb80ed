//! All integration tests of this crate are one program, so that they are compiled and linked once.

mod captions;
mod changed_situations;
mod cheat_sheet;
mod chinese;
mod completions;
mod disks;
mod healthy_majority;
mod homework;
mod long_scripts;
mod misreadings;
mod needless_waits;
mod negations;
mod openings;
mod puzzles;
mod releases;
mod returning_servers;
mod same_bits;
mod scenario_files;
mod scenario_language;
mod scenarios;
mod script_of;
mod sizes;
mod suggestions;
mod versions;
mod wordings;
mod zones;
