// The version histories of a report and its budget, and Elephant's retention policies.
import type { Context, Run } from "../lab-kit";

export const retentionPolicies = {
  one: "Keep One: only the newest version",
  safe: "Keep Safe: every version for a limited time",
  landmarks: "Keep Landmarks: the important old versions too",
  all: "Keep All: every version",
} as const;

export type RetentionSettings = {
  readonly policy: keyof typeof retentionPolicies;
  /** The undo period (the paper's second-chance interval), in days. */
  readonly interval: number;
  /** Month-old versions that are this close together count as one. In minutes. */
  readonly window: number;
  /** Whether a version ages from its replacement rather than its creation. */
  readonly successor: boolean;
  /** Whether the last version of a burst is kept rather than the first. */
  readonly newest: boolean;
};

/** Times are in days. The current version is replaced at Infinity. */
export interface VersionLifetime {
  readonly made: number;
  readonly replaced: number;
}

export const minuteInDays = 1 / 1440;
export const paperRetention = { interval: 7, window: 1, successor: true, newest: true } as const;

/** One version of a file, current from `at` (in half-minutes) until the next save. */
interface Saved {
  readonly at: number;
  readonly freed?: true;
}
/** Oldest first; the last version is the current one. */
export type FileHistory = readonly Saved[];

export const fileNames = ["report", "budget"] as const;
export type FileName = (typeof fileNames)[number];
export type State = Readonly<Record<FileName, FileHistory>> & {
  readonly now: number;
  /** A history variable: the number of times that each file has been saved. */
  readonly saves: Readonly<Record<FileName, number>>;
};
type Settings = { readonly policy: "safe" | "landmarks"; readonly saves: number; readonly months: number };
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "successor" | "newest" | "gaps" | "group";
/** Saves one of the files, lets a month pass, or runs the cleaner. */
export type Action = FileName | "month" | "clean";

export interface CleanerTypes {
  readonly state: State;
  readonly message: never;
  readonly request: { readonly type: Action };
  readonly rule: Rules;
  readonly settings: Settings;
}
/** A run's fixed setup: its settings, and which rules are on. */
export type Config = Pick<Run<CleanerTypes>, "rules" | "settings">;

/** The only node. */
export const system = "System";

/** A tick of simulated time is half a minute. */
export const ticksPerDay = 2 * 60 * 24;
export const ticksPerMonth = 30 * ticksPerDay;
export const undoPeriod = paperRetention.interval * ticksPerDay;

export const replacedAt = (history: FileHistory, version: number): number => history[version + 1]?.at ?? Infinity;

/** Returns the index of the version that was current at a given time. */
export const versionIndexAt = (history: FileHistory, at: number): number =>
  history.findLastIndex((saved) => saved.at <= at);

/** Identifies a version by its file and zero-based index. */
export interface VersionId {
  readonly file: FileName;
  readonly version: number;
}
type VersionFilter = (of: {
  readonly history: FileHistory;
  readonly other: FileHistory;
  readonly version: number;
  readonly saved: Saved;
}) => boolean;

export const filterVersions = (state: Pick<State, FileName>, filter: VersionFilter): readonly VersionId[] =>
  fileNames.flatMap((file) =>
    state[file].flatMap((saved, version) =>
      filter({ history: state[file], other: state[file === "report" ? "budget" : "report"], version, saved })
        ? [{ file, version }]
        : [],
    ),
  );

/** For each invariant, the versions that it protects from removal. */
const protections = {
  undo: ({ history, version }, now) => now - replacedAt(history, version) < undoPeriod,
  landmark: ({ history, version, saved }) => replacedAt(history, version) - saved.at >= ticksPerDay,
  together: ({ history, version, other }) =>
    other.some(({ at, freed }) => !freed && versionIndexAt(history, at) === version),
} as const satisfies Readonly<Record<string, (of: Parameters<VersionFilter>[0], now: number) => boolean>>;
/** The id of an invariant. */
export type Guarantee = keyof typeof protections;

/** Returns the protected versions that have been removed. Keep Safe protects only the undo period. */
export const lostVersions = (
  claim: Guarantee,
  state: State,
  policy: Settings["policy"] = "landmarks",
): readonly VersionId[] =>
  policy === "safe" && claim !== "undo"
    ? []
    : filterVersions(state, (of) => of.saved.freed === true && protections[claim](of, state.now));

/** Matches versions that were saved over a week ago, but replaced within the last week. */
export const isRecentlyReplaced =
  ({ now }: State): VersionFilter =>
  ({ saved, history, version }) =>
    version < history.length - 1 &&
    !saved.freed &&
    now - saved.at >= undoPeriod &&
    now - replacedAt(history, version) < undoPeriod;

/** Returns the time of every save, followed by the current time. */
export const saveTimesAndNow = ({ now, report, budget }: State): readonly number[] => [
  ...new Set([...report, ...budget].map(({ at }) => at).sort((a, b) => a - b)),
  now,
];

export type Here = Context<CleanerTypes>;

export const guarantees: readonly Guarantee[] = ["undo", "landmark", "together"];
export const formatDays = (time: number): string => `${Math.floor(time / ticksPerDay)} days`;
export const versionName = ({ file, version }: VersionId): string => `version ${version + 1} of the ${file}`;

export const isAmong = (all: readonly VersionId[], { file, version }: VersionId): boolean =>
  all.some((each) => each.file === file && each.version === version);
