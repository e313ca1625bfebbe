// Keeps off a website the files in private folders, and whatever is derived from a members-only paper.
import { existsSync, realpathSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { lettersAndDigits } from "#base/text";
import { type Note, readingOfNote } from "#reading/model/note";
import type { Audience, Reading, Season, Session } from "#reading/model/session";
import { isSamePaper } from "#reading/papers/identity/resolve-paper";
import { refersTo } from "#reading/path/borrow-guides";
import { membersOnlyFolder } from "#reading/publishing/audience";
import { type Disclosure, numberedSessions } from "./disclosure";
import { listFilesUnder } from "../files";
import type { RedactedFolder } from "./private-text";
import { projectRootOf } from "../read/read-season-folder";

/** Returns the reason why a file's place keeps it off the site, if it does. The file need not exist. */
export type FolderRefusal = (path: string) => string | undefined;

const forMembers = `“${membersOnlyFolder}” is only for an internal site`;

/** Ignores case, as some file systems do. */
function refusalOfRoute(route: string, audience: Audience | undefined): string | undefined {
  const folders = route.toLowerCase().split(sep).slice(0, -1);
  const isPaper = (at: number): boolean => folders[at - 1] === "papers" && /\.pdf$/i.test(route);
  const closed = folders.find((name, at) => name === "private" || (name === membersOnlyFolder && !isPaper(at)));
  if (closed !== undefined) return `a folder named “${closed}” is never published`;
  return folders.includes(membersOnlyFolder) && audience !== "internal" ? forMembers : undefined;
}

/** The test follows symbolic links both into and out of the members-only papers. */
export async function folderRefusal(folder: string, audience: Audience | undefined): Promise<FolderRefusal> {
  const papers = join(projectRootOf(folder), "papers", membersOnlyFolder);
  const filed = audience === "internal" ? [] : await listFilesUnder(papers);
  const targets = new Set(filed.map((path) => realpathSync.native(path)));
  return (path) => {
    const target = existsSync(path) ? realpathSync.native(path) : undefined;
    const written = refusalOfRoute(relative(folder, path), audience);
    if (written !== undefined || target === undefined) return written;
    return targets.has(target) ? forMembers : refusalOfRoute(relative(realpathSync.native(folder), target), audience);
  };
}

interface SeasonInFolder {
  readonly folder: string;
  readonly season: Season;
}

/** Returns the readings whose files may not go on a site. Git ignores those files, so they may well be missing. */
export async function closedPapers(
  seasons: readonly SeasonInFolder[],
  audience: Audience,
): Promise<readonly Reading[]> {
  const papers: Reading[] = [];
  for (const { folder, season } of seasons) {
    const refusal = await folderRefusal(folder, audience);
    const readings = season.sessions.flatMap((session) => session.readings);
    papers.push(...readings.filter(({ file }) => file !== undefined && refusal(join(folder, file)) !== undefined));
  }
  return papers;
}

/** A short title identifies no paper, so the same title also counts. */
const isAmong = (papers: readonly Reading[], reading: Reading): boolean =>
  papers.some((paper) => paper.title === reading.title || isSamePaper(paper, reading));

const isGuideTo = (papers: readonly Reading[], { sessions }: Season): boolean =>
  sessions.some((guide) =>
    guide.readings.some(
      (listed) =>
        listed.role !== "related" &&
        (isAmong(papers, listed) || papers.some((paper) => refersTo(paper, listed, guide))),
    ),
  );

const hasRemarks = ({ remarks, plan = [] }: Reading): boolean => Boolean(remarks) || plan.some((step) => step.remarks);

function withoutRemarksOn<S extends Session>(papers: readonly Reading[], session: S): S {
  const readings = session.readings.map((reading) => {
    if (!hasRemarks(reading) || !isAmong(papers, reading)) return reading;
    const { remarks: _file, plan, ...rest } = reading;
    return { ...rest, ...(plan && { plan: plan.map(({ remarks: _section, ...step }) => step) }) };
  });
  if (readings.every((reading, at) => reading === session.readings[at])) return session;
  const publicVersion = session.publicVersion && withoutRemarksOn(papers, session.publicVersion);
  return { ...session, readings, ...(publicVersion && { publicVersion }) };
}

interface Sources {
  readonly seasons: readonly RedactedFolder[];
  readonly guides: readonly RedactedFolder[];
}

/** Leaves out the remarks on `papers` and the guide folders about them, which quote and summarise those papers. */
export function withoutDerivedText(
  papers: readonly Reading[],
  { seasons, guides }: Sources,
): Sources & Pick<Disclosure, "withheld"> {
  const withheld = new Array<string>();
  const reduce = (source: RedactedFolder): RedactedFolder => {
    const sessions = source.season.sessions.map((session) => withoutRemarksOn(papers, session));
    const changed = sessions.filter((session) => !source.season.sessions.includes(session));
    if (changed.length === 0) return source;
    withheld.push(`The remarks in ${numberedSessions(changed)}, because they are on a members-only paper`);
    return { ...source, season: { ...source.season, sessions } };
  };
  const closed = guides.filter(({ season }) => isGuideTo(papers, season));
  withheld.push(...closed.map(({ folder }) => `The guide in ${folder}, because it is about a members-only paper`));
  return { seasons: seasons.map(reduce), guides: guides.filter((guide) => !closed.includes(guide)), withheld };
}

/** A note that cites no reading, such as a summary, is on all that are assigned, unless it is on the session's text. */
export function isNoteOn(papers: readonly Reading[], note: Note, { readings, body }: Session): boolean {
  const cited = readings.find(({ id }) => id === readingOfNote(note));
  if (cited) return isAmong(papers, cited);
  if (!readings.some((reading) => reading.role !== "related" && isAmong(papers, reading))) return false;
  const { point, quote } = note.target;
  const quotesSession = quote !== undefined && lettersAndDigits(body).includes(lettersAndDigits(quote.exact));
  return note.citation !== undefined || (point === undefined && !quotesSession);
}
