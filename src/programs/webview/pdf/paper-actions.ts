// What the reader can do with an open paper. Moving within it is in paper-navigation.ts.
import { errorMessage } from "#base/errors";
import { isSummary } from "#reading/model/note";
import { canonicalFloatName } from "#reading/papers/references/reference";
import type { PaperDescription, PaperMention } from "#programs/wire/paper";
import type { LabTarget } from "#programs/wire/run";
import { importWithRetry } from "../platform/import-with-retry";
import { announce, announceFailure } from "../ui/status";
import { exportPdf } from "./export/export-pdf";
import type { PaperFind } from "./paper-find";
import type { PaperIdeas } from "./paper-ideas";
import type { PaperParts } from "./paper-parts";
import type { PaperState, PaperTools } from "./paper-state";
import { createRuleActions, type RuleActions } from "./rules/rule-actions";
import type { PaperNavigation } from "./paper-navigation";

export interface PaperActions extends RuleActions {
  readonly set: (tools: Partial<PaperTools>) => void;
  /** Records the section that is being read. */
  readonly reach: (position: Partial<Pick<PaperState, "step" | "extent">>) => void;
  readonly focus: () => void;
  /** Plays a simulation beside the page, and scrolls to the figure that it reproduces. */
  readonly play: (target: LabTarget) => void;
  /** Returns to the section's own picture. */
  readonly release: () => void;
  readonly followMention: (mention: PaperMention) => void;
  /** Leaves the current match selected, so that it can be highlighted by keyboard, or focuses its card. */
  readonly closeFind: () => void;
  readonly download: () => void;
  /** Takes the page that a download has doubted for the reading. */
  readonly readPage: () => void;
  readonly chooseFile: () => void;
  readonly openLink: (href: string) => void;
  readonly describe: (description: PaperDescription) => void;
  readonly exportPdf: () => void;
  readonly importAnnotations: () => void;
}

export interface OpenPaper extends PaperParts {
  readonly navigation: PaperNavigation;
  readonly ideas: PaperIdeas;
  readonly find: PaperFind;
  readonly actions: PaperActions;
  readonly load: () => Promise<void>;
}

export function createPaperActions(paper: Omit<OpenPaper, "actions">): PaperActions {
  const { store, host, notes, find, navigation, elements } = paper;
  const { dispatch } = store;
  const { call, reading } = host;
  const set: PaperActions["set"] = (data) => dispatch({ kind: "switched", data });
  const focus = (): void => elements.scroller.focus({ preventScroll: true });
  const play = (target: LabTarget): void => {
    if (store.state.file.kind !== "shown") return announceFailure(call("openLab", target));
    const figure = figureOf(target, store.state);
    set({ pressed: { kind: "run", target, figure }, picturedRules: undefined });
    if (figure !== undefined) navigation.show({ place: figure });
  };
  return {
    set,
    ...createRuleActions(paper),
    reach: (data) => dispatch({ kind: "moved", data }),
    focus,
    play,
    release: () => {
      set({ pressed: undefined });
      focus();
    },
    followMention: ({ leadsTo }) => {
      if (leadsTo.kind === "session")
        announceFailure(call("openSession", { session: leadsTo.session, anchor: leadsTo.anchor }));
      else if (leadsTo.target.scenario) play(leadsTo.target);
      else announceFailure(call("openLab", leadsTo.target));
    },
    closeFind: () => {
      const { current } = find;
      set({ find: undefined });
      focus();
      if (current?.note !== undefined) notes.view.focus(current.note);
      find.search("");
      if (current && current.note === undefined) notes.selection.select(current);
    },
    download: () => void download(paper, false),
    readPage: () => void download(paper, true),
    chooseFile: () => announceFailure(call("choosePaper", { reading })),
    openLink: (href) => announceFailure(call("openExternal", { href })),
    describe: (description) => dispatch({ kind: "described", description }),
    exportPdf: () => announceFailure(saveAnnotatedCopy(paper)),
    importAnnotations: () => {
      const { importable, user } = store.state;
      dispatch({ kind: "extracted", data: { importable: [] } });
      announce("Importing annotations…");
      announceFailure(notes.import(importable, user).then(() => announce("Imported as notes.")));
    },
  };
}

/** Returns the name of the figure that a scenario reproduces, if this edition has it. */
function figureOf({ lab, scenario }: LabTarget, { mentions, content }: PaperState): string | undefined {
  const names = mentions.flatMap(({ place, leadsTo }) =>
    scenario && leadsTo.kind === "lab" && leadsTo.target.lab === lab && leadsTo.target.scenario === scenario
      ? [canonicalFloatName(place)]
      : [],
  );
  return content?.passages.floats.find(({ name }) => names.includes(name))?.name;
}

async function download(paper: Omit<OpenPaper, "actions">, acceptsPage: boolean): Promise<void> {
  const { store, host } = paper;
  const { editor, reading } = host;
  if (!editor) return;
  store.dispatch({ kind: "fileChanged", file: { kind: "downloading", got: 0 } });
  const { failure } = await editor("download", { reading, acceptsPage }).catch((error: unknown) => ({
    failure: { said: errorMessage(error), remedy: "retry" as const },
  }));
  if (store.state.file.kind !== "downloading") return;
  // The progress stays until the file arrives. After a cancellation, there is none.
  if (!failure) return paper.load();
  const { said: sentence, ...advice } = failure;
  store.dispatch({ kind: "fileChanged", file: { kind: "missing", sentence, ...advice } });
}

async function saveAnnotatedCopy({ state: { content, embedded, user }, notes, host }: PaperParts): Promise<void> {
  if (!content) return;
  announce("Preparing the PDF…");
  const { selectNotes } = await importWithRetry(() => import("../platform/privacy-filter"));
  const summaries = notes.service.state.notes.filter(isSummary);
  const { notes: shared, detail } = selectNotes([...summaries, ...notes.notEmbedded(embedded)]).paper;
  const bytes = await exportPdf(content.pdf, content.passages, await notes.locate(shared), user);
  const { said } = await host.call("saveExport", { reading: host.reading, bytes });
  announce(said && `${said} ${detail}`.trim());
}
