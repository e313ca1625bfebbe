// A lane for each version, showing how long it was current and the week in which it can be restored (§3.5, §3.6).
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  draw,
  formatCount,
  type Mark,
  type Pin,
  type View,
} from "../lab-kit";
import { runCleaner, showsTrueVersionAt } from "./protocol";
import {
  type Action,
  type CleanerTypes,
  type Config,
  type FileName,
  guarantees,
  lostVersions,
  replacedAt,
  type State,
  system,
  ticksPerDay,
  undoPeriod,
} from "./state";

const { board, callout, cell, column, label, lanes, person, pin, row, stroke } = draw;

type Status = "current" | "restorable" | "landmark" | "grouped" | "expired" | "removed" | "lost" | "hidden";
const statusTexts: Readonly<Record<Status, string>> = {
  current: "current",
  restorable: "stored",
  landmark: "landmark",
  grouped: "kept",
  expired: "stored",
  removed: "removed",
  lost: "deleted",
  hidden: "no trace",
};

interface Version {
  readonly id: string;
  readonly name: string;
  /** The first versions, which were saved together, share a colour. */
  readonly tint: string;
  readonly saved: number;
  readonly replaced: number;
  readonly status: Status;
}

function versionsOf(file: FileName, state: State, { rules, settings, step }: View<CleanerTypes>): readonly Version[] {
  const grouped = runCleaner(state, { rules, settings })[file];
  const ungrouped = runCleaner(state, { rules: { ...rules, group: false }, settings })[file];
  const lost = guarantees.flatMap((claim) => lostVersions(claim, state, settings.policy));
  return state[file].map(({ at: saved, freed }, version) => {
    const replaced = replacedAt(state[file], version);
    const statusOf = (): Status => {
      if (lost.some((other) => other.file === file && other.version === version)) return "lost";
      if (freed) return showsTrueVersionAt(state[file], saved, { rules }) ? "removed" : "hidden";
      if (replaced === Infinity) return "current";
      if (state.now - (rules.successor ? replaced : saved) < undoPeriod) return "restorable";
      // Only the cleaner decides what is kept, so nothing is foretold before it runs.
      if (step?.request?.type !== "clean" || grouped[version]?.freed) return "expired";
      return ungrouped[version]?.freed ? "grouped" : "landmark";
    };
    const tint = saved === 0 ? "report 0" : `${file} ${version}`;
    return { id: `${file} ${version}`, tint, name: `${file} v${version + 1}`, saved, replaced, status: statusOf() };
  });
}

type States = Readonly<Record<string, State>>;
const reportCount = (states: States): number => states[system]?.report.length ?? 0;
const latestTime = (states: States): number => states[system]?.now ?? 0;
/** A budget that was never saved again matters only if a short-lived report was saved with it. */
const budgetCount = ({ [system]: state }: States): number =>
  state && (state.budget.length > 1 || replacedAt(state.report, 0) < ticksPerDay) ? state.budget.length : 0;

const click = (text: string, ...actions: readonly Action[]) => ({
  label: text,
  node: system,
  requests: actions.map((type) => ({ type })),
});
const isGone = ({ status }: Version): boolean => ["removed", "lost", "hidden"].includes(status);

export function picture(_: States, view: View<CleanerTypes>): Board<never> {
  const state = view.stateOf(system);
  const budgets = Math.min(view.peak(budgetCount), 2);
  const slots = (file: FileName, count: number): readonly (Version | undefined)[] => {
    const latest = count === 0 ? [] : versionsOf(file, state, view).slice(-count);
    return Array.from({ length: count }, (__, at) => latest[at]);
  };
  const reports = slots("report", Math.min(Math.max(view.peak(reportCount), 2), 5 - budgets));
  // A budget that is never saved again goes next to the report that it was saved with.
  const isPair = budgets === 1 && !view.live;
  const rows = isPair ? [...slots("budget", budgets), ...reports] : [...reports, ...slots("budget", budgets)];
  const versions = rows.filter((version) => version !== undefined);
  const today = state.now / ticksPerDay;
  const end = Math.max(view.peak(latestTime) / ticksPerDay, 30) * 1.3;
  const [undone, latest] = versions.filter(({ id }) => id.startsWith("report")).slice(-2);
  const canUndo = rows.length === 2 && latest !== undefined && undone?.status === "restorable";
  // In the story of Keep Safe, the one save is a mistake.
  const isMistake = !view.live && !isPair && view.settings.policy === "safe" && state.report.length === 2;
  const heads = rows.map((version, lane) =>
    version
      ? cell(version.id, {
          text: isMistake && lane < 2 ? `${lane === 0 ? "good" : "ruined"} v${lane + 1}` : version.name,
          sign: isMistake && lane === 1 ? "failure" : undefined,
          detail: statusTexts[version.status],
          tint: isGone(version) ? undefined : version.tint,
          state: version.status === "lost" ? "wrong" : isGone(version) ? "discarded" : "final",
          width: 1.2,
        })
      : cell(`slot ${lane}`, { state: "unused", width: 1.2 }),
  );
  const month = 30 * Math.ceil(end / 150);
  const ticks = Array.from({ length: Math.floor(end / month) + 1 }, (__, at) => ({
    at: at * month,
    text: `day ${at * month}`,
  }));
  const items = [
    stroke(
      "today",
      [
        [today, -0.45],
        [today, rows.length - 0.55],
      ],
      { style: "strong" },
    ),
    ...rows.flatMap((version, lane) => (version ? lanePins(version, lane, today, end, view) : [])),
  ];
  return board(
    column([
      actors(versions, today, view),
      lanes("history", items, { heads, time: [0, end], ticks, height: Math.min(rows.length * 110 + 40, 340) }),
      callout(focusOf(versions, view)),
    ]),
    {
      omits: [system],
      arrows: canUndo
        ? [{ id: "undo", from: latest.id, to: undone.id, text: "undo", tint: undone.id, route: "straight" }]
        : isPair
          ? pairing(rows)
          : [],
      description: `Day ${Math.floor(today)}. ${versions.map(({ name, status }) => `${name}: ${statusTexts[status]}.`).join(" ")}`,
    },
  );
}

const pairing = ([budget, report]: readonly (Version | undefined)[]): readonly BoardArrow[] =>
  budget && report?.saved === budget.saved
    ? [
        {
          id: "pair",
          from: budget.id,
          to: report.id,
          text: "saved together",
          headless: true,
          weight: "thick",
          route: "straight",
        },
      ]
    : [];

const actors = (versions: readonly Version[], today: number, view: View<CleanerTypes>): Mark =>
  row([
    person("you", { name: "You", role: "save files", click: click("Save a file", "report", "budget") }),
    person("cleaner", {
      name: "Cleaner",
      role: cleanerRole(versions, view),
      figure: "broom",
      click: click("Run the cleaner", "clean"),
    }),
    cell("date", {
      text: `day ${Math.floor(today)}`,
      detail: "today",
      state: "context",
      click: click("Let a month pass", "month"),
    }),
  ]);

function cleanerRole(versions: readonly Version[], { step }: View<CleanerTypes>): string {
  const old = versions.filter(({ status }) => status !== "current");
  const subject = old.findLast(isGone) ?? old.at(-1);
  if (step?.request?.type !== "clean" || !subject) return "frees space";
  return `${isGone(subject) ? "removed" : "keeps"} ${subject.name}`;
}

function lanePins(version: Version, lane: number, today: number, end: number, { rules }: Config): readonly Pin[] {
  const { id, tint, saved, replaced } = version;
  const from = saved / ticksPerDay;
  const to = Math.min(replaced / ticksPerDay, today);
  const isBrief = to - from < 1;
  const days = formatCount(Math.round(to - from), "day");
  const use = cell(`${id} use`, {
    text: isBrief ? "" : `in use ${days}`,
    tint: isGone(version) ? undefined : tint,
    size: "small",
    state: isBrief ? "final" : "context",
  });
  const pins = [pin([from, Math.max(to, from + end / 40)], lane, use)];
  const saving = label(`${id} saved`, "just saved", { tint, align: "end" });
  if (replaced === Infinity) return isBrief ? [...pins, pin(from - 1, lane - 0.2, saving)] : pins;
  const start = rules.successor ? to : from;
  const state = start + 7 > today ? "final" : version.status === "lost" ? "wrong" : "context";
  if (isBrief && state === "context") {
    const isInRightHalf = from > end / 2;
    const x = isInRightHalf ? from - 1 : from + end / 25;
    const align = isInRightHalf ? "end" : "start";
    return [...pins, pin(x, lane - 0.15, label(`${id} words`, "lasted seconds", { align }))];
  }
  const isInLine = rules.successor && !isBrief;
  const week = pin(
    [start, start + 7],
    isInLine ? lane : lane + 0.25,
    cell(`${id} week`, { tint: state === "final" ? tint : undefined, size: "small", state }),
  );
  const isLeft = start > end / 2;
  const words = label(`${id} words`, rules.successor ? "1 week to undo" : "1 week, counted from saving", {
    align: isLeft ? "end" : "start",
  });
  return [
    ...pins,
    week,
    isInLine && !isLeft
      ? pin(start + 1.5, lane - 0.25, words)
      : pin(isLeft ? start - 1 : start + 8, lane + 0.25, words),
  ];
}

function focusOf(versions: readonly Version[], { step }: View<CleanerTypes>): BoardFocus | undefined {
  const having = (status: Status): Version | undefined => versions.findLast((version) => version.status === status);
  if (step?.request?.type !== "clean") return undefined;
  const restorable = having("restorable");
  const grouped = having("grouped");
  const landmark = having("landmark");
  if (restorable)
    return {
      on: [`${restorable.id} week`],
      title: "You have a week to undo a save",
      text: "The week starts when a version is replaced.",
    };
  if (grouped)
    return { on: [grouped.id], title: "Kept with its group", text: "The other file from the same time is kept too." };
  return (
    landmark && {
      on: [landmark.id],
      title: "A landmark is kept",
      text: "You worked with this version for a long time.",
    }
  );
}
