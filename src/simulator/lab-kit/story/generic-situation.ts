// Describes a state of a simulation that has no `situation`, from its faults, its goals and its undelivered messages.
import { joinList } from "#base/text";
import { blockedDirection, isCut, isDeliverable, type NetAction, nodeStatus } from "#simulator/kernel/world";
import { worldAt } from "../lab-play";
import type { Outlook } from "../contract/contract";
import { repairOf, subjectIs } from "../public/kit-waits";
import { type AnyWorld, PublicWorld } from "../public/traces";
import { isUserLab } from "../user-lab";
import { describeEnding, endingOf } from "./ending";
import { type JudgedPosition, violationsUpTo } from "./violations";

export const isFault = ({ type }: NetAction<unknown>): boolean =>
  type === "crash" || type === "drop" || type === "cut" || type === "pause";

/** Describes each kind of fault that is in force, as a clause. */
function faultClauses(position: JudgedPosition): readonly string[] {
  const world = worldAt(position);
  const { nodes } = position.run.model;
  const nameOf = (node: string): string => position.lab.presenter.word(node);
  const isolated = nodes.filter(
    (a) => nodes.length > 2 && nodes.every((b) => a === b || (isCut(world, a, b) && isCut(world, b, a))),
  );
  const cuts = world.cuts.filter(({ link }) => !link.some((node) => isolated.includes(node)));
  const groups = [
    ["down", nodes.filter((node) => nodeStatus(world, node) === "down")],
    ["paused", nodes.filter((node) => nodeStatus(world, node) === "paused")],
    ["isolated", isolated],
    ["cut", cuts.map((cut) => blockedDirection(cut)?.map(nameOf).join("→") ?? cut.link.map(nameOf).join("–"))],
  ] as const;
  return groups.flatMap(([status, names]) => (names.length > 0 ? [`${subjectIs(names.map(nameOf))} ${status}`] : []));
}

/**
 * Describes what a fault has left unfinished, as if nothing more could happen: the first liveness goal that the
 * run has not met or, if there are no goals, a message that cannot be delivered.
 */
export function genericWait(position: JudgedPosition): Outlook | undefined {
  const { lab, run, cursor } = position;
  const world = worldAt(position);
  if (lab.explainsWaits || !run.steps.slice(0, cursor).some(({ action }) => isFault(action))) return undefined;
  const held = world.packets.find((packet) => !isDeliverable(world, packet));
  const obstacle =
    held &&
    (world.nodes[held.to]?.up
      ? `${held.from}'s message cannot reach ${held.to}.`
      : `${held.from}'s message is waiting for ${held.to}, which is down.`);
  const goals = run.model.progress?.goals;
  const goal = goals?.find(
    (one) => !(one.recurrence ? [world] : run.worlds.slice(0, cursor + 1)).some((past) => one.holds(past)),
  );
  const unmet = goal && `The goal “${goal.title}” has not been reached.${obstacle ? ` ${obstacle}` : ""}`;
  const headline = goals || world.timers.length > 0 ? unmet : obstacle;
  const detail = "The simulation does not say whether the protocol is meant to block here.";
  const offer = repairOf(new PublicWorld(world as AnyWorld));
  return headline === undefined ? undefined : { headline, detail, tone: "warning", offer };
}

/** Reports a goal that was reached in state `since` or later, or else the faults in force, or what people hold. */
export function genericSituation(position: JudgedPosition, since: number): Outlook {
  const { lab, run, cursor, verdicts = run.verdicts() } = position;
  const offer = repairOf(new PublicWorld(worldAt(position) as AnyWorld));
  const broken = violationsUpTo(position).at(-1)?.property;
  const held = isUserLab(lab) && !broken ? describeEnding(endingOf({ ...position, to: cursor })) : "";
  const verdict = broken ? `“${broken.title}” was violated earlier.` : "No invariant has been violated in this run.";
  const detail = held || verdict;
  const goal = run.model.properties.findLast(({ kind }, index) => {
    const at = verdicts[index]?.decidedAt ?? -1;
    return kind === "reachable" && since <= at && at <= cursor;
  });
  if (goal) return { headline: `The run has reached “${goal.title}”.`, detail, offer };
  const faults = faultClauses(position);
  if (faults.length > 0) return { headline: `${joinList(faults)}.`, detail, tone: "warning", offer };
  return lab.presenter.alone || held
    ? { headline: detail }
    : { headline: "Every node is running and connected.", detail };
}
