// Turns the reader's moves into a run of Tokyo's world. They may call a peer, leave calls to the learner, slow or
// repair a link, and change how Tokyo averages its rewards, in any order.
import type { CallPlan } from "./simulation";
import { callsOfTokyo, movingWeight, peers } from "./tokyo";
import type { Tokyo } from "./tokyo-frame";

export const BATCH_CALLS = 20;

export const callMove = (arm: number): string => String(arm);
export const linkMove = (arm: number): string => String.fromCodePoint(97 + arm);
export const oneCallMove = "n";
export const batchMove = "r";
export const memoryMove = "m";
/** Makes the calls during slow links again, with old rewards fading. */
export const replayMove = "p";

/** Returns the moves in which the learner makes `count` calls. */
export const learnerMoves = (count: number): string =>
  batchMove.repeat(Math.floor(count / BATCH_CALLS)) + oneCallMove.repeat(count % BATCH_CALLS);

type Action =
  | { readonly kind: "call" | "link"; readonly arm: number }
  | { readonly kind: "learn"; readonly count: number }
  | { readonly kind: "memory" | "replay" };

const actions = new Map<string, Action>([
  ...peers.map((_, arm) => [callMove(arm), { kind: "call", arm }] as const),
  ...peers.map((_, arm) => [linkMove(arm), { kind: "link", arm }] as const),
  [oneCallMove, { kind: "learn", count: 1 }],
  [batchMove, { kind: "learn", count: BATCH_CALLS }],
  [memoryMove, { kind: "memory" }],
  [replayMove, { kind: "replay" }],
]);

export const isMove = (move: string): boolean => actions.has(move);

interface Steering {
  readonly plans: readonly CallPlan[];
  readonly slow: readonly number[];
  /** Set while Tokyo keeps a moving average. */
  readonly step?: number | undefined;
  readonly latest?: Action;
}

export type SteeredTokyo = Tokyo & Steering;

function apply(before: Steering, latest: Action): Steering {
  const { plans, slow, step } = before;
  switch (latest.kind) {
    case "call":
      return { ...before, latest, plans: [...plans, { arm: latest.arm, slow, step }] };
    case "learn":
      return { ...before, latest, plans: [...plans, ...Array.from({ length: latest.count }, () => ({ slow, step }))] };
    case "link":
      return {
        ...before,
        latest,
        slow: slow.includes(latest.arm) ? slow.filter((arm) => arm !== latest.arm) : [...slow, latest.arm],
      };
    case "memory":
      return { ...before, latest, step: step === undefined ? movingWeight : undefined };
    case "replay": {
      const faded = plans.map((plan) => (plan.slow.length > 0 ? { ...plan, step: movingWeight } : plan));
      return { ...before, latest, step: movingWeight, plans: faded };
    }
  }
}

/** Ignores unknown moves, which a link may contain, and every move once Tokyo has made `callsMax` calls. */
export function steerTokyo(moves: string, seed: number, callsMax: number): SteeredTokyo {
  const steering = moves
    .split("")
    .flatMap((move) => actions.get(move) ?? [])
    .reduce<Steering>((now, action) => (now.plans.length < callsMax ? apply(now, action) : now), {
      plans: [],
      slow: [],
    });
  const { plans, latest } = steering;
  return {
    ...steering,
    calls: callsOfTokyo(seed, { calls: plans.length, plans }),
    isAboutLast: latest?.kind === "call" || (latest?.kind === "learn" && latest.count === 1),
  };
}
