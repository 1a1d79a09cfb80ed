# To try the shell installer on Linux, install dist, add a `repository` field with any GitHub address to
# crates/raft-trace/Cargo.toml, as this action does, and run:
#
#     touch THIRD-PARTY-LICENSES
#     dist build --artifacts host --target x86_64-unknown-linux-musl
#     python3 -m http.server --bind 127.0.0.1 --directory target/distrib 8000 &
#     HOME=$(mktemp -d) RAFT_TRACE_DOWNLOAD_URL=http://127.0.0.1:8000 sh target/distrib/raft-trace-installer.sh

name: dist
description: Installs Rust and the version of dist that dist-workspace.toml names, and tells dist the repository's address.

runs:
  using: composite
  steps:
    - name: Install Rust
      shell: bash
      run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
    - name: Install dist
      shell: bash
      run: |
        version=$(sed -n 's/^cargo-dist-version = "\(.*\)"/\1/p' dist-workspace.toml)
        installer="https://github.com/axodotdev/cargo-dist/releases/download/v$version/cargo-dist-installer"
        if [ "$RUNNER_OS" = Windows ]; then
          pwsh -Command "irm $installer.ps1 | iex"
        else
          curl --proto '=https' --tlsv1.2 -LsSf "$installer.sh" | sh
        fi
    # The source names no address, so that a fork's installers download the fork's releases.
    - name: Add the repository's address to the manifest
      shell: bash
      run: perl -pi -e '$_ .= qq(repository = "$ENV{GITHUB_SERVER_URL}/$ENV{GITHUB_REPOSITORY}"\n) if /^\[package\]/' crates/raft-trace/Cargo.toml
    # dist has no --locked.
    - name: Check that Cargo.lock is up to date
      shell: bash
      run: cargo fetch --locked
