# Builds sites that use the npm package every night. Their bundlers and frameworks take too long to install for each commit.

name: systems

on:
  schedule:
    - cron: "47 2 * * *"
  workflow_dispatch:

jobs:
  systems:
    runs-on: ubuntu-24.04
    container: rust:1.95-bookworm
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: cargo xtask systems
