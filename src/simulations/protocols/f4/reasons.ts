// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { formatCount, type NodeId, phrase, ruleRef, valueRef } from "../lab-kit";
import {
  type ByteRange,
  type Here,
  nodeIds,
  type ReadResult,
  sizeOf,
  type StripeDecode,
  type XorRecovery,
} from "./state";

export const why = {
  locksVolume: (here: Here): void =>
    here.explain(
      "A full volume is locked against writes. It would normally stay in Haystack until it had cooled; here it migrates immediately.",
      { section: "§4" },
    ),
  redirectsReads: (here: Here): void =>
    here.explain("In this simulation, Haystack serves the volume until both the stripe and its XOR are stored in f4."),
  storesStripe: (blocks: readonly string[], stripe: readonly string[], here: Here): void =>
    here.explain(
      () =>
        phrase`The stripe has ${valueRef(blocks.length)} data blocks and ${valueRef(stripe.length - blocks.length)} parity blocks, spread over the cell's racks.`,
      { section: "§5.3" },
    ),
  deletes: (here: Here): void =>
    here.explain("f4 deletes a photo by destroying its key. The encrypted bytes stay on disk.", { section: "§5.3" }),
  startsRead: (here: Here): void =>
    here.explain("The location and the key are fetched in parallel.", { section: "§5.3" }),
  readsRange: (range: ByteRange, here: Here): void =>
    here.explain(
      () => phrase`With the location known, the read fetches only the photo's ${valueRef(sizeOf(range.length))}.`,
      { section: "§5.3" },
    ),
  turnsToDecoder: (here: Here): void =>
    here.explain("The read falls back on a decoder, which can decode the bytes from the rest of the stripe.", {
      section: "§5.3",
    }),
  finishesRead: (text: string | null, late: boolean, error: ReadResult["why"], here: Here): void =>
    here.explain(
      () => {
        if (text !== null)
          return late
            ? phrase`The photo had been deleted, but a replica of its key survived.`
            : phrase`It arrives exactly as it was stored.`;
        if (error === "no key") return phrase`The encrypted bytes are intact, but no replica of their key is left.`;
        return error === "no answer"
          ? phrase`The read has no other node to try, so the user gets an error.`
          : phrase`Too many blocks are unavailable, so the user gets an error.`;
      },
      { section: "§5.3" },
    ),
  confirmsDeletion: (left: readonly NodeId[], here: Here): void =>
    here.explain(
      () =>
        left.length === 0
          ? phrase`No replica of the key is left, so the photo is unreadable wherever its bytes are.`
          : here.rules.everyCopy
            ? phrase`A majority of the key stores have destroyed the key.`
            : phrase`${ruleRef("everyCopy")} is off, so one confirmation is enough, although other replicas may still have the key.`,
      { section: "§5.3", rule: "everyCopy" },
    ),
  startsDecode: (range: ByteRange, requestedRange: ByteRange, isSparing: boolean, here: Here): void =>
    here.explain(
      () => {
        const { data, parity } = here.settings;
        const others = data + parity - 1;
        if (isSparing) return phrase`The rebuilder reads ${valueRef(data)} of the other blocks in full.`;
        if (!here.rules.anyTen && range === requestedRange)
          return phrase`Without a code, only a plain copy of the lost block will do.`;
        if (here.self === nodeIds.rebuilder)
          return phrase`With these settings, the rebuilder requests the other ${valueRef(others)} blocks in full. Any ${valueRef(data)} of them are enough.`;
        return range === requestedRange
          ? phrase`The code works byte by byte, so the decoder needs only the same ${valueRef(sizeOf(range.length))} from any ${valueRef(data)} of the other ${valueRef(others)} blocks.`
          : phrase`${ruleRef("onlyTheBytes")} is off, so the decoder reads whole ${valueRef(sizeOf(range.length))} blocks for a ${valueRef(sizeOf(requestedRange.length))} photo.`;
      },
      { rule: "onlyTheBytes" },
    ),
  awaitsBlocks(job: StripeDecode, bytes: string | null, here: Here): void {
    if (bytes !== null && here.rules.anyTen)
      here.explain(() => `That makes ${job.got.length} of the ${here.settings.data} that it needs.`, {
        section: "§5.3",
      });
  },
  finishesDecode: (result: string | undefined, here: Here): void =>
    here.explain(
      () =>
        result === undefined
          ? phrase`The available blocks do not determine the lost one.`
          : here.rules.anyTen
            ? phrase`Each parity block is an equation over the data blocks, so any ${valueRef(here.settings.data)} blocks determine all the others.`
            : phrase`${ruleRef("anyTen")} is off, so only a plain copy of the lost block can replace it.`,
      { rule: "anyTen" },
    ),
  startsRebuild: (here: Here): void =>
    here.explain("Unlike a read, a rebuild has to reconstruct the whole block rather than a single photo.", {
      section: "§5.3",
    }),
  postponesRebuild: (here: Here): void =>
    here.explain("In this simulation, the coordinator tries again later, in case more blocks have returned."),
  storesRebuiltBlock: (isOriginal: boolean, here: Here): void =>
    here.explain(
      () =>
        phrase`The rebuilt block ${isOriginal ? "matches the original byte for byte" : "differs from the fully migrated stripe"}.`,
      { section: "§5.3" },
    ),
  storesXor: (here: Here): void =>
    here.explain("Storing the XOR instead of a replica lets one stripe protect two volumes.", { section: "§5.4" }),
  turnsToXor: (failure: "silent" | "undecodable", here: Here): void =>
    here.explain(
      () =>
        phrase`${failure === "silent" ? "Datacentre A is not responding." : "Datacentre A cannot rebuild the block."} ${
          here.rules.thirdDatacentre
            ? phrase`The read turns to the ${here.rules.apartFromBuddy ? "third" : "buddy's"} datacentre, which stores the XOR of A and B`
            : phrase`${ruleRef("thirdDatacentre")} is off, so the XOR is in the same datacentre`
        }.`,
      { rule: "thirdDatacentre" },
    ),
  startsXor: (here: Here): void =>
    here.explain("The missing block is the XOR of two others: its buddy in B, and the XOR block.", { section: "§5.4" }),
  decodesOperand: (here: Here): void =>
    here.explain("That datacentre's own decoder can still decode the bytes from the rest of the stripe.", {
      section: "§5.5",
    }),
  finishesXor: (job: XorRecovery, result: string | null, here: Here): void =>
    here.explain(
      () =>
        result === null
          ? phrase`The XOR needs both operands, so the missing block cannot be recovered.`
          : phrase`XORing A ⊕ B with B leaves A. In all, it needed ${valueRef(job.blocks)} blocks.`,
      { section: "§5.4" },
    ),
  losesHost: (block: number, here: Here): void =>
    here.explain(
      () => phrase`Block ${valueRef(block + 1)} is unavailable until its host recovers, but its data is intact.`,
      { section: "§6.4" },
    ),
  losesRack(rack: number, here: Here): void {
    here.explain(
      () =>
        here.rules.distinctRacks
          ? phrase`Rack ${valueRef(rack)} holds one block of each stripe, so no stripe loses more than one.`
          : phrase`${ruleRef("distinctRacks")} is off, so rack ${valueRef(rack)} takes two blocks of the same stripe with it.`,
      { rule: "distinctRacks" },
    );
    if (!here.rules.distinctRacks)
      here.explain(() => phrase`Decoding requires ${formatCount(here.settings.data, "block")}.`, { section: "§5.3" });
  },
  losesDisk: (block: number, here: Here): void =>
    here.explain(
      () =>
        phrase`Block ${valueRef(block + 1)} is lost. ${here.settings.repair ? "The coordinator schedules a rebuild, which runs slowly to leave room for reads" : "Nothing replaces it on disk in this run"}.`,
      { section: "§5.3" },
    ),
};
