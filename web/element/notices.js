// Handles the "notices" that the WebAssembly program sends to its element; see `Notice` in `web.d.ts`.
//
// A notice is a name and a detail. It either reports progress, which moves the element through its life cycle, or asks
// for something that the scripts provide, such as a download or the editor. Any other notice becomes a `raft-` event.

import { saveChoice } from "./full-page/choices.js";
import { addEntry } from "./full-page/history.js";
import { requestPersistentStorage } from "./full-page/persistence.js";
import { LoadError, loadScript } from "./loading/loader.js";
import { loadTexts } from "./loading/program.js";
import { share } from "./sharing/share.js";
import { nextTask } from "./pauses.js";
import { download } from "./sharing/download.js";
import { editorOf, openClass, openEditor } from "./full-page/teaching.js";

/** @typedef {import("./lifecycle.js").Lifecycle} Lifecycle */

/**
 * @param {Lifecycle} instance
 * @param {import("./web.js").Notice} notice
 */
export function onNotice(instance, [event, detail]) {
  const { opener } = instance;
  switch (event) {
    case "shown":
      setLocale(instance, detail);
      instance.onFirstFrame();
      break;
    case "lang":
      setLocale(instance, detail);
      editorOf(instance)?.translate(detail.lang);
      break;

    // The editor and the class list.
    case "edit":
      openEditor(instance, { example: detail[0], script: detail[1] });
      break;
    case "new-figure":
      openEditor(instance, { isNewFigure: true });
      break;
    case "played":
      editorOf(instance)?.showOutcome(detail);
      break;
    case "line":
      editorOf(instance)?.markLine(detail);
      break;
    case "class":
      onceReady(instance, () => openClass(instance));
      break;

    // Files that the program needs.
    case "texts":
      loadLanguage(instance, detail);
      break;
    case "examples":
      loadExamples(instance, detail);
      break;

    // The reader's actions.
    case "share":
      onceReady(instance, () => share(instance, ...detail));
      break;
    case "trace-file":
      download(detail, "application/jsonl", "raft-playground.jsonl");
      break;
    case "leaving":
      addEntry(instance, detail);
      break;
    case "lesson-saved":
      requestPersistentStorage();
      break;
    case "chosen":
      onChoice(instance, detail);
      break;

    // The progress of opening an example, a recording or a trace.
    case "opened":
      opener.onSettled(detail);
      break;
    case "abandoned":
      opener.onAbandoned();
      break;
    case "unopened":
      if (!instance.isReady) instance.shadow.setUnopened(true);
      break;
    case "start-over":
      instance.element.reset();
      break;
    case "busy":
      instance.onBusy();
      break;
    case "rendered":
      instance.becomeReady();
      break;
    case "warning":
      console.warn(`<raft-playground> ${detail}`, instance.element);
      break;
    case "ignored":
      onceReady(instance, () => instance.dispatch("error", { message: detail }));
      break;
    case "error":
      // If the example does not exist, a plain cluster is shown instead.
      opener.onSettled();
      instance.dispatch(event, { message: detail });
      break;
    default:
      // A listener may call the element's methods.
      onceReady(instance, () => instance.dispatch(event, detail));
  }
}

/**
 * Notices are about what is on screen, so unlike calls, they don't wait for content that is loading.
 * @type {(instance: Lifecycle, handle: () => void) => void}
 */
function onceReady(instance, handle) {
  if (instance.isReady) handle();
  else instance.ready.then(handle, () => {});
}

/** @type {(instance: Lifecycle, locale: Lifecycle["locale"]) => void} */
function setLocale(instance, locale) {
  instance.locale = locale;
  // An embed must not change the host page's language or title.
  if (!instance.isPage) return;
  document.documentElement.lang = locale.lang;
  document.title = locale.title;
}

/**
 * Saves a choice for a reload, and keeps the opener's record of the open content up to date.
 * @type {(instance: Lifecycle, choice: import("./web.js").Choice) => void}
 */
function onChoice(instance, choice) {
  const [name, value] = choice;
  if (instance.isPage) saveChoice(choice);
  if (name === "example") {
    const [id] = value.split("&");
    if (id !== instance.opener.example.split("&")[0]) editorOf(instance)?.onExampleChanged(id);
    instance.opener.example = value;
  }
}

/**
 * @param {Lifecycle} instance
 * @param {string} lang
 */
async function loadLanguage(instance, lang) {
  try {
    await loadTexts(lang);
    await nextTask();
    instance.playground?.textsArrived(true);
  } catch (reason) {
    offerReload(instance, reason);
    instance.playground?.textsArrived(false);
  }
}

/**
 * @param {Lifecycle} instance
 * @param {string} lang
 */
async function loadExamples(instance, lang) {
  try {
    const file = await loadScript(`examples.${lang}.js`);
    await nextTask();
    instance.playground?.examplesArrived(lang, file.default);
  } catch (reason) {
    offerReload(instance, reason);
    instance.playground?.examplesArrived(lang, undefined);
  }
}

/**
 * Offers a reload if a file is missing because a newer build has been published.
 * @param {Lifecycle} instance
 * @param {unknown} reason Why a file could not be loaded.
 */
function offerReload({ playground }, reason) {
  if (reason instanceof LoadError && reason.isOutdated) playground?.outdated();
}
