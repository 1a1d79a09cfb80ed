// Opens files: those that the reader chooses, drops or pastes, and the trace that the address names. Loaded after the first
// picture.

/** @typedef {import("./opener.js").Opener} Opener */

// Only a trace is longer.
const SHORT_BYTES = 2_000_000;

/**
 * Something that gives its bytes piece by piece.
 * @param {string} name
 * @param {() => Promise<{ stream: ReadableStream<Uint8Array<ArrayBuffer>>, size?: number }>} open
 * @returns {import("./web.js").TraceSource}
 */
function source(name, open) {
  /** @type {ReadableStreamDefaultReader<Uint8Array<ArrayBuffer>> | undefined} */
  let reader;
  return {
    name,
    async open() {
      const { stream, size } = await open();
      reader = stream.getReader();
      return size;
    },
    next: async () => (await reader?.read())?.value,
    stop: async () => reader?.cancel(),
  };
}

/**
 * @param {File} file
 * @param {Opener} opener
 */
export async function openFile(file, opener) {
  const trace = () => opener.trace(source(file.name, async () => ({ stream: file.stream(), size: file.size })));
  // The reader of traces also says why a file cannot be read.
  const buffer = file.size <= SHORT_BYTES && (await file.arrayBuffer().catch(() => undefined));
  if (!buffer) return trace();
  return opener.file({
    bytes: new Uint8Array(buffer),
    decode: (label) => new TextDecoder(label, { fatal: true }).decode(buffer),
    scenario: (text) => opener.scenario(text),
    other: (text) => opener.link(text) || trace(),
  });
}

/**
 * Opens what is dropped on the page or pasted there, and the trace in its address, or the page for a class.
 * @param {Opener} opener
 * @param {string | null} asked
 */
export function attend(opener, asked) {
  const openClass = () => location.hash === "#class" && opener.goTo({ id: "#class", step: 1 });
  addEventListener("hashchange", openClass);
  openClass();
  addEventListener("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
  });
  addEventListener("drop", (event) => {
    const [file] = event.dataTransfer?.files ?? [];
    if (!file) return;
    event.preventDefault();
    openFile(file, opener);
  });
  addEventListener("paste", (event) => {
    // A field takes what is pasted there.
    const [target] = event.composedPath();
    if (target instanceof Element && target.matches("input, textarea")) return;
    const [file] = event.clipboardData?.files ?? [];
    const text = event.clipboardData?.getData("text/plain") ?? "";
    if (file) openFile(file, opener);
    else if (text.trim()) openFile(new File([text], "clipboard"), opener);
  });
  if (asked) openAddress(asked, opener);
}

/**
 * Opens a trace of the same site.
 * @param {string} asked
 * @param {Opener} opener
 */
export function openAddress(asked, opener) {
  const name = asked.split(/[?#]/)[0].split("/").pop() || asked;
  const isElsewhere = URL.canParse(asked, document.baseURI) && new URL(asked, document.baseURI).origin !== location.origin;
  opener.trace({ ...source(name, open), isElsewhere });

  async function open() {
    const answer = await fetch(asked);
    if (!answer.ok || !answer.body) throw new Error(`${answer.status} ${answer.statusText}`);
    const size = answer.headers.get("content-encoding") ? null : answer.headers.get("content-length");
    return { stream: answer.body, size: size ? Number(size) : undefined };
  }
}
