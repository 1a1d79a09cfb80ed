//! `cargo xtask serve`: serves the page on this machine, and rebuilds it when a file changes.
//!
//! Trunk builds, watches and serves. This module chooses the port, and prints the address when the page is ready.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, TcpListener, TcpStream};
use std::process::Child;
use std::thread;
use std::time::{Duration, SystemTime};

use crate::args::Flags;
use crate::page;
use crate::process::{self, TaskResult};
use crate::say;
use crate::tools;

pub(crate) const DEFAULT_PORT: u16 = 8080;
/// Not `dist/`, because Trunk adds its script for reloading to the page.
const FOLDER: &str = "target/serve";
/// How many ports after the default one to try.
const OTHER_PORTS: u16 = 20;
/// Trunk logs each build, but not its address, which [`report_address`] prints.
const LOG: &str = "info,trunk::serve=warn";

pub(crate) fn run(flags: &Flags) -> TaskResult {
    let port = choose_port(flags.get_one("port").copied())?;
    tools::require(tools::FOR_PAGE)?;
    let trunk = page::trunk("serve", flags.get_flag("optimised"))?;
    let mut trunk = process::killed_with_us(trunk);
    trunk.args(["--address", "127.0.0.1", "--port", &port.to_string(), "--dist", FOLDER]);
    if std::env::var_os("RUST_LOG").is_none() {
        trunk.env("RUST_LOG", LOG);
    }
    let started = SystemTime::now();
    let mut trunk = trunk.spawn().map_err(|error| format!("cannot start Trunk: {error}"))?;
    report_address(port, started, &mut trunk)?;
    let status = trunk
        .wait()
        .map_err(|error| format!("cannot wait for Trunk: {error}"))?;
    Err(format!("Trunk stopped serving ({status})"))
}

/// Waits until Trunk listens, which is after the first build, and prints the address.
fn report_address(port: u16, started: SystemTime, trunk: &mut Child) -> TaskResult {
    while TcpStream::connect((Ipv4Addr::LOCALHOST, port)).is_err() {
        if let Ok(Some(status)) = trunk.try_wait() {
            return Err(format!("Trunk exited before serving the page ({status})"));
        }
        thread::sleep(Duration::from_millis(200));
    }
    let built = std::fs::metadata(process::root().join(FOLDER).join("index.html"))
        .and_then(|file| file.modified())
        .is_ok_and(|modified| modified >= started);
    say::step(&match built {
        true => format!("the playground is running at http://127.0.0.1:{port}/ (press Ctrl-C to stop)"),
        false => {
            "the build failed (see above) and will be retried when a file changes; press Ctrl-C to stop".to_owned()
        }
    });
    Ok(())
}

fn choose_port(wanted: Option<u16>) -> Result<u16, String> {
    if let Some(port) = wanted {
        return match is_free(port) {
            true => Ok(port),
            false => Err(format!(
                "port {port} cannot be used: it is already in use or requires higher privileges. Omit `--port` to use \
                 a free port"
            )),
        };
    }
    first_free(DEFAULT_PORT..=DEFAULT_PORT + OTHER_PORTS)
        .ok_or_else(|| format!("no free port found starting at {DEFAULT_PORT}; specify one with `--port N`"))
}

fn first_free(ports: impl IntoIterator<Item = u16>) -> Option<u16> {
    ports.into_iter().find(|port| is_free(*port))
}

/// Binding alone proves too little. On macOS and Windows it succeeds while another program listens on `0.0.0.0` or `[::]`.
/// Everywhere it succeeds beside a listener on `[::1]`, which a browser then finds first under `localhost`.
fn is_free(port: u16) -> bool {
    !has_listener(port) && TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok()
}

fn has_listener(port: u16) -> bool {
    // Windows takes two seconds to report a refused connection.
    const TIMEOUT: Duration = Duration::from_millis(250);
    let addresses: [IpAddr; 2] = [Ipv4Addr::LOCALHOST.into(), Ipv6Addr::LOCALHOST.into()];
    let answers = |address| TcpStream::connect_timeout(&(address, port).into(), TIMEOUT).is_ok();
    addresses.into_iter().any(answers)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn listen(address: &str) -> std::io::Result<(TcpListener, u16)> {
        let listener = TcpListener::bind((address, 0))?;
        let port = listener.local_addr()?.port();
        Ok((listener, port))
    }

    #[test]
    fn a_listener_on_any_local_address_makes_a_port_busy() {
        let ipv4 = ["127.0.0.1", "0.0.0.0"].map(|address| listen(address).expect("some port is free"));
        // A machine without IPv6 cannot have such listeners.
        let ipv6 = listen("::1")
            .into_iter()
            .flat_map(|local| [local, listen("::").expect("IPv6 works")]);
        for (listener, port) in ipv4.into_iter().chain(ipv6) {
            assert!(has_listener(port), "{listener:?}");
            let reason = choose_port(Some(port)).expect_err("the port is busy");
            assert!(reason.contains(&format!("port {port} cannot be used")), "{reason}");
        }
    }

    #[test]
    fn the_search_skips_busy_ports() {
        let (_listener, busy) = listen("0.0.0.0").expect("some port is free");
        assert_eq!(first_free([busy]), None);
        // Several, because another program may take a port as soon as it is released.
        let released = [(); 5].map(|()| listen("127.0.0.1").expect("some port is free").1);
        let found = first_free([busy].into_iter().chain(released));
        assert!(found.is_some_and(|port| released.contains(&port)), "{found:?}");
    }
}
