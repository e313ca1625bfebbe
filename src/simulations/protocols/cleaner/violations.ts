// The invariants, what their violations say, and how a missing rule causes them.
import {
  type Definition,
  type Invariant,
  phrase,
  type Phrase,
  upperFirst,
  valueRef,
  type Violation,
  type ViolationReport,
} from "../lab-kit";
import { showsTrueVersionAt } from "./protocol";
import {
  type CleanerTypes,
  type FileName,
  fileNames,
  formatDays,
  type Guarantee,
  lostVersions,
  replacedAt,
  type Rules,
  saveTimesAndNow,
  type State,
  system,
  ticksPerDay,
  type VersionId,
  versionName,
} from "./state";

const otherFile = (file: FileName): FileName => (file === "report" ? "budget" : "report");
const savedAt = (state: State, { file, version }: VersionId): number => state[file][version]?.at ?? 0;

/** Returns a removed version, and the older one that a lookup finds instead if the gap is not marked. */
function unmarkedGap(state: State): { readonly gone: VersionId; readonly found: VersionId } | undefined {
  for (const file of fileNames) {
    const version = state[file].findLastIndex(({ freed }) => freed);
    const found = state[file].findLastIndex(({ freed }, at) => at < version && !freed);
    if (version >= 0) return { gone: { file, version }, found: { file, version: found } };
  }
  return undefined;
}

const markOf = ({ file, version }: VersionId): string => `${file} ${version}`;

function describeGap({ stateOf }: Violation<CleanerTypes>): ViolationReport | undefined {
  const gap = unmarkedGap(stateOf(system));
  return (
    gap && {
      sentence: phrase`The history shows ${foundIn(gap.found)} for a time when version ${valueRef(gap.gone.version + 1)} was current.`,
      callout: { title: "The history hides a gap", text: "It shows another version in its place." },
      on: [markOf(gap.gone)],
    }
  );
}

function describeLoss(promise: Guarantee, view: Violation<CleanerTypes>): ViolationReport | undefined {
  const state = view.stateOf(system);
  const [first] = lostVersions(promise, state);
  if (!first) return { sentence: "A save did not create a new version, so it cannot be undone.", on: [] };
  const text = view.rules.successor
    ? "The cleaner removed a version that you need."
    : "Its week to undo ran out before you replaced it.";
  const title = `${upperFirst(first.file)} v${first.version + 1} is gone`;
  return { sentence: lossSentence(promise, first, state), callout: { title, text }, on: [markOf(first)] };
}

function lossSentence(promise: Guarantee, first: VersionId, state: State): Phrase {
  const replaced = replacedAt(state[first.file], first.version);
  switch (promise) {
    case "undo":
      return phrase`You replaced ${versionName(first)} ${state.now - replaced < ticksPerDay ? "today" : "this week"} and cannot get it back.`;
    case "landmark":
      return phrase`${upperFirst(versionName(first))} was current for ${formatDays(replaced - savedAt(state, first))}, and it is gone.`;
    case "together":
      return phrase`${upperFirst(versionName(first))} is gone, but the ${otherFile(first.file)} from the same time is still there.`;
  }
}

const foundIn = (found: VersionId): string => (found.version < 0 ? "no file" : versionName(found));

export const causes: Readonly<Record<Rules, (state: State) => Phrase>> = {
  successor: (state) => {
    const [first] = lostVersions("undo", state);
    if (!first) return [];
    const replaced = replacedAt(state[first.file], first.version);
    return phrase`${upperFirst(versionName(first))} was ${formatDays(replaced - savedAt(state, first))} old when you replaced it ${
      state.now - replaced < ticksPerDay ? "today" : "this week"
    }. Its week was counted from when it was saved and had long since ended, so the cleaner removed it immediately.`;
  },
  newest: (state) => {
    const [first] = lostVersions("landmark", state);
    if (!first || first.version === 0) return [];
    const used = replacedAt(state[first.file], first.version) - savedAt(state, first);
    return phrase`You saved ${versionName(first)} within a minute of version ${valueRef(
      first.version,
    )}, and then worked with it for ${formatDays(
      used,
    )}. The cleaner kept the first of the two and removed the one that you had actually used.`;
  },
  gaps: (state) => {
    const gap = unmarkedGap(state);
    return gap
      ? phrase`The cleaner removed ${versionName(gap.gone)} without marking the gap. Looking back to that time, you find ${
          gap.found.version < 0 ? "no file" : phrase`version ${valueRef(gap.found.version + 1)}`
        } instead, with no sign that anything is missing.`
      : [];
  },
  group: (state) => {
    const [first] = lostVersions("together", state);
    if (!first) return [];
    const file = first.file;
    const other = otherFile(first.file);
    return phrase`${upperFirst(versionName(first))} and the ${other} were saved together. The cleaner considered the ${file} on its own and removed that version, so the pair can no longer be restored.`;
  },
};

/** Whether each save has created a version, instead of overwriting one or being ignored. */
const hasEverySave = (state: State): boolean => fileNames.every((file) => state[file].length === state.saves[file]);

const guarantee = (name: Guarantee, title: string): Invariant<CleanerTypes> => ({
  title,
  holds: (_, { stateOf, settings }) =>
    lostVersions(name, stateOf(system), settings.policy).length === 0 &&
    (name !== "undo" || hasEverySave(stateOf(system))),
  exercised: ({ policy }) => name === "undo" || policy === "landmarks",
  violated: (_, view) => describeLoss(name, view),
});

export const invariants: Definition<CleanerTypes>["invariants"] = {
  undo: guarantee("undo", "Undo: you can get back what you replaced this week"),
  landmark: guarantee("landmark", "A version that lasted a day or longer is kept"),
  together: guarantee("together", "A kept version keeps the other file's version from the same time"),
  honest: {
    title: "The history never shows the wrong version",
    holds: ([state], run) =>
      !state ||
      saveTimesAndNow(state).every((at) => fileNames.every((file) => showsTrueVersionAt(state[file], at, run))),
    violated: (_, view) => describeGap(view),
  },
};
