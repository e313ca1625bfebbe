// Free play: the user saves files, lets time pass and runs the cleaner.
import {
  type FirstMoves,
  formatCount,
  type FreePlay,
  type Move,
  type Outlook,
  type PlayView,
  requestMove,
  upperFirst,
  type WinReport,
} from "../lab-kit";
import { handlers, runCleaner } from "./protocol";
import {
  type Action,
  type CleanerTypes,
  filterVersions,
  replacedAt,
  type State,
  system,
  undoPeriod,
  type VersionId,
  versionName,
} from "./state";

type Request = CleanerTypes["request"];

const move = (type: Action): Move<Request> => requestMove(system, { type });

/** Returns the latest version that was replaced within the undo period. */
const justReplaced = (state: State): VersionId | undefined =>
  filterVersions(
    state,
    ({ saved, history, version }) =>
      !saved.freed && version < history.length - 1 && state.now - replacedAt(history, version) < undoPeriod,
  ).at(-1);

export function situation(view: PlayView<CleanerTypes>): Outlook<Request> {
  const state = view.stateOf(system);
  const old = filterVersions(state, ({ saved, history, version }) => !saved.freed && version < history.length - 1);
  const cleaned = runCleaner(state, view);
  const [due, ...alsoDue] = old.filter(({ file, version }) => cleaned[file][version]?.freed);
  if (due) {
    const others = alsoDue.length > 0 ? ` and ${formatCount(alsoDue.length, "other version")}` : "";
    return {
      headline: `The cleaner's next run will remove ${versionName(due)}${others}.`,
      tone: "warning",
      offer: move("clean"),
    };
  }
  const recent = justReplaced(state);
  if (recent)
    return {
      headline: `You can still get ${versionName(recent)} back.`,
      detail: "It was replaced less than a week ago.",
      tone: "good",
      offer: move("month"),
    };
  const kept = old.at(-1);
  if (!kept) return { headline: "There is no older version to go back to.", offer: move("report") };
  const alone = runCleaner(state, { settings: view.settings, rules: { ...view.rules, group: false } });
  return {
    headline: `${upperFirst(versionName(kept))} is kept, although its week has passed.`,
    detail: alone[kept.file][kept.version]?.freed
      ? "It belongs with a surviving version of the other file."
      : "The cleaner treats it as a landmark.",
    tone: "good",
    offer: move("report"),
  };
}

/** Returns a version that has been removed, although an older one of the same file is kept. */
const outlivedVersion = ({ stateOf }: PlayView<CleanerTypes>): VersionId | undefined =>
  filterVersions(
    stateOf(system),
    ({ saved, history, version }) => saved.freed === true && history.slice(0, version).some(({ freed }) => !freed),
  )[0];

function describeOutliving(view: PlayView<CleanerTypes>): WinReport | undefined {
  const removed = outlivedVersion(view);
  if (!removed) return undefined;
  const { file } = removed;
  const version = view.stateOf(system)[file].findLastIndex(({ freed }, at) => at < removed.version && !freed);
  return {
    title: "The older version survives",
    text: `The cleaner has removed ${versionName(removed)}, but kept the older ${versionName({ file, version })}.`,
  };
}

const firstMoves: FirstMoves<CleanerTypes> = [
  ({ stateOf }) =>
    stateOf(system).report.length === 1 && {
      title: "Saving never overwrites",
      text: "Each save of the report adds a version, and the one before it stays on disk for at least a week.",
      move: move("report"),
    },
  ({ stateOf }) => {
    const recent = justReplaced(stateOf(system));
    return (
      recent && {
        title: `You can still get ${versionName(recent)} back`,
        text: "For a week after a version is replaced, the cleaner may not touch it. Let that week run out.",
        move: move("month"),
      }
    );
  },
  ({ stateOf }) =>
    stateOf(system).report.length > 1 &&
    !justReplaced(stateOf(system)) && {
      title: "The time to undo has passed",
      text: "The old version is still on disk, because only the cleaner frees any space.",
      move: move("clean"),
    },
  ({ stateOf, played }) => {
    const { report } = stateOf(system);
    const removed = report.filter(({ freed }) => freed).length;
    return (
      report.length > 1 &&
      !justReplaced(stateOf(system)) &&
      played.at(-1)?.request?.type === "clean" && {
        title: "A week to change your mind, and no more",
        text: `The cleaner has removed ${removed} of the report's ${report.length} versions. That is the Keep Safe policy. Keep Landmarks would also spare the versions that you left alone for a long time.`,
      }
    );
  },
];

export const play: FreePlay<CleanerTypes> = {
  from: "spoilt#0",
  values: { saves: 99, months: 99 },
  settings: ["policy"],
  faults: [],
  firstMoves,
  // A narrow pane moves the last request into a menu, and the budget is needed least.
  requests: (node, run) =>
    handlers
      .requests?.(run.stateOf(node), node, run)
      .toSorted((a, b) => Number(a.type === "budget") - Number(b.type === "budget")),
  challenges: {
    "no-undo": {
      title: "Lose what you had a minute ago",
      hint: "Save over a report that is a month old, and run the cleaner at once.",
      guards: ["successor"],
      opening: [move("month"), move("report"), move("month"), move("clean")],
      reached: ({ violated }) => violated.includes("undo"),
      showMe: [move("report"), move("clean")],
    },
    "older-wins": {
      title: "Make an older version outlive a newer one",
      hint: "Save the report again at once, let a month pass, and run the cleaner.",
      from: "burst#0",
      opening: [move("month"), move("report")],
      reached: (view) => outlivedVersion(view) !== undefined,
      won: describeOutliving,
      showMe: [move("report"), move("month"), move("clean")],
    },
  },
};
