// The payments that the client has had confirmed, and the balance that the newest leader holds.
import type { Ending, Observation, Trace } from "../lab-kit";
import { balanceBefore, euros, hasSameZxid, type History, initialBalance, paymentAmount, type ZabTypes } from "./state";

/** Returns each delivered transaction once, in the order of its first delivery at any server. */
function confirmedIn({ initial, steps }: Trace<ZabTypes>): History {
  const all = [initial, ...steps].flatMap(({ states }) => Object.values(states).flatMap(({ delivered }) => delivered));
  return all.filter((one, at) => all.findIndex((other) => hasSameZxid(one, other)) === at);
}

export const ending: Ending<ZabTypes> = {
  observe(view) {
    const confirmed = confirmedIn(view);
    const receipts = confirmed.map((one, at): Observation => {
      const isWrong = balanceBefore(one) !== (confirmed[at - 1]?.balance ?? initialBalance);
      const text = `pays in ${euros(paymentAmount(one))}, and is told: balance ${euros(one.balance)}`;
      return { who: "Client", face: "long hair", text, isWrong };
    });
    const pending = view.steps.some(({ request }) => request?.type === "pay") && confirmed.length === 0;
    const epochs = view.nodes.flatMap((node) => view.stateOf(node).epochs.map((one) => ({ ...one, node })));
    const newest = epochs.toSorted((a, b) => a.epoch - b.epoch).at(-1);
    const isLost = confirmed.some(
      (one) => newest && one.epoch < newest.epoch && !newest.history.some((other) => hasSameZxid(one, other)),
    );
    const balance = euros(newest?.history.at(-1)?.balance ?? initialBalance);
    return [
      ...receipts,
      pending && { who: "Client", face: "long hair", text: "has had no payment confirmed", isWaiting: true },
      newest && { who: newest.node, text: `takes over with a balance of ${balance}`, isWrong: isLost },
    ];
  },
};
