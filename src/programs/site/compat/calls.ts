// Recognises calls as 0.13 did, which withheld the sections that had one.
import { decodeHTML } from "entities";
import { escapeRegExp } from "#base/text";

/** Stands for the rest of a `where` field. */
export const withheldText = "(call link not published)";

/** The join URLs of common services. Other services are recognised once a `where` field names them. */
const callService = new RegExp(
  [
    String.raw`zoom(?:gov)?\.(?:us|com)/(?:j|my|w|wc|s|meeting)/`,
    String.raw`teams\.(?:microsoft|live)\.com/(?:l/meetup-join|meet)/`,
    String.raw`webex\.com/(?:meet/|join/|\S*j\.php)`,
    String.raw`(?:meet\.google\.com|tel\.meet|dialin\.teams\.microsoft\.com|meet\.jit\.si|whereby\.com)/`,
    String.raw`(?:discord\.gg|discord\.com/invite|join\.skype\.com|gotomeet\.me)/`,
  ].join("|"),
  "i",
);
/** Stops at whitespace and at a closing bracket, and leaves a sentence's punctuation alone. */
const anyUrl = /(?:\b[a-z][\w+.-]*:\/\/|\b(?:[\w-]+\.)+[a-z]{2,}\/)(?:[^\s<>"|)\]]*[^\s<>"|)\].,;:!?])?/gi;

const callLabel = String.raw`\b(?:passcode|kenncode|(?:meeting|webinar|conference|video)[ -]?id)\b`;
const anyLabel = String.raw`(?:${callLabel}|\b(?:password|pwd|pin|access code)\b)`;
/** Without a colon, only a word with a digit is taken for the value. */
const beforeValue = String.raw`[*_]*(?:\s*[:=][*_]*\s*|[ \t]*(?:\||\bis\b)?[ \t]*(?=[*_"“\x60]*\w*\d))`;

/** Whatever can only be part of an invitation, such as a passcode, a link to dial, or a number that ends in “#”. */
const callDetail = new RegExp(
  [
    callService.source,
    // A sentence may go on after “the passcode:”.
    String.raw`(?!(?<=\b(?:the|a) )passcode: [a-z]+ \w)(?<!youtube )${callLabel}${beforeValue}`,
    String.raw`\b(?:zoom|teams|webex|jitsi|meeting)(?:['’]s)? (?:pass(?:code|word)|pin)\b(?:${beforeValue}| is )`,
    String.raw`[(<]tel:|[?&](?:pwd|passcode)=\w|\d,,\d|\b(?:pin|access code)\W+\d[\d -]{4,}\W?#|\baccess code\W+\d{3}`,
  ].join("|"),
  "i",
);

/** Undoes Markdown's escapes, entities, and the percent signs with which a mail filter wraps a link in its own. */
const decoded = (text: string): string =>
  decodeHTML(text.replaceAll("\\", ""))
    .replace(/%(?:25)*([2-7][\da-f])/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16)))
    .replace(/\p{Cf}/gu, "");

const withoutSchemeOrQuery = (url: string): string => url.replace(/^[\w+.-]+:\/\//, "").replace(/\/*(?:[?#].*)?$/, "");

const labelledValue = new RegExp(String.raw`${anyLabel}${beforeValue}\W*(\d[\d -]*\d\b|\w+)`, "gi");

/** Returns patterns for the meeting numbers and codes in a line about a call. A short code may recur by chance. */
function codesIn(line: string, isLocation: boolean): readonly string[] {
  const values = [...line.matchAll(labelledValue)].map(([, value = ""]) => value);
  const paths = (line.match(anyUrl) ?? []).filter((url) => callService.test(url)).map(withoutSchemeOrQuery);
  const numbers = [...paths, ...values, isLocation ? line : ""].flatMap(
    (each) => each.match(/(?<!\d)\d{3}[ -]?\d{3,4}[ -]?\d{3,4}(?!\d)/g) ?? [],
  );
  return [
    ...numbers.map((number) => [...number.replace(/\D/g, "")].join("[ -]?")),
    ...paths.flatMap((path) => /(?<=\/)[a-z]{3}-[a-z]{4}-[a-z]{3}$/.exec(path)?.[0].replaceAll("-", "-?") ?? []),
    ...values.filter((code) => /^(?=.*\d)\w{6,}$/.test(code)),
  ];
}

/** Whether a text has a call's address, number or passcode. */
export type CallTest = (text: string) => boolean;

/**
 * Any URL in `locations` is a call's. The numbers and codes in them, and beside the calls in `texts`, are recognised
 * without their labels too. `ask` is the address for questions, which is published on purpose.
 */
export function callTest(locations: readonly string[], texts: readonly string[], ask?: string): CallTest {
  const plain = (text: string): string => decoded(ask ? text.replaceAll(ask, "") : text);
  const urls = locations.flatMap((each) => each.match(anyUrl) ?? []).map(withoutSchemeOrQuery);
  const lines = texts.flatMap((text) => plain(text).split("\n")).filter((line) => callDetail.test(line));
  const known = [
    ...urls.filter(Boolean).map((url) => escapeRegExp(url) + (url.includes("/") ? "" : String.raw`(?!/\w)`)),
    ...locations.flatMap((location) => codesIn(location, true)),
    ...lines.flatMap((line) => codesIn(line, false)),
  ];
  const knownDetail = new RegExp(
    String.raw`(?<![a-z\d]|\d\.)(?:${[...new Set(known), "(?!)"].join("|")})(?![a-z\d])`,
    "i",
  );
  return (text) => {
    const words = plain(text);
    // A call's link was once moved out of this text, and its password may have stayed behind.
    const hasLeftover = words.includes(withheldText) && new RegExp(anyLabel, "i").test(words);
    return callDetail.test(words) || knownDetail.test(words) || hasLeftover;
  };
}
