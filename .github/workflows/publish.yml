# Tests each commit. On `main`, it also publishes the page on GitHub Pages and the npm package on the `npm` branch.
# docs/contributing/publishing.md has the checklist.

name: publish

on:
  push:
    branches-ignore: [npm]
  pull_request:
  workflow_dispatch:

concurrency:
  group: ${{ github.ref }}
  # What is being published is never cut off.
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  build:
    runs-on: ubuntu-24.04
    # As root on Debian, the commands install what they need.
    container: rust:1.95-bookworm
    env:
      # Firefox starts only in a home of its own user.
      HOME: /root
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
      - uses: actions/cache@v5
        with:
          path: ~/.cache/raft-playground
          key: tools-${{ hashFiles('crates/xtask/src/tools.rs') }}
      - if: github.ref != 'refs/heads/main'
        run: .ci/run
      # This also checks the size budgets, and builds and tests the optimized page, the package and the site.
      - if: github.ref == 'refs/heads/main'
        run: .ci/run --all
      - if: github.ref == 'refs/heads/main'
        name: Give the tested site and package the public address
        run: |
          address="$(sh .github/page-address.sh)"
          cargo xtask site --no-build --page "$address"
          cargo xtask package --no-build --page "$address"
      - if: github.ref == 'refs/heads/main'
        uses: actions/upload-pages-artifact@v5
        with:
          path: target/site
      - if: github.ref == 'refs/heads/main'
        uses: actions/upload-artifact@v7
        with:
          name: npm
          path: target/npm

  # Beside `build`, because compiling Trunk takes longer than anything it tests.
  trunk:
    runs-on: ubuntu-24.04
    container: rust:1.95-bookworm
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
      - uses: actions/cache@v5
        with:
          path: ~/.cache/raft-playground
          key: trunk-${{ hashFiles('crates/xtask/src/tools.rs') }}
      - run: cargo xtask test-trunk

  page:
    if: github.ref == 'refs/heads/main'
    needs: [build, trunk]
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - name: Check that GitHub Pages is turned on
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if [ "$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .build_type)" != workflow ]; then
            echo "::error::Under Settings > Pages, choose GitHub Actions as the source, then re-run this job. On the free plan, the repository must be public. See docs/contributing/publishing.md."
            exit 1
          fi
      - id: deploy
        uses: actions/deploy-pages@v5

  package:
    if: github.ref == 'refs/heads/main'
    needs: [build, trunk]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
      # Users' lock files name commits of this branch, so its history is never rewritten.
      - name: Check out the branch and empty it
        run: |
          if git ls-remote --exit-code origin refs/heads/npm; then
            git fetch --depth 1 origin refs/heads/npm
            git switch --create npm FETCH_HEAD
            git rm -r --quiet .
          else
            git switch --orphan npm
          fi
      - uses: actions/download-artifact@v8
        with:
          name: npm
      - name: Commit and push the package, if it has changed
        run: |
          git add .
          if git diff --cached --quiet; then exit 0; fi
          git -c user.name=publish -c user.email=publish@users.noreply.github.com commit --message "The npm package of $GITHUB_SHA"
          git push origin npm
