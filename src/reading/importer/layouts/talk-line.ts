// Splits the text after a date into room, speaker and subject: "(BC 12) [Ada Holm](…) *Old Logs*".
import { isAuthorList } from "../citations/author-names";
import { citesPaper } from "../citations/entries";
import { splitLeadingLooseDate } from "#reading/dates/dated-text";
import { stripMarkup } from "../text/plain";

export interface TalkLine {
  readonly where: string;
  readonly presenter: string;
  /** The paper or the title of the talk. */
  readonly rest: string;
  /** Trailing text, such as links to slides. */
  readonly more: string;
}

const asides = /\s*\(?\[(?:slides?|videos?|recording|code|notes?|reviews?|handout|intro|poster)\]\([^()\s]+\)\)?/gi;
const room = /^\((?!\d{4}\))((?=[^()]*\d|[^()]*(?:room|raum|salle|sala|online|zoom))[^()]{2,40})\)\s*[:.,]?\s+(?=\S)/i;
const title =
  '(?:\\*\\*(?=\\S)(?<bold>[^*]+)(?<=\\S)\\*\\*|(?<!\\*)\\*(?=\\S)(?<starred>[^*]+)(?<=\\S)\\*|(?<!\\w)_(?<lined>[^_]+)_(?!\\w)|[«„]\\s*(?<foreign>[^«»„“”]+?)\\s*[»“”]|["“](?<quoted>[^"“”]+)["”])';
/** The name cannot end inside a run of punctuation, which would otherwise be scanned from each of its characters. */
const nameFirst = new RegExp(`^(?<who>\\S(?:.*?[^\\s:,.–—-])??)[\\s:,.–—-]*${title}(?<more>.*)$`, "u");

/** Whether the text is a list of names, ignoring markup, titles and bracketed affiliations. */
export function isSpeakerList(text: string): boolean {
  const bare = stripMarkup(text)
    .replace(/\s*\([^()]*\)/g, "")
    .replace(/^(?:prof|dr)\.?(?:\s+dr\.?)?\s+/i, "")
    .replace(/(?<=\p{L})\s+(?:et|und|y|e)\s+(?=\p{Lu})/gu, ", ");
  return bare.length < 80 && isAuthorList(bare, false);
}

export function readTalkLine(text: string): TalkLine {
  const where = room.exec(text);
  const talk = where === null ? text : text.slice(where[0].length);
  const unsplit = { where: where?.[1] ?? "", presenter: "", rest: talk, more: "" };
  const [, bracketed = "", subject] = /^\(([^()]+ [^()]+)\)\s+(\S.*)$/.exec(talk) ?? [];
  if (subject !== undefined && isSpeakerList(bracketed))
    return { ...readTalkLine(subject), where: unsplit.where, presenter: bracketed };
  const { who = "", more = "", ...titles } = nameFirst.exec(talk)?.groups ?? {};
  const about = Object.values(titles).find((each) => each !== undefined);
  // "Lamport, “Clocks” (1978)" is a citation.
  const isSet = /^[[*_]|\(/.test(who) || titles["starred"] !== undefined || titles["foreign"] !== undefined;
  if (about !== undefined && isSet && isSpeakerList(who) && !/(?<!\d)(?:19|20)\d\d(?!\d)/.test(stripMarkup(more))) {
    const rest = about.trim().replace(/(?<=[\p{L})]{2})\.$/u, "");
    return { ...unsplit, presenter: stripMarkup(who), rest, more: more.replace(/^[\s.,:;–—-]+/, "") };
  }
  const bare = withoutAsides(talk);
  if (/https?:/.test(talk) || bare === "" || (!talk.includes("](") && citesPaper(talk))) return unsplit;
  return { ...unsplit, rest: bare, more: talk.replace(bare, "").trim() };
}

/** Splits 'Ada Holm on "Old Logs" by Bo Lind' into the speaker and the citation. */
export function splitSpeakerOnPaper(text: string): Pick<TalkLine, "presenter" | "rest"> | undefined {
  const [, presenter = "", rest] = /^(\S+(?: \S+){1,4}?) (?:on|presents) (["“][^"“”]+["”] by .+)$/.exec(text) ?? [];
  return rest !== undefined && isSpeakerList(presenter) ? { presenter, rest } : undefined;
}

const withoutAsides = (text: string): string =>
  text
    .replace(/\s*\((?:\[[^[\]]+\]\([^()]*\)[,\s]*)+\)/g, "")
    .replace(asides, "")
    .replace(/\s*(?<!\])\([^()]*\d[^()]*\)/g, "")
    .trim();

const ofMeetings =
  /(?<!\p{L})(?:papers?|readings?|schedule|sessions?|meetings?|seminars?|talks|journal club|programme?|agenda|calendrier|s[ée]minaire|s[ée]ances?|lectures?|termine|sitzungen|lesekreis|seminarios?|semin[áa]rios?|calend[áa]rio|cronograma|charlas|palestras|encontros|leituras?)(?!\p{L})/iu;

export const mentionsMeetings = (text: string): boolean => ofMeetings.test(text);

/** Whether paragraphs that start with a date are sessions even without a link. */
export function hasDatedParagraphs(lines: readonly string[]): boolean {
  const dated = lines.filter(
    (line) => /^\s{0,3}(?![-*+]\s|\d+[.)]\s)[^\s|#]/.test(line) && splitLeadingLooseDate(line.trim())?.rest,
  );
  return dated.length > 2 && lines.some((line) => /^\s*#|^title:/.test(line) && mentionsMeetings(line));
}
