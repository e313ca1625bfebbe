// The planner's actions that add or replace papers: from the box, the guides or a PDF.
import { joinList } from "../../../base/text";
import { readPastedPapers, withKnownDetails } from "../../../importer/pasted-papers";
import { type PastedRows, readPastedRows } from "../../../importer/pasted-rows";
import {
  type AddedPaper,
  type PlanEdit,
  withoutRepeatedRows,
  withoutRepeats,
} from "../../../reading/planner/edit-plan";
import { findMeeting, isFullPdfPath, type PlannedPaper } from "../../../reading/planner/plan";
import { spellCount } from "../../../reading/planner/review-plan";
import type { PdfTarget } from "../../../wire/planner";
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
  readonly chooseDateOrder: (dayFirst: boolean) => void;
  readonly choosePdfs: (target?: PdfTarget) => void;
}

interface Context {
  readonly withPlan: (act: (state: Planning) => unknown) => void;
  /** Dispatches an event, and keeps the draft. */
  readonly change: (event: PageEvent) => void;
  readonly requestPdfs: (paths: readonly string[], target: PdfTarget | undefined) => void;
}

export const pastedRowsOf = ({ pasted, library, today, plan, dayFirst }: Planning): PastedRows | undefined =>
  readPastedRows(pasted, { library, today, zone: plan.zone, dayFirst });

const nameOf = ({ name, paper }: AddedPaper): string => name || paper.title || paper.link || (paper.file ?? "");

export function describeGuides(papers: readonly AddedPaper[]): string {
  const names = papers.flatMap(({ name }) => name || []);
  return names.length === 0 ? "" : `${joinList(names)} ${names.length === 1 ? "has a guide" : "have guides"}.`;
}

function announceRepeats(names: readonly string[]): void {
  if (names.length > 0) announce(`Already on the schedule: ${joinList([...new Set(names)])}.`);
}

type Addition = Extract<PageEvent, { readonly kind: "added" }>;

/** The first paper replaces that of the meeting `replacing`, if there is one. `pasted` is the text left in the box. */
function addingPapers(
  { plan, replacing }: Planning,
  offered: readonly AddedPaper[],
  pasted: string,
): Addition | undefined {
  const papers = withoutRepeats(offered, plan);
  announceRepeats(offered.filter((each) => !papers.includes(each)).map(nameOf));
  const [first] = papers;
  if (!first) return undefined;
  const old = findMeeting(plan, replacing ?? "");
  const added = papers.slice(old ? 1 : 0);
  const sentences = [
    old && `Replaced ${old.short || old.title} with ${nameOf(first)}.`,
    added.length > 0 && `Added ${spellCount(added.length, "paper")}.`,
    describeGuides(papers),
  ];
  const edits: PlanEdit[] = old ? [{ kind: "replace", key: old.key, by: first }] : [];
  return {
    kind: "added",
    edits: [...edits, { kind: "add", papers: added }],
    summary: sentences.filter(Boolean).join(" "),
    pasted,
  };
}

function addingRows({ plan }: Planning, rows: PastedRows): Addition {
  const meetings = withoutRepeatedRows(rows.meetings, plan);
  announceRepeats(rows.meetings.filter((each) => !meetings.includes(each)).map(({ short, title }) => short || title));
  const edits: PlanEdit[] = [
    { kind: "insert", meetings, daysOff: rows.daysOff },
    { kind: "set", field: "where", text: plan.where || rows.where },
  ];
  return { kind: "added", edits, summary: `Added ${spellCount(meetings.length, "meeting")}.`, pasted: "" };
}

export function createPaperActions({ withPlan, change, requestPdfs }: Context): PaperActions {
  const edit = (planEdit: PlanEdit): void => change({ kind: "edited", edit: planEdit });
  const add = (state: Planning, offered: readonly AddedPaper[], pasted: string): void => {
    const addition = addingPapers(state, offered, pasted);
    if (addition) change(addition);
  };
  const choosePdfs = (state: Planning, paths: readonly string[], target?: PdfTarget): void => {
    const replaced = state.replacing === undefined ? undefined : { key: state.replacing };
    requestPdfs(paths, target ?? replaced);
  };
  const addPasted = (state: Planning): void => {
    const rows = pastedRowsOf(state);
    if (rows) return change(addingRows(state, rows));
    const lines = state.pasted.split("\n");
    const paths = lines.filter(isFullPdfPath).map((line) => line.trim().replace(/^"|"$/g, ""));
    if (paths.length > 0) change({ kind: "typed", pasted: "" });
    add(state, readPastedPapers(lines.filter((line) => !isFullPdfPath(line)).join("\n"), state.library), "");
    if (paths.length > 0) withPlan((latest) => choosePdfs(latest, paths));
  };
  const addPapers = (state: Planning, offered: readonly PlannedPaper[], target?: PdfTarget): void => {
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
    chooseDateOrder: (dayFirst) => change({ kind: "dateOrderChosen", dayFirst }),
    choosePdfs: (target) => withPlan((state) => choosePdfs(state, [], target)),
  };
}
