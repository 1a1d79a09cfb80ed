//! The disk of a server: a file of records, and the thread that writes it.
//!
//! The first record holds the whole `Stable` from when the file was created, and each later record one write. A new
//! snapshot creates a new file, so the file stays short.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Seek as _, SeekFrom, Write as _};
use std::iter;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, Sender};

use raft_core::{Configuration, Seq, Stable, Write};

use crate::codec;
use crate::power::Power;
use crate::protocol::{Add, Event};

pub(crate) struct Disk {
    path: PathBuf,
    file: File,
    /// The content of the file.
    pub(crate) stable: Stable<Add>,
    power: Power,
}

impl Disk {
    /// Reads the file, or creates it for a server that has never run.
    pub(crate) fn open(path: PathBuf, members: Configuration, power: Power) -> io::Result<Disk> {
        let (file, stable) = if path.try_exists()? {
            read(&path)?
        } else {
            let stable = Stable::new(members);
            (create(&path, &stable)?, stable)
        };
        Ok(Disk {
            path,
            file,
            stable,
            power,
        })
    }

    /// The disk's thread. It ends with the server, or when the disk fails.
    pub(crate) fn run(mut self, writes: &Receiver<(Seq, Write<Add>)>, server: &Sender<Event>) {
        while let Ok(first) = writes.recv() {
            // More writes arrive during a sync. The next sync makes all of them durable.
            let waiting = iter::once(first).chain(writes.try_iter());
            let result = self.persist(waiting);
            if self.power.is_cut() {
                return;
            }
            let has_failed = result.is_err();
            let _ = server.send(result.map_or_else(Event::DiskFailed, Event::Persisted));
            if has_failed {
                return;
            }
        }
    }

    /// Makes these writes durable and returns the last one's number. They are appended to the file, unless one holds a
    /// snapshot; then the whole state is written to a new file.
    fn persist(&mut self, writes: impl Iterator<Item = (Seq, Write<Add>)>) -> io::Result<Seq> {
        let mut latest = Seq(0);
        let mut records = Vec::new();
        let mut has_snapshot = false;
        for (seq, write) in writes {
            latest = seq;
            has_snapshot |= write.snapshot.is_some();
            if !has_snapshot {
                records.extend(codec::record(&codec::write_to_words(&write)));
            }
            self.stable.write(write);
        }
        if has_snapshot {
            self.file = create(&self.path, &self.stable)?;
        } else {
            self.append(&records)?;
        }
        Ok(latest)
    }

    fn append(&mut self, records: &[u8]) -> io::Result<()> {
        let length = self.file.metadata()?.len();
        self.file.write_all(records)?;
        self.file.sync_all()?;
        if self.power.is_cut() {
            // Simulate a power cut in the middle of the write: only a part has reached the disk.
            self.file.set_len(length + records.len() as u64 / 2)?;
        }
        Ok(())
    }
}

/// Creates the file with this content, in place of the old one. After a crash there is either the old file or the new
/// one.
fn create(path: &Path, stable: &Stable<Add>) -> io::Result<File> {
    let unfinished = path.with_extension("new");
    let mut file = File::create(&unfinished)?;
    file.write_all(&codec::record(&codec::stable_to_words(stable)))?;
    file.sync_all()?;
    fs::rename(&unfinished, path)?;
    sync_directory_of(path)?;
    Ok(file)
}

/// A new file name is durable only when its directory is synced.
fn sync_directory_of(path: &Path) -> io::Result<()> {
    match path.parent() {
        // Windows cannot open a directory as a file, and needs no such sync.
        Some(directory) if cfg!(unix) => File::open(directory)?.sync_all(),
        _ => Ok(()),
    }
}

/// Reads all complete records. An interrupted last write was never reported durable, so it is removed.
fn read(path: &Path) -> io::Result<(File, Stable<Add>)> {
    let damaged = || io::Error::new(ErrorKind::InvalidData, format!("{} cannot be read", path.display()));
    let bytes = fs::read(path)?;
    let (words, mut rest) = codec::first_record(&bytes).ok_or_else(damaged)?;
    let mut stable = codec::stable_from_words(words).ok_or_else(damaged)?;
    while let Some((words, after)) = codec::first_record(rest) {
        stable.write(codec::write_from_words(words).ok_or_else(damaged)?);
        rest = after;
    }

    let mut file = File::options().write(true).open(path)?;
    if !rest.is_empty() {
        println!(
            "{}: removed the last {} bytes, an incomplete record",
            path.display(),
            rest.len()
        );
        file.set_len((bytes.len() - rest.len()) as u64)?;
        file.sync_all()?;
    }
    file.seek(SeekFrom::End(0))?;
    Ok((file, stable))
}
