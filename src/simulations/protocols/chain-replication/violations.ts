// What each violation says and marks, and how a missing rule caused it.
import {
  type Counterexample,
  type Definition,
  type NodeId,
  type Phrase,
  phrase,
  type Step,
  type Violation,
  type ViolationReport,
} from "../lab-kit";
import {
  type Chain,
  type ChainWorld,
  findGap,
  findStrayHistory,
  isInSequence,
  isSingleCopy,
  staleReadsIn,
  updatesBefore,
  updatesIn,
} from "./properties";
import { type ChainTypes, lastUpdate, type Rules, sequenceOf, slot, updatesText } from "./state";

/** Returns an update's cell, which is drawn for the three latest sequence numbers, or else its server. */
function markOf(node: NodeId, update: number, { states }: ChainWorld): string {
  const newest = Math.max(...Object.values(states).map((state) => sequenceOf(lastUpdate(state))));
  return sequenceOf(update) <= newest && sequenceOf(update) > newest - 3 ? slot(node, update) : node;
}

/** Describes a query that missed nothing, if its updates were repeated or out of order. */
function describeScrambledRead({ operations, node = "" }: Step<ChainTypes>): ViolationReport | undefined {
  const read = operations.findLast(({ kind }) => kind === "read");
  const found = read ? updatesIn(read) : [];
  if (isInSequence(found)) return undefined;
  const title = `The reader sees ${new Set(found).size < found.length ? "an update twice" : "updates out of order"}`;
  return {
    sentence: phrase`A query at ${node} returned ${updatesText(found)}, which a single copy would never hold.`,
    callout: { title },
    on: [node],
  };
}

/** Describes the latest query, if it was wrong. */
function describeReadViolation(view: Violation<ChainTypes>): ViolationReport | undefined {
  const query = view.steps.findLast(({ request }) => request?.type === "read");
  const stale = query && staleReadsIn(query)[staleReadsIn(query.previous).length];
  if (!stale) return query && describeScrambledRead(query);
  const { server, found, missing, newer } = stale;
  const read = phrase`A query at ${server} returned ${updatesText(found)}`;
  const lost = updatesText(missing);
  const [sentence, text] = !newer
    ? [
        phrase`${read} without ${lost}, a state that never existed.`,
        `${server} has ${updatesText(found)}, but skipped what came before.`,
      ]
    : newer.kind === "read"
      ? [
          phrase`${read}, although an earlier query had already returned ${lost}.`,
          "An earlier query has already seen it.",
        ]
      : [
          phrase`${read}, although ${lost} had already been confirmed.`,
          view.rules.tailReplies
            ? "The writer was told that it is saved."
            : "The head said “saved” before the tail had it.",
        ];
  return {
    sentence,
    callout: {
      title: newer?.kind === "read" ? `The reader sees ${lost}, and then does not` : `The reader misses ${lost}`,
      text,
    },
    on: [markOf(server, missing[0] ?? 0, view)],
  };
}

export const causes: Readonly<Record<Rules, (run: Counterexample<ChainTypes>) => Phrase>> = {
  tailReplies: (run) => {
    const head = run.missed[0]?.node;
    const stale = staleReadsIn(run)[0];
    return head === undefined || !stale
      ? []
      : phrase`${head} confirmed ${updatesText(stale.missing)} before forwarding it, so the next query reached ${stale.server} ahead of the update.`;
  },
  tailReads: (run) => {
    const first = run.missed[0]?.node;
    const stale = staleReadsIn(run)[0];
    return first === undefined || !stale
      ? []
      : phrase`${first} had applied ${updatesText(stale.missing)}, which had not yet reached ${stale.server}. Each server answered from its own replica, so the update appeared and then vanished.`;
  },
  missing: (run) => {
    const crashed = run.steps.find(({ kind }) => kind === "crash")?.node;
    const before = run.missed[0]?.node;
    const stale = staleReadsIn(run)[0];
    return crashed === undefined || before === undefined || !stale
      ? []
      : phrase`${crashed} crashed before ${updatesText(stale.missing)} reached ${stale.server}. ${before} could have filled the gap from its Sent list, but forwarded only newer updates.`;
  },
  crashed: (run) => {
    const removed = run.steps.flatMap(({ request }) => (request?.type === "remove" ? [request.server] : []))[0];
    const stale = staleReadsIn(run)[0];
    return removed === undefined || !stale
      ? []
      : phrase`The master removed ${removed} from the chain while it was still running. Unaware of this, ${stale.server} kept serving queries from a stale replica.`;
  },
};

function describeGap(chain: Chain): Phrase | undefined {
  const gap = findGap(chain);
  if (!gap) return undefined;
  const { node, history, update } = gap;
  const absent = updatesBefore(update, chain).filter((one) => !history.slice(0, history.indexOf(update)).includes(one));
  const skipped = absent.filter((one) => !history.includes(one));
  return skipped.length > 0
    ? phrase`${node} has ${updatesText(history)}, without ${updatesText(skipped)}.`
    : phrase`${node} applied ${updatesText([update])} before ${updatesText(absent)}.`;
}

function describeStrayHistory(chain: Chain): Phrase | undefined {
  const stray = findStrayHistory(chain);
  if (!stray) return undefined;
  const has = (id: string): Phrase => phrase`has ${updatesText(chain.stateOf(id).history)}`;
  return stray.before === undefined
    ? phrase`${stray.node} ${has(stray.node)}, a history that no head has had.`
    : phrase`${stray.node} ${has(stray.node)}, but ${stray.before}, which comes before it, ${has(stray.before)}.`;
}

// If a new head reuses the numbers of lost updates, nothing can tell them apart.
export const invariants: Definition<ChainTypes>["invariants"] = {
  oneCopy: {
    title: "Strong consistency: clients see a single copy",
    exercised: ({ reads, distinct }) => reads > 0 && distinct,
    history: isSingleCopy,
    violated: (_, world) => describeReadViolation(world),
  },
  prefix: {
    title: "No server's history has a gap",
    exercised: ({ distinct }) => distinct,
    holds: (_, run) => !findGap(run),
    violated: (_, world) => describeGap(world),
  },
  propagation: {
    title: "Update Propagation: a server's history is a prefix of every earlier server's",
    exercised: ({ distinct }) => distinct,
    holds: (_, run) => !findStrayHistory(run),
    violated: (_, world) => describeStrayHistory(world),
  },
};
