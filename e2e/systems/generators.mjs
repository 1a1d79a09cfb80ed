// How to build each site of generators/. The fields are:
//
// - `name`: the site's folder.
// - `heading`: the section of the manual that has the generator's recipe.
// - `page`: the file into which the test inserts the figure.
// - `figures`: the folder for the figure's script, if that cannot be beside the page. The recipe then has a second
//   snippet, with the Markdown for the image.
// - `link`: the Markdown link that sends a command, if the usual one does not survive.
// - `mdxPage`: the file that gets the manual's snippet for MDX, at the URL `element/`.
// - `settings`: configuration files. The last gets the recipe's snippet; the first gets the site's origin, if needed.
// - `build`, `output`: the build command, and the folder that it writes.
// - `storage`: the `localStorage` items that select the site's dark theme.

import { titledLink } from "../support/manual.mjs";

const python = (command) =>
  `python3 -m venv .venv && .venv/bin/pip install --quiet -r requirements.txt && .venv/bin/${command}`;

export const GENERATORS = [
  {
    name: "mkdocs",
    heading: "MkDocs",
    page: "docs/guide/learner.md",
    settings: ["mkdocs.yml"],
    build: python("mkdocs build --strict"),
    output: "site",
  },
  {
    name: "zensical",
    heading: "Zensical",
    page: "docs/guide/learner.md",
    settings: ["zensical.toml"],
    build: python("zensical build"),
    output: "site",
  },
  {
    name: "sphinx",
    heading: "Sphinx",
    page: "docs/guide/learner.md",
    settings: ["docs/conf.py"],
    build: python("sphinx-build --fail-on-warning docs out"),
    output: "out",
    storage: { theme: "dark" },
  },
  {
    name: "mdbook",
    heading: "mdBook",
    page: "src/guide/learner.md",
    settings: ["theme/head.hbs"],
    build: "mdbook build",
    output: "book",
  },
  {
    name: "hugo",
    heading: "Hugo",
    page: "content/guide/learner/index.md",
    settings: ["hugo.toml", "layouts/_default/baseof.html"],
    build: "hugo --minify",
    output: "public",
  },
  {
    name: "vitepress",
    heading: "VitePress",
    page: "docs/guide/learner.md",
    settings: ["docs/.vitepress/config.mjs"],
    build: "npx --no-install vitepress build docs",
    output: "docs/.vitepress/dist",
  },
  {
    name: "vitepress-2",
    heading: "VitePress",
    page: "docs/guide/learner.md",
    link: titledLink,
    settings: ["docs/.vitepress/config.mjs"],
    build: "npx --no-install vitepress build docs",
    output: "docs/.vitepress/dist",
  },
  {
    name: "docusaurus",
    heading: "Docusaurus",
    page: "docs/guide/learner.md",
    settings: ["docusaurus.config.js"],
    build: "npx --no-install docusaurus build",
    output: "build",
  },
  {
    name: "rspress",
    heading: "Rspress",
    page: "docs/guide/learner.md",
    settings: ["rspress.config.mjs"],
    build: "npx --no-install rspress build",
    output: "doc_build",
    storage: { "rspress-theme-appearance": "dark" },
  },
  {
    name: "nextra",
    heading: "Next.js and Nextra",
    page: "content/guide/learner.md",
    figures: "public/figures",
    mdxPage: "content/element.mdx",
    settings: ["app/layout.jsx"],
    build: "NEXT_TELEMETRY_DISABLED=1 npx --no-install next build",
    output: "out",
    storage: { theme: "dark" },
  },
];
