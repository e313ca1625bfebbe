// Finds where two runs part, when one has a rule and the other does not.
import { clamp } from "#base/numbers";
import { deepEqual } from "#simulator/kernel/canonical";
import type { TraceEvent } from "#simulator/kernel/trace";
import { formatPhrase } from "#simulator/views/presenter";
import type { CellMark, LabelMark } from "#simulator/views/diagram/board/contract";
import { allMarks } from "#simulator/views/diagram/board/tree";
import { diagramSourceOf } from "./diagram-of-run";
import { stepSummaryOf } from "./step-summary";
import type { ScenarioRun } from "./story";

/** Something about one step of a run, by the step's index. */
type Aspect = (played: ScenarioRun, index: number) => unknown;

/** What the other nodes and the clients can observe. */
const behaviour: Aspect = ({ run }, index) => {
  const { action, node, packet, sent = [], recorded } = run.events[index] ?? {};
  return [action?.type, node, packet?.from, sent.map(({ to, message }) => [to, message]), recorded];
};

const expiringNode: Aspect = ({ run }, index) => run.events[index]?.action.type === "fire" && run.events[index].node;

const memory: Aspect = ({ run }, index) => run.worlds[index + 1]?.nodes;

const caption: Aspect = (played, index) => {
  const event = played.run.events[index];
  const { presenter } = played.lab;
  return event && formatPhrase(stepSummaryOf(played, event, presenter).phrase, presenter);
};

const differs = (one: ScenarioRun, other: ScenarioRun, aspect: Aspect) => (index: number) =>
  !deepEqual(aspect(one, index), aspect(other, index));

const indicesUpTo = (length: number): readonly number[] => [...Array(length).keys()];

/** Returns the first state in which the runs differ in any way, or the one after the end of the shorter run. */
export function divergenceOf(one: ScenarioRun, other: ScenarioRun): number {
  const steps = indicesUpTo(Math.min(one.run.length, other.run.length));
  const acts = differs(one, other, behaviour);
  const remembers = differs(one, other, memory);
  return (steps.find((index) => acts(index) || remembers(index)) ?? steps.length) + 1;
}

/** Returns the first state after a step that another node could tell apart, or Infinity. */
export const firstNoticed = (one: ScenarioRun, other: ScenarioRun): number =>
  (indicesUpTo(other.run.length).find(differs(one, other, behaviour)) ?? Infinity) + 1;

function startsDifferently(one: ScenarioRun, other: ScenarioRun): boolean {
  const pictureOf = (played: ScenarioRun): string | undefined =>
    JSON.stringify(diagramSourceOf({ ...played, cursor: 0 }).picture, (key, value: unknown) =>
      key === "focus" || key === "description" ? undefined : value,
    );
  return !deepEqual(one.run.worlds[0]?.nodes, other.run.worlds[0]?.nodes) && pictureOf(one) !== pictureOf(other);
}

const cites = (event: TraceEvent | undefined, rule: string): boolean =>
  event?.cited?.includes(rule) === true ||
  (event?.explanations ?? []).some(
    (reason) => reason.rule === rule || reason.phrase.some((part) => part.kind === "rule" && part.rule === rule),
  );

interface Question {
  readonly rule: string;
  /** The last state to consider. */
  readonly limit: number;
  /** Whether a text names the decision. If not, the captions of the two steps must tell them apart. */
  readonly isNamed: boolean;
}

/**
 * Returns the state after the decision. That is the first step that another node could notice, if it cites the rule,
 * or else the first earlier one that cites the rule and is narrated differently. If the runs part at a timer that
 * expires in only one of them, the rule acted when it was last cited. Returns 0 if the rule shapes the system before
 * its first step. `other` is the run without the rule.
 */
export function decisionOf(one: ScenarioRun, other: ScenarioRun, { rule, limit, isNamed }: Question): number {
  if (startsDifferently(one, other)) return 0;
  const steps = indicesUpTo(limit);
  const acts = differs(one, other, behaviour);
  const reads = differs(one, other, caption);
  const noticed = steps.find(acts);
  const isCited = (index: number): boolean => [one, other].some(({ run }) => cites(run.events[index], rule));
  const before = steps.slice(0, (noticed ?? limit) + 1);
  const isStrayTimer = noticed !== undefined && differs(one, other, expiringNode)(noticed);
  // A timer that expires only with the rule may cite it too, but the rule decided that when the timer was kept.
  const expiresWithRule = isStrayTimer && Boolean(expiringNode(one, noticed));
  const keptAt = expiresWithRule ? steps.slice(0, noticed).findLast(isCited) : undefined;
  const decisive =
    noticed !== undefined && isCited(noticed)
      ? (keptAt ?? noticed)
      : before.find((index) => isCited(index) && reads(index));
  const cited = decisive ?? (isStrayTimer ? before.findLast(isCited) : undefined);
  const decided = cited ?? before.find(reads) ?? noticed;
  const told = decided === undefined || isNamed ? decided : (steps.slice(decided).find(reads) ?? decided);
  return told === undefined ? Math.min(divergenceOf(one, other), limit) : told + 1;
}

/**
 * Returns whether the step that leads to `state` in the run without the rule (`other`) is a request or a timeout that
 * the rule prevents. The run with the rule has an unrelated step in its place, or none.
 */
export function isPrevented(one: ScenarioRun, other: ScenarioRun, rule: string, state: number): boolean {
  const [own, extra] = [one, other].map(({ run }) => run.events[state - 1]);
  if (extra?.action.type !== "input" && extra?.action.type !== "fire") return false;
  const isAlike = own?.action.type === extra.action.type && own.node === extra.node;
  const isPostponed =
    extra.action.type === "input" && one.run.events.slice(state).some(({ action }) => deepEqual(action, extra.action));
  return !isAlike && !isPostponed && !cites(own, rule);
}

/** Returns the cells and labels that a state's picture shows, by id. */
export function valuesAt(played: ScenarioRun, cursor: number): ReadonlyMap<string, CellMark | LabelMark> {
  const { picture } = diagramSourceOf({ ...played, cursor });
  const marks = picture ? allMarks(picture.root) : [];
  const values = marks.filter((mark) => mark.kind === "cell" || mark.kind === "label");
  const shown = values.filter((mark) => mark.kind === "label" || mark.state !== "unused");
  return new Map(shown.map((mark) => [mark.id, { ...mark, text: mark.text ?? "" }]));
}

/** Returns whether the step that leads to a state changes a cell or a label. */
export const changesMark = (played: ScenarioRun, state: number, id: string): boolean =>
  !deepEqual(valuesAt(played, state - 1).get(id), valuesAt(played, state).get(id));

/**
 * Returns the id of the mark that best shows how two runs differ in a state. It prefers one that the last step has
 * changed, one that both pictures have, a cell to a label, and other words to another look. Among equals, it
 * passes over those whose id ends with a node that did not act.
 */
export function decidingMark(one: ScenarioRun, other: ScenarioRun, state: number): string | undefined {
  const both = (cursor: number) => [one, other].map((played) => valuesAt(played, clamp(cursor, 0, played.run.length)));
  const now = both(state);
  const before = both(state - 1);
  const scores = [...new Set(now.flatMap((values) => [...values.keys()]))].map((id) => {
    const [here, there] = now.map((values) => values.get(id));
    const isNew = now.some((values, side) => !deepEqual(values.get(id), before[side]?.get(id)));
    const merits = [isNew, here && there, (here ?? there)?.kind === "cell", here?.text !== there?.text];
    return { id, score: deepEqual(here, there) ? 0 : 1 + merits.filter(Boolean).length + Number(isNew) };
  });
  const best = Math.max(1, ...scores.map(({ score }) => score));
  const ids = scores.filter(({ score }) => score === best).map(({ id }) => id);
  const actor = other.run.events[state - 1]?.node;
  const bystanders = other.run.model.nodes.filter((node) => node !== actor);
  const first = ids.find((id) => !bystanders.includes(id.split(" ").at(-1) ?? "")) ?? ids[0];
  // If several entries of a log differ, the decision concerns the last, and the earlier ones only follow from it.
  const seriesOf = (id = ""): string => id.replace(/ \d+$/, " #");
  return ids.findLast((id) => seriesOf(id) === seriesOf(first));
}
