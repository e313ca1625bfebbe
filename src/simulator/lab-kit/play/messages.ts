// Describes an in-flight message for its menu: its fields, what holds it up, and what each move would mean.
import { canonicalJson } from "#simulator/kernel/canonical";
import { chooseFirst } from "#simulator/kernel/choice-source";
import { actionTime } from "#simulator/kernel/timing";
import { isCut, isDeliverable, type NetAction, type Packet } from "#simulator/kernel/world";
import type { Presenter } from "#simulator/views/presenter";
import type { Move } from "../contract/contract";
import { kindOf } from "../public/traces";
import { type PlayPosition, worldAt } from "../lab-play";
import { actionsOf, type LabPosition } from "../moves/moves";

interface MessageField {
  readonly name: string;
  readonly value: string;
}

const isRecord = (value: unknown): value is object =>
  typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;

function formatValue(value: unknown, presenter: Presenter): string {
  if (value === null) return "none";
  if (typeof value === "string") return presenter.word(value);
  if (Array.isArray(value)) return `[${value.map((item) => formatValue(item, presenter)).join(", ")}]`;
  if (!isRecord(value)) return canonicalJson(value);
  const entries = Object.entries(value).filter(([, inner]) => inner !== undefined);
  return `{${entries.map(([key, inner]) => `${key}: ${formatValue(inner, presenter)}`).join(", ")}}`;
}

/**
 * Lists every field of a message except its type. A nested field is named by its path, such as "last.index", which
 * the simulation's vocabulary can translate into the paper's name.
 */
export function messageFields(message: unknown, presenter: Presenter): readonly MessageField[] {
  const fieldsAt = (path: string, value: unknown): readonly MessageField[] => {
    if (value === undefined || path === "type") return [];
    if (!isRecord(value)) return [{ name: presenter.word(path || "value"), value: formatValue(value, presenter) }];
    return Object.entries(value).flatMap(([key, inner]) => fieldsAt(path === "" ? key : `${path}.${key}`, inner));
  };
  return fieldsAt("", message);
}

/** Explains why a message cannot be delivered now, or returns undefined if it can. */
export function obstacleOf(at: PlayPosition, packet: Packet<unknown>, presenter: Presenter): string | undefined {
  const world = worldAt(at);
  const from = presenter.word(packet.from);
  const to = presenter.word(packet.to);
  if (isDeliverable(world, packet, at.run.model.channels)) return undefined;
  if (isCut(world, packet.from, packet.to))
    return isCut(world, packet.to, packet.from)
      ? `The link ${from}–${to} is cut.`
      : `Messages from ${from} to ${to} are blocked.`;
  if (world.nodes[packet.to]?.paused) return `${to} is paused.`;
  return world.nodes[packet.to]?.up
    ? `An earlier message from ${from} to ${to} has to arrive first.`
    : `${to} is down.`;
}

/** Returns a caveat on a move that is possible now: that it breaks an assumption, or that it would have no effect. */
export function caveatOn(at: LabPosition, move: Move, presenter: Presenter): string | undefined {
  const kinds: readonly string[] = actionsOf(at, move)
    .filter((action) => action.type !== "drift" || action.rate !== 1)
    .map(kindOf);
  if (at.run.model.assumptions?.some(({ excludes }) => excludes.some((kind) => kinds.includes(kind))))
    return "breaks an assumption";
  const packet = move.kind === "deliver" ? worldAt(at).packets.find(({ id }) => id === move.id) : undefined;
  return packet && isIgnored(at, packet) ? `${presenter.word(packet.to)} would ignore this message` : undefined;
}

/** Returns whether delivering the message would have no effect. Testing this does not change the run. */
function isIgnored(at: PlayPosition, packet: Packet<unknown>): boolean {
  const world = worldAt(at);
  const { model, schedules, schedule } = at.run;
  const action: NetAction<unknown> = { type: "deliver", packet: packet.id };
  const { world: after, sent } = model.apply(
    world,
    action,
    chooseFirst,
    actionTime(schedules[at.cursor] ?? schedule, action),
  );
  return (
    sent.length === 0 &&
    after.timers === world.timers &&
    after.nodes[packet.to]?.state === world.nodes[packet.to]?.state
  );
}
