# Every night, runs the documented commands that no other workflow runs. A test of `xtask` fails if one of its commands is
# in no workflow.

name: commands

on:
  schedule:
    - cron: "7 3 * * *"
  workflow_dispatch:

jobs:
  command:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: all checks, and the native tests with all seeds
            run: |
              cargo xtask check --all
              cargo xtask test --native
          - name: bench
            run: cargo xtask bench
          - name: bench in the browser
            run: cargo xtask bench --browser
          - name: verify
            run: cargo xtask verify
          - name: rules and figure 16
            run: |
              cargo xtask rules
              cargo xtask figure16
          - name: page
            run: |
              cargo xtask build --quick
              cargo xtask size
              cargo xtask screenshots
              cargo xtask site
              cargo xtask package --no-build
              npm pack ./target/npm
          - name: serve
            run: |
              cargo xtask serve --port 8080 &
              wait_for() { timeout 900 sh -c "until curl --silent http://127.0.0.1:8080/learn.html | grep --quiet '$1'; do sleep 5; done"; }
              wait_for raft-playground
              echo '<!-- rebuilt -->' >> web/learn/learn.html
              wait_for '<!-- rebuilt -->'
          # `publish` runs the same tests without these fonts.
          - name: browser tests with Helvetica's look-alikes
            run: |
              apt-get update && apt-get install --yes fonts-liberation
              cargo xtask test --browser --no-skip
          - name: journeys on a slow processor
            run: cargo xtask test --journeys --throttle 4 --repeat 15 --no-skip
          - name: browser tests on a slow processor
            run: cargo xtask test --browser --throttle 4 --repeat 2 --no-skip
          - name: random input
            run: RANDOM_FROM=$((GITHUB_RUN_NUMBER * 14)) RANDOM_SEEDS=14 RANDOM_STEPS=500 cargo xtask test --browser --no-skip
          - name: scenarios and traces
            run: |
              cargo xtask play crates/raft-scenario/scenarios/puzzles/not-yet.raft --search 2000
              cargo xtask lines --lang zh
              cargo xtask play crates/raft-scenario/scenarios/elections/split-vote.raft --events --trace my.jsonl
              cargo xtask trace my.jsonl
              cargo install --locked --path crates/raft-trace
              raft-trace link my.jsonl --page https://example.org/raft/
              raft-trace run --seeds 100 -- python3 crates/raft-trace/servers/raft.py
          - name: examples
            run: |
              cargo run -p raft-core --example threads
              cargo run --release -p raft-trace --example measure
              mkdir crates/playground-text/languages/de
              cargo run -p playground-text --example missing de
              cargo run -p raft-trace-text --example missing-command de
    runs-on: ubuntu-24.04
    container: rust:1.95-bookworm
    timeout-minutes: 120
    env:
      # Firefox starts only in a home of its own user.
      HOME: /root
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
      - uses: actions/cache/restore@v5
        with:
          path: ~/.cache/raft-playground
          key: tools-${{ hashFiles('crates/xtask/src/tools.rs') }}
      - run: ${{ matrix.run }}
