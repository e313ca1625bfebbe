// The f4 simulation: its settings, rules and measures.
import { type Latency, type Measure, messagesSent, protocol } from "../lab-kit";
import { blocksTable } from "./blocks-table";
import { ending } from "./ending";
import { messageAppearance, narration, nodeSummary } from "./narration";
import { picture } from "./picture";
import { firstMoves } from "./lesson";
import { play, situation } from "./play";
import { assumptions, historyVariables, projectNode } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { displayNames, type F4Types, nodeIds, routerIn } from "./state";
import { invariants } from "./violations";

const keyReplicas = ["Keys 1", "Keys 2", "Keys 3"] as const;

/**
 * Latencies within and between datacentres, in milliseconds; round figures, not from the paper. The router and the key
 * store are in datacentre A.
 */
const localLatency = 2;
const remoteLatency = 30;
const regions: Readonly<Record<string, readonly string[]>> = {
  A: [...keyReplicas, nodeIds.router, nodeIds.haystack, nodeIds.a, nodeIds.backoffA, nodeIds.rebuilder],
  B: [nodeIds.b, nodeIds.backoffB],
  X: [nodeIds.x, nodeIds.backoffX, nodeIds.geo],
};
const latency: Latency = {
  kind: "regions",
  sigma: 0.2,
  home: Object.fromEntries(Object.entries(regions).flatMap(([region, nodes]) => nodes.map((id) => [id, region]))),
  between: Object.fromEntries(
    Object.keys(regions).map((from) => [
      from,
      Object.fromEntries(Object.keys(regions).map((to) => [to, from === to ? localLatency : remoteLatency])),
    ]),
  ),
};

const ofLastRead = (title: string, unit: "blocks" | "bytes"): Measure<F4Types> => ({
  title,
  unit,
  track: () => (world) => {
    const last = routerIn(world)?.disk.last;
    return last && last.text !== null ? last[unit] : undefined;
  },
});

export default protocol<F4Types>({
  ...handlers,
  title: "f4",
  session: "s3",
  paper: "Muralidhar et al., “f4: Facebook’s Warm BLOB Storage System”, OSDI 2014",
  summary:
    "f4 keeps just one copy of an old photo, and rebuilds it when disks or datacentres fail. Ten data blocks get four of parity, and an XOR protects them in another datacentre.",
  simplifications: [
    "Each volume has a single stripe, and the simulation computes a real erasure code, byte by byte, as f4 does. Four bytes stand for a photo of 40 KB, and eight for a block of 1 GB.",
    "The picture repeats the run's encryption, coding and XOR on whole photos. It shows each photo decrypted, except in a run that loses a key.",
    "Each datacentre has one cell, f4's unit of deployment. Its name node, coordinator and storage nodes are modelled as one node, which detects failed disks, hosts and racks immediately. There is only one rebuilder, in Datacentre A.",
    "A photo is encrypted with a one-time pad. The paper does not say which cipher f4 uses, or how its keys are replicated.",
    "The user stands for the router tier, which handles one request at a time here. It retries a deletion until every replica of the key store has confirmed it.",
    "Haystack is a single node, and neither its requests nor the migration are retried, so duplicates of them are not recognised. If the migration stalls, Haystack goes on serving the volume.",
    "Without the third-datacentre rule, the XOR is stored in the same cell as volume A.",
    "Latencies are round figures, not from the paper: 2 ms within a datacentre and 30 ms between two. Disk access takes no time.",
  ],
  nodes: {
    setting: "copies",
    title: "Key store replicas",
    names: keyReplicas,
    initial: 2,
    extra: ({ coming, repair }) => [
      nodeIds.router,
      ...(coming > 0 ? [nodeIds.haystack] : []),
      nodeIds.a,
      nodeIds.backoffA,
      ...(repair ? [nodeIds.rebuilder] : []),
      nodeIds.x,
      nodeIds.backoffX,
      nodeIds.geo,
      nodeIds.b,
      nodeIds.backoffB,
    ],
  },
  displayNames,
  settings: {
    data: {
      title: "Data blocks",
      min: 2,
      max: 12,
      initial: 10,
      help: "The number of data blocks in a stripe, and so the number needed to decode a lost block.",
    },
    parity: {
      title: "Parity blocks",
      min: 1,
      max: 6,
      initial: 4,
      help: "The number of lost blocks that a stripe can tolerate.",
    },
    failures: {
      title: "Failures per datacentre",
      min: 0,
      max: 14,
      initial: 6,
      help: "How many disks, hosts and racks of one datacentre can be down at the same time.",
    },
    operations: {
      title: "Requests",
      min: 0,
      max: 20,
      initial: 6,
      help: "How many times photos can be read or deleted.",
    },
    blobs: { title: "Photos", min: 1, max: 2, initial: 2, help: "How many different photos can be read or deleted." },
    coming: {
      title: "Photos until full",
      min: 0,
      max: 3,
      initial: 0,
      help: "How many more photos fit in the volume. At 0, the volume starts out in f4.",
    },
    fallback: {
      title: "Reads can use other datacentres",
      initial: true,
      help: "When off, the photo's datacentre is on its own, as in §5.3.",
    },
    repair: {
      title: "Rebuild lost blocks",
      initial: false,
      help: "The coordinator starts a rebuild half a second after a disk fails.",
    },
    eagerRebuild: {
      title: "The rebuilder asks every block",
      initial: false,
      help: "In the paper, it fetches only as many blocks as it needs (§5.3).",
      applies: ({ repair }) => repair,
    },
    anyBlock: {
      title: "Any block can fail",
      initial: true,
      help: "When off, only the first and last readable blocks of a stripe can fail, which makes checks faster.",
    },
    // This is not marked as cosmetic, because a rule's counterexample needs the picture that can show its failure.
    shows: {
      title: "Picture",
      options: { photo: "Photo", keys: "Keys", datacentres: "Three datacentres" },
      initial: "photo",
      // Each scenario chooses its own.
      applies: () => false,
    },
  },
  assumptions,
  faults: { crashes: 2, drops: 2 },
  copies: "resend",
  smallest: {
    crashes: 1,
    copies: 2,
    data: 2,
    parity: 1,
    failures: 0,
    operations: 1,
    blobs: 1,
    coming: 0,
    repair: false,
    anyBlock: false,
  },
  latency,

  rules,
  historyVariables,
  project: projectNode,
  invariants,
  reachable: {
    around: {
      title: "A photo is reconstructed from other blocks",
      holds: (views) => views.some((one) => one.role === "router" && one.around),
    },
  },
  measures: {
    blocks: ofLastRead("Blocks read per photo", "blocks"),
    bytes: ofLastRead("Bytes read per four-byte photo", "bytes"),
    messages: messagesSent("Messages sent"),
  },
  tints: ["volume A", "volume B", "parity", "volume A⊕B"],
  status: (state) => nodeSummary(state).status,
  inspect: (state) => nodeSummary(state).lines,
  label: messageAppearance,
  narration,
  picture,
  situation,
  ending,
  play: { ...play, firstMoves },
  scenarios,
  featured: ["lost-disk", "one-read", "four-failures", "three-racks"],
  formerDefaults: [{ settings: { eagerRebuild: true } }],
  exhibits: (world) => [blocksTable(world)],
});
