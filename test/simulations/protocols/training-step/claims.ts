import type { TrainingTypes } from "#simulations/protocols/training-step/state";
import type { Claim, Facts } from "../../play/claims";

type Run = Facts<TrainingTypes>;

/** Checks a finished step's duration, and its idle time given that each GPU works for 80 ms. */
function isTimed({ steps }: Run, nth: number, took: string, idle: string): boolean {
  const start = steps.filter(({ request }) => request)[nth]!.at;
  const end = steps.find(({ stateOf }) => stateOf("G1").completed > nth)!.at;
  return Math.round(end - start) === +took && Math.round(100 - 8000 / (end - start)) === +idle;
}
const workAt = ({ stateOf }: Run, node: string): number => stateOf(node).work.reduce((a, b) => a + b, 0);

export const claims: readonly Claim<TrainingTypes>[] = [
  [/^The GPUs have not started/, ({ steps }) => steps.every(({ request }) => !request)],
  [/^The GPUs are working/, ({ inFlight, timers }) => inFlight.length + timers.length > 0],
  [
    /same weights: (.*?)\.(?: |$)/,
    ({ states }, weights) => Object.values(states).every(({ vector }) => vector.join(", ") === weights),
  ],
  [
    /took (\d+) ms, and the GPUs were idle for (\d+)%/,
    (run, took, idle) => isTimed(run, run.stateOf("G1").completed - 1, took, idle),
  ],
  [
    /^Only (.+) ha(?:s|ve) the new model/,
    ({ nodes, stateOf }, list) => nodes.every((id) => list.includes(id.slice(1)) === stateOf(id).completed > 0),
  ],
  [/^All four GPUs are waiting/, ({ states }) => Object.values(states).every(({ isExchanging }) => isExchanging)],
  [
    /^(G\d) waits: waits for GPU (\d)/,
    ({ stateOf }, id, other) => stateOf(id).isExchanging && (+other % 4) + 1 === +id.slice(1),
    { picture: true },
  ],
  [/^score (\d): (\d+) ms, (\d+)% idle/, (run, nth, took, idle) => isTimed(run, +nth, took, idle), { picture: true }],
  [/^(G\d) computed: ■ (\d+)/, (run, node, count) => workAt(run, node) === +count, { picture: true }],
  [
    /Gradient \| summed/,
    ({ states }) => Object.values(states).every(({ chunks }) => chunks.every((chunk) => chunk?.from.length === 4)),
    { picture: true },
  ],
];
