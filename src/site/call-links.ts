// Removes call links and their passcodes from a season, because anyone who finds them on a website could join the call.
import { isObject } from "../base/json";
import { escapeRegExp } from "../base/text";
import { fencedLines, readIntendedBlocks, splitIntoLines } from "../reading/markdown/block-model";
import { isLink, lineBreaksIn, readInlines, readLinks, readReferences } from "../reading/markdown/inline-model";
import type { References } from "../reading/markdown/inline-parser";
import { replaceSpans, sliceOf } from "../reading/markdown/spans";

/** Holds the lines that call links were moved out of, in the project's folder. Git ignores it. */
export const callLinksFile = "call-links.txt";
/** Starts each line of that file which names a call. Its other lines may hold public links too. */
export const movedCallLabel = "Call link: ";

const withheldText = "(call link not published)";

/** The join URLs of common services. Other services are recognised once a `where` field names them. */
const callServices = [
  String.raw`zoom(?:gov)?\.(?:us|com)/(?:j|my|w|wc|s|meeting)/`,
  String.raw`meet\.google\.com/`,
  String.raw`teams\.(?:microsoft|live)\.com/(?:l/meetup-join|meet)/`,
  String.raw`webex\.com/(?:meet/|join/|\S*j\.php)`,
  String.raw`(?:meet\.jit\.si|whereby\.com|discord\.gg|discord\.com/invite|join\.skype\.com|gotomeet\.me)/`,
];
export const callService = new RegExp(callServices.join("|"), "i");
/** Stops at whitespace and at a closing bracket, and leaves a sentence's punctuation alone. */
const urlTail = String.raw`(?:[^\s<>"|)\]]*[^\s<>"|)\].,;:!?])?`;
const credentialPattern = String.raw`\b(?:pass(?:code|word)|pwd|pin|kenncode|(?:meeting|webinar)[ -]?id|access code)\b`;
const anyUrl = new RegExp(String.raw`(?:\b[a-z][\w+.-]*://|\b(?:[\w-]+\.)+[a-z]{2,}/)${urlTail}`, "gi");
/** In a `where` field: a URL, a credential, or a meeting or telephone number. */
const privateLocationPattern = new RegExp(String.raw`${anyUrl.source}|${credentialPattern}|\+?\d(?:[ -]?\d){8,}`, "i");
const colon = String.raw`[*_]*\s*[:=][*_]*\s*`;
/** Without a colon, only a word with a digit is taken for the value. */
const beforeValue = String.raw`(?:${colon}|[*_]*[ \t]*(?:\||\bis\b)?[ \t]*(?=[*_"“\x60]*\w*\d))`;
const valuePattern = String.raw`\(not published\)|\d[\d -]*\d\b|[^\s|]*[^\s|.,;)]`;
const credentialValue = new RegExp(`(${credentialPattern}${beforeValue})(${valuePattern})`, "gi");
const labelledValue = new RegExp(`(${credentialPattern}${colon})(${valuePattern})`, "gi");
/** A label that ends its paragraph, so that its value is in the next. */
const lastLabel = new RegExp(`${credentialPattern}${colon}$`, "i");
const labelBeforeValue = new RegExp(String.raw`${credentialPattern}(?:[\s*_:|"“'‘\x60–—-]+[a-z\d]|${colon}$)`, "i");
/** A label without a colon, and the rest of its line or cell, except for a last label whose value may be below. */
const wordsAfterLabel = new RegExp(
  String.raw`(${credentialPattern}[*_]* +(?:\| *)?)[^\s(:=|][^|\r\n]*?(?=(?: ${credentialPattern}[*_]*:[*_]*)? *(?:\||$))`,
  "gim",
);
/** A credential that can only be a call's, with its value. */
const callCredential = new RegExp(
  [
    String.raw`\b(?:passcode|kenncode|(?:meeting|webinar)[ -]?id)\b${beforeValue}[^\s(]`,
    String.raw`\b(?:zoom|teams|webex|jitsi|meeting)(?:['’]s)? (?:pass(?:code|word)|pin)\b(?:${beforeValue}| is )[^\s(]`,
  ].join("|"),
  "i",
);
/** Words that show a password or PIN to be a call's. */
const callWords =
  /\b(?:zoom|teams|webex|jitsi|dial[ -]in|call (?:link|password|pin)|passcode|kenncode|(?:meeting|webinar)[ -]?(?:id|password|pin)|access code)\b/i;
const leadingValue = new RegExp(String.raw`^[\s>*_|-]*${credentialPattern}(?:${beforeValue}| is )`, "i");
const leadingCredential = new RegExp(String.raw`^[\s>*_|-]*${credentialPattern}`, "i");

/** The parts of a season that say where it meets. */
export interface Schedule {
  readonly where?: string | undefined;
  readonly sessions: readonly { readonly where?: string | undefined }[];
}

const locationsOf = (season: Schedule): readonly string[] =>
  [season, ...season.sessions].flatMap(({ where }) => where ?? []);

export const callUrlsOf = (season: Schedule): readonly string[] => [
  ...new Set(locationsOf(season).flatMap((location) => location.match(anyUrl) ?? [])),
];

export const parseMovedCalls = (text = ""): readonly string[] =>
  text.split("\n").flatMap((line) => (line.startsWith(movedCallLabel) ? (line.match(anyUrl) ?? []) : []));

/** Matches the part of a URL that identifies it as a call. This is much faster than matching the whole link. */
function callMarkerPattern(season: Schedule, moved: readonly string[]): RegExp {
  const callUrls = [...callUrlsOf(season), ...moved].map(withoutSchemeOrQuery).filter(Boolean).map(escapeRegExp);
  return new RegExp([...callServices, ...callUrls].join("|"), "i");
}

/** Matches a season's call links and the `moved` ones. */
export function callLinkPattern(season: Schedule, moved: readonly string[]): RegExp {
  const url = String.raw`(?:\b[a-z][\w+.-]*://)?(?:\b[\w-]+\.)*(?:${callMarkerPattern(season, moved).source})${urlTail}`;
  return new RegExp(String.raw`<?${url}>?`, "gi");
}

/** Undoes Markdown's escapes, entities, and the percent signs with which a mail filter wraps a link in its own. */
const decoded = (text: string): string =>
  text
    .replaceAll("\\", "")
    .replace(/&#(x[\da-f]{2}|\d{2,3});/gi, (_, code: string) => String.fromCharCode(Number(`0${code}`)))
    .replace(/%(?:25)*([2-7][\da-f])/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16)));

const redactCredentials = (text: string, pattern = credentialValue): string =>
  text.replace(pattern, "$1(not published)");

const redactLinks = (text: string, calls: RegExp, references?: References): string =>
  replaceSpans(text, readInlines(text, { references }), (inline) => {
    if ((!isLink(inline) && inline.kind !== "definition") || decoded(inline.href).search(calls) < 0) return undefined;
    if (inline.kind === "definition") return lineBreaksIn(text, inline);
    return `${sliceOf(text, inline.label).replace(calls, "")} ${withheldText}`.trim() + lineBreaksIn(text, inline);
  });

/** Replaces the call links and passcodes in a text, keeping its lines. */
export const redactCalls = (text: string, calls: RegExp): string =>
  redactCredentials(
    redactLinks(text, calls)
      .replace(calls, withheldText)
      .replace(/[^\s|]+/g, (word) => (decoded(word).search(calls) < 0 ? word : withheldText)),
  );

/** Redacts only the paragraphs about a call, since a session's own text may well discuss passwords. */
export function redactCallParagraphs(text: string, calls: RegExp): string {
  // A password that opens the text continues `where`.
  let isAboutCall = true;
  const redacted = text.replace(/\S[^\r\n]*(?:\r?\n[^\r\n]*\S[^\r\n]*)*/g, (paragraph) => {
    isAboutCall =
      decoded(paragraph).search(calls) >= 0 ||
      callWords.test(paragraph) ||
      (isAboutCall && leadingCredential.test(paragraph));
    return isAboutCall ? redactCalls(paragraph, calls) : paragraph;
  });
  // A link may be defined in another paragraph.
  return redactLinks(redacted, calls, readReferences(text));
}

/** The start of a longer path is not a copy. */
const copiesOf = (location: string): RegExp => new RegExp(String.raw`${escapeRegExp(location)}(?!/\w|(?<=/)\w)`);

/** Replaces each verbatim copy of a `where` field with its public part. One field may be the start of another. */
export const redactLocations = (text: string, season: Schedule): string =>
  [...new Set(locationsOf(season))]
    .toSorted((one, other) => other.length - one.length)
    .reduce((result, location) => result.split(copiesOf(location)).join(publicPart(location)), text);

/** Copies JSON data with each string replaced. A field is omitted if it becomes undefined. */
function mapStrings(value: unknown, replace: (text: string, key: string) => string | undefined, key = ""): unknown {
  if (typeof value === "string") return replace(value, key);
  if (Array.isArray(value)) return value.map((item) => mapStrings(item, replace));
  if (!isObject(value)) return value;
  const fields = Object.keys(value).map((name) => [name, mapStrings(value[name], replace, name)] as const);
  return Object.fromEntries(fields.filter(([, field]) => field !== undefined));
}

function stringsIn(data: unknown): readonly string[] {
  if (typeof data === "string") return [data];
  return Array.isArray(data) || isObject(data) ? Object.values(data).flatMap(stringsIn) : [];
}

const meetingNumber = /(?<!\d)\d{3}[ -]?\d{3,4}[ -]?\d{3,4}(?!\d)/g;

/** Returns patterns for the meeting numbers and passcodes in a text about a call. A short code may recur by chance. */
function codesIn(text: string, calls: RegExp): readonly string[] {
  const values = [...text.matchAll(credentialValue)].map(([, , value = ""]) => value);
  const paths = (text.match(calls) ?? []).map(withoutSchemeOrQuery);
  const numbers = [...paths, ...values].flatMap((each) => each.match(meetingNumber) ?? []);
  return [
    ...numbers.map((number) => number.replace(/\D/g, "").split("").join("[ -]?")),
    ...values.flatMap((value) => /\w+/.exec(value)?.[0] ?? []).filter((code) => code.length >= 6 && /\d/.test(code)),
  ];
}

/** Starts a table's row, a heading, or a line that gives a text its structure. */
const structure = String.raw`[ \t>]*(?:\||#+ |:::|\x60{3}|~{3}|<!--|[=-]+\r?$)`;
const isStructure = (text: string): boolean => new RegExp(`^${structure}`).test(text);

/** Such a line, a paragraph, or a list item's own text. */
const passage = new RegExp(
  String.raw`^${structure}.*|^[ \t>]*[^\s>].*(?:\r?\n(?!${structure}|[ \t>]*(?:$|[-*+] |\d+[.)] )).+)*`,
  "gm",
);

/** Whether a passage that follows one about a call gives that call's password. */
const continuesCall = (text: string): boolean =>
  leadingCredential.test(text) && (leadingValue.test(text) || (text.match(/\w+/g) ?? []).length <= 4);

/** Replaces a passage, but keeps its lines and its place in a list. A heading or a row loses only the call. */
function withheldPassage(text: string, redact: (text: string) => string): string {
  if (/^[ \t>]*\|/.test(text) && leadingCredential.test(text))
    return redact(text).replace(/(?<=\|[^|]*\|)[^|]+(?=\||$)/g, (cell) =>
      cell.trim() === "" ? cell : " (not published) ",
    );
  if (isStructure(text)) return redact(text);
  const [prefix = ""] = /^(?:[ \t>]|[-*+] |\d+[.)] |\[\^[^\]\n]+\]: |\[[ x]\] )*/.exec(text) ?? [];
  const laterLines = text.split("\n").slice(1);
  return [prefix + withheldText, ...laterLines.map((line) => /^(?:[ \t]*>)*/.exec(line)?.[0])].join("\n");
}

export interface CallFilter {
  /** Whether a text has a call's address, number or passcode. */
  readonly revealsCall: (text: string) => boolean;
  /** Returns JSON data without the calls in its strings. Data that has none is returned as it is. */
  readonly withoutCalls: <T>(data: T) => T;
}

/** For a season that publishes its calls. */
export const noCallFilter: CallFilter = { revealsCall: () => false, withoutCalls: (data) => data };

/** These name or locate the site's own pages, or are published on purpose. */
const keptKeys = ["id", "fileName", "site", "ask"];

/** What identifies a season's calls. */
interface Calls {
  readonly links: RegExp;
  /** Matches their numbers and passcodes. */
  readonly codes: RegExp;
  readonly isIn: (text: string) => boolean;
}

/** Any of those words may be the value. This is a guess, so it is never applied to the season's own files. */
const withoutWordsAfterLabels = (text: string): string => redactCredentials(text, wordsAfterLabel);

const redactDetails = (text: string, { links, codes }: Calls): string =>
  withoutWordsAfterLabels(redactCalls(text, links)).replace(codes, "(not published)");

/** Whether a password may have stayed behind when a call's link was moved out of the season's files. */
const mayHaveLeftPassword = (text: string): boolean => text.includes(withheldText) && labelBeforeValue.test(text);

/** Withholds each passage about a call whole, since any of its words may be a passcode. */
function withoutCallPassages(markdown: string, calls: Calls): string {
  const redact = (text: string): string => redactDetails(text, calls);
  let followsCall = false;
  let lacksValue = false;
  let position = { offset: 0, line: 0 };
  const fenced = fencedLines(readIntendedBlocks(markdown));
  const rest = markdown.replace(passage, (text, offset: number) => {
    if (!/\w/.test(text)) return text;
    const isValue: boolean = lacksValue && !isStructure(text);
    const isAboutCall = isValue || calls.isIn(text) || (followsCall && continuesCall(text.replace(/^\s*\d+[.)] /, "")));
    lacksValue = isAboutCall && lastLabel.test(text);
    followsCall = isAboutCall || text.includes(withheldText);
    if (!isAboutCall) return text;
    // A link's definition is removed below, with the links that use it.
    if (/^\s*\[[^^][^\]]*\]:/.test(text)) return text.replace(/\n[^]*/, withoutWordsAfterLabels);
    position = { offset, line: position.line + splitIntoLines(markdown.slice(position.offset, offset)).length - 1 };
    return fenced.has(position.line) ? redact(text) : withheldPassage(text, redact);
  });
  return redactLinks(rest, calls.links, readReferences(markdown)).replace(passage, (text) =>
    calls.isIn(text) ? redact(text) : text,
  );
}

/** `moved` are further URLs that are known to be calls. */
export function callFilter(season: Schedule, moved: readonly string[] = [], { guesses = true } = {}): CallFilter {
  const marker = callMarkerPattern(season, moved);
  const links = callLinkPattern(season, moved);
  const namesCall = (text: string): boolean => marker.test(decoded(text)) || callCredential.test(text);
  const passagesIn = (data: unknown): readonly string[] =>
    stringsIn(data)
      .filter(namesCall)
      .flatMap((text) => text.split(/\n\s*\n/).filter(namesCall));
  const codesOf = (texts: readonly string[]): readonly string[] =>
    texts.flatMap((text) => codesIn(decoded(text), links));
  const own = passagesIn([season, moved]);
  const places = locationsOf(season).filter((each) => privateLocationPattern.test(each) || each.includes(withheldText));
  const known = [...codesOf(own), ...places.flatMap((place) => codesIn(place, /.+/g))];
  const callsWith = (patterns: readonly string[]): Calls => {
    const anyCode = [...new Set(patterns)].join("|") || "(?!)";
    const codes = new RegExp(String.raw`(?<![a-z\d]|\d\.)(?:${anyCode})(?![a-z\d])`, "gi");
    return {
      links,
      codes,
      isIn: (text) => namesCall(text) || (guesses && mayHaveLeftPassword(text)) || text.search(codes) >= 0,
    };
  };
  const hasCall = own.length + places.length > 0;
  const redactField = (value: string, key: string, calls: Calls): string | undefined => {
    if (key === "where") return publicPart(value).replace(calls.codes, "(not published)");
    if (keptKeys.includes(key) && !/\s/.test(value)) return value;
    if (!calls.isIn(value)) return hasCall ? redactCredentials(value, labelledValue) : value;
    // A reading whose link is a call has no link.
    if (["link", "pdf", "slides", "recording"].includes(key)) return undefined;
    if (key === "title" || key === "short") return redactDetails(value, calls);
    return redactCredentials(withoutCallPassages(value, calls), labelledValue);
  };
  return {
    revealsCall: (text) => callsWith(known).isIn(text.replace(/\r\n[ \t]/g, "")),
    withoutCalls<T>(data: T): T {
      const calls = callsWith([...known, ...codesOf(passagesIn(data))]);
      let isChanged = false;
      const result = mapStrings(data, (value, key) => {
        const redacted = redactField(value, key, calls);
        isChanged ||= redacted !== value;
        return redacted;
      });
      return isChanged ? (result as T) : data;
    },
  };
}

/** Whether a season still has a call in it, as opposed to words that once stood beside one. */
export const hasCalls = (season: Schedule, moved: readonly string[]): boolean =>
  callFilter(season, moved, { guesses: false }).withoutCalls(season) !== season;

/** Cuts a `where` field at its first private detail, since whatever follows may belong to that detail. */
export function publicPart(location: string): string {
  const start = location.search(privateLocationPattern);
  if (start < 0) return location;
  const link = readLinks(location).find(({ label, to }) => label.to <= start && start < to);
  const before = link ? location.slice(0, link.from) + sliceOf(location, link.label) : location.slice(0, start);
  return `${before.replace(/(?:[\s,;:(<[–—-]|\b(?:and|or|at|on|via|id)\b)+$/i, "") || "Online"} ${withheldText}`;
}

const withoutSchemeOrQuery = (url: string): string => url.replace(/^[\w+.-]+:\/\//, "").replace(/\/*(?:[?#].*)?$/, "");
