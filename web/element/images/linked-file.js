// Fetches the file that an image's `src` points to, and knows the names in its URL and in its content.

import { nameOfFile, sizeIn, sourceIn } from "./image-file.js";
import { percentDecode } from "../opening/link-parser.js";

export class LinkedFile {
  /**
   * The name inside the file, once that has been read.
   * @type {string | undefined}
   */
  storedName;
  /** @type {Promise<{ source?: import("./image-file.js").Source, size: import("./image-file.js").Size }> | undefined} */
  #content;

  /** @param {string} address */
  constructor(address) {
    this.address = address;
    this.nameInAddress = address.startsWith("data:") ? undefined : nameOfFile(percentDecode(fileNameIn(address)));
  }

  /** Only the first call fetches the file. */
  read() {
    this.#content ??= fetchText(this.address).then((svg) => {
      const source = sourceIn(svg);
      this.storedName = source?.name;
      return { source, size: sizeIn(svg) };
    });
    return this.#content;
  }
}

/** @param {string} address */
export const fileNameIn = (address) => address.split(/[?#]/)[0].split("/").pop() ?? "";

/** @param {string} address */
async function fetchText(address) {
  // A Content Security Policy rarely allows fetching a `data:` URL, so decode it here.
  const [, mediaType, data] = /^data:([^,]*),(.*)/s.exec(address) ?? [];
  if (mediaType) return decodeDataUrl(mediaType, data);

  const response = await fetch(address).catch((reason) => {
    throw new Error(`Its file cannot be read (${reason}). A file on another site needs CORS.`);
  });
  if (!response.ok) throw new Error(`${response.status} ${response.statusText}`);
  return response.text();
}

/**
 * The text in the URL `data:<mediaType>,<data>`.
 * @param {string} mediaType
 * @param {string} data
 */
function decodeDataUrl(mediaType, data) {
  const content = percentDecode(data);
  if (!mediaType.endsWith(";base64")) return content;
  const bytes = Uint8Array.from(atob(content), (byte) => byte.charCodeAt(0));
  return new TextDecoder().decode(bytes);
}
