// Reads talks whose date, speaker, title and room stand on consecutive lines, without labels. A name and a short title
// look alike, so their usual order is decided from all the talks on the page.
import { isOnlyDate, isOnlyTime } from "#reading/dates/dated-text";
import { isDayOff, namesOnlyOccasion } from "#reading/dates/no-meeting";
import { startsWithChapter } from "../books/chapter-text";
import type { PageBuilder } from "../builders";
import { isKnownTitle } from "../known-titles";
import type { ColumnKind } from "../text/column-names";
import { parseKnownLabel } from "../text/labels";
import { findLinks, looksLikePaper } from "../text/links";
import { bulletPattern, stripMarkup, withoutBullet } from "../text/plain";
import { parsePresenterLine } from "./presenters";
import { readCells } from "./row-cells";
import { isSpeakerList } from "./talk-line";

interface TalkLine {
  readonly at: number;
  readonly text: string;
  readonly column: ColumnKind;
}

export interface StackedTalk {
  /** The date comes first. */
  readonly lines: readonly TalkLine[];
  /** The page's talks do not show which line is the speaker's. */
  readonly isGuess: boolean;
}

const roomWord = "room|rm|hall|theat(?:re|er)|auditorium|building|floor|raum|hörsaal|salle|sala|aula";
/** "Room 12", "Theatre B", "Main Hall" or "Gates 415", but not "Building a Log". */
const roomForms = [
  String.raw`(?:.*\P{L})?(?:${roomWord})\.? ?(?:\S*\d| \p{L}(?:$|,))`,
  String.raw`(?:\S+ ){1,3}(?:${roomWord})(?:$|,)`,
  String.raw`(?:online|zoom|virtual|[\p{L}.]+ ?\p{L}?\d[\d.-]{2,}\p{L}?)$`,
];
const room = new RegExp(`^(?=.{2,50}$)(?:${roomForms.join("|")})`, "iu");
const affiliation = /^(?=.{2,60}$).*\b(?:universit\p{L}+|institute?|college|labs?|laboratory|inc)\b/iu;

const contentOf = (line: string): string =>
  withoutBullet(line.replace(/^ {0,3}#+\s/, ""))
    .replace(/\\$/, "")
    .trim();
const isDateLine = (line: string): boolean => isOnlyDate(stripMarkup(contentOf(line)));

function isName({ text }: TalkLine): boolean {
  const plain = stripMarkup(text);
  return isSpeakerList(text) && !isKnownTitle(plain) && !findLinks(text).some(looksLikePaper);
}

/** Returns a date's lines, up to the next date or heading. Lines without gaps between them also end at a gap. */
function linesBelow(page: PageBuilder, from: number): readonly number[] {
  const found: number[] = [];
  for (let at = from + 1; at < page.lines.length; at++) {
    const line = page.line(at);
    const isSibling = bulletPattern.test(page.line(from)) && /^[-*+]\s/.test(line);
    if (isSibling || /^ {0,3}(?:#|\||[-*_]{3,}\s*$)/.test(line) || isDateLine(line)) break;
    if (line.trim() !== "") found.push(at);
    else if (found.length >= 3 || found[1] === (found[0] ?? NaN) + 1) break;
  }
  return found;
}

/** Sorts a date's lines into columns. The first two texts, which are the speaker and the title, are both "paper". */
function talkAt(page: PageBuilder, from: number): readonly TalkLine[] | undefined {
  const below = linesBelow(page, from);
  const isOtherLayout = (at: number): boolean => {
    const text = contentOf(page.line(at));
    return !!page.roleOf(at) || !!parseKnownLabel(text) || !!parsePresenterLine(text) || startsWithChapter(text);
  };
  if ([from, ...below].some(isOtherLayout)) return undefined;
  const lines: TalkLine[] = [{ at: from, text: contentOf(page.line(from)), column: "date" }];
  for (const at of below) {
    const text = contentOf(page.line(at));
    const plain = stripMarkup(text);
    const count = textsOf(lines).length;
    const isRoom = room.test(plain) && !isKnownTitle(plain) && !lines.some(({ column }) => column === "where");
    const isExtra = count === 2 || (count === 1 && affiliation.test(plain.replace(/\(.*\)/, "")));
    lines.push({ at, text, column: isOnlyTime(plain) ? "time" : isRoom ? "where" : isExtra ? "other" : "paper" });
  }
  return lines;
}

const textsOf = (lines: readonly TalkLine[]): readonly TalkLine[] => lines.filter(({ column }) => column === "paper");

/** Returns the talks by their first line, or none unless most dates have a speaker and a title below them. */
export function findStackedTalks(page: PageBuilder, from: number): ReadonlyMap<number, StackedTalk> {
  const talks = page.lines.flatMap((line, at) => (at >= from && isDateLine(line) ? [talkAt(page, at) ?? []] : []));
  const pairs = talks.map(textsOf).filter(({ length }) => length === 2);
  const [first = 0, second = 0] = [0, 1].map((nth) => pairs.filter((pair) => pair[nth] && isName(pair[nth])).length);
  const isMost = (count: number): boolean => count >= 2 && count * 2 > talks.length;
  const hasRooms = isMost(talks.filter((lines) => lines.some(({ column }) => column === "where")).length);
  // Without rooms, nested items are discussion points, and names below a linked paper are its authors.
  const isNested = pairs.some((pair) => pair.some(({ at }) => bulletPattern.test(page.line(at))));
  const isCited = second > first && pairs.some(([title]) => title?.text.includes("]("));
  if (!isMost(Math.max(first, second)) || (!hasRooms && (isNested || isCited))) return new Map();
  const speakerAt = second > first ? 1 : 0;
  const isGuess = first === second || (!hasRooms && speakerAt === 1);
  return new Map(
    talks.flatMap((lines) => {
      const texts = textsOf(lines);
      const usual = texts.length === 2 ? texts[speakerAt] : undefined;
      const name = usual && isName(usual) ? usual : texts.find(isName);
      // A short text that is not recognised as a name may still be one, such as a first name alone.
      const speaker = usual && (!name || stripMarkup(usual.text).split(" ").length < 3) ? usual : name;
      const isUnusual = name !== undefined && name !== usual;
      const sorted = lines.map((line): TalkLine => (line === speaker ? { ...line, column: "presenter" } : line));
      return lines[0] ? [[lines[0].at, { lines: sorted, isGuess: !!speaker && (isGuess || isUnusual) }]] : [];
    }),
  );
}

/** Adds the talk's session, and returns the index after its lines. */
export function readStackedTalk(page: PageBuilder, from: number, { lines, isGuess }: StackedTalk): number {
  const to = (lines.at(-1)?.at ?? from) + 1;
  const session = page.addSession("", from, to);
  const hasSpeaker = lines.some(({ column, text }) => column === "presenter" && !isDayOff(stripMarkup(text)));
  const isTitle = ({ column, text }: TalkLine): boolean =>
    hasSpeaker && column === "paper" && namesOnlyOccasion(stripMarkup(text));
  const notice = lines.flatMap((line) => (isTitle(line) ? [] : stripMarkup(line.text))).find(isDayOff);
  const fields = lines.filter(({ column }) => (notice === undefined ? column !== "other" : column === "date"));
  readCells(
    session,
    // An emphasised title is no citation.
    fields.map(({ column, text }) => ({ column, name: "", text: text.replace(/^([*_]+)([^*_]+)\1$/, "$2") })),
  );
  if (notice !== undefined) Object.assign(session, { title: notice, isOff: true });
  else if (isGuess) session.warning = `“${session.presenter}” was taken for the presenter. Check that it is.`;
  for (const { at, column } of lines) if (column === "other") page.keep(at);
  return to;
}
