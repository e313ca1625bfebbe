// Finds presenters in prose: "presented by Ada", "Ada presents.", "présenté par Ada".
import { isAuthorList } from "../citations/author-names";
import type { TalkLine } from "./talk-line";

const english = "presented by|present(?:er|ing):|discussion (?:led by|lead by|lead:)|led by|lead:|speaker:";
const by = `${english}|(?:présenté|animé)e? par|(?:vorgestellt|vorgetragen|präsentiert) von|a?presentad[oa] por`;
/** Matches a run of punctuation only from its start, so that a long run is scanned once. */
const punctuation = "(?<![-–—,;.(])[-–—,;.(]+";
const atEnd = new RegExp(`\\s*(?:${punctuation}\\s*)?(?<!\\p{L})(?:${by})\\s*([^();,]+?)\\)?\\.?\\s*$`, "iu");
const whole = new RegExp(`^(?:${by})\\s*(.+?)\\.?$`, "iu");
const presenterVerbPattern =
  "presents|will present|is presenting|will be presenting|present|leads|will lead|présente|stellt vor|presenta|apresenta";
const presents = new RegExp(`^(.+?)\\s+(?:${presenterVerbPattern})\\.?$`, "iu");

/** "…, Leslie Lamport. Marta presents. Bring a pen." */
const sentence = new RegExp(
  `[.;,)]\\s+((?:\\p{Lu}[\\p{L}'’-]*\\s+(?:(?:and|und|et|y|e)\\s+)?){1,5})(?:${presenterVerbPattern})(?!\\p{L})\\.?\\s*`,
  "u",
);

const role = String.raw`(?:ph\.? ?d|m\.? ?sc|b\.? ?sc|prof(?:essor)?|post-?doc)(?!\p{L})|[\p{L} ’']{0,30}(?:student|professor|researcher)\b`;
/** "… presented by Ada Park, Example Labs", or after a title ", Ada Park, Ph.D. student". */
const beforeAffiliation = new RegExp(
  `(?:\\s*(?:${punctuation}\\s*)?(?<!\\p{L})(?:${by})\\s*([^();,]+?)\\s*(?:[,;]|(?=\\())|(?<=[)"”]),\\s+([^();,]+?),(?=\\s+(?:${role})))\\s*`,
  "iu",
);

/** Splits a trailing presenter from the text before it. */
export function splitTrailingPresenter(text: string): Omit<TalkLine, "where"> {
  const found = atEnd.exec(text);
  if (found !== null) return { rest: text.slice(0, found.index), presenter: found[1] ?? "", more: "" };
  const named = beforeAffiliation.exec(text);
  const name = named?.[1] ?? named?.[2] ?? "";
  if (named !== null && isAuthorList(name, false))
    return { rest: text.slice(0, named.index), presenter: name, more: text.slice(named.index + named[0].length) };
  const match = sentence.exec(text);
  const presenter = match?.[1]?.trim() ?? "";
  if (match === null || !isAuthorList(presenter, false)) return { rest: text, presenter: "", more: "" };
  const end = match[0].startsWith(")") ? 1 : 0;
  return { rest: text.slice(0, match.index + end), presenter, more: text.slice(match.index + match[0].length) };
}

/** Returns the presenter if the line contains nothing else. */
export function parsePresenterLine(line: string): string | undefined {
  const name = (whole.exec(line) ?? presents.exec(line))?.[1];
  return name !== undefined && isAuthorList(name, false) ? name : undefined;
}
