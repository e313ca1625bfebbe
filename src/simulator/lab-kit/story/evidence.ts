// Chooses the messages that explain a frame of a pair: the one at the decision, and a client's answer.
import { deepEqual } from "#simulator/kernel/canonical";
import type { Packet } from "#simulator/kernel/world";
import { type EndedRun, observedAt } from "./ending";
import type { Evidence, ScenarioRun } from "./story";

const idsOf = (packets: readonly Packet<unknown>[]): readonly number[] => packets.map(({ id }) => id);

/**
 * Returns the message that prompted the step leading to `state`, and then those that the step sent. It omits a prompt
 * that is answered, because the labels of two adjacent arrows are easily confused.
 */
export function evidenceOfStep({ run }: ScenarioRun, state: number): Evidence {
  const { packet, sent = [] } = run.events[state - 1] ?? {};
  return [packet && sent.every(({ to }) => to !== packet.from) ? [packet.id] : [], idsOf(sent)];
}

/**
 * Returns the messages at a side's decision, and then the one that last changed what `victim` observes. At the
 * decision, it prefers those that the other side does not send, and then the one that prompted the step.
 */
export function evidenceOfSide(
  side: EndedRun,
  other: ScenarioRun,
  decidedAt: number,
  victim: string | undefined,
): Evidence {
  const answer = victim === undefined ? undefined : side.run.events[observedAt(side, victim) - 1]?.packet;
  const { packet, sent = [] } = side.run.events[decidedAt - 1] ?? {};
  const usual = other.run.events[decidedAt - 1]?.sent ?? [];
  const novel = sent.filter(
    ({ to, message }) => !usual.some((one) => one.to === to && deepEqual(one.message, message)),
  );
  const decisive = [novel, packet ? [packet] : [], sent]
    .map((packets) => packets.filter(({ id }) => id !== answer?.id))
    .find(({ length }) => length > 0);
  return [idsOf(decisive ?? []), answer ? [answer.id] : []];
}
