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
    runs-on: ubuntu-24.04
    container: rust:1.95-bookworm
    env:
      # Firefox starts only in a home of its own user.
      HOME: /root
    steps:
      - uses: actions/checkout@v6
      - if: github.ref_type == 'tag'
        name: Check that the tag is the version, which the installers rely on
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
      - run: .ci/run --all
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
        # These are the targets of dist-workspace.toml.
        include:
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { os: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl }
          - { os: macos-15, target: aarch64-apple-darwin }
          - { os: macos-15-intel, target: x86_64-apple-darwin }
          - { os: windows-2025, target: x86_64-pc-windows-msvc }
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
      - uses: ./.github/actions/dist
      - name: Build the archive, with links to the page that `publish` deploys
        run: |
          export RAFT_TRACE_PAGE_URL="$(sh .github/page-address.sh)"
          dist build --artifacts local --target "$TARGET" --output-format json > manifest.json
          mv manifest.json "target/distrib/$TARGET-dist-manifest.json"
      - uses: actions/upload-artifact@v7
        with:
          name: archive-${{ matrix.target }}
          path: target/distrib/raft-trace-${{ matrix.target }}.*
          if-no-files-found: error
      - uses: actions/upload-artifact@v7
        with:
          name: manifest-${{ matrix.target }}
          path: target/distrib/*-dist-manifest.json
          if-no-files-found: error

  installers:
    needs: command
    runs-on: ubuntu-24.04
    env:
      RUSTUP_TOOLCHAIN: "1.95"
    steps:
      - uses: actions/checkout@v6
      # The manifests give the shell installer the archives' checksums.
      - uses: actions/download-artifact@v8
        with:
          pattern: manifest-*
          path: target/distrib
          merge-multiple: true
      - uses: ./.github/actions/dist
      - name: Build the installers
        run: dist build --artifacts global
      - uses: actions/upload-artifact@v7
        with:
          name: installers
          path: target/distrib/raft-trace-installer.*
          if-no-files-found: error

  # Installs the files as a user would, but from the runner itself, because they are not published yet.
  install:
    needs: installers
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 10
    env:
      RAFT_TRACE_DOWNLOAD_URL: http://127.0.0.1:8000
    steps:
      - uses: actions/checkout@v6
        with:
          sparse-checkout: .github
      - uses: actions/download-artifact@v8
        with:
          pattern: "{archive-*,installers}"
          path: files
          merge-multiple: true
      - uses: actions/setup-python@v6
        with:
          python-version: "3.13"
      - name: Run the installer
        run: |
          python -m http.server --bind 127.0.0.1 --directory files "${RAFT_TRACE_DOWNLOAD_URL##*:}" &
          trap 'kill $!' EXIT
          installer="$RAFT_TRACE_DOWNLOAD_URL/raft-trace-installer"
          curl --silent --fail --head --retry 60 --retry-delay 1 --retry-all-errors "$installer.sh"
          if [ "$RUNNER_OS" = Windows ]; then
            # Windows PowerShell cannot load the modules of PowerShell 7, which the runner puts on this path.
            env -u PSModulePath -u PSMODULEPATH powershell -ExecutionPolicy Bypass -c "irm $installer.ps1 | iex"
          else
            curl -LsSf "$installer.sh" | sh
          fi
      # The installer has added its folder to the PATH of later steps.
      - name: Check that the command has the page and its address
        run: |
          echo '{"t":0,"server":"S1","role":"leader","term":1}' > trace.jsonl
          raft-trace trace.jsonl --html report.html
          raft-trace link trace.jsonl | grep -F "$(sh .github/page-address.sh)#trace="
      # The runner has the DLL, so starting the command proves nothing.
      - if: runner.os == 'Windows'
        name: Check that the command needs no Visual C++ runtime
        run: test "$(grep --count --ignore-case --text 'vcruntime[0-9_]*\.dll' ~/.local/bin/raft-trace.exe)" = 0

  publish:
    if: github.ref_type == 'tag'
    needs: install
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
      REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
    steps:
      # Everything is uploaded at once, so that no release lacks a system.
      - uses: actions/download-artifact@v8
        with:
          pattern: "{archive-*,installers,page,licenses}"
          path: files
          merge-multiple: true
      # Without a `repository` in Cargo.toml, cargo-binstall needs --pkg-url.
      - name: Write the release notes
        run: |
          files="$REPOSITORY/releases/download/$GITHUB_REF_NAME"
          cat > notes.md <<END
          Install \`raft-trace\` on Linux or macOS / 在 Linux 或 macOS 上安装：

          \`\`\`sh
          curl -LsSf $files/raft-trace-installer.sh | sh
          \`\`\`

          On Windows / 在 Windows 上安装：

          \`\`\`powershell
          powershell -ExecutionPolicy Bypass -c "irm $files/raft-trace-installer.ps1 | iex"
          \`\`\`

          With cargo-binstall / 用 cargo-binstall 安装：

          \`\`\`sh
          cargo binstall raft-trace --git $REPOSITORY --pkg-url "$files/{ name }-{ target }{ archive-suffix }"
          \`\`\`

          Then open a new terminal. \`raft-playground.html\` is the whole playground in one file. It opens from your disk and needs no network.

          装好后请新开一个终端。\`raft-playground.html\` 是单文件版的完整页面，下载后直接打开即可，无需联网。
          END
      - run: gh release create "$GITHUB_REF_NAME" files/* --verify-tag --title "$GITHUB_REF_NAME" --notes-file notes.md
