//! A child's standard input and output with a deadline, because either can block forever.

use std::io;
use std::process::{ChildStdin, ChildStdout};
use std::time::Instant;

/// Reads and writes fail with [`io::ErrorKind::TimedOut`] after the deadline.
pub(super) struct Pipes {
    pub(super) deadline: Instant,
    ends: ends::Ends,
}

impl Pipes {
    pub(super) fn new(stdin: ChildStdin, stdout: ChildStdout) -> io::Result<Pipes> {
        Ok(Pipes {
            deadline: Instant::now(),
            ends: ends::Ends::new(stdin, stdout)?,
        })
    }

    pub(super) fn send(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.ends.send(bytes, self.deadline)
    }
}

impl io::Read for Pipes {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.ends.read(buffer, self.deadline)
    }
}

/// Waits in the calling thread. A search makes millions of calls, and handing each to another thread doubles its cost.
#[cfg(unix)]
mod ends {
    use std::io::{self, ErrorKind, Read as _, Write as _};
    use std::os::fd::AsFd;
    use std::process::{ChildStdin, ChildStdout};
    use std::time::Instant;

    use rustix::event::{PollFd, PollFlags, Timespec, poll};
    use rustix::io::{ioctl_fionbio, retry_on_intr};

    pub(super) struct Ends {
        stdin: ChildStdin,
        stdout: ChildStdout,
    }

    impl Ends {
        pub(super) fn new(stdin: ChildStdin, stdout: ChildStdout) -> io::Result<Ends> {
            // Make a write to a full pipe return instead of blocking.
            ioctl_fionbio(&stdin, true)?;
            Ok(Ends { stdin, stdout })
        }

        pub(super) fn send(&mut self, mut bytes: &[u8], deadline: Instant) -> io::Result<()> {
            while !bytes.is_empty() {
                match self.stdin.write(bytes) {
                    Err(error) if error.kind() == ErrorKind::WouldBlock => wait(&self.stdin, PollFlags::OUT, deadline)?,
                    written => bytes = &bytes[written?..],
                }
            }
            Ok(())
        }

        pub(super) fn read(&mut self, buffer: &mut [u8], deadline: Instant) -> io::Result<usize> {
            wait(&self.stdout, PollFlags::IN, deadline)?;
            self.stdout.read(buffer)
        }
    }

    fn wait(pipe: &impl AsFd, event: PollFlags, deadline: Instant) -> io::Result<()> {
        let left = || Timespec::try_from(deadline.saturating_duration_since(Instant::now())).ok();
        let ready_pipes = retry_on_intr(|| poll(&mut [PollFd::new(pipe, event)], left().as_ref()))?;
        match ready_pipes {
            0 => Err(ErrorKind::TimedOut.into()),
            _ => Ok(()),
        }
    }
}

/// Windows cannot poll a pipe, so a thread waits for each.
#[cfg(not(unix))]
mod ends {
    use std::collections::VecDeque;
    use std::io::{self, ErrorKind, Read as _, Write as _};
    use std::process::{ChildStdin, ChildStdout};
    use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
    use std::thread;
    use std::time::Instant;

    pub(super) struct Ends {
        inputs: Sender<Vec<u8>>,
        outputs: Receiver<Vec<u8>>,
        unread: VecDeque<u8>,
    }

    impl Ends {
        pub(super) fn new(mut stdin: ChildStdin, mut stdout: ChildStdout) -> io::Result<Ends> {
            let (inputs, to_write) = mpsc::channel::<Vec<u8>>();
            let (output_sender, outputs) = mpsc::sync_channel(1);
            thread::Builder::new().spawn(move || to_write.iter().try_for_each(|bytes| stdin.write_all(&bytes)))?;
            thread::Builder::new().spawn(move || {
                let mut buffer = [0; 8_192];
                while let Ok(len @ 1..) = stdout.read(&mut buffer) {
                    let sent = output_sender.send(buffer[..len].to_vec());
                    if sent.is_err() {
                        break;
                    }
                }
            })?;
            let unread = VecDeque::new();
            Ok(Ends {
                inputs,
                outputs,
                unread,
            })
        }

        pub(super) fn send(&mut self, bytes: &[u8], _: Instant) -> io::Result<()> {
            self.inputs.send(bytes.to_vec()).map_err(io::Error::other)
        }

        pub(super) fn read(&mut self, buffer: &mut [u8], deadline: Instant) -> io::Result<usize> {
            if self.unread.is_empty() {
                match self
                    .outputs
                    .recv_timeout(deadline.saturating_duration_since(Instant::now()))
                {
                    Err(RecvTimeoutError::Timeout) => return Err(ErrorKind::TimedOut.into()),
                    // A closed channel leaves `unread` empty, which reads as the end of the file.
                    bytes => self.unread = bytes.unwrap_or_default().into(),
                }
            }
            self.unread.read(buffer)
        }
    }
}
