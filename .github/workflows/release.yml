# Releases `raft-trace` and the single-file page when a tag such as v0.1.0 is pushed. Started by hand on a branch, it
# builds the same files as artifacts and publishes nothing.

name: release

on:
  push:
    tags: ["v[0-9]*"]
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  page:
    runs-on: ubuntu-latest
    container: rust:1.95-bookworm
    env:
      # Firefox starts only in a home of its own user.
      HOME: /root
    steps:
      - uses: actions/checkout@v6
      - if: github.ref_type == 'tag'
        name: Check that the tag is the version, which cargo-binstall relies on
        run: |
          package=$(cargo pkgid --locked -p raft-trace)
          version=${package##*[#@]}
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but the version in Cargo.toml is $version."
            exit 1
          fi
      - uses: actions/setup-node@v6
        with:
          node-version: 22
      - uses: actions/cache/restore@v5
        with:
          path: ~/.cache/raft-playground
          key: tools-${{ hashFiles('crates/xtask/src/tools.rs') }}
      # `publish` does not run for tags. The tests also build the site.
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        with:
          name: page
          path: target/site/raft-playground.html
          if-no-files-found: error
      - name: Collect the licenses of the crates in the command and its page
        run: |
          cargo tree --locked -p raft-trace -p web --target all --edges normal --prefix none --format '{p}' |
            awk '{ print $1 "-" substr($2, 2) }' | sort -u | while read -r crate; do
              find "${CARGO_HOME:-$HOME/.cargo}"/registry/src/*/"$crate" -maxdepth 1 -type f -iname 'licen[cs]e*' \
                -printf "\n==== $crate: %f\n\n" -exec cat {} \; 2>/dev/null || true
            done > THIRD-PARTY-LICENSES
          grep --quiet '==== serde-' THIRD-PARTY-LICENSES
      - uses: actions/upload-artifact@v7
        with:
          name: licenses
          path: THIRD-PARTY-LICENSES

  command:
    needs: page
    strategy:
      matrix:
        include:
          # With musl, one binary runs on every distribution.
          - { os: ubuntu-latest, target: x86_64-unknown-linux-musl }
          - { os: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl }
          - { os: macos-latest, target: aarch64-apple-darwin }
          - { os: macos-15-intel, target: x86_64-apple-darwin }
          - { os: windows-latest, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    env:
      RUSTUP_TOOLCHAIN: "1.95"
      TARGET: ${{ matrix.target }}
      RAFT_TRACE_PAGE_FILE: ${{ github.workspace }}/raft-playground.html
    steps:
      - uses: actions/checkout@v6
      - uses: actions/download-artifact@v8
        with:
          pattern: "{page,licenses}"
          merge-multiple: true
      - run: rustup toolchain install 1.95 --profile minimal --target "$TARGET"
      - name: Point links at the page that `publish` deploys
        run: echo "RAFT_TRACE_PAGE_URL=https://$GITHUB_REPOSITORY_OWNER.github.io/${GITHUB_REPOSITORY#*/}/" >> "$GITHUB_ENV"
      - uses: taiki-e/upload-rust-binary-action@v1
        with:
          bin: raft-trace
          package: raft-trace
          target: ${{ matrix.target }}
          build-tool: cargo
          locked: true
          # `[package.metadata.binstall]` expects this name.
          archive: $bin-$target
          include: LICENSE-APACHE,LICENSE-MIT,THIRD-PARTY-LICENSES
          checksum: sha256
          # The last job uploads everything at once, so that no release lacks a system.
          dry-run: true
      - name: Check that the binary has the page and its address
        run: |
          PATH="$PWD/target/$TARGET/release:$PATH"
          echo '{"t":0,"server":"S1","role":"leader","term":1}' > trace.jsonl
          raft-trace trace.jsonl --html report.html
          raft-trace link trace.jsonl | grep -F "$RAFT_TRACE_PAGE_URL#trace="
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.target }}
          path: raft-trace-${{ matrix.target }}.*
          if-no-files-found: error

  publish:
    if: github.ref_type == 'tag'
    needs: command
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
      REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: files
          merge-multiple: true
      # Without a `repository` in Cargo.toml, cargo-binstall needs --pkg-url.
      - run: |
          cat > notes.md <<END
          To install \`raft-trace\`, unpack the archive for your system and put the program on your \`PATH\`, or run:

          \`\`\`sh
          cargo binstall raft-trace --git $REPOSITORY --pkg-url "$REPOSITORY/releases/download/$GITHUB_REF_NAME/{ name }-{ target }{ archive-suffix }"
          \`\`\`

          \`raft-playground.html\` is the whole playground in one file. It opens from your disk and needs no network.
          END
          gh release create "$GITHUB_REF_NAME" files/* --verify-tag --title "$GITHUB_REF_NAME" --notes-file notes.md
