// Chooses the steps of free play. Unlike the seeded scheduler, it follows no plan, injects no faults and never resumes
// a paused node.
import { deepEqual } from "#simulator/kernel/canonical";
import type { NodeId } from "#simulator/kernel/protocol";
import type { NetStep, Recording } from "#simulator/kernel/recording";
import { isCut, isRunning, nodeStatus, type World } from "#simulator/kernel/world";
import { flightsAt } from "./flights";
import type { LabPosition } from "./moves";

type Step = NetStep<unknown>;

/** Returns the loss of each message that is heading for a cut link or a crashed node, as an ordinary "drop". */
const losses = (run: Recording): readonly Step[] =>
  flightsAt(run, run.length).flatMap(({ packet, from, due, stopsAt, isHeld }): readonly Step[] =>
    stopsAt === undefined || isHeld
      ? []
      : [{ action: { type: "drop", packet: packet.id }, at: from + (due - from) * stopsAt }],
  );

const watchersOf = ({ model }: Recording, world: World, suspect: NodeId): readonly NodeId[] =>
  model.protocol.detected?.(suspect, world.nodes[suspect]?.state).map(({ to }) => to) ?? [];

const isSilent = (world: World, suspect: NodeId, node: NodeId): boolean =>
  isRunning(world, node) && (nodeStatus(world, suspect) === "paused" || isCut(world, suspect, node));

/**
 * Returns when `node` stopped hearing from `suspect`, if it was watching it then and has not suspected it since. It
 * cannot know of anything that `suspect` has begun meanwhile, such as a new ballot.
 */
function unreportedSince(run: Recording, suspect: NodeId, node: NodeId): number | undefined {
  const began = run.worlds.findLastIndex((world) => !isSilent(world, suspect, node));
  const world = run.worlds[began];
  const steps = run.steps.slice(began);
  const isReported = steps.some(({ action }) => deepEqual(action, { type: "suspect", node, suspect }));
  return world && !isReported && watchersOf(run, world, suspect).includes(node) ? steps[0]?.at : undefined;
}

/** Returns the suspicions that will arise unless a silent node is heard from first. */
export function suspicions({ lab, setup, run }: LabPosition): readonly Step[] {
  const timeout = lab.play.suspectsAfter(setup);
  const { model, last } = run;
  if (timeout === undefined) return [];
  return model.nodes.flatMap((suspect) =>
    watchersOf(run, last, suspect).flatMap((node): readonly Step[] => {
      const since = unreportedSince(run, suspect, node);
      return since === undefined ? [] : [{ action: { type: "suspect", node, suspect }, at: since + timeout }];
    }),
  );
}

/** Never delivers a held message. */
function nextEvent(run: Recording): Step | undefined {
  const next = run.nextEvent();
  if (next?.action.type !== "deliver") return next;
  const id = next.action.packet;
  return flightsAt(run, run.length).some(({ packet, isHeld }) => isHeld && packet.id === id) ? undefined : next;
}

/** Returns the step that follows the end of the run, or undefined if nothing can happen. */
export function nextStep(position: LabPosition): Step | undefined {
  const { lab, setup, run } = position;
  let next = nextEvent(run);
  for (const { action, at: due } of [...(lab.play.losesMessages(setup) ? losses(run) : []), ...suspicions(position)]) {
    const at = Math.max(due, run.schedule.now);
    if (!next || at < next.at) next = { action, at };
  }
  return next;
}
