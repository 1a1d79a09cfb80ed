// The playground in a frame: takes its options from the address, and tells the page around how high it is.

const element = document.createElement("raft-playground");
const asked = new URLSearchParams(location.search.replaceAll("&amp;", "&"));
const known = /** @type {{ observedAttributes: string[] }} */ (/** @type {unknown} */ (customElements.get("raft-playground")));
for (const name of [...known.observedAttributes, "autoplay"]) {
  const value = asked.get(name);
  if (value !== null) element.setAttribute(name, value);
}
// A link to a moment or to an example works here, too.
if (location.hash) element.setAttribute("state", location.href);
element.setAttribute("loading", "eager");
document.body.append(element);

new ResizeObserver(() => {
  // Anybody may know it.
  parent.postMessage({ raftPlayground: { height: Math.ceil(element.getBoundingClientRect().height) } }, "*");
}).observe(element);

export {};
