// The season for which reading-progress.json was written.
import type { SessionEntry } from "#programs/host/library/catalogue";
import { readSeason } from "#reading/season/read-season";

export function week(number: number, title: string, folder = "club", season = "id: book"): SessionEntry {
  const fields = `id: s${number}\nnumber: ${number}\ntitle: "${title}"\nwhen: soon`;
  const reading = `{ id: book, role: primary, kind: paper, title: "${title}", authors: [] }`;
  const file = { source: `---\n${fields}\nreadings:\n  - ${reading}\n---\n`, fileName: `${number}.md` };
  const [session] = readSeason(`---\n${season}\n---\n`, "book", [file], { lab: () => undefined, ids: [] }).season
    .sessions;
  return { origin: "workspace", uri: `file:///${folder}/sessions/book/${number}.md`, session } as SessionEntry;
}

export const weeks = {
  range: week(1, "Memory, ch. 1-2"),
  twelve: week(2, "Memory, ch. 12"),
  spaced: week(3, "Memory, ch. 4 - 5"),
  list: week(4, "Memory, ch. 2 and 5"),
  unnamed: week(5, "Chapter 1: Introduction"),
};
