// The payments that the client has had confirmed, and the balance that the newest leader holds.
import { type Ending, joinList, type Observation, requestMove, type Trace } from "../lab-kit";
import { takesPayments } from "./protocol";
import { balanceBefore, euros, hasSameZxid, type History, initialBalance, paymentAmount, type ZabTypes } from "./state";

/** Returns each delivered transaction once, in the order of its first delivery at any server. */
function confirmedIn({ initial, steps }: Trace<ZabTypes>): History {
  const all = [initial, ...steps].flatMap(({ states }) => Object.values(states).flatMap(({ delivered }) => delivered));
  return all.filter((one, at) => all.findIndex((other) => hasSameZxid(one, other)) === at);
}

const balancesOf = (history: History): string => joinList(history.map(({ balance }) => euros(balance)));

const client = { who: "Client", face: "long hair" } as const;

function receiptFor(payment: History[number], previous: History[number] | undefined): Observation {
  const paid = `pays in ${euros(paymentAmount(payment))}`;
  const balance = euros(payment.balance);
  // Payments only add, so a smaller starting balance cannot include the previous one.
  if (previous && balanceBefore(payment) < previous.balance) {
    const sequel = payment.balance > previous.balance ? `${paid} more, and has` : "then has only";
    const text = `${sequel} ${balance}: the ${euros(paymentAmount(previous))} has gone`;
    return { ...client, text, isWrong: true };
  }
  const isWrong = balanceBefore(payment) !== (previous?.balance ?? initialBalance);
  return { ...client, text: `${paid}, and has ${balance}`, isWrong };
}

export const ending: Ending<ZabTypes> = {
  // Compares the second epoch's initial history with the first leader's proposals.
  outcome({ nodes, stateOf }) {
    const epochs = nodes.flatMap((node) => stateOf(node).epochs.map((one) => ({ ...one, node })));
    const [first, second] = epochs.toSorted((a, b) => a.epoch - b.epoch);
    if (!first || !second) return undefined;
    const proposed = stateOf(first.node).proposals.flatMap(({ transaction }) =>
      transaction.epoch === first.epoch ? transaction : [],
    );
    const dropped = proposed.filter((one) => !second.history.some((other) => hasSameZxid(one, other)));
    const kept = balancesOf(second.history);
    const starts = `so ${second.node} starts from ${euros(second.history.at(-1)?.balance ?? initialBalance)}`;
    if (kept === "")
      return { name: "nothing", tone: "plain", sentence: `No report has any of ${first.node}'s proposals, ${starts}.` };
    return dropped.length > 0
      ? { name: `only ${kept}`, sentence: `The best report has ${kept} but not ${balancesOf(dropped)}, ${starts}.` }
      : { name: kept, sentence: `The best report has ${kept}, ${starts}.` };
  },
  /** Repeats a payment that a new leader refused, once that leader is ready for it. */
  followUp(view) {
    const step = view.steps.findLast(({ request }) => request?.type === "pay");
    if (!step?.request || step.node === undefined) return undefined;
    const wasRefused = !takesPayments(step.previous.stateOf(step.node), view);
    return wasRefused && takesPayments(view.stateOf(step.node), view)
      ? requestMove(step.node, step.request)
      : undefined;
  },
  observe(view) {
    const confirmed = confirmedIn(view);
    const receipts = confirmed.map((one, at) => receiptFor(one, confirmed[at - 1]));
    const pending = view.steps.some(({ request }) => request?.type === "pay") && confirmed.length === 0;
    const epochs = view.nodes.flatMap((node) => view.stateOf(node).epochs.map((one) => ({ ...one, node })));
    const newest = epochs.toSorted((a, b) => a.epoch - b.epoch).at(-1);
    const lost = confirmed.find(
      (one) => newest && one.epoch < newest.epoch && !newest.history.some((other) => hasSameZxid(one, other)),
    );
    const balance = euros(newest?.history.at(-1)?.balance ?? initialBalance);
    const loss = lost ? `: the ${euros(paymentAmount(lost))} has gone` : "";
    return [
      ...receipts,
      pending && { ...client, text: "has had no payment confirmed", isWaiting: true },
      newest && { who: newest.node, text: `takes over with ${balance}${loss}`, isWrong: lost !== undefined },
    ];
  },
};
