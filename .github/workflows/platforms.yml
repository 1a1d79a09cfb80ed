# Runs the README's test command and all native tests for each commit on every supported system, with the oldest supported
# toolchains. It builds the page and opens it in the runner's Chrome. No test may be skipped.

name: platforms

on:
  push:
    branches-ignore: [npm]
  pull_request:

concurrency:
  group: platforms-${{ github.ref }}
  cancel-in-progress: true

jobs:
  quick:
    strategy:
      fail-fast: false
      matrix:
        include:
          # setup-python has no Python 3.9 for later versions of Ubuntu.
          - { os: ubuntu-24.04, go: "1.21" }
          - { os: windows-2025, go: "1.21" }
          # This covers the newest Go. Current macOS refuses to start programs that older versions have linked.
          - { os: macos-26, go: stable }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    env:
      RUSTUP_TOOLCHAIN: "1.95"
    steps:
      - uses: actions/checkout@v6
      - if: runner.os == 'Linux'
        name: Convert to CRLF, despite .gitattributes
        run: |
          echo '* text=auto eol=crlf' > .git/info/attributes
          git rm --quiet -r --cached .
          git reset --quiet --hard
          grep --quiet $'\r' README.md
      - run: rustup toolchain install 1.95 --profile minimal
      - uses: actions/setup-node@v6
        with:
          node-version: "20.19"
      - uses: actions/setup-python@v6
        with:
          python-version: "3.9"
      - uses: actions/setup-go@v6
        with:
          go-version: ${{ matrix.go }}
          cache: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 11
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install --yes fonts-noto-cjk fonts-liberation
      - run: cargo xtask test --quick --no-skip
      - run: cargo xtask test --native --no-skip
      # On Linux, `publish` builds the optimized page for `main`.
      - if: runner.os != 'Linux'
        run: cargo xtask site
      # The helpers and the example server work with an older Go than `raft-trace lab` does.
      - if: runner.os == 'Linux'
        uses: actions/setup-go@v6
        with:
          go-version: "1.19"
          cache: false
      - if: runner.os == 'Linux'
        run: cargo test --locked --profile suite -p raft-trace --test integration -- --ignored _in_go
