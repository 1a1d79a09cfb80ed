# shellcheck shell=bash
# Installs Python, Java and Go where they are missing, for the tests of `raft-trace`, and the spelling checker.
# `.ci/run` sources this file.

tools="${XDG_CACHE_HOME:-$HOME/.cache}/raft-playground/tools"

install_package() {
  apt-get --quiet update || true # The installation may work with old lists.
  DEBIAN_FRONTEND=noninteractive apt-get --quiet install --yes --no-install-recommends "$1"
}

# Debian 12's Go is too old for `raft-trace lab`. This unpacks Debian 13's into a folder, and leaves apt's settings alone.
unpack_go() (
  downloads=$(mktemp -d)
  trap 'rm -rf "$downloads"' EXIT
  cd "$downloads" || exit
  mkdir -p lists "$1"
  mirror=$(apt-get indextargets --no-release-info --format "\$(REPO_URI)" 'Release: bookworm' | sed -n 1p)
  echo "deb ${mirror:?install Go 1.21 or later} trixie main" >sources.list
  options=(--quiet -o "Dir::Etc::SourceList=$PWD/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$PWD/lists" -o "Dir::Cache=$PWD")
  apt-get "${options[@]}" update
  apt-get "${options[@]}" download golang-1.24-go golang-1.24-src
  for package in *.deb; do dpkg --extract "$package" "$1"; done
)

# The `slices` package came with Go 1.21.
has_go() { go list slices &>/dev/null; }

command -v python3 >/dev/null || install_package python3
command -v javac >/dev/null || install_package default-jdk-headless
if ! has_go; then
  go_folder="$tools/go-1.24"
  PATH="$go_folder/usr/lib/go-1.24/bin" has_go || unpack_go "$go_folder"
  export PATH="$go_folder/usr/lib/go-1.24/bin:$PATH"
fi

# `cargo xtask check` would compile typos. Its authors publish a build on PyPI, which goes where xtask looks for it.
typos=$(sed -n 's/.*name: "typos \(.*\)",/\1/p' crates/xtask/src/tools.rs)
if [ ! -x "$tools/typos-$typos/bin/typos" ]; then
  python3 -m pip --version &>/dev/null || install_package python3-pip
  python3 -m pip install --quiet --only-binary :all: --target "$tools/typos-$typos" "typos==$typos"
fi
