// Opens files: those that the reader chooses, drops or pastes, and the trace that the address names. Loaded after the first
// picture.

/**
 * What becomes of a file. The program reads a trace piece by piece; everything else is short.
 * @typedef {{ text(text: string): void, trace(source: import("./web.js").TraceSource): void }} Opener
 */

const GZIP = [0x1f, 0x8b];
// Of the beginning of a file: enough to tell what it is.
const START_BYTES = 65_536;
// A link or a code, or a line as in a scenario.
const NO_TRACE = /#example=|\bv\d+\.[\w-]{8,}|^\s*(title|标题|servers|question|at \d+ ms|when [\w ]+)\s*(:|$)/m;

/**
 * Something that gives its bytes piece by piece.
 * @param {string} name
 * @param {() => Promise<{ stream: ReadableStream<Uint8Array<ArrayBuffer>>, size?: number }>} open
 * @returns {import("./web.js").TraceSource}
 */
function source(name, open) {
  /** @type {ReadableStreamDefaultReader<Uint8Array<ArrayBuffer>> | undefined} */
  let reader;
  /** @type {Uint8Array<ArrayBuffer> | undefined} */
  let first;
  let hasBegun = false;
  return {
    name,
    async open() {
      const { stream, size } = await open();
      reader = stream.getReader();
      first = (await reader.read()).value;
      if (!GZIP.every((byte, place) => first?.[place] === byte)) return size;
      const compressed = reader;
      const start = first;
      const whole = new ReadableStream({
        start: (into) => into.enqueue(start),
        async pull(into) {
          const { value, done } = await compressed.read();
          if (done) into.close();
          else into.enqueue(value);
        },
        cancel: () => compressed.cancel(),
      });
      reader = whole.pipeThrough(new DecompressionStream("gzip")).getReader();
      first = undefined;
      return undefined;
    },
    async next() {
      const [piece] = [first, (first = undefined)];
      if (piece) return piece;
      try {
        const value = (await reader?.read())?.value;
        hasBegun ||= Boolean(value);
        return value;
      } catch (error) {
        // What is cut off can be read up to there.
        if (hasBegun) return undefined;
        throw error;
      }
    },
    stop: async () => reader?.cancel(),
  };
}

/**
 * @param {File} file
 * @param {Opener} opener
 */
async function openFile(file, opener) {
  const start = await file.slice(0, START_BYTES).text();
  if (NO_TRACE.test(start) && !start.includes('{"')) opener.text(await file.text());
  else opener.trace(source(file.name, async () => ({ stream: file.stream(), size: file.size })));
}

/**
 * Lets the reader choose a file.
 * @param {Opener} opener
 */
export function chooseFile(opener) {
  const input = Object.assign(document.createElement("input"), { type: "file" });
  input.addEventListener("change", () => {
    const [file] = input.files ?? [];
    if (file) openFile(file, opener);
  });
  input.click();
}

/**
 * Opens what is dropped on the page or pasted there, and the trace in its address.
 * @param {Opener} opener
 */
export function attend(opener) {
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
  const asked = new URLSearchParams(location.search).get("trace");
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
