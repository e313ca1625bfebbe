// The cleaner of Santry et al., “Deciding when to forget in the Elephant file system” (SOSP 1999), §3.
import type { Handlers } from "../lab-kit";
import { why } from "./reasons";
import {
  type CleanerTypes,
  type Config,
  type FileHistory,
  type FileName,
  fileNames,
  lostVersions,
  minuteInDays,
  paperRetention,
  replacedAt,
  type RetentionSettings,
  type State,
  ticksPerDay,
  ticksPerMonth,
  type VersionId,
  versionIndexAt,
  type VersionLifetime,
} from "./state";

/** Returns whether the policy retains a version. `versions` is oldest first, and `now` is in days. */
export function isRetained(
  versions: readonly VersionLifetime[],
  index: number,
  { policy, interval, window, ...rules }: RetentionSettings,
  now: number,
): boolean {
  const { made, replaced } = versions[index] ?? { made: 0, replaced: 0 };
  if (replaced === Infinity || policy === "all") return true;
  if (policy === "one") return false;
  // §3.5: a version is kept for the undo period (interval), which starts when it is replaced, not when it was made.
  const undoStart = rules.successor ? replaced : made;
  if (now - undoStart < interval) return true;
  // §3.6: a version is dropped if its neighbour was saved at nearly the same time. That neighbour is the next version,
  // so the last of a burst is the one that is kept. Without the rule, it is the previous one, so the first is kept.
  const neighbour = versions[rules.newest ? index + 1 : index - 1];
  // The window within which versions count as one grows in proportion to their age.
  return (
    policy === "landmarks" &&
    (neighbour === undefined || Math.abs(neighbour.made - made) > (window * minuteInDays * (now - made)) / 30)
  );
}

/** Applies the policy to one file, ignoring the versions that have already been freed. */
function cleanFile(history: FileHistory, now: number, { rules, settings: { policy } }: Config): FileHistory {
  const existing = history.filter(({ freed }) => !freed);
  const ages = existing.map(({ at }, version) => ({
    made: at / ticksPerDay,
    replaced: replacedAt(existing, version) / ticksPerDay,
  }));
  const retained = existing.filter((_, version) =>
    isRetained(ages, version, { ...paperRetention, ...rules, policy }, now / ticksPerDay),
  );
  return history.map((saved) => (retained.includes(saved) ? saved : { at: saved.at, freed: true }));
}

const cleanSeparately = ({ report, budget, now }: State, config: Config): Pick<State, FileName> => ({
  report: cleanFile(report, now, config),
  budget: cleanFile(budget, now, config),
});

/** Returns both histories after a run of the cleaner, which spares what the group's other file needs (§3.6). */
export function runCleaner(state: State, config: Config): Pick<State, FileName> {
  const after = cleanSeparately(state, config);
  // Grouped files are cleaned together: a version is kept if it was current when a kept version of the other file was
  // saved. Keep Safe has no groups.
  if (config.settings.policy === "safe") return after;
  return config.rules.group ? keepNeededByGroup(state, after) : after;
}

function keepNeededByGroup(state: State, cleaned: Pick<State, FileName>): Pick<State, FileName> {
  let after = cleaned;
  // Iterate to a fixed point, because sparing one version may protect another.
  for (let missed = neededByGroup(state, after); missed.length > 0; missed = neededByGroup(state, after)) {
    const back = (file: FileName): FileHistory =>
      after[file].map((saved, version) =>
        missed.some((each) => each.file === file && each.version === version) ? { at: saved.at } : saved,
      );
    after = { report: back("report"), budget: back("budget") };
  }
  return after;
}

/** Returns the versions about to be removed that were current when a surviving version of the other file was saved. */
const neededByGroup = (before: State, after: Pick<State, FileName>): readonly VersionId[] =>
  lostVersions("together", { ...before, ...after }).filter(({ file, version }) => !before[file][version]?.freed);

/**
 * Returns the version that the history shows for a given time, or "freed". If gaps are not marked, a removed version
 * appears as its surviving predecessor, or as -1 if it has none.
 */
export function versionShownAt(history: FileHistory, at: number, { rules }: Pick<Config, "rules">): number | "freed" {
  const version = versionIndexAt(history, at);
  if (!history[version]?.freed) return version;
  // This version has been removed (freed). The history shows that gap. Without the rule, it shows the last surviving
  // version in its place.
  if (rules.gaps) return "freed";
  return history.findLastIndex(({ freed }, earlier) => earlier < version && !freed);
}

export function showsTrueVersionAt(history: FileHistory, at: number, config: Pick<Config, "rules">): boolean {
  const found = versionShownAt(history, at, config);
  return found === "freed" || found === versionIndexAt(history, at);
}

export const handlers: Handlers<CleanerTypes> = {
  init: () => ({ now: 1, report: [{ at: 0 }], budget: [{ at: 0 }], saves: { report: 1, budget: 1 } }),
  requests: (state, _, { settings }) => [
    ...fileNames.filter((file) => state[file].length <= settings.saves).map((type) => ({ type })),
    ...(state.now < settings.months * ticksPerMonth ? [{ type: "month" } as const] : []),
    { type: "clean" },
  ],
  onRequest(state, { type }, here) {
    if (type === "month") return { ...state, now: state.now + ticksPerMonth };
    if (type === "clean") {
      const cleaned = { ...state, ...runCleaner(state, here) };
      why.cleans(state, cleanSeparately(state, here), cleaned, here);
      return cleaned;
    }
    const count = state[type].length;
    why.saves(count, here);
    return { ...state, now: state.now + 1, [type]: [...state[type], { at: state.now }] };
  },
  onMessage: {},
};
