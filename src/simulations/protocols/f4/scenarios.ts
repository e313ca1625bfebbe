// f4's scenarios, in the order of the paper.
import { crash, drop, type Moment, type Planned, receives, request, type Scenario, type World } from "../lab-kit";
import {
  blobLength,
  type Cell,
  type F4Types,
  type Message,
  nodeIds,
  type ReadResult,
  type Request,
  routerIn,
} from "./state";

type F4Moment = Moment<F4Types>;
type F4World = World<F4Types>;

const failAt = (at: number, cell: string, what: "disk" | "host" | "rack", block: number): Planned<Request> =>
  request(at, cell, { type: "fail", what, block });
const readAt = (at: number, blob = "moon"): Planned<Request> => request(at, nodeIds.router, { type: "read", blob });

const lastReadResult = (world: F4World): ReadResult | null => routerIn(world)?.disk.last ?? null;

function cellA({ stateOf }: F4World): Cell | undefined {
  const cell = stateOf(nodeIds.a);
  return cell.role === "cell" ? cell : undefined;
}
/** Counts the blocks of cell A that are on failed hardware. */
const blocksAway = (world: F4World): number => cellA(world)?.disk.away.flatMap(({ blocks }) => blocks).length ?? 0;
/** Returns the block that holds the BLOBs, as stored in cell A. */
const bytesOnDisk = (world: F4World): string | undefined => cellA(world)?.disk.volumes.A?.[0] ?? undefined;

const requestedLength = (message: Message): number => (message.type === "Read" ? message.range.length : NaN);

/** The first delivery of a message of this type to a node. */
const arrivalMoment = (title: string, type: Message["type"], at: string): F4Moment => ({
  title,
  when: receives(type, at),
});
/** The step in which a node finishes reconstructing the requested bytes. */
const decodedMoment = (title: string, at: string): F4Moment => ({
  title,
  when: ({ node: actor, sent }) => actor === at && sent.some(({ message }) => message.type === "Decoded"),
});
const halfwayMoment = (at: string): F4Moment => ({
  title: "Five blocks have replied",
  when: ({ stateOf }) => {
    const worker = stateOf(at);
    return worker.role === "worker" && worker.memory?.got.length === 5;
  },
});
const readMoment: F4Moment = {
  title: "The user receives the photo",
  when: (after) => lastReadResult(after) !== lastReadResult(after.previous) && lastReadResult(after)?.text !== null,
};
const refusedMoment: F4Moment = {
  title: "The user gets an error",
  when: (after) => lastReadResult(after)?.text === null,
};

const goneMoment: F4Moment = {
  title: "The last replica of the key is gone",
  when: (after) => routerIn(after)?.disk.deleted.includes("moon") === true,
};
/** The end of the first read of a run, which succeeds. */
const firstReadMoment: F4Moment = {
  title: "The user receives the photo",
  when: (after) => lastReadResult(after) !== null,
};

const locatedMoment: F4Moment = {
  ...arrivalMoment("The index returns the location", "At", nodeIds.router),
  meanwhile: "A user asks for the photo, and Datacentre A looks it up in its index.",
};
const decodingMoments = {
  halfway: {
    ...halfwayMoment(nodeIds.backoffA),
    meanwhile: "The decoder has asked all 13 surviving blocks, and will use the first 10 replies.",
  },
  decoded: { ...decodedMoment("Ten blocks are enough", nodeIds.backoffA), meanwhile: "More replies arrive." },
};

export const scenarios: Readonly<Record<string, Scenario<F4Types>>> = {
  "one-read": {
    title: "A read when nothing has failed",
    question: "Does protection against disk failure slow down a read?",
    premise:
      "Parity blocks exist to rebuild lost data. Today every disk is healthy, and the whole photo is in block 1.",
    spotlight: { on: "photo", text: "Read from a single disk" },
    poster: "read",
    watch: "A read takes two steps: the index locates the photo, and then its bytes are read.",
    schedule: [readAt(0)],
    moments: {
      located: locatedMoment,
      read: readMoment,
    },
    claim:
      "When nothing has failed, erasure coding adds no cost to a read: f4 fetches just the photo's bytes from a single block.",
    tryNext: { text: "Fail the disk that holds the photo", scenario: "lost-disk" },
    shows: (last) => lastReadResult(last)?.text === "moon" && lastReadResult(last)?.blocks === 1,
  },
  "lost-disk": {
    title: "The disk with the photo has failed",
    question: "How do you read a photo whose only disk has failed?",
    premise:
      "The photo was in block 1, and there is no copy here. Nine other data blocks remain, and four parity blocks computed from all ten.",
    opens: true,
    watch:
      "Datacentre A keeps a photo in one of 10 data blocks, and has computed 4 spare parity blocks from those ten. Watch which bytes the decoder reads from the other 13 blocks.",
    schedule: [failAt(0, nodeIds.a, "disk", 0), readAt(5)],
    moments: {
      failed: { title: "The photo's disk fails", when: ({ request }) => request?.type === "fail" },
      asked: {
        ...arrivalMoment("The decoder reads the other blocks", "Decode", nodeIds.backoffA),
        meanwhile: "A user asks for the photo. Its block cannot be read, so the request falls back on a decoder.",
      },
      ...decodingMoments,
      read: readMoment,
    },
    predictions: {
      "asks-for": {
        ask: "A block holds many photos, and this one is a small slice of it (four bytes in this model). What does the decoder read from each of the other blocks?",
        when: receives("Decode", nodeIds.backoffA),
        answers: [
          {
            text: "All of it, to rebuild the lost block.",
            holds: ({ sent }) => sent.some(({ message }) => requestedLength(message) > blobLength),
          },
          {
            text: "Only the four bytes at the photo's offset.",
            reason:
              "Parity is computed byte by byte, so the same four bytes from any ten other blocks are enough to rebuild the photo.",
            holds: ({ sent }) => sent.every(({ message }) => requestedLength(message) === blobLength),
          },
        ],
      },
    },
    claim:
      "The photo survives the loss of its disk, because any ten blocks determine the rest. The decoder asked thirteen disks and needed ten, but not the backup in other datacentres.",
    tryNext: { text: "Fail the whole datacentre", scenario: "datacentre-away" },
    shows: (last) =>
      lastReadResult(last)?.text === "moon" &&
      lastReadResult(last)?.blocks === 10 &&
      lastReadResult(last)?.bytes === 40,
    steps: 60,
  },
  "wide-stripe": {
    title: "A disk fails in a wider stripe",
    question: "What does a read cost in a stripe of 12 data blocks?",
    watch: "The stripe has 12 data blocks and 4 of parity, and the photo's disk fails. Count what the decoder needs.",
    settings: { data: 12 },
    schedule: [failAt(0, nodeIds.a, "disk", 0), readAt(5)],
    moments: {
      failed: { title: "The photo's disk fails", when: ({ request }) => request?.type === "fail" },
      decoded: {
        ...decodedMoment("Twelve blocks are needed", nodeIds.backoffA),
        meanwhile: "A user asks for the photo, and the decoder reads from the 15 surviving blocks.",
      },
      read: readMoment,
    },
    claim: "A wider stripe spends less on parity, but it needs 16 racks, and the decoder needs 12 blocks.",
    shows: (last) => lastReadResult(last)?.text === "moon" && lastReadResult(last)?.blocks === 12,
    steps: 70,
  },
  "one-cell": {
    title: "One datacentre on its own",
    question: "What changes for a read when its disk fails?",
    watch: "A user reads the photo twice, before and after its disk fails. No other datacentre can help.",
    settings: { fallback: false },
    schedule: [readAt(0), failAt(50, nodeIds.a, "disk", 0), readAt(55)],
    moments: {
      located: locatedMoment,
      served: { ...firstReadMoment, meanwhile: "The disk that holds block 1 returns the photo's bytes." },
      failed: { title: "The photo's disk fails", when: ({ request }) => request?.type === "fail" },
      asked: {
        ...arrivalMoment("The decoder reads the other blocks", "Decode", nodeIds.backoffA),
        meanwhile: "The user asks again. Block 1 cannot be read, so the request goes to the decoder.",
      },
      ...decodingMoments,
      read: { title: "The user receives the rebuilt photo", when: (after) => lastReadResult(after)?.blocks === 10 },
    },
    claim: "The first read touched one disk. The second asked thirteen, and needed ten.",
    steps: 60,
    shows: (last) => lastReadResult(last)?.text === "moon" && lastReadResult(last)?.blocks === 10,
  },
  rebuild: {
    title: "A lost block is rebuilt in the background",
    question: "How does a stripe get its lost block back?",
    poster: "halfway",
    watch: "The coordinator schedules a rebuild of the lost block. Watch how much the rebuilder has to read.",
    settings: { repair: true },
    schedule: [failAt(0, nodeIds.a, "disk", 0)],
    moments: {
      handed: arrivalMoment("The rebuilder starts work", "Decode", nodeIds.rebuilder),
      halfway: halfwayMoment(nodeIds.rebuilder),
      back: { title: "The block is restored", when: receives("Decoded") },
    },
    claim: "The rebuilder restores the block byte for byte, so the stripe can once again tolerate four failures.",
    tryNext: { text: "Replace the parity with plain copies", breakRule: "anyTen" },
    shows: (run) => {
      const blocksIn = (world: F4World) => cellA(world)?.disk.volumes.A?.join();
      return blocksIn(run) === blocksIn(run.initial) && run.steps.some((step) => blocksIn(step) !== blocksIn(run));
    },
  },
  "datacentre-away": {
    title: "A whole datacentre is down",
    question: "Can a photo survive the loss of its datacentre?",
    watch: "Neither the XOR block nor the buddy block contains the photo. Watch f4 recover it by combining the two.",
    schedule: [crash(0, nodeIds.a), readAt(5)],
    moments: {
      "given-up": {
        title: "The read times out",
        meanwhile: "Datacentre A goes down, and then a user asks it for the photo.",
        when: ({ kind, node }) => kind === "timer" && node === nodeIds.router,
      },
      combined: decodedMoment("Two blocks have been combined", nodeIds.geo),
      read: readMoment,
    },
    claim:
      "f4 survives the loss of a datacentre without a full replica: XORing one block from each of the other two recovers the photo.",
    tryNext: { text: "Add three more failures", scenario: "four-failures" },
    shows: (last) => lastReadResult(last)?.text === "moon" && lastReadResult(last)?.blocks === 2,
  },
  "four-failures": {
    title: "Four failures at once",
    question: "Can a photo survive four failures at once?",
    premise:
      "The photo's datacentre, A, is down. Combining one block from each of the other two would restore it, but both blocks are lost too.",
    spotlight: { on: "operand B", text: "Healthy disks must rebuild both first" },
    poster: 5,
    watch:
      "A datacentre, a rack, a host and a disk all fail at once. Count the blocks that f4 needs to recover one photo.",
    schedule: [
      crash(0, nodeIds.a),
      failAt(1, nodeIds.x, "rack", 0),
      failAt(2, nodeIds.x, "host", 13),
      failAt(3, nodeIds.b, "disk", 0),
      readAt(5),
    ],
    moments: {
      "xor-away": {
        ...arrivalMoment("The XOR block cannot be read", "Decode", nodeIds.backoffX),
        meanwhile:
          "Datacentre A, a rack and a host in X, and a disk in B all fail. A read times out, and turns to the XOR.",
      },
      halfway: halfwayMoment(nodeIds.backoffX),
      "buddy-lost": arrivalMoment("The buddy block cannot be read either", "Decode", nodeIds.backoffB),
      "buddy-halfway": {
        ...halfwayMoment(nodeIds.backoffB),
        title: "Five blocks of the buddy volume have replied",
      },
      combined: decodedMoment("Twenty blocks have been combined", nodeIds.geo),
      read: readMoment,
    },
    claim:
      "The photo survives all four failures, but reading it takes twenty blocks instead of one: ten for each operand of the XOR.",
    tryNext: { text: "Store the XOR with volume A instead", breakRule: "thirdDatacentre" },
    steps: 100,
    shows: (last) => lastReadResult(last)?.text === "moon" && lastReadResult(last)?.blocks === 20,
  },
  "volume-locks": {
    title: "A volume fills up and migrates",
    question: "Do users notice when a volume moves to f4?",
    poster: "locked",
    watch:
      "One more photo fills the volume, and Haystack locks it. Watch which store serves reads during the migration.",
    settings: { coming: 1 },
    schedule: [request(0, nodeIds.router, { type: "write" }), readAt(3), readAt(200, "bird")],
    moments: {
      locked: arrivalMoment("The full volume is locked", "Write", nodeIds.haystack),
      striped: arrivalMoment("The parity blocks are computed", "Volume", nodeIds.a),
      moved: arrivalMoment("Reads switch to f4", "Moved", nodeIds.router),
    },
    claim: "Users never notice the migration, because Haystack keeps serving the volume until f4 has stored all of it.",
    tryNext: { text: "Delete a photo from a locked volume", scenario: "deleted" },
    shows: (last) => routerIn(last)?.disk.home === nodeIds.a && lastReadResult(last)?.text === "bird",
  },
  deleted: {
    title: "Deleting a photo by destroying its key",
    question: "How do you delete from a store that never changes?",
    watch: "The owner deletes a photo. Watch what f4 destroys, and what a later read returns.",
    settings: { shows: "keys" },
    schedule: [request(0, nodeIds.router, { type: "delete", blob: "moon" }), readAt(60)],
    moments: {
      gone: goneMoment,
      refused: refusedMoment,
    },
    predictions: {
      "still-there": {
        ask: "Every replica of the key for “moon” has been destroyed. Are its bytes still on the disks?",
        when: (after) =>
          routerIn(after.previous)?.disk.deleted.length === 0 && routerIn(after)?.disk.deleted.length === 1,
        answers: [
          {
            text: "Yes, unchanged.",
            reason: "A deletion destroys only the key, without which the bytes cannot be decrypted.",
            holds: (after) => bytesOnDisk(after) !== undefined,
          },
          { text: "No, they are gone." },
        ],
      },
    },
    claim:
      "The photo's bytes are still on disk, but without their key they are noise, so f4 never has to rewrite a stripe to delete a photo.",
    tryNext: { text: "Let a deletion miss one replica", breakRule: "everyCopy" },
    shows: (last) => lastReadResult(last)?.why === "no key" && bytesOnDisk(last) !== undefined,
  },
  "lost-deletion": {
    title: "A key store misses a deletion",
    question: "When does a photo count as deleted?",
    watch: "The request to destroy the key never reaches Key store 2. Later, somebody asks for the photo.",
    settings: { shows: "keys" },
    schedule: [
      request(0, nodeIds.router, { type: "delete", blob: "moon" }),
      drop(0, nodeIds.router, "Keys 2", "Destroy"),
      readAt(300),
    ],
    moments: {
      gone: goneMoment,
      refused: { ...refusedMoment, meanwhile: "Somebody asks for the photo, but neither store has its key." },
    },
    claim: "The deletion was retried until both key stores had confirmed it, so no later read could decrypt the photo.",
    shows: (last) => lastReadResult(last)?.why === "no key" && routerIn(last)?.disk.deleted.length === 1,
  },
  "keys-one-by-one": {
    title: "The key stores fail one by one",
    question: "How many key stores can f4 lose?",
    watch: "One key store is wiped, and then the other. After each failure, a user asks for the photo.",
    settings: { shows: "keys" },
    schedule: [request(0, "Keys 1", { type: "lose" }), readAt(5), request(60, "Keys 2", { type: "lose" }), readAt(65)],
    moments: {
      first: { title: "One key store is wiped", when: ({ request }) => request?.type === "lose" },
      served: { ...firstReadMoment, meanwhile: "A user asks for the photo, and the other store supplies its key." },
      wiped: { title: "The last keys are lost", when: ({ node, kind }) => kind === "request" && node === "Keys 2" },
      refused: { ...refusedMoment, meanwhile: "The user asks again. The bytes arrive, but no key does." },
    },
    claim: "One key store was enough. With none, every photo is unreadable, although no disk has failed.",
    shows: (last) => lastReadResult(last)?.why === "no key" && blocksAway(last) === 0,
  },
  "keys-lost": {
    title: "The data survives, but the keys do not",
    question: "What is the data worth without its keys?",
    watch: "Both replicas of the key store are lost, while every block in all three datacentres is intact.",
    settings: { shows: "keys" },
    schedule: [request(0, "Keys 1", { type: "lose" }), request(1, "Keys 2", { type: "lose" }), readAt(5)],
    moments: {
      refused: refusedMoment,
    },
    claim: "Losing a key is the same as deleting the photo, so the keys must be at least as durable as the data.",
    tryNext: { text: "Keep only one replica of the keys", breakRule: "keysLikeData" },
    shows: (last) => lastReadResult(last)?.why === "no key" && routerIn(last)?.disk.deleted.length === 0,
  },
  "racks-fail": {
    title: "Three racks fail",
    question: "What does a failed rack cost a stripe?",
    watch: "Each rack holds one of the stripe's fourteen blocks. Three racks fail, one after the other.",
    settings: { failures: 3, fallback: false },
    schedule: [...[0, 2, 4].map((block, at) => failAt(10 * at, nodeIds.a, "rack", block)), readAt(30)],
    moments: {
      third: { title: "Eleven blocks remain", when: (after) => cellA(after)?.disk.away.length === 3 },
      decoded: {
        ...decodedMoment("Ten blocks are enough", nodeIds.backoffA),
        meanwhile: "A user asks for the photo, and the decoder collects ten of the eleven blocks that are left.",
      },
      read: readMoment,
    },
    claim: "Three racks cost three blocks, so the photo was rebuilt with one to spare.",
    steps: 60,
    shows: (last) => blocksAway(last) === 3 && lastReadResult(last)?.text === "moon",
  },
  "bad-batch": {
    title: "Five disks of one stripe fail",
    question: "Is a photo lost when its stripe has too few blocks?",
    watch: "Five disks in Datacentre A fail, the photo's among them. Then a user asks for it.",
    settings: { failures: 5 },
    schedule: [...[0, 3, 5, 8, 11].map((block, at) => failAt(at, nodeIds.a, "disk", block)), readAt(10)],
    moments: {
      fifth: { title: "Nine blocks remain", when: ({ request }) => request?.type === "fail" && request.block === 11 },
      undecodable: {
        ...decodedMoment("Nine blocks are too few", nodeIds.backoffA),
        meanwhile: "A user asks for the photo. Datacentre A tries to decode it, but finds only nine blocks.",
      },
      read: { ...readMoment, meanwhile: "The read turns to the XOR and buddy blocks in the other datacentres." },
    },
    claim: "Datacentre A could not rebuild the photo, but the buddy and the XOR could.",
    steps: 80,
    shows: (last) => lastReadResult(last)?.text === "moon",
  },
  "three-racks": {
    title: "Two blocks on every rack",
    question: "What if too many blocks share a rack?",
    premise:
      "Rebuilding the photo here takes any 10 of these 14 blocks. They were stored two to a rack, and three racks have failed.",
    spotlight: { on: "Backoff A blocks", text: "Two blocks short" },
    poster: "eight",
    watch: "Each rack holds two of the stripe's fourteen blocks. Three racks fail, one after the other.",
    settings: { failures: 3 },
    without: ["distinctRacks"],
    schedule: [failAt(0, nodeIds.a, "rack", 0), failAt(10, nodeIds.a, "rack", 2), failAt(20, nodeIds.a, "rack", 4)],
    moments: {
      twelve: {
        title: "Twelve blocks remain, two more than needed",
        when: (after) => blocksAway(after) === 2,
      },
      eight: { title: "Eight blocks are too few", when: (after) => blocksAway(after) === 6 },
    },
    claim:
      "The stripe survived two rack failures, but not the third. With one block per rack, it would have survived four.",
    tryNext: { text: "Choose the racks yourself", scenario: "two-on-a-rack" },
    shows: (last) => blocksAway(last) === 6,
  },
  "two-on-a-rack": {
    title: "Can three failed racks destroy a stripe?",
    watch: "Here each rack holds two blocks of the stripe. Click a rack in Datacentre A to fail it.",
    settings: { operations: 1, crashes: 0, drops: 0 },
    without: ["distinctRacks"],
    claim: "With two blocks on each rack, three rack failures cost six blocks, two more than a stripe can tolerate.",
    tryNext: { text: "See the paper's placement survive", scenario: "four-failures" },
    shows: ({ steps }) =>
      steps.every((step) => cellA(step)?.disk.away.every(({ what, blocks }) => what !== "rack" || blocks.length === 2)),
    goal: {
      title: "Make a cell lose a volume with no more failures than parity blocks.",
      property: "local",
      hint: "A stripe survives the loss of four blocks. Each failed rack now takes two with it.",
    },
  },
};
