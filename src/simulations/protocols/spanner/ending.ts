// What the clients have been told. In the album's story, that is what the boss can see, or where Ben finds the photo.
import type { Ending, Observation, Operation } from "../lab-kit";
import { type AlbumWrite, ann, ben, isExposed } from "./album";
import { albumFound, albumPartOf, isJointWrite } from "./album-part";
import {
  clientEventsIn,
  type CompletedOperation,
  completedOperations,
  findPhantomVersion,
  findVanishedWrite,
  groupOfMissedWrite,
  hasInvertedTimestamp,
} from "./properties";
import { clientOf, type SpannerTypes, type SpannerWorld } from "./state";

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

function personOf({ client }: Pick<CompletedOperation, "client">): Pick<Observation, "who" | "face"> {
  const who = clientOf(client);
  return { who, face: [ann, ben].find(({ name }) => name === who)?.face };
}

function answerTo(operation: CompletedOperation): Observation {
  const { at, found } = operation;
  if (!found) return { ...personOf(operation), text: `is told: saved at ${at}` };
  const sight = Object.values(found).some((version) => version > 0) ? "sees the write" : "sees no write";
  return { ...personOf(operation), text: `reads at ${at}, and ${sight}` };
}

/** Returns an answer, and another that contradicts it. Without a contradiction, it returns the last two. */
function answersIn(world: SpannerWorld): readonly Observation[] {
  const events = clientEventsIn(world);
  const completed = completedOperations(events);
  const against = (right: CompletedOperation, wrong: CompletedOperation, text: string): readonly Observation[] => [
    answerTo(right),
    { ...personOf(wrong), text, isWrong: true },
  ];
  const inverted = completed.find(hasInvertedTimestamp);
  if (inverted?.after) return against(inverted.after, inverted, `comes later, but is stamped ${inverted.at}`);
  const vanished = findVanishedWrite(events);
  if (vanished) return against(vanished.first, vanished.second, "reads later, and the write is gone");
  for (const read of completed)
    for (const write of completed) {
      const group = groupOfMissedWrite(read, write);
      if (group !== undefined) return against(write, read, `reads at ${read.at}, but misses it in row ${group}`);
    }
  const phantom = findPhantomVersion(events);
  if (phantom) return [{ ...personOf(phantom.read), text: "reads a version that never committed", isWrong: true }];
  const open = world.operations.find(({ returned }) => returned === undefined);
  const waiting = open ? [{ ...personOf({ client: open.process }), text: "is still waiting", isWaiting: true }] : [];
  return [...completed.map(answerTo), ...waiting].slice(-2);
}

/** Returns nothing unless the last two answers are those of the album's story. */
function albumEnding({ operations }: SpannerWorld): readonly Observation[] {
  const [first, second] = operations.filter(({ returned }) => returned !== undefined).slice(-2);
  if (first?.kind !== "write" || !second) return [];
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
}

function jointEnding(world: SpannerWorld): readonly Observation[] {
  const [write, read] = completedOperations(clientEventsIn(world)).slice(-2);
  if (!write || write.found || !read?.found) return [];
  const found = albumFound(read.found);
  const isWrong = found === "exposed";
  return [
    { ...personOf(write), text: "has added the photo in private" },
    { ...personOf(read), text: isWrong ? "finds it in a public album" : `finds the album ${found}`, isWrong },
  ];
}

export const ending: Ending<SpannerTypes> = {
  observe(view) {
    const part = albumPartOf(view, view.steps);
    const usual = part === "privacy" || part === "move" ? albumEnding(view) : [];
    const story = isJointWrite(view, view.steps) ? jointEnding(view) : usual;
    const answers = answersIn(view);
    const isMissed = answers.some(({ isWrong }) => isWrong) && !story.some(({ isWrong }) => isWrong);
    return story.length === 0 || isMissed ? answers : story;
  },
};
