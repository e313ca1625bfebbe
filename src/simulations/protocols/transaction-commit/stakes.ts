// What each participant has at stake in the story of an order, and what has become of it.
import type { NodeId, Trace } from "../lab-kit";
import type { CommitTypes, Server } from "./state";

/** The picture and the ending both take their words from here. */
interface Goods {
  readonly name: "order" | "money" | "parcel" | "voucher";
  /** What a commit does to the goods. */
  readonly verb: string;
  readonly participle: string;
  /** The reason for a no. */
  readonly refusal: string;
}

const goods: Readonly<Record<NodeId, Goods>> = {
  A: { name: "order", verb: "record", participle: "recorded", refusal: "order refused" },
  B: { name: "money", verb: "take", participle: "taken", refusal: "card declined" },
  C: { name: "parcel", verb: "send", participle: "sent", refusal: "shelf empty" },
};

export const goodsAt = (node: NodeId): Goods =>
  goods[node] ?? { name: "voucher", verb: "issue", participle: "issued", refusal: "none left" };

export interface Stake {
  readonly name: Goods["name"];
  /** "refused" is an abort for want of the goods. */
  readonly state: Server["participant"] | "refused";
  readonly caption: string;
  /** Whether it has held its locks for longer than its timeout. */
  readonly hasQueue: boolean;
  /** Whether another participant has reached the opposite outcome. */
  readonly isSplit: boolean;
}

export function stakeOf(node: NodeId, { steps, states, stateOf }: Trace<CommitTypes>): Stake {
  const { name, participle, refusal } = goodsAt(node);
  const { participant } = stateOf(node);
  const own = steps.filter((step) => step.node === node);
  // A participant that gives up on a dead coordinator lacks nothing.
  const hasRefused = own.some(({ request, down }) => request?.type === "refuse" && down.length === 0);
  const state = hasRefused ? "refused" : participant;
  const captions = {
    working: `your ${name}`,
    prepared: `${name} locked`,
    committed: `${name} ${participle}`,
    aborted: `${name} not ${participle}`,
    refused: refusal,
  };
  const outcomes = Object.values(states).map((server) => server.participant);
  const isFinal = participant === "committed" || participant === "aborted";
  return {
    name,
    state,
    caption: captions[state],
    hasQueue: participant === "prepared" && own.some(({ kind }) => kind === "timer"),
    isSplit: isFinal && outcomes.includes("committed") && outcomes.includes("aborted"),
  };
}
