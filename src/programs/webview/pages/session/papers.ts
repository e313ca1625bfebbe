// Opens a session's papers on demand, and connects each to the page's store and host.
import { errorMessage } from "#base/errors";
import { getOrInsert } from "#base/maps";
import { ignoring } from "#programs/wire/failures";
import type { PaperIdentityMessage, PaperPages } from "#programs/wire/paper-file";
import type { OpenPapers, PaperLoad } from "../../session/step-props";
import { loadViewer } from "../../pdf/load-viewer";
import type { PaperController } from "../../pdf/paper-controller";
import type { PaperHost } from "../../pdf/paper-host";
import type * as PdfTools from "../../pdf/pdf-tools";
import { prestartPdfWorker } from "../../pdf/start-pdf-worker";
import { untilReleased } from "../../platform/first-paint";
import { importWithRetry } from "../../platform/import-with-retry";
import { createStore, type Store, watch } from "../../platform/store";
import { announceFailure } from "../../ui/status";
import { shownReading } from "./screens";
import type { PageEvent, State } from "./state";
import { askForUpload } from "./upload";

export interface SessionPapers extends OpenPapers {
  /** Returns a paper if it has been opened. */
  readonly get: (reading: string | undefined) => PaperController | undefined;
  /** Loads a paper's file again. */
  readonly reload: (reading: string) => Promise<void>;
  /** Shows the browser's file dialog, and sends the chosen files to the host. */
  readonly askFor: (reading: string, takesSeveral: boolean) => void;
  readonly extractText: (bytes: Uint8Array, shownAs?: string) => Promise<PaperPages>;
  readonly identify: (bytes: Uint8Array) => Promise<PaperIdentityMessage>;
}

const loadTools = (): Promise<typeof PdfTools> => importWithRetry(() => import("../../pdf/pdf-tools"));

/** The longest time to wait for the paper's screen before taking over the first page. */
const takeOverDelayMaxMs = 1000;

const untilPaperShown = (store: Store<State, PageEvent>): Promise<unknown> =>
  new Promise((resume) => {
    watch(store, shownReading, resume);
    setTimeout(resume, takeOverDelayMaxMs);
  });

export function createPapers(store: Store<State, PageEvent>, host: Omit<PaperHost, "reading" | "save">): SessionPapers {
  const { call, editor } = host;
  // A tab that is known to open on a paper need not wait for the host. The paper's screen reports any failure.
  if (document.querySelector('link[href$="/paper.js"]')) {
    prestartPdfWorker();
    Promise.all([importWithRetry(() => import("../../session/paper/read-it")), loadViewer()]).catch(
      ignoring("it is reported when the paper is shown"),
    );
  }
  const requests = new Map<string, Promise<PaperLoad>>();
  const loads = createStore<ReadonlyMap<string, PaperLoad>, readonly [string, PaperLoad]>(
    new Map(),
    (all, load) => new Map([...all, load]),
  );
  const create = async (reading: string): Promise<PaperLoad> => {
    const first = window.firstPage?.reading === reading ? window.firstPage : undefined;
    const isShown = first && untilPaperShown(store);
    const { paper: info } = await call("paperInfo", { reading });
    if (!info) return {};
    const group = call("group", {}).catch(ignoring("the paper opens without the group's details"));
    const file = call("paperFile", { reading, cached: first?.version });
    // The viewer reports a failure.
    file
      .then((answer) => answer.file?.kind === "bytes" && prestartPdfWorker())
      .catch(ignoring("it is reported when the paper is shown"));
    const viewer = await loadViewer();
    const askGroup = (await group)?.name === undefined ? undefined : host.askGroup;
    // From here on nothing waits, so the pages move to their screen between two frames and outside any drag.
    if (first) await Promise.allSettled([file, isShown]).then(untilReleased);
    const start = { info, file, first, saved: store.state.savedPapers[reading], notes: store.state.notes };
    const save: PaperHost["save"] = (saved) => {
      store.dispatch({ kind: "paperSaved", reading, saved });
      if (saved.view) announceFailure(call("paperView", { reading, view: saved.view }));
    };
    const paper = new viewer.PaperController({ ...host, reading, askGroup, save }, start);
    watch(
      store,
      ({ notes }) => notes,
      (notes) => paper.notes.show(notes),
    );
    return { paper };
  };
  const open = (reading: string): Promise<PaperLoad> =>
    getOrInsert(requests, reading, async () => {
      const load = await create(reading).catch((error: unknown) => ({ error: errorMessage(error) }));
      const { paper }: PaperLoad = load;
      const report = (): void => {
        const kind = paper?.state.file.kind ?? "missing";
        if (kind !== "loading") store.dispatch({ kind: "paperChecked", reading, hasPdf: kind !== "missing" });
      };
      if (paper) watch(paper.store, ({ file }) => file.kind, report);
      report();
      loads.dispatch([reading, load]);
      return load;
    });
  watch(store, shownReading, (reading) => announceFailure(editor?.("paperShown", { reading })));
  return {
    loads,
    open,
    get: (reading = "") => loads.state.get(reading)?.paper,
    reload: async (reading) => {
      const request = requests.get(reading);
      const paper = (await request)?.paper;
      if (paper) return paper.load();
      // The reading may only now have become a PDF.
      if (requests.get(reading) === request && requests.delete(reading)) await open(reading);
    },
    askFor: (reading, takesSeveral) =>
      askForUpload(takesSeveral, async (upload) => editor?.("uploadPaper", { reading, ...upload })),
    extractText: async (bytes, shownAs = "") => {
      const shown = await loads.state.get(shownAs)?.paper?.state.searchablePages?.();
      return shown ?? (await loadTools()).extractPdfText(bytes, call);
    },
    identify: async (bytes) => (await loadTools()).identifyPdf(bytes, call),
  };
}
