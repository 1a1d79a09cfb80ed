// The command's texts, in the language of `--lang`.

import { parseArgs } from "node:util";

import loadingTexts from "texts:loading";
import renderTexts from "texts:render";

import { wordsOf } from "../element/words.js";

const { lang } = parseArgs({ options: { lang: { type: "string", default: "en" } }, strict: false }).values;

export const words = wordsOf(String(lang), renderTexts, loadingTexts);
