// Runs the publisher up to the point where it would render pages, which needs a build only to read a PDF.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { uniqueBy } from "#base/maps";
import { decodeText } from "#reading/decode-text";
import { readFolders } from "#programs/site/read/read-sources";
import { DoubtError, type Move } from "#programs/site/check/doubts";
import { doubtsInSeason, movePrivateText, recordAudience } from "#programs/site/publishing";
import type { MovedText } from "#programs/site/move/move";
import { redactSeason } from "#programs/site/check/private-text";
import { publishableSeason } from "#programs/site/check/public-season";
import { pdfCleaner } from "#programs/site/attachments/published-pdf";
import { createLabRegistry } from "#programs/site/read/read-labs";
import { readSeasonFolder } from "#programs/site/read/read-season-folder";
import { projectRoot } from "#test/editor/paths";

export const paperRules = { cleanPdf: pdfCleaner(projectRoot), closed: [] };

/** Returns a temporary folder with these files. */
export function folderWith(files: Readonly<Record<string, string | Uint8Array>>): string {
  const root = mkdtempSync(join(tmpdir(), "idsrg-project-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
  }
  return root;
}

const wordsUnder = (folder: string): ReadonlySet<string> =>
  new Set(
    readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((path) => /\.(?:md|txt|csv|tsv|yaml)$/i.test(path))
      .flatMap((path) => decodeText(readFileSync(join(folder, path))).match(/[\p{L}\p{N}]+/gu) ?? []),
  );

const countOf = (words: RegExp, { text }: Move): number => text.match(words)?.length ?? 0;

/** An organiser knows what is private, and picks the shortest extent with the most secret words and no public one. */
export const choiceAmong = (moves: readonly Move[]): Move | undefined => {
  const secrets = (move: Move): number => countOf(/secret|qq|Ann\b/gi, move);
  const fitting = moves.filter((move) => countOf(/PLAIN|PUBLIC|zz/g, move) === 0);
  const range = fitting.find(({ label }) => label.includes("closing mark"));
  return range ?? fitting.toSorted((one, other) => secrets(other) - secrets(one))[0] ?? moves[0];
};

/** Runs Move Private Text, and answers every question with "private". */
export async function moveAsOrganiser(folder: string, now?: number, site?: readonly string[]): Promise<MovedText[]> {
  const moved = [...(await movePrivateText(folder, now, site))];
  // An answer shifts the other lines of its file, and may add to a file of minutes.
  const round = uniqueBy(await doubtsInSeason(folder, now, site), ({ path }) => basename(path)).filter(
    ({ answers }) => answers().moves.length > 0,
  );
  for (const { path, answers } of round) {
    const move = choiceAmong(answers().moves)!;
    move.write();
    moved.push({ ...move, path });
  }
  return round.length === 0 ? moved : [...moved, ...(await moveAsOrganiser(folder, now, site))];
}

/** Also fails if any word is in no file afterwards. */
export async function moveLosingNothing(folder: string, now?: number) {
  const before = wordsUnder(dirname(folder));
  const moved = await moveAsOrganiser(folder, now);
  expect([...before.difference(wordsUnder(dirname(folder)))]).toEqual([]);
  return moved;
}

/** For a season that was written for 0.13. */
export async function publishableAfterMove(folder: string, audience: "public" | "internal" = "public") {
  await recordAudience(await readFolders([folder]), audience);
  await moveLosingNothing(folder, Date.UTC(2027, 0));
  return publishable(folder, audience);
}

/** Throws at a doubt. `text` is all that a page could show. */
export async function publishable(folder: string, audience: "public" | "internal" = "public") {
  const registry = createLabRegistry([]);
  const source = await readSeasonFolder(folder, registry);
  if (source.errors.length > 0) throw new Error(source.errors.join("\n"));
  const redacted = redactSeason(source, audience, registry, Date.UTC(2027, 0));
  if (redacted.doubts.length > 0) throw new DoubtError(redacted.doubts);
  const site = await publishableSeason(redacted, registry, [], paperRules);
  const { season, notes, about } = site.content;
  const text = JSON.stringify([season, [...notes], about, site.copies().map(([, bytes]) => String(bytes))]);
  return { ...site, redacted, text };
}
