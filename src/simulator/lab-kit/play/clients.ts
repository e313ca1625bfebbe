// Names the person who makes a node's requests.
import { memoize } from "#base/maps";
import type { NodeId } from "#simulator/kernel/protocol";
import type { Lab } from "../lab";
import { ownRunOf } from "../story/conclusion";
import { isUserLab } from "../user-lab";

const STEPS_MAX = 60;

/** Returns the calls that requests invoke early in each scenario. */
const invokedCalls = memoize((lab: Lab) =>
  lab.scenarios
    .flatMap((scenario) => ownRunOf(lab, scenario, STEPS_MAX).events.slice(0, STEPS_MAX))
    .flatMap(({ action, node, recorded = [] }) =>
      recorded.flatMap(({ type, client }) => (action.type === "input" && type === "call" ? { node, client } : [])),
    ),
);

/** Returns the declared client or, in a user's simulation, the only one for whom the node invokes calls. */
export function clientAt(lab: Lab, node: NodeId): string | undefined {
  const calls = isUserLab(lab) ? invokedCalls(lab).filter((call) => call.node === node) : [];
  const [only, another] = new Set(calls.map(({ client }) => client));
  return lab.play.client?.(node) ?? (another === undefined ? only : undefined);
}
