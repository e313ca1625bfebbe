// Names a run's outcome under a scene's handle: where the cart lives, whether a read met a write, or whether two
// writes conflict.
import { type HandleOutcome, joinList, type PlayView, subjectIs } from "../lab-kit";
import { lineageOf } from "./lineage";
import { quorumSize } from "./protocol";
import { latestQuorum, type Quorum } from "./quorums";
import { clientAt, descends, type DynamoTypes, preferenceList, replicasOf } from "./state";

type Facts = PlayView<DynamoTypes>;

function placement(view: Facts): HandleOutcome {
  const order = preferenceList(view);
  const holders = order.filter((node) => view.stateOf(node).versions.length > 0);
  const sixth = holders.includes("F") ? " F has taken one replica's place." : " F changes nothing for this key.";
  const sentence = `The key falls before ${order[0]}, so ${joinList(holders)} store the cart.`;
  return {
    name: `on ${holders.join(", ")}`,
    tone: "plain",
    sentence: order.length === 6 ? sentence + sixth : sentence,
  };
}

function overlap(view: Facts, write: Quorum, read: Quorum, item: string): HandleOutcome {
  const writer = clientAt(write.coordinator);
  const W = quorumSize(write, view);
  if (!write.answer || write.answer.index > read.start.index) {
    const sentence = `The write needs ${W} nodes, and lacked them when the read began. ${writer} had not been told that the ${item} is saved.`;
    return { name: `${writer} waits`, tone: "waiting", sentence };
  }
  const R = read.members.length;
  const isGreater = R + W > view.settings.replicas;
  const sum = `${R} + ${W} is ${isGreater ? "greater" : "not greater"} than ${view.settings.replicas}`;
  const shared = write.members.filter((node) => read.members.includes(node));
  const isAsExpected = isGreater === shared.length > 0;
  const common = `${shared.length > 0 ? subjectIs(shared) : "no node is"} in both quorums`;
  const isSeen = read.items.includes(item);
  const result = `${clientAt(read.coordinator)} ${isSeen ? "sees the" : "misses the saved"} ${item}.`;
  const isSloppy = [...write.members, ...read.members].some((node) => !replicasOf(view).includes(node));
  // Stand-ins widen the set from which quorums are drawn, so the arithmetic no longer guarantees an overlap.
  if (isSeen && (!isGreater || isSloppy)) {
    const doubt = isGreater ? "stand-ins could have kept them apart" : sum;
    return { name: "seen by luck", tone: "waiting", sentence: `${result} This time ${common}, but ${doubt}.` };
  }
  const sentence = `${sum}, ${isAsExpected ? "and" : "yet"} ${common}. ${result}`;
  return { name: `${item} ${isSeen ? "seen" : "missed"}`, sentence };
}

function descent(view: Facts): HandleOutcome | undefined {
  const [earlier, later] = lineageOf(view).flat().slice(-2);
  if (!earlier || !later) return undefined;
  const writer = clientAt(later.writer);
  if (descends(later, earlier)) {
    const sentence = `${writer} had seen ${earlier.name}, so ${later.name} is behind on no counter, and supersedes it.`;
    return { name: `${later.name} supersedes ${earlier.name}`, sentence };
  }
  const keepers = later.holders.filter((node) => earlier.holders.includes(node));
  const fate = keepers.length > 0 ? "Both carts are kept." : "No node keeps both.";
  const sentence = `${writer} had not seen ${earlier.name}, so neither clock covers the other. ${fate}`;
  return { name: "concurrent", tone: "waiting", sentence };
}

export function outcome(view: Facts): HandleOutcome | undefined {
  const write = latestQuorum(view, "write");
  const read = latestQuorum(view, "read");
  if (!write) return undefined;
  if (!read) return view.settings.oneList ? placement(view) : undefined;
  if (read.start.index < write.start.index) return descent(view);
  const { request } = write.start;
  return read.answer && request?.type === "add" ? overlap(view, write, read, request.item) : undefined;
}
