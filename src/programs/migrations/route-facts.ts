// Version 0.2 stored progress by a stop's position, so converting it needs the order that the stops had then.
import { outlineSteps } from "#reading/path/outline";
import type { Session } from "#reading/model/session";
import type { RouteFacts } from "./progress-formats";
import { mainSections } from "./read-marks";

/** By title: the former stop ids of each built-in guide that has been rearranged since. */
const legacyStopOrder: ReadonlyMap<string, readonly string[]> = new Map([
  [
    "The Raft Consensus Algorithm",
    ["watch:raft/one-command", "predict:raft/figure-8", "inject:raft/retry", "break:raft/figure-8"],
  ],
  [
    "Zab, the Protocol Behind ZooKeeper",
    ["watch:zab/new-epoch", "predict:zab/two-histories", "inject:zab/new-epoch", "break:zab/two-histories"],
  ],
  [
    "Distributed Storage: The Google File System",
    ["watch:gfs/figure-2", "predict:gfs/duplicate", "inject:gfs/figure-2", "predict:gfs/stale", "break:gfs/stale"],
  ],
  [
    "In-Memory Computing: Spark's Resilient Distributed Datasets",
    [
      "watch:spark/figure-1",
      "predict:spark/narrow",
      "inject:spark/figure-5",
      "predict:spark/wide",
      "break:spark/resampled",
    ],
  ],
  [
    "The Promise and the Peril of Really Big Models",
    [
      "finding:parrots/stitched",
      "finding:parrots/work",
      "finding:languages/room",
      "finding:toxicity/pages",
      "finding:parrots/sharper",
    ],
  ],
  [
    "What Archeology Can Teach Us about Distributed Systems",
    ["watch:paxos/one-president", "predict:paxos/b3-bites", "inject:paxos/one-president", "break:paxos/b3-bites"],
  ],
  [
    "Languages of Distributed Systems",
    [
      "watch:grpc/unary",
      "predict:grpc/deadline",
      "solve:grpc/goal-twice",
      "watch:grpc/again",
      "finding:grpc-retries/storm",
      "break:rollout/old-order",
    ],
  ],
  [
    'What is "Time" in a Distributed System?',
    [
      "watch:clocks/space-time",
      "watch:spanner/one-write",
      "predict:spanner/telephone",
      "inject:spanner/two-groups",
      "break:spanner/no-wait",
    ],
  ],
  [
    "Can Distributed Systems Learn?",
    [
      "predict:anti-entropy/two-meet",
      "inject:anti-entropy/who-wins",
      "break:anti-entropy/no-tie-break",
      "finding:bandits/neighbours",
      "finding:bandits/strategies",
    ],
  ],
]);

export const routeFactsOf = (session: Session, steps = outlineSteps(session)): RouteFacts => ({
  steps: steps.map(({ id }) => id),
  stopIndices: session.scenes.flatMap(({ id, passage }) =>
    passage?.step ? (legacyStopOrder.get(session.title)?.indexOf(id) ?? passage.step.position) : [],
  ),
  sections: mainSections(session).map(({ anchor }) => anchor),
});
