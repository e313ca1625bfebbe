// Building blocks for the scenarios: requests, moments and predictions.
import { type Cue, cue, type Moment, type Prediction, receives, request, type Scenario, sends } from "../lab-kit";
import { type ClocksRun, resourceUses, sortByGrant } from "./events";
import {
  type ClocksStep,
  type ClocksTypes,
  type ClocksWorld,
  findProcess,
  processesIn,
  propertyHolds,
  resourceHolders,
  tieLoser,
} from "./history-variables";
import { type Request, telephone } from "./protocol";
import { initialTimestamp } from "./total-order";

export type ClocksScenario = Scenario<ClocksTypes>;
export type Moments = Readonly<Record<string, Moment<ClocksTypes>>>;

export const localEventAt = (at: number, process: string) => request<Request>(at, process, { type: "act" });
export const sendAt = (at: number, from: string, to: string) => request<Request>(at, from, { type: "write", to });
export const requestResourceAt = (at: number, process: string) => request<Request>(at, process, { type: "ask" });
export const requestResource = (process: string): Cue => cue.request(process, { type: "ask" });

export const clockOf = (world: ClocksWorld, id: string | undefined): number => findProcess(world, id)?.clock ?? 0;
export const causalPasts = (world: ClocksWorld): readonly (readonly number[])[] =>
  processesIn(world).map(({ history }) => history.past.events);

/** Returns the number of requests granted to each process. */
export const grantCounts = (world: ClocksWorld): readonly number[] =>
  processesIn(world).map(({ history: { past } }, at) => Math.floor((past.turns[at] ?? 0) / 2));

/** Whether the latest events of some two processes are concurrent. */
export function hasConcurrentEvents(world: ClocksWorld): boolean {
  const pasts = causalPasts(world);
  const knows = (one: number, other: number): boolean => (pasts[one]?.[other] ?? 0) >= (pasts[other]?.[other] ?? 0);
  return pasts.some((_, one) => pasts.some((__, other) => one !== other && !knows(one, other) && !knows(other, one)));
}

/** Whether some event at P0 happened before P2's latest event. */
export const p0HappenedBeforeP2 = (world: ClocksWorld): boolean =>
  (findProcess(world, "P2")?.history.past.events[0] ?? 0) > 0;

export const clockPropertiesHold = (last: ClocksWorld): boolean =>
  propertyHolds(last, "clock-condition") && propertyHolds(last, "vectors") && propertyHolds(last, "total-order");

export const requestMoment = (process: string): Moments => ({
  [`${process.toLowerCase()}-asks`]: {
    title: `${process} requests the resource`,
    when: (step) => findProcess(step, process)?.own !== null && findProcess(step.previous, process)?.own === null,
  },
});

/** The moment at which the process's request is granted. */
export const grantMoment = (process: string): Moments => ({
  [`${process.toLowerCase()}-granted`]: {
    title: `${process} gets the resource`,
    when: (step) => {
      const [now, earlier] = [findProcess(step, process), findProcess(step.previous, process)];
      return now?.granted === true && now.own?.clock !== initialTimestamp && earlier?.granted === false;
    },
  },
});

export const twoHoldersMoment: Moments = {
  violated: { title: "Two processes hold the resource", when: (after) => resourceHolders(after).length > 1 },
};

/** Returns the timestamp of the ordinary message delivered in this step, or NaN. */
const sentAt = ({ message }: ClocksStep): number => (message?.type === "message" ? message.clock : NaN);

/** Asked when P1 receives a message from a clock that is well ahead of its own. */
export const receiverClockPrediction: Prediction<ClocksTypes> = {
  ask: "P0's clock was far ahead of P1's when it sent this message. What does P1's clock show after receiving it?",
  when: (step) => step.node === "P1" && sentAt(step) > clockOf(step.previous, step.node) + 1,
  answers: [
    {
      text: "One more than before.",
      holds: (step) => clockOf(step, step.node) === clockOf(step.previous, step.node) + 1,
    },
    { text: "The message's timestamp.", holds: (step) => clockOf(step, step.node) === sentAt(step) },
    {
      text: "One more than the message's timestamp.",
      reason: "A message is sent before it is received, so its receipt needs a later timestamp.",
      holds: (step) => clockOf(step, step.node) === sentAt(step) + 1,
    },
  ],
};

/** Asked when the friend receives the call and makes a request. */
export const requestOrderPrediction: Prediction<ClocksTypes> = {
  ask: "A user requested the resource at P1 and telephoned a friend, who now requests it at P2. Which request comes first in the total order ⇒?",
  when: receives("call", "P2"),
  answers: [
    {
      text: "P1's. It was made first, and the friend knew about it.",
      reason: "The caller passed on the timestamp of P1's request, so the friend's request got a later one.",
      holds: (after) => propertyHolds(after, "no-anomaly"),
    },
    {
      text: "P2's, although P1's request caused it.",
      reason:
        "P2's clock is behind and the call does not advance it, so the friend's request gets the earlier timestamp.",
      holds: (after) => !propertyHolds(after, "no-anomaly"),
    },
  ],
};

export const eventsOnlySettings = { events: 9, requests: 0 } as const;
export const requestsOnlySettings = { requests: 1 } as const;
export const phoneCallSettings = { requests: 1, calls: 1 } as const;

/** The moment at which one of two requests with equal timestamps is granted. */
export const tieBreakMoment = (first: "lower" | "higher"): Moments => ({
  tie: {
    title: `Two requests with the same timestamp: the ${first} process number goes first`,
    when: (step) => {
      const { node = "", previous } = step;
      const loser = findProcess(previous, node)?.granted === false ? tieLoser(step, node) : undefined;
      return loser !== undefined && node < loser === (first === "lower");
    },
  },
});

/** P1 has received a release and P2 has not, so P1's clock is ahead when its user makes a request and telephones. */
export const phoneCallScript: readonly Cue[] = [
  cue.timer("P0"),
  cue.deliver("release", "P0", "P1"),
  requestResource("P1"),
  cue.request("P1", { type: "call", to: "P2" }),
  cue.deliver("call", "P1", telephone),
  cue.deliver("call", telephone, "P2"),
];
export const phoneCallMoment: Moments = { call: { title: "A call is made", when: sends("call") } };

/** Returns every state of a run, from the first to the last. */
export const worldsOf = ({ initial, steps }: ClocksRun): readonly ClocksWorld[] => [initial, ...steps];
export const grantOrderText = (run: ClocksRun): string =>
  sortByGrant(resourceUses(run))
    .map(({ request }) => `P${request.process}`)
    .join(" ");
