# Looks for mistakes in Raft every night, with clusters that no run has simulated before. A failed run prints a link to the
# history that shows the mistake.

name: campaigns

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

jobs:
  fuzz:
    runs-on: ubuntu-24.04
    container: rust:1.95-bookworm
    steps:
      - uses: actions/checkout@v6
      - run: cargo xtask fuzz --seeds 50000 --from $((GITHUB_RUN_NUMBER * 50000))

  puzzles:
    runs-on: ubuntu-24.04
    container: rust:1.95-bookworm
    steps:
      - uses: actions/checkout@v6
      - run: "PUZZLE_ATTEMPTS=50000 cargo test --locked -p raft-scenario --test integration puzzles:: -- --include-ignored"

  properties:
    runs-on: ubuntu-24.04
    container: rust:1.95-bookworm
    steps:
      - uses: actions/checkout@v6
      - run: PROPTEST_RNG_SEED=$GITHUB_RUN_NUMBER PROPTEST_CASES=20000 cargo test --locked -p raft-core -p raft-sim --tests -- --include-ignored

  libraries:
    runs-on: ubuntu-24.04
    container: rust:1.95-bookworm
    steps:
      - uses: actions/checkout@v6
      - run: cargo xtask libraries --seeds 500 --from $((GITHUB_RUN_NUMBER * 500))
      # The seed does not decide openraft's timeouts, so only the trace shows a failure again.
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: traces
          path: target/peer/*.jsonl

  servers:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
      # The runner has Python, Node.js and Go.
      - run: cargo xtask servers --no-skip --from $((GITHUB_RUN_NUMBER * 10000))

  fuzzers:
    runs-on: ubuntu-24.04
    container: rust:1.95-bookworm
    steps:
      - uses: actions/checkout@v6
      - run: rustup toolchain install nightly --profile minimal
      - run: cargo xtask fuzz core --seconds 600
      - if: ${{ !cancelled() }}
        run: cargo xtask fuzz code --seconds 600
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: inputs
          path: crates/*/fuzz/artifacts
