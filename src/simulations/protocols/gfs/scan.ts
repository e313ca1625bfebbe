// §2.4: a client reads a file of several chunks from its beginning. It runs in place of the single chunk's mutations.
import type { Handlers } from "../lab-kit";
import { chunkIndexOf, type GfsTypes, type Here, rangeSize, type Scan, type State } from "./state";

const scanTimeout = 300;

/** The chunkservers that store each chunk, the closest to the client first. */
const placement = [
  ["S1", "S4", "S7"],
  ["S2", "S5", "S8"],
  ["S3", "S6", "S1"],
  ["S8", "S4", "S2"],
  ["S6", "S7", "S5"],
  ["S4", "S3", "S7"],
];

/** Returns a node's share of the file: the master's table, or a chunkserver's chunks. */
export const shareOfFile = (self: string): Pick<State, "table" | "stores"> =>
  self === "Master"
    ? { table: placement }
    : { stores: placement.flatMap((replicas, index) => (replicas.includes(self) ? index : [])) };

/** Requests the next range from a cached replica, or else asks the master for the chunk's locations. */
function continueScan(s: State, scan: Scan, here: Here): State {
  const { offset, replicas, tries } = scan;
  const replica = replicas[tries];
  if (offset >= here.settings.readSize) here.clearTimer("scan");
  else {
    if (replica) here.send(replica, { type: "ReadRange", offset });
    else here.send("Master", { type: "FindChunk", index: chunkIndexOf(offset) });
    here.setTimer("scan", scanTimeout);
  }
  return { ...s, scan };
}

export const startScan = (s: State, here: Here): State =>
  continueScan(s, s.scan ?? { offset: 0, replicas: [], tries: 0 }, here);

/** Moves on to the next replica. After the last, the client asks the master again. */
export function retryScan(s: State, here: Here): State {
  if (!s.scan) return s;
  const { offset, replicas, tries } = s.scan;
  const next = tries + 1 < replicas.length ? { replicas, tries: tries + 1 } : { replicas: [], tries: 0 };
  return continueScan(s, { offset, ...next }, here);
}

type ScanHandlers = Pick<Handlers<GfsTypes>["onMessage"], "FindChunk" | "ChunkAt" | "ReadRange" | "Range">;

export const scanHandlers: ScanHandlers = {
  FindChunk: ({ table }, { index }, client, here) =>
    here.send(client, { type: "ChunkAt", index, replicas: table?.[index] ?? [] }),
  ChunkAt: (s, { index, replicas }, _, here) => {
    if (!s.scan || s.scan.replicas.length > 0 || index !== chunkIndexOf(s.scan.offset)) return;
    return continueScan(s, { ...s.scan, replicas }, here);
  },
  ReadRange: ({ stores }, { offset }, client, here) => {
    if (stores?.includes(chunkIndexOf(offset))) here.send(client, { type: "Range", offset });
  },
  Range: (s, { offset }, _, here) => {
    if (offset !== s.scan?.offset) return;
    const next = offset + rangeSize;
    const isSameChunk = chunkIndexOf(next) === chunkIndexOf(offset);
    return continueScan(s, isSameChunk ? { ...s.scan, offset: next } : { offset: next, replicas: [], tries: 0 }, here);
  },
};
