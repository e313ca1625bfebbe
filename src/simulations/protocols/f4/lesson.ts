// “Make it work”: the photo outlives its own disk, then three more, and then its whole stripe.
import { type FirstMoves, formatCount, type Move, type PlayView, requestMove } from "../lab-kit";
import { finishedRead, isServing, read } from "./play";
import { type F4Types, nodeIds, type Request } from "./state";
import { blocksLeft } from "./supply";

type F4View = PlayView<F4Types>;

const fail = (block: number): Move<Request> => requestMove(nodeIds.a, { type: "fail", what: "disk", block });

/** Returns the move that fails the last disk that is still working, which has a parity block while any is left. */
function failLast(view: F4View) {
  const block = blocksLeft(view).at(-1) ?? 0;
  return { move: fail(block), label: `Fail disk ${block + 1}` };
}

/** Returns the number of blocks beyond those that a rebuild needs, once the photo's own is gone. */
const spareBlocks = (view: F4View): number | undefined =>
  blocksLeft(view).includes(0) ? undefined : blocksLeft(view).length - view.settings.data;

const isRebuilt = (view: F4View): boolean => {
  const result = finishedRead(view);
  return isServing(view) && result?.why === "" && !result.around && result.blocks === view.settings.data;
};

const readPhoto = { move: read, label: "Read the photo" };

export const firstMoves: FirstMoves<F4Types> = [
  (view) =>
    isServing(view) &&
    blocksLeft(view).includes(0) && {
      title: "One photo, on one disk",
      text:
        "This datacentre keeps no second copy. The moon is in block 1, and the next nine blocks hold other people's photos. The last four are *parity blocks*, computed from those ten, and all fourteen together are a *stripe*.\n\n" +
        "Start with a good day.",
      ...readPhoto,
    },
  (view) =>
    isServing(view) &&
    finishedRead(view)?.blocks === 1 &&
    blocksLeft(view).length > view.settings.data && {
      title: "That took one block. What if its disk dies?",
      text: "One disk did all the work, and the parity blocks sat idle. But among thousands of disks some are always broken, and none of the other blocks looks anything like the moon.",
      move: fail(0),
      label: "Fail disk 1",
    },
  (view) => {
    const { data, parity } = view.settings;
    return (
      isServing(view) &&
      spareBlocks(view) === parity - 1 && {
        title: "The photo's disk is gone",
        text: `Its stripe has ${blocksLeft(view).length} blocks left, and none is a copy of the photo. Think of each parity block as an equation that involves all ten blocks of photos. How many blocks does it take to work the moon out?`,
        ...readPhoto,
        options: [
          {
            label: formatCount(parity, "block"),
            reply: "The parity blocks alone would leave the moon mixed up with nine other blocks of photos.",
          },
          formatCount(data, "block"),
          {
            label: formatCount(data + parity - 1, "block"),
            reply: "If it took every block that is left, a second failure would lose the photo.",
          },
        ],
      }
    );
  },
  (view) =>
    isRebuilt(view) &&
    spareBlocks(view) === view.settings.parity - 1 && {
      title: "Ten blocks rebuild the photo",
      text:
        "Each parity block blends all ten blocks of photos, so the decoder needed one of them, and the nine others to take out of the blend. This is a *Reed-Solomon code*. A read now keeps ten disks busy instead of one, which f4 can afford because old photos are rarely viewed.\n\n" +
        "Three blocks were not needed. Let us see whether they can really be spared.",
      answer: formatCount(view.settings.data, "block"),
      ...failLast(view),
    },
  (view) =>
    isServing(view) &&
    spareBlocks(view) === 2 && {
      title: "Twelve blocks are left",
      text: "That is two failures, which would have been the end of a photo that had two plain copies on those disks. Each block is in a rack of its own, so even a dead rack costs the stripe only one.",
      ...failLast(view),
    },
  (view) =>
    isServing(view) &&
    spareBlocks(view) === 1 && {
      title: "Eleven blocks are left",
      text: "Three failures can destroy three plain copies, which take more than twice the space of this stripe. The real f4 would be rebuilding the lost blocks by now, but we shall not give it time.",
      ...failLast(view),
    },
  (view) =>
    isServing(view) &&
    spareBlocks(view) === 0 && {
      title: "Four disks are gone",
      text: "Four disks are gone, including the photo's own. Count the blocks that are left. Can this datacentre still rebuild the moon?",
      ...readPhoto,
      options: [
        "Yes",
        { label: "No", reply: "It could not if it needed particular blocks. But it needs only ten, and ten are left." },
      ],
    },
  (view) =>
    isRebuilt(view) &&
    spareBlocks(view) === 0 && {
      title: "Any ten blocks will do",
      text:
        "It does not matter which ten survive. So any four of the fourteen disks may fail, for only 1.4 times the space of the photos themselves.\n\n" +
        "Now there is nothing to spare. Go one step too far.",
      answer: "Yes",
      ...failLast(view),
    },
  (view) =>
    spareBlocks(view) === -1 &&
    view.isAtRest &&
    !finishedRead(view) && {
      title: "Nine blocks are one too few",
      text:
        "Nine blocks cannot determine ten, so this datacentre has lost the moon, as surely as if it had been flooded.\n\n" +
        "f4 has one more defence. Each block here has a *buddy* in another datacentre, which holds different photos. A third stores the *XOR* of the pair, with a 1 wherever their bits differ: 1100 and 1010 give 0110. Neither has a copy of the moon. How many of the two must a read ask?",
      ...readPhoto,
      options: [
        {
          label: "Either one",
          reply: "The buddy is only somebody else's photos, and the XOR only those photos mixed with the moon.",
        },
        "Both",
      ],
    },
  (view) => {
    const result = finishedRead(view);
    return (
      result?.why === "" &&
      result.around && {
        title: "Two other datacentres give the photo back",
        text:
          "A second XOR with the buddy cancels the buddy out, and leaves the moon: 0110 and 1010 give 1100 again. It is parity again, with datacentres in place of disks.\n\n" +
          "So f4 survives four failures in a stripe, or the loss of a whole datacentre, for 2.1 times the space of its photos, where Facebook's older store took 3.6. It pays with slower reads on a bad day.",
        answer: "Both",
      }
    );
  },
];
