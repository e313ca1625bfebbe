// Opens a file in stages, so that the first page appears before the slower steps have finished.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { fingerprintOfBytes } from "#reading/papers/identity/fingerprint";
import { inferPageLabels } from "#reading/papers/structure/page-labels";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { findDefinedTerms } from "#reading/search/defined-terms";
import { ignoring } from "#programs/wire/failures";
import { locateMentions } from "./mention-marks";
import { readEmbeddedAnnotations } from "./notes/embedded-annotations";
import { TextLayerMap } from "./notes/text-layer-map";
import { readOutline } from "./bookmarks";
import { locateChapter } from "./open-chapter";
import { findAssumedIdeas } from "./paper-ideas";
import { openPdf } from "./pdf";
import { LocationResolver } from "./location-resolver";
import { extractPaperIdentity, shownSearchablePages, waitUntilIdle } from "./extract-text";
import { measurePaper } from "#reading/papers/layout/page-geometry";
import { readInternalLinks } from "./read-links";
import { locateRules } from "./rules/located-rules";
import type { OpenPaper } from "./paper-actions";
import { announceFailure } from "../ui/status";
import type { PaperElements } from "./paper-elements";
import { untilPainted } from "./pages-in-view";
import type { PaperViewer } from "./viewer";

/** A document that was opened and drawn before the session's page loaded. */
export interface FirstPage {
  readonly kind: "drawn";
  readonly reading: string;
  readonly version: string;
  readonly pdf: PDFDocumentProxy;
  readonly elements: PaperElements;
  readonly viewer: PaperViewer;
  readonly close: () => void;
}

declare global {
  interface Window {
    firstPage?: FirstPage;
  }
}

/** Rejects as soon as `closed` is aborted, which happens when another file replaces this one. */
export async function openPaper(
  file: Uint8Array | PDFDocumentProxy,
  closed: AbortSignal,
  paper: OpenPaper,
): Promise<void> {
  const { host, store, viewer, notes, previews, words, navigation, elements } = paper;
  const { dispatch } = store;
  const { call, editor, reading } = host;
  const unlessClosed = async <T>(step: Promise<T>): Promise<T> => {
    const result = await step;
    closed.throwIfAborted();
    return result;
  };
  const wanted = store.state.chapter;
  const pdf =
    file instanceof Uint8Array
      ? await unlessClosed(openPdf(file, { closed, call, password: passwordPrompt(paper), isLazy: !!wanted }))
      : file;
  const chapter = wanted && (await unlessClosed(locateChapter(pdf, wanted)));
  const chapterPages = chapter?.extent;
  dispatch({ kind: "fileChanged", file: { kind: "shown" } });
  notes.onFileOpened(pdf);
  await unlessClosed(viewer.show(pdf, chapterPages));
  const bookmarks = chapter?.bookmarks ?? (await unlessClosed(readOutline(pdf)));
  const resolver = new LocationResolver(pdf, bookmarks, chapterPages);
  // The search index is by file, so one chapter's text must not stand for the book's.
  const searchablePages = chapterPages ? undefined : () => shownSearchablePages(pdf, () => resolver.text(), closed);
  dispatch({
    kind: "extracted",
    data: {
      pages: viewer.pages,
      chapterPages,
      chapterQuestion: chapter?.question,
      bookmarks,
      resolver,
      searchablePages,
    },
  });
  await unlessClosed(navigation.resume());
  // Extracting text competes with rendering for the one worker, and with painting for the main thread.
  if (elements.scroller.isConnected) await unlessClosed(untilPainted(viewer.firstDrawn));
  const extraction = resolver.text();
  const identity = await unlessClosed(extractPaperIdentity(pdf));
  dispatch({
    kind: "extracted",
    data: { foundTitle: identity.title, savedArticle: identity.kind && { link: identity.link } },
  });
  if (store.state.details && editor) {
    // The host may recognise the paper by its title and authors. A failure changes nothing.
    const description = await unlessClosed(
      editor("identified", { reading, details: identity }).catch(ignoring("the paper opens without being recognised")),
    );
    if (description) dispatch({ kind: "described", description });
  }
  const text = await unlessClosed(extraction);
  const labels = inferPageLabels(text, (await unlessClosed(pdf.getPageLabels())) ?? undefined);
  const passages = new PassageFinder(text);
  const textLayers = new TextLayerMap(passages);
  const isUpright = (await unlessClosed(pdf.getPage(1))).rotate === 0;
  const geometry = isUpright ? measurePaper(text) : undefined;
  const fingerprint = fingerprintOfBytes(await unlessClosed(pdf.getData()));
  viewer.setPaper(geometry && { text, geometry, labels }, passages.floats);
  notes.mount({ pdf, fingerprint, textLayers, labels }, text.problem);
  previews.setPaper({ pdf, resolver, textLayers });
  words.setPaper(textLayers, store.state.words ?? []);
  dispatch({
    kind: "extracted",
    data: { content: { pdf, passages, textLayers }, names: labels, textProblem: text.problem },
  });
  await unlessClosed(navigation.resume());
  announceFailure(notes.announceVersion());
  dispatch({ kind: "extracted", data: locateRules(passages, store.state.stated) });
  void runInSlices(findDefinedTerms(text), () => unlessClosed(waitUntilIdle()))
    .then((terms) => terms.length > 0 && dispatch({ kind: "extracted", data: { terms } }))
    .catch(ignoring("the paper can be read without its terms"));
  const [assumed] = await unlessClosed(Promise.all([findAssumedIdeas(paper, text), paper.ideas.refreshKnown()]));
  dispatch({ kind: "extracted", data: { assumed } });
  const mentioned = await unlessClosed(locateMentions(resolver, store.state.mentions));
  const embedded = await unlessClosed(readEmbeddedAnnotations(pdf, chapterPages));
  dispatch({ kind: "extracted", data: { mentioned, embedded, importable: notes.notImported(embedded) } });
  const links = await unlessClosed(readInternalLinks(pdf, text));
  if (links.length > 0) dispatch({ kind: "extracted", data: { links } });
}

/** The time after which background work lets the page handle input, in milliseconds. */
const sliceMs = 20;

/** Runs a generator to its end, and awaits `pause` before each slice of time. */
async function runInSlices<Result>(work: Generator<void, Result>, pause: () => Promise<void>): Promise<Result> {
  for (;;) {
    await pause();
    for (const end = performance.now() + sliceMs; performance.now() < end;) {
      const step = work.next();
      if (step.done) return step.value;
    }
  }
}

/** Tries the password that last opened the file, and then asks the reader. */
function passwordPrompt({ host: { editor, reading }, store }: OpenPaper): (isRetry: boolean) => Promise<string> {
  let hasAsked = false;
  return async (isRetry) => {
    const remembered = isRetry
      ? undefined
      : await editor?.("recallPassword", { reading }).catch(ignoring("the reader can type the password"));
    if (remembered?.password !== undefined) return remembered.password;
    const password = await new Promise<string>((unlock) =>
      store.dispatch({ kind: "fileChanged", file: { kind: "locked", again: hasAsked, unlock } }),
    );
    hasAsked = true;
    announceFailure(editor?.("rememberPassword", { reading, password }));
    return password;
  };
}
