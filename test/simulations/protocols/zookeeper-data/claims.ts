import type { DataTypes } from "#simulations/protocols/zookeeper-data/state";
import type { Claim, Facts } from "../../play/claims";

const serverOf = (client: string): string => (client === "Ann" ? "S2" : "S3");
/** Ann's values count up from 1. */
function valueAt({ stateOf }: Facts<DataTypes>, node: string): number {
  const writes = stateOf("S1").log.slice(0, stateOf(node).zxid);
  return writes.filter(({ op, isError }) => op === "write" && !isError).length;
}

export const claims: readonly Claim<DataTypes>[] = [
  [/^(\w+) is waiting for the leader/, ({ stateOf }, client) => stateOf(serverOf(client)).waiting !== null],
  [
    /^(\w+) last read (\d+), but the leader has (\d+)/,
    (facts, client, read, latest) =>
      (facts.operations.findLast(({ process }) => process === serverOf(client))?.output ?? 0) === +read &&
      valueAt(facts, "S1") === +latest,
  ],
  [
    /^Ann's (?:session has expired|call was refused)/,
    ({ stateOf }) => stateOf("S1").log.some(({ op }) => op === "close"),
  ],
  [/^The leader is down/, ({ down }) => down.includes("S1")],
  [/^(\w+) is behind the leader/, ({ stateOf }, node) => stateOf(node).zxid < stateOf("S1").zxid],
  [/^Every server has \/x = (\d+)/, (facts, x) => facts.nodes.every((node) => valueAt(facts, node) === +x)],
  [/^(S\d) x: \/x = (\d+)/, (facts, node, x) => valueAt(facts, node) === +x, { picture: true }],
];
