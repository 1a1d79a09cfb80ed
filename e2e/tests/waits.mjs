// Watches how the `--until` commands of a playground end.

/** Defines `host.startWait(commands)`, and logs its promises and their events in `host.waits`. Runs in the page. */
export function watchWaits(host) {
  const waits = (host.waits = []);
  host.startWait = (commands) => {
    const wait = { outcome: "pending", events: [] };
    waits.push(wait);
    host.command(commands).then(
      () => (wait.outcome = "resolved"),
      (error) => (wait.outcome = error.name),
    );
  };
  host.addEventListener("raft-change", ({ detail: { kind } }) => {
    if (kind === "reached" || kind === "interrupted") waits.at(-1).events.push(kind);
  });
}

/** The waits so far, oldest first. */
export const waitsOf = (host) => host.evaluate(({ waits }) => waits);
