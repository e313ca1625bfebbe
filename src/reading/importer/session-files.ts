// Renders an imported page as season.md and one Markdown file per session.
import { fenceKeptLines, keptLinesHeading } from "#reading/session/kept-lines";
import { areDifferentChapters } from "#reading/papers/books/chapter";
import { isSamePaper, startAtSameChapter } from "#reading/papers/identity/same-paper";
import { hashText } from "#reading/hash";
import type { Reading, Season, Session } from "#reading/model/session";
import { isReadingTarget, isWebUrl, localPath } from "./text/links";
import type { GroupPage, PageReading, PageSession } from "./page";
import { normaliseWords } from "#reading/words";
import { locationOf } from "./location";
import { escapeAsParagraph } from "./paragraph";
import { formatMinutes, minutesHeading } from "./minutes";
import { assignPointIds } from "./merge/match-points";
import { matchSessions } from "./merge/match-sessions";
import { quoteYaml } from "#reading/yaml-string";
import { slugify, claimUniqueName } from "#reading/slug";

export interface SeasonFile {
  readonly name: string;
  readonly text: string;
}

/** The last imported page, from which the next import recomputes its merge base. */
export const pageFileName = "group-page.md";
export const correctionsFileName = "group-page.json";

/** Turns a link within the group's site into a path relative to the season's folder. */
export type LinkResolver = (link: string) => string;

export function seasonFolderName({ season }: GroupPage): string {
  return slugify(season.title) || "season";
}

/** If the season exists (`before`), its sessions, points and readings keep their ids and file names. */
export function seasonFiles(
  page: GroupPage,
  before?: Season,
  locate: LinkResolver = localPath,
  listed = matchSessions(page, before),
): readonly SeasonFile[] {
  const same = new Map([...listed].map(([old, row]) => [row, old]));
  const taken = [...(before?.sessions ?? []), ...(before?.deleted ?? [])];
  const names = new Set(taken.map(({ fileName }) => fileName.replace(/\.md$/i, "")));
  const ids = new Set(taken.map(({ id }) => id));
  const readings = new Set(before?.sessions.flatMap((session) => session.readings.map(({ id }) => id)));
  const files = page.sessions.map((session) => {
    const old = same.get(session);
    const name =
      old?.fileName ?? `${claimUniqueName(`${session.number}-${slugify(session.title) || "session"}`, names)}.md`;
    const id = old?.id ?? claimUniqueName(`s${session.number}`, ids);
    return { name, text: sessionText(session, id, old, readings, locate) };
  });
  return [{ name: "season.md", text: seasonText(page, before) }, ...files];
}

function seasonText(page: GroupPage, before: Season | undefined): string {
  const { season, sessions } = page;
  const id = before?.id ?? seasonFolderName(page);
  // Distinguishes this season from another group's season of the same name.
  const uid =
    before === undefined
      ? `${id}-${hashText(JSON.stringify([season.group, sessions.map(({ title, meeting }) => [title, meeting])]))}`
      : before.uid;
  const isGroupOpen = season.isUntitled === true && season.group === season.title;
  const group = (isGroupOpen ? before?.group : undefined) ?? season.group;
  const fields = [
    `id: ${id}`,
    ...(uid === "" ? [] : [`uid: ${uid}`]),
    field("title", (season.isUntitled === true ? before?.title : undefined) ?? season.title),
    ...(group === "" ? [] : [field("group", group)]),
    ...(season.description === "" ? [] : [field("description", season.description)]),
    ...(season.published === "" ? [] : [`published: ${season.published}`]),
    ...(season.book ? [field("book", season.book.title)] : []),
    ...(season.book?.link ? [field("bookLink", season.book.link)] : []),
    ...list("zones", season.zones, ({ name, zone }) => [`name: ${name}`, `zone: ${zone}`]),
  ];
  return `---\n${fields.join("\n")}\n---\n${season.body === "" ? "" : `\n${season.body}\n`}`;
}

/** `taken` holds the season's reading ids, and receives this session's. */
function sessionText(
  session: PageSession,
  id: string,
  before: Session | undefined,
  taken: Set<string>,
  locate: LinkResolver,
): string {
  const isMinutes = session.arePointsMinutes === true && !hasImportedPoints(session, id, before);
  const asked = isMinutes ? [] : session.groups;
  const minutes = formatMinutes(isMinutes ? session.groups : [], session.record);
  const { groups: groupIds, points: pointIds, retired } = assignPointIds(id, asked, before);
  const groups = asked.map((group, at) => ({ ...group, id: groupIds[at] ?? "", ids: pointIds[at] ?? [] }));
  const known = new Set(before?.readings);
  const front = [
    `id: ${id}`,
    `number: ${session.number}`,
    field("title", session.title),
    ...(session.meeting === undefined ? [] : [`meeting: ${session.meeting}`]),
    // A session needs either `meeting` or `when`.
    ...(session.when === undefined && session.meeting !== undefined
      ? []
      : [field("when", session.when ?? "not yet known")]),
    ...(session.minutes === undefined ? [] : [`minutes: ${session.minutes}`]),
    ...locationFields(session),
    ...(session.presenter === undefined ? [] : [field("presenter", session.presenter)]),
    ...(session.isOpenSlot === true ? ["openSlot: true"] : []),
    ...(session.slides === undefined ? [] : [field("slides", session.slides)]),
    ...(session.recording === undefined ? [] : [field("recording", session.recording)]),
    session.readings.length === 0 ? "readings: []" : "readings:",
    ...session.readings.flatMap((reading) => readingYamlLines(reading, known, taken, locate)),
    ...list("groups", groups, (group) => [`id: ${group.id}`, field("title", group.title)], ["groups: []"]),
    ...(session.open ? ["discussion: open"] : []),
    ...list("retired", retired, (point) => [`id: ${point.id}`, field("text", point.text)]),
  ];
  const points = groups.flatMap((group) =>
    group.points.map((point, at) => {
      const under = point.under === undefined ? "" : ` under=${group.ids[point.under]}`;
      return `::: point ${group.ids[at]}${under}\n${escapeAsParagraph(point.text)}\n:::`;
    }),
  );
  const body = [
    ...(points.length > 0 || session.open ? ["## Discussion"] : []),
    ...(session.open ? ["The group’s page leaves the points open for now."] : []),
    ...points,
    ...(minutes === "" ? [] : [`## ${minutesHeading}`, minutes]),
    ...(session.kept.length === 0 ? [] : [`## ${keptLinesHeading}`, fenceKeptLines(session.kept)]),
  ];
  return `---\n${front.join("\n")}\n---\n${body.map((block) => `\n${block}\n`).join("")}`;
}

/** Whether some of the page's items are already points. They stay points, because notes refer to them. */
function hasImportedPoints({ groups }: PageSession, id: string, before: Session | undefined): boolean {
  if (before === undefined || before.points.length === 0) return false;
  const ids = new Set(assignPointIds(id, groups, before).points.flat());
  return before.points.some((point) => point.by === undefined && ids.has(point.id));
}

/** Reuses, at most once, the id of a `known` reading that is the same paper. */
function readingYamlLines(
  reading: PageReading,
  known: Set<Reading>,
  taken: Set<string>,
  locate: LinkResolver,
): readonly string[] {
  const { link = "" } = reading;
  const file = isReadingTarget(link) && !isWebUrl(link) ? locate(link) : "";
  const author = reading.authors[0]?.split(" ").at(-1) ?? "";
  const old =
    [...known].find((each) => normaliseWords(each.title) === normaliseWords(reading.title)) ??
    [...known].find((each) => (each.link === link || each.file === file) && !areDifferentChapters(each, reading)) ??
    [...known].find((each) => isSamePaper(each, reading)) ??
    [...known].find((each) => startAtSameChapter(each, reading));
  if (old !== undefined) known.delete(old);
  const words = reading.title.replace(/https?:\/\/\S+/g, " ").split(/\s+/);
  const start = words.filter((word) => !/^(?:a|an|the|on|of|in|and|for|to)$/i.test(word)).slice(0, 2);
  const name = [author, start.join(" ")].map((part) => slugify(part)).filter(Boolean);
  return asItem([
    `id: ${old?.id ?? claimUniqueName(name.join("-") || "reading", taken)}`,
    `role: ${reading.role}`,
    `kind: ${reading.kind}`,
    field("title", reading.title),
    `authors: [${reading.authors.map((name) => quoteYaml(name)).join(", ")}]`,
    ...(reading.year === undefined ? [] : [`year: ${reading.year}`]),
    ...(reading.venue === undefined ? [] : [field("venue", reading.venue)]),
    ...(isWebUrl(link) ? [field("link", link)] : file === "" ? [] : [field("file", file)]),
  ]);
}

const field = (name: string, text: string): string => `${name}: ${quoteYaml(text)}`;
export const locationFields = (session: Pick<PageSession, "where" | "kept">): readonly string[] =>
  Object.entries(locationOf(session)).map(([name, text]) => field(name, text));
const asItem = (lines: readonly string[]): string[] => lines.map((line, at) => `${at === 0 ? "  - " : "    "}${line}`);
const list = <T>(name: string, items: readonly T[], fieldsOf: (item: T) => string[], empty: string[] = []): string[] =>
  items.length === 0 ? empty : [`${name}:`, ...items.map(fieldsOf).flatMap(asItem)];
