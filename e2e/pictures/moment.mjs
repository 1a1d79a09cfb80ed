// A lively moment: a leader and a candidate, a crashed server, entries from several terms, and messages in flight.
// Screenshots use it, and so do checks that must hold however full the page is.

/** Tries seeds in order until one reaches a lively moment, and pauses there. Runs in the page. */
export async function goToLivelyMoment(element) {
  await element.ready;
  element.pause();
  const isLively = () => {
    const { leader, servers, messages } = element.snapshot();
    const has = (role) => servers.some((server) => server.role === role);
    return leader && has("candidate") && has("crashed") && messages.length >= 6;
  };
  // Two leaders crash and the first one restarts; then two candidates run in the third election at once.
  // Returns whether the current seed reaches a lively moment. Times are in simulated microseconds.
  const playUntilLively = () => {
    element.seek(600_000);
    const first = element.snapshot().leader;
    if (!first) return false;
    element.write("x", "3");
    element.seek(700_000);
    element.write("y", "1");
    element.seek(900_000);
    element.crash(first);
    element.seek(1_500_000);
    const second = element.snapshot().leader;
    if (!second) return false;
    element.write("x", "7");
    element.seek(1_700_000);
    element.restart(first);
    element.seek(1_900_000);
    element.write("z", "9");
    // The write has just reached the leader, but not its disk.
    element.seek(1_916_000);
    element.crash(second);
    for (let us = 2_000_000; us < 2_400_000; us += 2_000) {
      element.seek(us);
      if (isLively()) return true;
    }
    return false;
  };
  for (let seed = 1; seed <= 200; seed++) {
    element.seed = seed;
    if (playUntilLively()) return;
  }
  throw new Error("none of the first 200 seeds has such a moment");
}
