// Writes the HTML that an author pastes into a page to embed a playground as a figure.

/** @typedef {Awaited<ReturnType<typeof import("../element/sharing/clips.js").embeddingOf>>} Figure */

/** @param {string} text */
const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");

/**
 * The tag that loads the playground, followed by a `<raft-playground>` with the figure's attributes and scenario.
 * @param {Figure} figure
 * @param {Record<string, string>} extraAttributes These override the figure's attributes.
 * @param {string} fallback The HTML that readers see if the playground does not run.
 */
export function embedCode({ scriptAddress, attributes, script = "" }, extraAttributes, fallback) {
  // In Markdown, a blank line would end the block of HTML.
  const lines = script.split(/\r\n?|\n/).filter((line) => line.trim());

  // A scenario normally goes into a script element, where a closing tag or the start of an HTML comment cannot be
  // escaped. A scenario that contains either goes into an attribute instead. The pattern must not spell them out,
  // because the single-file build puts this very code into a script element.
  const needsAttribute = /<(\/script|!--)/i.test(script);
  const allAttributes = { ...attributes, ...extraAttributes, ...(needsAttribute && { scenario: lines.join("\n") }) };
  const attributesHtml = Object.entries(allAttributes).map(([name, value]) =>
    value ? `${name}="${escaped(value)}"` : name,
  );

  const code = [scriptTag(scriptAddress), `<raft-playground ${attributesHtml.join(" ")}>`];
  if (script && !needsAttribute) {
    code.push('  <script type="text/x-raft">', ...lines.map((line) => `    ${line}`), "  </script>");
  }
  code.push(`  ${fallback}`, "</raft-playground>");
  return code.join("\n");
}

/** @param {string} address */
export const scriptTag = (address) => `<script type="module" src="${escaped(address)}"></script>`;

/**
 * The `<img>` for a "poster", the still image that is shown until the playground starts. Its inline style gives it
 * exactly the live figure's size, even before the playground's script has loaded.
 * @type {(name: string, svg: string, caption: string) => string}
 */
export function posterTag(name, svg, caption) {
  const height = / height="(\d+)"/.exec(svg)?.[1];
  const style = `display: block; margin: 1em 0; width: 100%; height: ${height}px`;
  return `<img src="${encodeURIComponent(name)}" style="${style}" alt="${oneLine(caption)}">`;
}

/**
 * The fallback of a figure without a poster. It holds the figure's room until the playground's script has loaded.
 * @type {(caption: string, link: string, label: string, height: number) => string}
 */
export const sentenceTag = (caption, link, label, height) =>
  `<p style="min-height: ${height}px">${oneLine(caption)} <a href="${escaped(link)}">${label}</a></p>`;

/** @param {string} text */
const oneLine = (text) => escaped(text.replace(/\s+/g, " "));
