// Finds a season's doubts without building its website, and moves the marked text whose reach is known.
import { basename, join } from "node:path";
import { uniqueBy } from "#base/maps";
import { audienceOf } from "#reading/publishing/audience";
import { isGuideFolder } from "#reading/session/guide-folder";
import { ignoring } from "#programs/wire/failures";
import { type Doubt, type Move, writeAnswers } from "../check/doubts";
import { seasonGate } from "../check/season-doubts";
import { listFolder } from "../files";
import { attachedGuideFolders } from "../read/guide-folders";
import { notesBehindMinutes } from "../read/published-note-files";
import { ideaDoubts } from "../read/read-ideas";
import { createLabRegistry, shippedLabs } from "../read/read-labs";
import { readSeasonFolder, type SeasonFolder } from "../read/read-season-folder";
import { isInSessions } from "../read/season-layout";

export type MovedText = Pick<Doubt, "path"> & Pick<Move, "text" | "unmarked">;

const read = (folder: string): Promise<SeasonFolder> => readSeasonFolder(folder, createLabRegistry(shippedLabs));

/** A guide folder must not name the calls of the seasons beside it, whatever it says that it publishes. */
async function withCallsOfSeasons(guide: SeasonFolder): Promise<SeasonFolder> {
  if (!isGuideFolder(guide.season) || !isInSessions(guide.folder)) return guide;
  const parent = join(guide.folder, "..");
  const names = await listFolder(parent);
  const beside = await Promise.all(names.map((name) => read(join(parent, name)).catch(ignoring("it holds no season"))));
  const callLocations = beside.flatMap((each) => each?.callLocations ?? []);
  return { ...guide, season: { ...guide.season, publish: [] }, callLocations };
}

/** `site` lists the seasons that are published together. An internal one is public beside a public one. */
export async function doubtsInSeason(
  folder: string,
  now = Date.now(),
  site: readonly string[] = [],
): Promise<readonly Doubt[]> {
  const stored = await withCallsOfSeasons(await read(folder));
  const others = await Promise.all((site.includes(folder) ? site : []).filter((each) => each !== folder).map(read));
  const audience = audienceOf([stored, ...others].map(({ season }) => season));
  const gate = seasonGate(stored, { ...stored.season, audience }, await notesBehindMinutes(stored), now);
  const ideas = isInSessions(folder) ? await ideaDoubts(join(folder, "..")) : [];
  return uniqueBy([...gate.doubts, ...gate.otherDoubts(), ...ideas], ({ path, line }) => `${path}:${line}`);
}

/** Moves whatever needs no judgement. Every other doubt stays in its file, and still stops publishing. */
export async function movePrivateText(
  folder: string,
  now?: number,
  site?: readonly string[],
): Promise<readonly MovedText[]> {
  const moved: MovedText[] = [];
  for (;;) {
    // A move shifts the other lines of its file, and may add to the file of minutes that has the same name.
    const round = new Map<string, Move & MovedText>();
    for (const doubt of await doubtsInSeason(folder, now, site)) {
      const [move] = round.has(basename(doubt.path)) ? [] : certainMoves([doubt]);
      if (move) round.set(basename(doubt.path), move);
    }
    if (round.size === 0) return moved;
    writeAnswers([...round.values()]);
    moved.push(...round.values());
  }
}

export const certainMoves = (doubts: readonly Doubt[]): readonly (Move & MovedText)[] =>
  doubts.flatMap(({ path, answers }) => {
    const { moves, isCertain } = answers();
    return isCertain ? moves.map((move) => ({ ...move, path })) : [];
  });

/** Returns some seasons' folders, with those of the guides that their website would publish. */
export async function withBorrowedGuides(folders: readonly string[]): Promise<readonly string[]> {
  const guides = await attachedGuideFolders(
    folders,
    await Promise.all(folders.map(read)),
    createLabRegistry(shippedLabs),
  );
  return [...folders, ...guides.map(({ folder }) => folder)];
}

/** Lists moved text by file, and points out the lines that had no mark of their own. */
export const describeMoves = (moved: readonly MovedText[]): string =>
  moved
    .map(({ path, text, unmarked }) => {
      const indented = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`);
      const marked = text.split("\n").filter((line) => line.trim() !== "" && !unmarked.includes(line));
      const rest = unmarked.length === 0 ? [] : ["With this unmarked text:", ...indented(unmarked)];
      return [`From ${path}:`, ...indented(marked), ...rest, ""].join("\n");
    })
    .join("\n");
