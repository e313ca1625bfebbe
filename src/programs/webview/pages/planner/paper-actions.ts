// The planner's actions that add or replace papers: from the box, the guides or a PDF.
import { joinList } from "#base/text";
import { readPastedPapers, withKnownDetails } from "#reading/importer/pasted-papers";
import { readGroupPage } from "#reading/importer/read-page";
import { type AddedPaper, editPlan, type PlanEdit, withoutRepeats } from "#reading/planner/edit-plan";
import { findMeeting, isFullPdfPath, type PlannedPaper } from "#reading/planner/plan";
import { spellCount } from "#reading/planner/review-plan";
import type { PdfTarget, Source } from "#programs/wire/planner";
import { announce } from "../../ui/status";
import type { PageEvent, Planning } from "./state";

export interface PaperActions {
  readonly addPasted: () => void;
  /** Adds those of the papers that are not planned already. */
  readonly addPapers: (papers: readonly PlannedPaper[], target?: PdfTarget) => void;
  readonly tick: (guide: AddedPaper) => void;
  readonly untick: (key: string) => void;
  /** Lets the next chosen paper replace a meeting's. */
  readonly replace: (key: string | undefined) => void;
  readonly choosePdfs: (target?: PdfTarget) => void;
}

interface Context {
  readonly withPlan: (act: (state: Planning) => unknown) => void;
  /** Dispatches an event, and keeps the draft. */
  readonly change: (event: PageEvent) => void;
  readonly importSource: (source: Source) => void;
  readonly requestPdfs: (paths: readonly string[], target: PdfTarget | undefined) => void;
}

/** Whether text in the box for papers is a schedule. One title with a date in it, or titles beside links, are not. */
export function isSchedule(text: string, today: string): boolean {
  const { sessions, tables } = readGroupPage(text, "", { today });
  const hasHeader = tables.some(({ columns }) => columns.some(({ name }) => !/^Column \d+$/.test(name)));
  return sessions.some(({ meeting }) => meeting !== undefined) || (hasHeader && text.includes("\t"));
}

const nameOf = ({ name, paper }: AddedPaper): string => name || paper.title || paper.link || (paper.file ?? "");

export function describeGuides(papers: readonly AddedPaper[]): string {
  const names = papers.flatMap(({ name }) => name || []);
  return names.length === 0 ? "" : `${joinList(names)} ${names.length === 1 ? "has a guide" : "have guides"}.`;
}

/** The first paper replaces that of the meeting `replacing`, if there is one. Announces what it has done. */
function editsAdding({ plan, replacing }: Planning, offered: readonly AddedPaper[]): readonly PlanEdit[] {
  const papers = withoutRepeats(offered, plan);
  const repeats = new Set(offered.filter((each) => !papers.includes(each)).map(nameOf));
  const [first] = papers;
  const old = first && findMeeting(plan, replacing ?? "");
  const added = papers.slice(old ? 1 : 0);
  const sentences = [
    old && `Replaced ${old.short || old.title} with ${nameOf(first)}.`,
    added.length > 0 && `Added ${spellCount(added.length, "paper")}.`,
    repeats.size > 0 && `Already on the schedule: ${joinList([...repeats])}.`,
  ];
  if (offered.length > 0) announce(sentences.filter(Boolean).join(" "));
  if (!first) return [];
  return [...(old ? [{ kind: "replace", key: old.key, by: first } as const] : []), { kind: "add", papers: added }];
}

export function createPaperActions({ withPlan, change, importSource, requestPdfs }: Context): PaperActions {
  const edit = (planEdit: PlanEdit): void => change({ kind: "edited", edit: planEdit });
  const add = (state: Planning, offered: readonly AddedPaper[], pasted: string): void => {
    const edits = editsAdding(state, offered);
    if (edits.length > 0) change({ kind: "changed", plan: edits.reduce(editPlan, state.plan), pasted });
  };
  const choosePdfs = (state: Planning, paths: readonly string[], target?: PdfTarget): void => {
    const replaced = state.replacing === undefined ? undefined : { key: state.replacing };
    requestPdfs(paths, target ?? replaced);
  };
  const addPasted = (state: Planning): void => {
    if (isSchedule(state.pasted, state.today)) return importSource({ file: "", text: state.pasted });
    const lines = state.pasted.split("\n");
    const paths = lines.filter(isFullPdfPath).map((line) => line.trim().replace(/^"|"$/g, ""));
    if (paths.length > 0) change({ kind: "typed", pasted: "" });
    add(state, readPastedPapers(lines.filter((line) => !isFullPdfPath(line)).join("\n"), state.library), "");
    if (paths.length > 0) withPlan((latest) => choosePdfs(latest, paths));
    // The first papers of a season need a day and a time next.
    else change({ kind: "panelChosen", panel: state.plan.meetings.length === 0 ? "settings" : undefined });
  };
  const addPapers = (state: Planning, offered: readonly PlannedPaper[], target?: PdfTarget): void => {
    if (target === "book") return edit({ kind: "set", field: "bookFile", text: `../../${offered[0]?.file}` });
    const papers = offered.map((each) => withKnownDetails(each, state.library));
    if (target?.index === undefined) return add({ ...state, replacing: target?.key }, papers, state.pasted);
    const paper = findMeeting(state.plan, target.key)?.papers[target.index] ?? { title: "", link: "" };
    edit({ kind: "paper", key: target.key, index: target.index, paper: { ...paper, file: offered[0]?.file } });
  };
  return {
    addPasted: () => withPlan(addPasted),
    addPapers: (offered, target) => withPlan((state) => addPapers(state, offered, target)),
    tick: (guide) =>
      withPlan((state) =>
        state.replacing === undefined ? edit({ kind: "add", papers: [guide] }) : add(state, [guide], state.pasted),
      ),
    untick: (key) => change({ kind: "unticked", key }),
    replace: (key) => change({ kind: "replacing", key }),
    choosePdfs: (target) => withPlan((state) => choosePdfs(state, [], target)),
  };
}
