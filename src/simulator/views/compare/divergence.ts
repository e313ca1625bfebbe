// Describes where two runs diverge: the first different step, the fate of its message in the other run, and the nodes
// that can tell the runs apart.
import { formatCount, joinList, upperFirst } from "#base/text";
import { narrate } from "../narration";
import { formatPhrase, type Presenter } from "../presenter";
import type { ComparedRun, RunComparison, ComparisonSide } from "./comparison";

/** Sentences that describe the common prefix, each run's first different step, and the consequences. */
export interface Divergence {
  readonly both: string;
  readonly here: string;
  readonly there: string;
  readonly after: string;
}

export function describeDivergence(comparison: RunComparison, presenter: Presenter): string {
  const { both, here, there, after } = divergenceOf(comparison, presenter);
  return [both, here && `This run: ${here}`, there && `Other run: ${there}`, after].filter(Boolean).join(" ");
}

export function divergenceOf(comparison: RunComparison, presenter: Presenter): Divergence {
  const { here, there, shared, otherStart } = comparison;
  const divergeAt = divergenceStep(comparison, presenter);
  const hereLength = here.trace.events.length;
  const thereLength = there.trace.events.length;
  if (otherStart) return inCommon("The two runs start in different states.");
  if (shared === hereLength && shared === thereLength)
    return inCommon(`The two runs are identical${shared === 0 ? "" : `, all ${formatCount(shared, "step")}`}.`);
  const both = describeCommonPrefix(shared);
  if (shared === hereLength)
    return inCommon(`${both} This run ends here. The other run continues: ${narrationAt(there, shared, presenter)}`);
  if (shared === thereLength)
    return inCommon(`${both} The other run ends here. This run continues: ${narrationAt(here, shared, presenter)}`);
  const divergence = describeDivergingSteps(here, there, divergeAt, presenter);
  return {
    ...divergence,
    both: [`The runs differ from step ${divergeAt + 1}.`, divergence.both].filter(Boolean).join(" "),
    after: [divergence.after, ...describeMessageOutcomes(comparison)].filter(Boolean).join(" "),
  };
}

const inCommon = (both: string): Divergence => ({ both, here: "", there: "", after: "" });

/** How many steps past the common prefix to search for a visible difference. */
const LOOK_AHEAD = 50;

/**
 * Returns the index of the first step whose narration differs. Node state may diverge earlier; if that never becomes
 * visible, returns the end of the common prefix.
 */
export function divergenceStep({ here, there, shared }: RunComparison, presenter: Presenter): number {
  const last = Math.min(here.trace.events.length, there.trace.events.length, shared + LOOK_AHEAD);
  for (let at = shared; at < last; at++) {
    const isSame =
      here.trace.events[at]?.at === there.trace.events[at]?.at &&
      narrationAt(here, at, presenter) === narrationAt(there, at, presenter) &&
      describeEffects(here, at, presenter) === describeEffects(there, at, presenter);
    if (!isSame) return at;
  }
  return shared;
}

/** Says which nodes can distinguish the runs, and from which step. Empty for a model with a single node. */
export function describeAffectedNodes(comparison: RunComparison, presenter: Presenter): string {
  const divergeAt = divergenceStep(comparison, presenter);
  const { nodes } = comparison.here.trace.model;
  if (nodes.length === 1) return "";
  const distinguishing = nodes.flatMap((node) => {
    const hereEvent = comparison.firstDistinguishingEvent("here", node);
    const thereEvent = comparison.firstDistinguishingEvent("there", node);
    if (hereEvent === undefined || thereEvent === undefined) return [];
    const a = Math.max(hereEvent, divergeAt);
    const b = Math.max(thereEvent, divergeAt);
    return [{ node, at: a === b ? `step ${a + 1}` : `step ${a + 1} in this run (step ${b + 1} in the other)` }];
  });
  // If a node has more events in one run, the other run might still have continued the same way.
  const extraEvents = nodes.flatMap((node) => firstExtraEvent(comparison, node));
  const unaffected = nodes.filter((node) => ![...distinguishing, ...extraEvents].some((each) => each.node === node));
  if (distinguishing.length + extraEvents.length === 0) return "So far, every node behaves the same in both runs.";
  const affectedText = distinguishing
    .map(({ node, at }, index) => `${node} ${index === 0 ? "behaves differently from" : "from"} ${at}`)
    .join("; ");
  const same =
    unaffected.length === 0
      ? ""
      : `${joinList(unaffected)} ${unaffected.length === 1 ? "behaves" : "behave"} the same in both runs so far`;
  const extraTexts = extraEvents.map(({ node, step, side }) => `only ${side} has step ${step} at ${node}`);
  return `${upperFirst([affectedText, ...extraTexts, same].filter(Boolean).join("; "))}.`;
}

/** Returns a node's first event that only one run has, provided that all its earlier events match. */
function firstExtraEvent(
  comparison: RunComparison,
  node: string,
): readonly { readonly node: string; readonly step: number; readonly side: string }[] {
  const { here, there } = comparison;
  if (comparison.firstDistinguishingEvent("here", node) !== undefined) return [];
  const hereEvents = here.index.eventsAt(node);
  const thereEvents = there.index.eventsAt(node);
  const isLongerHere = hereEvents.length > thereEvents.length;
  const next = isLongerHere ? hereEvents[thereEvents.length] : thereEvents[hereEvents.length];
  const side = isLongerHere ? "this run" : "the other run";
  return next === undefined ? [] : [{ node, step: next + 1, side }];
}

const describeCommonPrefix = (shared: number): string => {
  if (shared === 0) return "Both runs start in the same state.";
  return shared === 1 ? "The first step is identical." : `The first ${shared} steps are identical.`;
};

function describeDivergingSteps(
  here: ComparedRun,
  there: ComparedRun,
  shared: number,
  presenter: Presenter,
): Divergence {
  const one = narrationAt(here, shared, presenter);
  const other = narrationAt(there, shared, presenter);
  if (one !== other) return { both: "", here: one, there: other, after: "" };
  const both = `Both runs: ${one}`;
  const hereText = describeEffects(here, shared, presenter);
  const thereText = describeEffects(there, shared, presenter);
  if (hereText !== thereText) return { both, here: hereText, there: thereText, after: "" };
  const late = here.trace.events[shared]?.at !== there.trace.events[shared]?.at;
  const after = late
    ? `In this run at ${timeOf(here, shared, presenter)}, in the other at ${timeOf(there, shared, presenter)}.`
    : "But the node is in a different state afterwards.";
  return { both, here: "", there: "", after };
}

const timeOf = ({ trace }: ComparedRun, event: number, presenter: Presenter): string =>
  presenter.time(trace.events[event]?.at ?? 0);

function narrationAt({ trace }: ComparedRun, at: number, presenter: Presenter): string {
  const event = trace.events[at];
  return event ? formatPhrase(narrate(event, trace.worlds, presenter).what, presenter) : "";
}

function describeEffects({ trace }: ComparedRun, at: number, presenter: Presenter): string {
  const event = trace.events[at];
  if (!event) return "";
  const { sent, why } = narrate(event, trace.worlds, presenter);
  const sentences = [...sent, ...why.map(({ phrase }) => phrase)].map((phrase) => formatPhrase(phrase, presenter));
  return sentences.length === 0 ? "This has no effect." : sentences.join(" ");
}

/** Says what happens, in the other run, to a message that one run delivers or drops at the divergence. */
function describeMessageOutcomes({ here, there, shared }: RunComparison): readonly string[] {
  const herePacket = here.trace.events[shared]?.packet?.id;
  const therePacket = there.trace.events[shared]?.packet?.id;
  if (herePacket === therePacket) return [];
  return [...outcome(herePacket, shared, "here", there), ...outcome(therePacket, shared, "there", here)];
}

function outcome(packet: number | undefined, at: number, side: ComparisonSide, other: ComparedRun): readonly string[] {
  if (packet === undefined) return [];
  const ended = other.index.endedBy(packet);
  const event = ended === undefined ? undefined : other.trace.events[ended];
  const otherSide = side === "here" ? "there" : "here";
  const what =
    event === undefined
      ? `still under way ${otherSide} at the end`
      : `${event.action.type === "drop" ? "lost" : "received"} ${otherSide} in step ${event.index + 1}`;
  return [`The message of step ${at + 1} ${side} is ${what}.`];
}
