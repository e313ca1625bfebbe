// Zab's invariants, what each says when it is violated, and how each missing rule leads to a violation.
import {
  type Counterexample,
  type Definition,
  type Invariant,
  type NodeId,
  nodeList,
  phrase,
  type Phrase,
  type Violation,
  type ViolationReport,
  type World,
} from "../lab-kit";
import { findBrokenLink, findDisagreement, findInvented, findReordering, lostAt, type Servers } from "./properties";
import {
  balanceBefore,
  balancesPhrase,
  euros,
  eurosRef,
  formatZxid,
  hasSameZxid,
  type History,
  type Rules,
  type ZabTypes,
} from "./state";

const invariant = <F>(
  title: string,
  find: (world: Servers) => F | undefined,
  report: (found: F, view: Violation<ZabTypes>) => ViolationReport,
): Invariant<ZabTypes> => ({
  title,
  holds: (_, world) => find(world) === undefined,
  violated: (_, view) => {
    const found = find(view);
    return found === undefined ? undefined : report(found, view);
  },
});

export const invariants: Definition<ZabTypes>["invariants"] = {
  order: invariant(
    "Primary order: each delivered balance is computed from the one before",
    findBrokenLink,
    ({ node, before, wrong, lookAlike }) =>
      lookAlike
        ? {
            sentence: phrase`${node} delivered transaction ${formatZxid(wrong)} after ${formatZxid(lookAlike.previous)}, although it was computed from ${formatZxid(lookAlike.basis)}.`,
            callout: {
              title: "A payment follows the wrong transaction",
              text: `Only by chance do both have the balance ${euros(before)}.`,
            },
            on: [node],
          }
        : {
            sentence: phrase`A payment is lost: ${node} replaced the balance ${eurosRef(before)} with ${eurosRef(wrong.balance)}, which was computed from ${eurosRef(balanceBefore(wrong))}.`,
            callout: {
              title: "A payment is overwritten",
              text: `${euros(wrong.balance)} was computed from ${euros(balanceBefore(wrong))}, not ${euros(before)}.`,
            },
            on: [node],
          },
  ),
  kept: invariant(
    "A new leader has every payment committed in earlier epochs",
    lostAt,
    ({ leader, lost: { balance } }, { rules }) => ({
      sentence: phrase`The new leader, ${leader}, lacks the confirmed payment that raised the balance to ${eurosRef(balance)}.`,
      callout: {
        title: "A confirmed balance is lost",
        text: rules.epoch
          ? `The client was told ${euros(balance)}, but ${leader} began its epoch without it.`
          : `${leader} copied the longest history, not the newest, which erases ${euros(balance)}.`,
      },
      on: ["Client"],
    }),
  ),
  agreement: invariant(
    "Agreement: no two servers each deliver a payment that the other lacks",
    findDisagreement,
    ({ a, b, first, second }, run) => ({
      sentence: phrase`${a} delivered the balance ${eurosRef(first.balance)} and ${b} delivered ${eurosRef(second.balance)}, but neither has the other's payment.`,
      callout: {
        title: "Two servers confirm different balances",
        text: `${a} has ${euros(first.balance)}, and ${b} has ${euros(second.balance)}.`,
      },
      on: lostAt(run) ? ["Client"] : [a, b],
    }),
  ),
  totalOrder: invariant(
    "Total order: all servers deliver payments in the same order",
    findReordering,
    ({ a, b, first, second }) => ({
      sentence: phrase`${a} delivered the balance ${eurosRef(first.balance)} before ${eurosRef(second.balance)}, but ${b} did not.`,
      callout: { title: "The payments are in different orders" },
      on: [a, b],
    }),
  ),
  integrity: invariant("Integrity: only proposed payments are delivered", findInvented, ({ node, invented }) => ({
    sentence: phrase`${node} delivered the balance ${eurosRef(invented.balance)}, which no leader had proposed.`,
    on: [node],
  })),
};

const historyAt = ({ states }: World<ZabTypes>, id: NodeId | undefined): History => states[id ?? ""]?.history ?? [];

export const causes: Readonly<Record<Rules, (run: Counterexample<ZabTypes>) => Phrase>> = {
  epoch: (run) => {
    const { leader, lost } = lostAt(run) ?? {};
    const adopted = historyAt(run, leader);
    const holders = Object.keys(run.states).filter((id) =>
      [run.initial, ...run.steps].some((world) => historyAt(world, id).some((one) => hasSameZxid(one, lost))),
    );
    return leader !== undefined && lost
      ? phrase`A quorum (${nodeList(holders)}) accepted the balance ${eurosRef(lost.balance)} in epoch ${lost.epoch}. But ${leader} adopted the longest history, with ${balancesPhrase(adopted)}, instead of the most recent.`
      : [];
  },
  whole: (run) => {
    const leader = run.missed.at(-1)?.node;
    return leader === undefined
      ? []
      : phrase`${leader} filled each slot separately and ended up with ${balancesPhrase(historyAt(run, leader))}. These came from two different leaders, neither of which had seen the other's transactions.`;
  },
  promise: ({ steps, missed }) => {
    const { node: follower, envelope } = missed.at(-1) ?? {};
    const next = steps.findLast((event) => event.node === follower && event.message?.type === "NEWEPOCH")?.envelope;
    return follower !== undefined && envelope && next
      ? phrase`${follower} reported its history to ${next.from} and then accepted another proposal from the old leader, ${envelope.from}. That completed a quorum for a payment that ${next.from} had never heard of.`
      : [];
  },
  sync: ({ missed: [early] }) => {
    const adopted = early?.previous;
    return adopted && early.node !== undefined
      ? phrase`${early.node} had adopted ${balancesPhrase(historyAt(adopted, early.node))} but accepted a payment before delivering that history, so it computed the next balance from stale state.`
      : [];
  },
};
