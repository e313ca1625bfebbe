// A study is a simulation that computes numbers from settings instead of stepping through a protocol, such as the
// durability of data. Its measures are exact or sampled, and can be charted against any parameter.
import type { ParameterValue, Choose } from "#simulator/kernel/model";
import type { Hue } from "#simulator/views/draw/colours";
import type { Exhibit, ExhibitOf } from "#simulator/views/exhibits/exhibit";
import type { HeadlineWriter } from "./chart-reader";
import type { LabMetadata, PublishedValue, Parameter } from "../lab";
import type { ProgramExperiment } from "./program-experiment";
import type { StudyPicture } from "./study-picture";

export type StudySettings = Readonly<Record<string, ParameterValue>>;

/** A published value, which may depend on the settings. */
export interface PublishedStudyValue<P> extends Omit<PublishedValue, "value"> {
  value?(settings: P): number | undefined;
}

interface Titled {
  readonly title: string;
  readonly unit: string;
  readonly scale?: "linear" | "log";
  /** See `Measure.yes`. */
  readonly yes?: number;
}

/**
 * Maps settings to a number, or to NaN if the run has no value. An exact measure is computed once; a sampled one is
 * computed for many seeds and gets a confidence interval.
 */
export type StudyMeasure<P> = Titled & { readonly paper?: PublishedStudyValue<P> } & (
    | { readonly exact: true; of(settings: P): number }
    | { readonly exact?: undefined; of(settings: P, choose: Choose, seed: number): number }
  );

/** Evaluates a measure for the finding's settings with `at` applied. A sampled measure is averaged over the seeds. */
type MeasureLookup<P> = (measure: string, at?: Partial<P>) => number;

/** The default number of seeds for checking a finding. */
export const defaultSeedCount = 20;

/** Additions to a finding's own chart. They do not apply once the user plots something else. */
interface ChartOptions<P> {
  /** Returns an assumption to state beside the values. */
  assumption?(settings: P): string;
  /** Returns the name of the line or bar for a setting's value, if its title is not clear enough. */
  name?(value: ParameterValue, settings: P): string | undefined;
  /** The colour of the line or bar for a setting's value, whenever a headline cites it without giving it one. */
  readonly colours?: Readonly<Record<string, Hue>>;
  /** Overrides for the axes of a line chart. */
  readonly x?: Partial<Pick<ExhibitOf<"curves">["x"], "title" | "scale" | "ticks">>;
  readonly y?: Partial<Pick<Titled, "title" | "unit" | "scale">>;
  /** Fixes the top of the y-axis, so that a control visibly moves the line. */
  readonly yMax?: number;
}

/** A measure plotted against a parameter. */
interface Plot<P> {
  readonly parameter: keyof P & string;
  readonly measure: string;
  readonly values?: readonly ParameterValue[];
  /** A second parameter, with one line for each of its values. */
  readonly by?: keyof P & string;
  /** The values of `by` to compare. Defaults to all. */
  readonly among?: readonly ParameterValue[];
}

/**
 * A finding's initial view: a line or bar chart with a `headline`, or a `picture` of one run, in which case the chart
 * is under “Settings and data”. With neither, it shows the first of the study's `exhibits`.
 */
type Opening<P> =
  | { readonly over: Plot<P>; readonly headline: HeadlineWriter<P>; readonly picture?: undefined }
  | { readonly over?: Plot<P>; readonly headline?: HeadlineWriter<P>; readonly picture: StudyPicture<P, unknown> }
  | { readonly over?: undefined; readonly headline?: undefined; readonly picture?: undefined };

/** A linkable result: settings, and a claim about the numbers under them, which a test verifies. */
export type Finding<P> = FindingBase<P> & Opening<P>;

interface FindingBase<P> {
  readonly title: string;
  /** Heads the finding's page, and replaces any title that its picture does not bear out. */
  readonly question?: string;
  /** Explains the picture without giving its result away. The card has it, or the summary, until it has the claim. */
  readonly premise?: string;
  /** Whether the page makes the picture's moves by itself, as a guide does. */
  readonly autoplays?: true;
  /** The result in a fixed sentence, for lists and search. */
  readonly claim: string;
  /** The settings that differ from the defaults. */
  readonly at?: Partial<P>;
  /** The start of the title of the table or chart (`exhibits`) to show first. */
  readonly exhibit?: string;
  readonly chart?: ChartOptions<P>;
  /** The settings offered below the chart. Defaults to the x-axis, those in `at`, and then the study's first. */
  readonly controls?: readonly (keyof P & string)[];
  holds(of: MeasureLookup<P>): boolean;
}

type Unnamed<T> = T extends unknown ? Omit<T, "id"> : never;

interface StudyBase<P extends StudySettings> extends LabMetadata {
  /** The id of the study that lists this one's findings after its own. The catalogue shows only that study. */
  readonly partOf?: string;
  /** The findings that the Runs menu lists first, which may include those of the parts. Defaults to all. */
  readonly featured?: readonly string[];
  /** The ids of the findings that are played as “Make it work” and “Break it”. Their pictures have a `card`. */
  readonly acts?: { readonly lesson: string; readonly goal: string };
  /** Overrides `defaultSeedCount`, for studies whose runs are long enough that a few suffice. */
  readonly seeds?: number;
  /** How many seeds a chart averages over, where the default would take more than ten seconds. */
  readonly chartSeeds?: number;
  /** CSV headers that differ from the titles, one per line: `loss: Lost by then (probability)`. */
  readonly csvHeaders?: string;
  /** Computes additional tables and charts for some settings. This runs in a worker, so it may be slow. */
  exhibits?(settings: P, seed: number): readonly Exhibit[];
  /** Returns the same study for the user's own text. Throws if the text is unsuitable. */
  ofText?(text: string): Study;
  /** A real program to compare with. */
  readonly real?: ProgramExperiment<P>;
  /** The user's text, on a study returned by `ofText`. */
  readonly text?: string;
}

export interface StudySpec<P extends StudySettings> extends StudyBase<P> {
  readonly parameters: { readonly [K in keyof P]: Unnamed<Parameter> };
  readonly measures: Readonly<Record<string, StudyMeasure<P>>>;
  /** The study opens with the first one. */
  readonly findings: Readonly<Record<string, Finding<P>>>;
}

export type StudyFinding = Finding<StudySettings> & { readonly id: string; readonly at: Partial<StudySettings> };

/** A study with its settings type erased, as the page, the CLI and the tests use it. */
export interface Study extends StudyBase<StudySettings> {
  readonly kind: "study";
  /** The studies that are part of this one. The loader adds them, because each is a separate bundle. */
  readonly parts?: readonly Study[];
  readonly parameters: readonly Parameter[];
  readonly measures: readonly (StudyMeasure<StudySettings> & { readonly id: string })[];
  readonly findings: readonly StudyFinding[];
}

/** Returns the number of seeds per point of a chart. Slow studies use fewer. */
export const chartSeedCount = ({ seeds, chartSeeds }: Study): number =>
  chartSeeds ?? (seeds === undefined ? 100 : 10 * seeds);

/** Converts a spec's records into lists of items with ids. */
export function defineStudy<P extends StudySettings>(spec: StudySpec<P>): Study {
  const withIds = <T extends object>(record: Readonly<Record<string, T>>): readonly (T & { readonly id: string })[] =>
    Object.entries(record).map(([id, one]) => ({ id, ...one }));
  // The cast is safe because callers only pass settings that the parameters have validated.
  return {
    ...spec,
    kind: "study",
    parameters: withIds(spec.parameters as Readonly<Record<string, Unnamed<Parameter>>>) as readonly Parameter[],
    measures: withIds(spec.measures),
    findings: withIds(spec.findings).map((finding) => ({ at: {}, ...finding })),
  } as unknown as Study;
}
