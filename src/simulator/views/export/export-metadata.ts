// The subtitle and text alternative of an exported run.
import { formatCount } from "#base/text";
import { timeAxes, type AxisId } from "../space-time/time-axis";
import type { ComputedLayer } from "../space-time/layers";

export interface ExportMetadata {
  readonly title: string;
  readonly seed: number;
  /** The ids of the rules that are off. */
  readonly off: readonly string[];
  /** The settings that differ from the defaults, such as "priests: 5". */
  readonly settings: readonly string[];
  /** The run's length and the displayed position, in steps. */
  readonly length: number;
  readonly step: number;
  /** The half-open range of step indices shown. */
  readonly span: readonly [from: number, to: number];
  /** The selected event, whose causal past and future are highlighted. */
  readonly selected?: number | undefined;
  readonly layers: readonly ComputedLayer[];
  readonly axis: AxisId;
}

/** Returns the subtitle, which has everything needed to reproduce the picture. */
export function formatExportSubtitle(metadata: ExportMetadata): string {
  const {
    length,
    span: [from, to],
  } = metadata;
  const steps = to - from === length ? formatCount(length, "step") : `steps ${from + 1} to ${to} of ${length}`;
  return [steps, ...settingLabels(metadata)].join(" · ");
}

export const settingLabels = ({ seed, off, settings, axis }: ExportMetadata): readonly string[] => [
  `seed ${seed}`,
  ...off.map((id) => `${id} off`),
  ...settings,
  ...(axis === "physical" ? [] : [`axis: ${axisName(axis)}`]),
];

/** Returns the text alternative. */
export function formatExportAltText(metadata: ExportMetadata): string {
  const {
    title,
    seed,
    off,
    settings,
    length,
    step,
    span: [from, to],
    selected,
    layers,
    axis,
  } = metadata;
  const rangeText =
    to - from === length ? `All ${formatCount(length, "step")}` : `Steps ${from + 1} to ${to} of ${length}`;
  return [
    `The run “${title}”, seed ${seed}${off.length === 0 ? "" : `, without ${off.join(", ")}`}${settings.map((each) => `, ${each}`).join("")}.`,
    `${rangeText}; current position: ${step === 0 ? "at the start" : `after step ${step}`}.`,
    `The axis shows ${axis === "physical" ? "physical time" : `each event's ${axisName(axis)}`}.`,
    ...(selected === undefined
      ? []
      : [`Filled bands show what happened before step ${selected + 1}, outlined bands what happened after it.`]),
    ...layers.map(({ layer }) => `Additional arrows: ${layer.title} (${layer.sign}). ${layer.help}`),
  ].join(" ");
}

const axisName = (axis: AxisId): string => (timeAxes.find(({ id }) => id === axis)?.title ?? axis).toLowerCase();
