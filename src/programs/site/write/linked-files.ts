// A picture or a handout is as private as the text that links to it, so it follows that text out of Git and back.
import { existsSync, readFileSync } from "node:fs";
import { basename, join, relative, sep } from "node:path";
import { escapeRegExp } from "#base/text";
import { pageFileName } from "#reading/importer/session-files";
import { isLink, readInlines } from "#reading/markdown/inline-model";
import { safeDecodeUri } from "#reading/model/anchor";
import { nameKey } from "#reading/model/file-names";
import { isMembersOnly, linkedFilesFolder, mayPublish, minutesFileOf } from "#reading/publishing/audience";
import { fieldsOf } from "#reading/season/members-only";
import { listFilesUnder, readTextSync } from "../files";
import { editFiles } from "./write-files";

const namesUnder = async (folder: string): Promise<readonly string[]> =>
  (await listFilesUnder(folder)).map((path) => relative(folder, path).split(sep).join("/"));

/** A file can also be named by a field of the front matter, or by an HTML attribute. */
const fileField = /(?<=\b(?:src|href)=|\b(?:slides|recording|logo|file):).*/g;

/** Returns the destinations of a text's links, apart from those on the web. */
const localLinksIn = (markdown: string): readonly string[] =>
  [
    ...readInlines(markdown).flatMap((each) => (each.kind === "wiki" ? each.target : isLink(each) ? each.href : [])),
    ...(markdown.match(fileField) ?? []),
  ].filter((destination) => !/^[ "']*(?:\w+:)?\/\//.test(destination));

/** Returns a test for the files whose names occur in the `parts` of the Markdown among `names`. */
function mentionTest(
  folder: string,
  names: readonly string[],
  parts = (markdown: string): readonly string[] => [markdown],
): (name: string) => boolean {
  const texts = names
    .filter((name) => /\.md$/i.test(name))
    .flatMap((name) => parts(readTextSync(join(folder, name)) ?? ""));
  const text = nameKey(
    texts
      .join("\n")
      .replaceAll("\\", "")
      .replace(/(?:%[\da-f]{2})+/gi, safeDecodeUri),
  );
  return (name) => new RegExp(`(?<![\\w-])${escapeRegExp(nameKey(basename(name)))}(?!\\w)`).test(text);
}

/** Minutes that the season publishes count as public, wherever they are stored. */
function publicAmong(folder: string, names: readonly string[]): readonly string[] {
  const { audience, publish } = fieldsOf(readTextSync(join(folder, "season.md")) ?? "");
  const settings = {
    audience: audience === "internal" ? audience : "public",
    publish: [publish].flat().filter((each) => each === "minutes"),
  } as const;
  const tracked = names.filter((name) => !isMembersOnly(name) && name !== pageFileName);
  return [...tracked, ...(mayPublish(settings, "minutes") ? tracked.map(minutesFileOf) : [])];
}

/** Leaves the file alone, and returns false, if its new name is taken. */
function moveFile(from: string, to: string): boolean {
  if (existsSync(to)) return false;
  const bytes = readFileSync(from);
  editFiles([
    { path: to, before: undefined, after: bytes, like: from },
    { path: from, before: bytes, after: undefined },
  ]);
  return true;
}

/** Moves the files that only private text links to into members-only, and returns their names. */
export async function hideLinkedFiles(folder: string): Promise<readonly string[]> {
  const names = await namesUnder(folder);
  const isPublic = mentionTest(folder, publicAmong(folder, names));
  const isPrivate = mentionTest(folder, names.filter(isMembersOnly), localLinksIn);
  return names
    .filter((name) => /^(?!labs\/|notes\/).*\.(?!md$)\w+$/i.test(name) && !isMembersOnly(name))
    .filter((name) => isPrivate(name) && !isPublic(name))
    .filter((name) => moveFile(join(folder, name), join(folder, linkedFilesFolder, name)));
}

/** Moves back the files that public text now links to. A link may mean a public file of the same name instead. */
export async function returnLinkedFiles(folder: string): Promise<void> {
  const hidden = await namesUnder(join(folder, linkedFilesFolder));
  if (hidden.length === 0) return;
  const names = await namesUnder(folder);
  const taken = new Set(names.filter((name) => !isMembersOnly(name)).map((name) => nameKey(basename(name))));
  for (const name of hidden.filter(mentionTest(folder, publicAmong(folder, names), localLinksIn)))
    if (!taken.has(nameKey(basename(name)))) moveFile(join(folder, linkedFilesFolder, name), join(folder, name));
}
