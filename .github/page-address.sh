#!/bin/sh
# Prints the address at which GitHub Pages serves this repository. One named OWNER.github.io has no path.
set -eu
lowercase() { printf %s "$1" | tr '[:upper:]' '[:lower:]'; }
host=$(lowercase "$GITHUB_REPOSITORY_OWNER.github.io")
name=${GITHUB_REPOSITORY#*/}
if [ "$(lowercase "$name")" = "$host" ]; then echo "https://$host/"; else echo "https://$host/$name/"; fi
