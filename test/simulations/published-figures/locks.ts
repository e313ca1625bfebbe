import { findLab } from "#simulations/index";
import type { ChubbyTypes } from "#simulations/protocols/locks/state";
import { scenarioOf, scenarioRun } from "../scenario-run";
import type { Figure } from "./figure";

const lab = findLab("locks")!;
const runOf = (scenario: string) => scenarioRun(lab, scenarioOf(lab, scenario));

/**
 * The time between A's last two KeepAlives, in seconds. The first KeepAlive is not used, because it comes early,
 * straight after the grant.
 */
function keepAliveInterval(): number {
  const times = runOf("keep-alive")
    .events.flatMap(({ sent }) =>
      sent.filter(({ from }) => from === "A").map(({ message }) => message as ChubbyTypes["message"]),
    )
    .flatMap((message) => (message.type === "KeepAlive" ? message.sent : []));
  return (times.at(-1)! - times.at(-2)!) / 1000;
}

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const locks: readonly Figure[] = [
  {
    what: "Calls per second at a master with 22,000 direct clients, of which 93% are KeepAlives (top of the range)",
    source: "Burrows, §4.1",
    published: 2000,
    ours: () => 22_000 / keepAliveInterval() / 0.93,
    within: { share: 0.05 },
    differs:
      "The paper gives a range, 1,000 to 2,000. Ours is near the top, because our master never lengthens leases under load.",
  },
];
