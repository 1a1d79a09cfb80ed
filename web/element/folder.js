// Where the files of the playground are, and the page to which its links lead.

import { namedFolder } from "./address.js";

// `cargo xtask package --page` puts an address here, and `cargo xtask site` the path of the one file.
const GIVEN_PAGE = "<page>";

/** There is none in a bundle: there the scripts that contain this one have other names, or no address of the web. */
export const folder = /^(?!file:)(.*\/)(surroundings|steering)\.js(\?|$)/.exec(import.meta.url)?.[1];

export const page = namedFolder() ?? (GIVEN_PAGE.startsWith("<") ? folder : new URL(GIVEN_PAGE, location.href).href);

/** Then the page is also the frame, and there is no script to link to. */
export const isOneFile = GIVEN_PAGE.startsWith("/");
