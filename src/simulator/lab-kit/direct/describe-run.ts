// A run as text for a language model: its settings, its numbered steps in the simulator's words, and its state.
import { memoize } from "#base/maps";
import { formatCount, joinList } from "#base/text";
import { brokenAssumptions, describeBroken } from "#simulator/kernel/assumptions";
import type { NodeId } from "#simulator/kernel/protocol";
import type { TraceEvent } from "#simulator/kernel/trace";
import {
  blockedDirection,
  isDeliverable,
  isRunning,
  nodeStatus,
  type Packet,
  type World,
} from "#simulator/kernel/world";
import { joinNarration, narrate } from "#simulator/views/narration";
import { applyVocabulary, formatPhrase } from "#simulator/views/presenter";
import type { Lab } from "../lab";
import { worldAt } from "../lab-play";
import { flightsAt } from "../moves/flights";
import type { LabPosition } from "../moves/moves";
import { playSettings } from "../moves/offers";
import { switchableRules } from "../settings";
import { accountText, describeState } from "../story/describe-state";
import { continuesLinkChange } from "./link-changes";

type LabRun = Pick<LabPosition, "lab" | "run">;

/** Returns a node's status as the picture has it, after “down” or “paused” if it has stopped. */
export function nodeStatuses({ presenter }: Lab, world: World, node: NodeId): readonly string[] {
  const stopped = nodeStatus(world, node) === "up" ? "" : nodeStatus(world, node);
  const { status } = presenter.node(world.nodes[node]?.state, node);
  return [stopped, status].filter(Boolean).map((text) => applyVocabulary(text, presenter));
}

export interface NodeField {
  readonly label: string;
  readonly value: string;
}

export function nodeFields({ presenter }: Lab, world: World, node: NodeId): readonly NodeField[] {
  const shown = (text: string): string => applyVocabulary(presenter.word(text), presenter);
  const { lines } = presenter.node(world.nodes[node]?.state, node);
  return lines.map(({ label, value }) => ({ label: shown(label), value: shown(value) }));
}

export function nodeLine(lab: Lab, world: World, node: NodeId): string {
  const fields = nodeFields(lab, world, node).map(({ label, value }) => `${label} = ${value}`);
  return `${lab.presenter.word(node)}: ${[...nodeStatuses(lab, world, node), ...fields].join("; ")}`;
}

export function messageType({ presenter }: Lab, message: unknown): string {
  const type = (message as { readonly type?: unknown } | null)?.type;
  return typeof type === "string" ? type : presenter.message(message).term.replaceAll(" ", "");
}

export function messageContents({ presenter }: Lab, message: unknown): string {
  const { detail, says } = presenter.message(message);
  return applyVocabulary([...new Set([detail, says])].filter(Boolean).join(": "), presenter);
}

export function packetLine(lab: Lab, { from, to, message }: Packet<unknown>): string {
  const contents = messageContents(lab, message);
  const ends = `${lab.presenter.word(from)} > ${lab.presenter.word(to)}`;
  return `${ends} ${messageType(lab, message)}${contents && ` (${contents})`}`;
}

/** Returns the sentence that says what a step did. */
export const stepSentence = ({ lab: { presenter }, run }: LabRun, event: TraceEvent): string =>
  formatPhrase(narrate(event, run.worlds, presenter).what, presenter);

/** Returns whether a step changed nothing that the picture shows of a node, as with a heartbeat. */
export function isRoutine({ lab, run }: LabRun, { action, node, index }: TraceEvent): boolean {
  if (!["deliver", "fire", "drop", "delay"].includes(action.type)) return false;
  const [before, after] = run.worlds.slice(index, index + 2).map((world) => node && nodeLine(lab, world, node));
  return before === after;
}

function linkName({ presenter }: Lab, cut: World["cuts"][number]): string {
  const direction = blockedDirection(cut);
  return (direction ?? cut.link).map((node) => presenter.word(node)).join(direction ? " > " : "–");
}

/** This many steps before the cursor, and at the end, keep their reasons and are never left out. */
const RECENT_STEPS = 12;
/** Of a longer run, only the latest steps and the moves are considered. */
const CONSIDERED_STEPS_MAX = 600;
const STEPS_LENGTH_MAX = 9000;

/**
 * Lists the steps of a recording. To fit into `room` characters, it leaves out the reasons of routine steps, then those
 * steps, then the other reasons, and then the earliest steps.
 */
export function stepLines(at: LabPosition, room = STEPS_LENGTH_MAX): readonly string[] {
  const { lab, run, cursor } = at;
  const { presenter } = lab;
  const isRecent = ({ index }: TraceEvent): boolean =>
    [cursor, run.length].some((end) => end - RECENT_STEPS <= index && index < end);
  const isMove = ({ action }: TraceEvent): boolean => !["deliver", "fire", "drop", "delay"].includes(action.type);
  const matters = memoize((event: TraceEvent) => isRecent(event) || !isRoutine(at, event));
  /** Returns the number of the last step on an event's line. */
  const lastStep = ({ index }: TraceEvent): number => {
    let last = index + 1;
    while (continuesLinkChange(run, last)) last++;
    return last;
  };
  const numbered = (event: TraceEvent, text: string): string => {
    const time = presenter.time(event.at);
    const stamp = time && `[${time}] `;
    const first = event.index + 1;
    const last = lastStep(event);
    if (first === last) return `${first}. ${stamp}${text}`;
    const links = run.steps
      .slice(first - 1, last)
      .flatMap(({ action }) => ("link" in action ? linkName(lab, action) : []));
    return `${first}–${last}. ${stamp}The links ${joinList(links)} are ${event.action.type === "cut" ? "cut" : "restored"}.`;
  };
  const briefLine = memoize((event: TraceEvent) => numbered(event, stepSentence(at, event)));
  const fullLine = memoize((event: TraceEvent) =>
    numbered(event, formatPhrase(joinNarration(narrate(event, run.worlds, presenter)), presenter)),
  );
  const list = (events: readonly TraceEvent[], isFull: (event: TraceEvent) => boolean): readonly string[] =>
    events.flatMap((event, position) => {
      const previous = events[position - 1];
      const skipped = event.index - (previous ? lastStep(previous) : 0);
      const line = isFull(event) ? fullLine(event) : briefLine(event);
      return skipped > 0 ? [`(${formatCount(skipped, "step")} left out)`, line] : [line];
    });
  const fits = (lines: readonly string[]): boolean => lines.join("\n").length <= room;
  const all = run.events
    .filter((event) => isMove(event) || isRecent(event) || event.index >= run.length - CONSIDERED_STEPS_MAX)
    .filter(({ index }) => !continuesLinkChange(run, index));
  let kept = all.filter(matters);
  const fitting = [list(all, () => true), list(all, matters), list(kept, matters)].find(fits);
  if (fitting) return fitting;
  // Faults and requests explain the rest, so they go last.
  for (const isSpared of [isMove, () => false])
    while (!fits(list(kept, isRecent))) {
      const spare = kept.filter((event) => !isRecent(event) && !isSpared(event));
      if (spare.length === 0) break;
      const earliest = new Set(spare.slice(0, Math.ceil(spare.length / 8)));
      kept = kept.filter((event) => !earliest.has(event));
    }
  return list(kept, isRecent);
}

const FLIGHTS_MAX = 20;
const NODES_MAX = 16;

const firstOf = (items: readonly string[], count: number): readonly string[] =>
  items.length > count ? [...items.slice(0, count), `and ${items.length - count} more`] : items;

export const nodeLines = (at: LabPosition): readonly string[] =>
  firstOf(
    at.run.model.nodes.map((node) => nodeLine(at.lab, worldAt(at), node)),
    NODES_MAX,
  );

function stateLines(at: LabPosition): readonly string[] {
  const { lab, run, cursor } = at;
  const world = worldAt(at);
  const name = (node: NodeId): string => lab.presenter.word(node);
  const flights = flightsAt(run, cursor).map(({ packet, isHeld, stopsAt }) => {
    const isQueued = isRunning(world, packet.to) && !isDeliverable(world, packet, run.model.channels);
    const note = isHeld ? ", held" : stopsAt ? ", blocked" : isQueued ? ", behind an earlier message" : "";
    return packetLine(lab, packet) + note;
  });
  const cuts = world.cuts.map((cut) => linkName(lab, cut));
  const timers = world.timers.map(({ node, timer }) => `${name(node)} ${timer}`);
  return [
    `After step ${cursor}: ${accountText(describeState(at, { isAtRest: false }))}`,
    ...nodeLines(at),
    `In flight: ${firstOf(flights, FLIGHTS_MAX).join("; ") || "nothing"}`,
    ...(cuts.length > 0 ? [`Cut links: ${firstOf(cuts, FLIGHTS_MAX).join(", ")}`] : []),
    ...(timers.length > 0 ? [`Timers: ${firstOf(timers, FLIGHTS_MAX).join(", ")}`] : []),
  ];
}

function verdictLines({ lab: { presenter }, run }: LabRun): readonly string[] {
  const inOrder = run.violations().toSorted((one, other) => one.step - other.step);
  const violations = inOrder.map(({ property, step }) => {
    const harm = formatPhrase(presenter.violation(property, run, step), presenter);
    return `Step ${step} violates the property ${property}. ${harm}`;
  });
  return [
    ...(violations.length > 0 ? violations : ["No property has been violated."]),
    ...brokenAssumptions(run, run.length).map(describeBroken),
  ];
}

/** Describes all of a recording's steps, and the state at the cursor. */
export function describeRun(at: LabPosition): string {
  const { lab, setup, run, cursor } = at;
  const shown = new Set(playSettings(lab));
  const settings = lab.parameters
    .filter((one) => shown.has(one) || setup.parameters[one.id] !== one.initial)
    .filter((one) => one.applies?.(setup.parameters) !== false)
    .map(({ id }) => `${id}=${String(setup.parameters[id])}`);
  const off = switchableRules(lab).filter(({ id }) => setup.off.includes(id));
  return [
    `Simulation: ${lab.title}. Settings: ${settings.join(", ") || "none"}.`,
    `Rules switched off: ${off.map(({ id, title }) => `${id} (${title})`).join(", ") || "none"}.`,
    ...(run.length > 0 ? ["Steps:", ...stepLines(at)] : ["No step has been taken."]),
    ...verdictLines(at),
    ...stateLines(at),
    ...(cursor < run.length ? stateLines({ ...at, cursor: run.length }) : []),
  ].join("\n");
}
