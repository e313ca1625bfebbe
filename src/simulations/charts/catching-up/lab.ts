// Dynamo's background work: Merkle trees find stale data, and gossip spreads membership changes.
import { defineStudy, parseGuide } from "../chart-kit";
import { gossip, type Settings } from "./gossip";
import { gossipPicture } from "./gossip-picture";
import { annsCart, buildTrees, countComparisons } from "./merkle";
import { merklePicture } from "./merkle-picture";

export default defineStudy<Settings>({
  id: "catching-up",
  title: "Merkle trees, membership",
  session: "dynamo",
  paper: "DeCandia and others, “Dynamo: Amazon’s Highly Available Key-value Store”, SOSP 2007",
  summary: "Find a stale cart by comparing hashes, and spread the news of a new node round the ring.",
  simplifications: [
    "The tree covers eight carts, and only C misses writes. Its hash is not cryptographic, and three digits are shown.",
    "Nodes gossip in synchronous rounds. No message is lost, and there are no seed nodes.",
  ],
  parameters: {
    nodes: { kind: "integer", title: "Nodes", help: "The size of the ring.", min: 6, max: 200, initial: 6 },
  },
  measures: {
    seconds: {
      title: "Time until every node knows",
      unit: "s",
      of: (settings, choose) => gossip(settings, choose).length,
    },
  },
  findings: {
    merkle: {
      title: "Finding one stale cart",
      claim: "Equal replicas compare only their roots. One stale cart adds two comparisons for each level below.",
      picture: merklePicture,
      controls: [],
      holds: () => countComparisons(buildTrees([])) === 1 && countComparisons(buildTrees([annsCart])) === 7,
    },
    membership: {
      title: "News of a new node",
      claim: "With ten times as many nodes, the news takes less than twice as long to reach them all.",
      picture: gossipPicture,
      controls: ["nodes"],
      holds: (of) => of("seconds", { nodes: 200 }) < 2 * of("seconds", { nodes: 20 }),
    },
  },
  guide: parseGuide(`
# Nobody holds the master copy
Two replicas [compare trees of hashes](merkle), and descend only where those differ. Changes to the ring itself
[pass between random pairs of nodes](membership).
`),
});
