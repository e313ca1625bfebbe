// Recognises calls, because anyone who finds a call's address, number or passcode on a website could join it.
import { decodeHTML } from "entities";
import { escapeRegExp } from "#base/text";
import { anyUrl, credentialLabel, type Location, withheldText, withoutMaps } from "./location";

/** The join URLs of common services. Other services are recognised once a `call` field names them. */
export const callService = new RegExp(
  [
    String.raw`zoom(?:gov)?\.(?:us|com)/(?:j|my|w|wc|s|meeting)/`,
    String.raw`teams\.(?:microsoft|live)\.com/(?:l/meetup-join|meet)/`,
    String.raw`webex\.com/(?:meet/|join/|\S*j\.php)`,
    String.raw`(?:meet\.google\.com|tel\.meet|dialin\.teams\.microsoft\.com|meet\.jit\.si|whereby\.com)/`,
    String.raw`(?:join\.skype\.com|gotomeet\.me)/`,
  ].join("|"),
  "i",
);

/** Without a colon, only a word with a digit is taken for the value. */
const beforeValue = String.raw`[*_]*(?:\s*[:=][*_]*\s*|[ \t]*(?:\||\bis\b)?[ \t]*(?=[*_"“\x60]*\w*\d))`;

const anyOf = (...patterns: readonly string[]): RegExp => new RegExp(patterns.join("|"), "im");

/** Whatever can only be part of an invitation, such as a passcode, a link to dial, or a number that ends in “#”. */
const callDetail = anyOf(
  callService.source,
  // A sentence may go on after “the passcode:”.
  String.raw`(?!(?<=\b(?:the|a) )passcode: [a-z]+ \w)\b(?:passcode|kenncode)\b${beforeValue}`,
  String.raw`\b(?:meeting|webinar)[ -]?id[*_]*:|\b(?:meeting|webinar|conference|video)[ -]?id\b${beforeValue}\W*\d{3}[ -]?\d{3}`,
  String.raw`\b(?:zoom|teams|webex|jitsi|meeting)(?:['’]s)? (?:pass(?:code|word)|pin)\b(?:${beforeValue}| is )`,
  String.raw`[(<]tel:|[?&](?:pwd|passcode)=\w|\+\d[\d ()-]{7,20},,\w|\d,,\d{6,20}#`,
  String.raw`\b(?:pin|access code)\W+\d[\d -]{4,}\W?#|\baccess code\W+\d{3}`,
);

const secretLabel = String.raw`\b(?:password|passphrase|passwort|pwd?|pin|(?:access|door|entry|gate|alarm|building) ?code)`;

/** A value ends its clause, unless its label starts the line. A type or a flag in source code is no value. */
const suspectedDetail = anyOf(
  String.raw`^password[ \t]+\S+[ \t]*$`,
  String.raw`^\W*(?:besprechungs-id|kennung|id de (?:la )?r[eé]uni[oó]n|code secret|código de acceso)[*_ ]*:`,
  String.raw`(?:discord\.gg|discord\.com/invite)/`,
  String.raw`${secretLabel}[*_]*:[*_ \t]*(?!(?:string|number|boolean|true|false)\b)[^\s*_]\S*(?:[.,;!)]|[ \t]*$)(?!\S)`,
  String.raw`^[ \t*_>+-]*${secretLabel}[*_]*:[*_ \t]*(?!(?:string|number|boolean|true|false)\b|an? [a-z]+ [a-z])[^\s*_]`,
  String.raw`(?<!\b(?:common|popular|default|weak) )${secretLabel}\b${beforeValue}\W{0,3}(?:[a-z]+\d\w*|\d{4}\w*)\b(?! (?!at|for|on|to|and|or|if)[a-z])`,
);

/** Beside a link, these words announce a call on any service. */
const joining = anyOf(
  String.raw`\b(?:join(?:ing)?|attend|dial in(?:to)?)\b[^.!?\n]{0,40}\b(?:(?<!(?:procedure|system|function|method) )call|meeting|online|remotely|virtually|video|zoom|teams|jitsi|webex)\b`,
  String.raw`(?:(?:^\W*|[.!?:] )join(?: us)?|\bjoin us|\bwe meet(?: online)?|\b(?:the|our) call(?: is| will be)?)(?: (?:at|on|via|here))?:? (?:<?https?:|\[)`,
  String.raw`\b(?:(?:call|meeting|zoom) (?:link|url)|video ?(?:call|link):|dial[ -]in\b)|^\W*(?:video )?call[*_]*:`,
  String.raw`\b(?:jitsi|zoom|teams|webex|google meet|bigbluebutton|bbb|whereby|skype)[*_]*:[*_]* *(?:<?https?:|\[)`,
);

const isInvitation = (line: string): boolean => joining.test(line) && withoutMaps(line).search(anyUrl) >= 0;

interface Schedule extends Location {
  readonly sessions: readonly Location[];
}

export const locationsOf = (season: Schedule): readonly string[] =>
  [season, ...season.sessions].flatMap(({ where, call }) => [where ?? [], call ?? []].flat());

/** Undoes Markdown's escapes, entities, and the percent signs with which a mail filter wraps a link in its own. */
export const plain = (text: string, ask: string | undefined): string =>
  decodeHTML((ask ? text.replaceAll(ask, "") : text).replaceAll("\\", ""))
    .replace(/%(?:25)*([2-7][\da-f])/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16)))
    .replace(/\p{Cf}/gu, "");

const withoutSchemeOrQuery = (url: string): string => url.replace(/^[\w+.-]+:\/\//, "").replace(/\/*(?:[?#].*)?$/, "");

/** Returns patterns for the meeting numbers and codes in a line about a call. A short code may recur by chance. */
function codesIn(line: string, isLocation: boolean): readonly string[] {
  const labelledValue = new RegExp(String.raw`${credentialLabel}${beforeValue}\W*(\d[\d -]*\d\b|\w+)`, "gi");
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
 * Recognises only what is beyond doubt. Any URL in `locations` is a call's, unless it is a map's. The numbers and codes
 * in them, and beside the calls in `texts`, are recognised without their labels too. `ask` is the address for
 * questions, which is published on purpose.
 */
export function definiteCallTest(locations: readonly string[], texts: readonly string[], ask?: string): CallTest {
  const calls = locations.map(withoutMaps);
  const urls = calls.flatMap((each) => each.match(anyUrl) ?? []).map(withoutSchemeOrQuery);
  const lines = texts.flatMap((text) => plain(text, ask).split("\n")).filter((line) => callDetail.test(line));
  const known = [
    ...urls.filter(Boolean).map((url) => escapeRegExp(url) + (url.includes("/") ? "" : String.raw`(?!/\w)`)),
    ...calls.flatMap((call) => codesIn(call, true)),
    ...lines.flatMap((line) => codesIn(line, false)),
  ];
  const knownDetail = anyOf(String.raw`(?<![a-z\d]|\d\.)(?:${[...new Set(known), "(?!)"].join("|")})(?![a-z\d])`);
  return (text) => {
    const words = plain(text, ask);
    return callDetail.test(words) || knownDetail.test(words);
  };
}

/** Also guesses, so it may raise a doubt but must never move any text. */
export function callTest(locations: readonly string[], texts: readonly string[], ask?: string): CallTest {
  const isDefinite = definiteCallTest(locations, texts, ask);
  return (text) => {
    const words = plain(text, ask);
    // A call's link was once moved out of this text, and its password may have stayed behind.
    const hasLeftover = words.includes(withheldText) && anyOf(credentialLabel).test(words);
    return isDefinite(text) || hasLeftover || suspectedDetail.test(words) || words.split("\n").some(isInvitation);
  };
}
