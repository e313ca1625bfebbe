// How the album's story ends: what the boss can see, or where Ben finds the photo that Ann has moved.
import type { Ending, Operation } from "../lab-kit";
import { type AlbumWrite, ann, ben, isExposed } from "./album";
import { clientOf, type SpannerTypes } from "./state";

/** Ann's move removes the photo from shard A's folder, and adds it to shard B's. */
function foldersWithPhoto(move: Operation, read: Operation): number {
  const versions = read.output as Readonly<Record<string, number>>;
  return Number(versions["A"] !== move.output) + Number(versions["B"] === move.output);
}

const writeOf = ({ process, output, invoked, returned }: Operation): AlbumWrite => ({
  id: process,
  at: Number(output),
  began: invoked,
  told: returned,
});

export const ending: Ending<SpannerTypes> = {
  observe({ operations, telling }) {
    const [first, second] = operations.filter(({ returned }) => returned !== undefined).slice(-2);
    if (telling !== "album" || first?.kind !== "write" || !second) return [];
    const owner = { who: ann.name, face: ann.face };
    if (second.kind === "read") {
      const count = foldersWithPhoto(first, second);
      const place = ["neither folder", "one folder", "both folders"][count];
      return [
        { ...owner, text: "has moved the photo" },
        { who: ben.name, face: ben.face, text: `finds it in ${place}`, isWrong: count !== 1 },
      ];
    }
    const isStory = clientOf(first.process) === ann.name && clientOf(second.process) === ben.name;
    if (!isStory || first.output === second.output) return [];
    const lock = writeOf(first);
    const post = writeOf(second);
    const text = `${post.at < lock.at ? "can" : "cannot"} see Ben's photo`;
    return [
      { ...owner, text: "has made the album private" },
      { who: "The boss", face: "glasses", text, isWrong: isExposed({ lock, post }) },
    ];
  },
};
