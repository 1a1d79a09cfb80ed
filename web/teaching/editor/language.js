// CodeMirror's language support for scenarios. The only real parser is the one in Rust, which supplies the completions.
// The highlighting here just distinguishes comments, prose and the beginnings of steps from everything else.

import { autocompletion } from "@codemirror/autocomplete";
import { HighlightStyle, StreamLanguage, indentService, indentUnit, syntaxHighlighting } from "@codemirror/language";
import { tags } from "@lezer/highlight";

/** A keyword that is followed by free text. */
const PROSE =
  /^(title|text|description|question|answer|keywords|hint|learned|say|ask|narrate|标题|说明|问题|回答|关键词|提示|收获|说|问|旁白)\s*[:：]/i;
/** The name of a setting, or of another line in the header. */
const HEADING = /^([a-z -]+|目标)(?=[:：])|^(log|term|vote|zone|timeouts) of\b/i;
/** The beginning of a step. */
export const STEP = /^(at|when|then|after|solution)\b|^\+/i;
const KEYWORD = /^(expect|choice|goal|look at)\b/i;
const SERVER_OR_CLIENT = /^[sc]\d+\b/i;
/** A key and its value, whose parts are no keywords even in `goal.max=5` or `host=s1.example.org`. */
const DATA = /^[^\s,;=#|"“:：]+=[^\s,;#|"“:：]*/;
/** A word, or a quotation, in which "#" does not begin a comment. */
const WORD = /^([\w-]+|["“][^"”]*["”])/;
export const INDENT = "    ";

/**
 * Prose is the free text after a keyword such as "say:". It continues on lines indented further than `proseIndent`.
 * @typedef {{ isProse: boolean, proseIndent: number }} State
 */

const tokenizer = StreamLanguage.define({
  /** @returns {State} */
  startState: () => ({ isProse: false, proseIndent: 0 }),
  languageData: { commentTokens: { line: "#" } },
  token(stream, state) {
    // `sol` means "start of line". `match` and `eatSpace` consume the text that they match.
    if (stream.sol()) state.isProse &&= stream.indentation() > state.proseIndent;
    if (state.isProse) {
      stream.skipToEnd();
      return "string";
    }

    if (stream.eatSpace()) return null;
    if (stream.match(/^#.*/)) return "comment";
    if (stream.match(PROSE)) {
      Object.assign(state, { isProse: true, proseIndent: stream.indentation() });
      return "keyword";
    }
    if (stream.match(DATA)) return null;
    if (stream.match(KEYWORD)) return "keyword";
    if (stream.sol() && (stream.match(STEP) || stream.match(HEADING))) return "keyword";
    if (stream.match(SERVER_OR_CLIENT)) return "variableName";

    // Skip a plain word, or any other character.
    if (!stream.match(WORD)) stream.next();
    return null;
  },
});

const colors = HighlightStyle.define([
  { tag: tags.comment, color: "var(--muted)", fontStyle: "italic" },
  { tag: tags.keyword, color: "var(--link)", fontWeight: "650" },
  { tag: tags.string, color: "var(--good)" },
  { tag: tags.variableName, fontWeight: "650" },
]);

/** After a step that ends in a colon, the next line is one of its instructions. Any other line starts at the margin. */
const indentation = indentService.of((context, position) => {
  // A bias of -1 selects the line before the new line break.
  const { text } = context.lineAt(position, -1);
  return STEP.test(text) && /[:：]\s*$/.test(text) && !/^solution/i.test(text) ? INDENT.length : 0;
});

/** @param {typeof import("../../element/web.js").completions} completions */
export function scenarioLanguage(completions) {
  /** @type {import("@codemirror/autocomplete").CompletionSource} */
  const complete = ({ state, pos, explicit }) => {
    // The parser says how many characters before the cursor a completion replaces. It counts code points.
    const [replacedCount, words] = completions(state.sliceDoc(0, pos));
    const beforeCursor = [...state.sliceDoc(state.doc.lineAt(pos).from, pos)];
    const typed = replacedCount ? beforeCursor.slice(-replacedCount).join("") : "";

    // After a finished word, Enter must start a new line rather than accept a completion.
    const isFinished = !typed || words.some((word) => word.toLowerCase() === typed.toLowerCase());
    if (words.length === 0 || (isFinished && !explicit)) return null;

    const options = words.map((word) => ({ label: word, apply: word.endsWith(":") ? `${word} ` : word }));
    return { from: pos - typed.length, options, filter: false };
  };
  const completion = autocompletion({ override: [complete], icons: false });
  return [tokenizer, syntaxHighlighting(colors), indentUnit.of(INDENT), indentation, completion];
}
