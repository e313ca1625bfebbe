// Recognises text that announces a day without a meeting.

const cancellationPatterns = [
  "cancell?ed|not held|skipped|no[ _-]?(?:meetings?|class(?:es)?|lectures?|session|seminar)",
  "no[ _-]?(?:(?:paper|journal|reading|book|study) )?(?:group|club)(?: meetings?)?|no (?:lab|team) meetings?|no jc",
  "f[äa]llt aus|entf[äa]llt|keine? (?:sitzung|treffen|seminar|kurs|vorlesung)|annulée?|pas de (?:séance|réunion)",
  "cancelad[oa]s?|(?:sin|no hay) (?:clase|reunión|sesión)|(?:sem|não há) (?:aula|reunião|encontro)",
].join("|");
const festival =
  "thanksgiving|christmas|x-?mas|easter|(?:(?:chinese|lunar) )?new year(?:['’]?s)?(?: day| eve)?|diwali|eid|passover";
const period =
  "spring|winter|summer|fall|autumn|holiday|festive|(?:mid[ -]?)?(?:semester|term)|reading week|end[ -]of[ -](?:year|term)|year[ -]end|exam|conference";
const occasion = `(?:${festival}|${period})`;
const reasonPatterns = [
  `(?:${occasion}(?: ?[/&] ?| and ))?${occasion} (?:break|holidays?|vacation|recess)|(?:(?:bank|public|national|university) )?holidays?|recess`,
  "finals week|(?:memorial|labou?r|veterans|presidents['’]?|mlk) day",
  "ferien|feiertag|vacances|jour férié|feriados?|vacaciones|férias|recesso",
].join("|");

export const noMeetingPattern = new RegExp(`(?<!\\p{L})(?:${cancellationPatterns}|${reasonPatterns})(?!\\p{L})`, "iu");

const calledOffWords = "off|skip|adjourned|postponed";

/** Phrases that indicate a day off only if they are the entire text. */
const dayOff = new RegExp(
  String.raw`^(?:(?:short |study )?break(?: week| \(.*\))?|${calledOffWords}|${occasion} closure|vacation|reading week|finals(?: week)?|exams?(?: week)?|good friday|easter monday|christmas (?:day|eve)|${festival})$`,
  "i",
);

/** Capitals tell the day off in "SOSP break" or "Eid" from the titles "Prison Break" and "EID". */
const isDayOffPhrase = (text: string): boolean =>
  /^\p{Lu}\p{Ll}*\p{Lu}\S* [Bb]reak(?: week| \(.*\))?$/u.test(text) || (dayOff.test(text) && text !== "EID");

/** Phrases that may be followed by a reason, as in "Week off (conference)". */
const dayOffWithReason =
  /^off (?:for|this week)\b|^(?:(?:week|day) off|half[ -]term(?: break)?|skip(?:ping)? this week|skipping)(?:$|:|\s*\(|\s[–—-]\s)/i;

const explainedCancellation = /^(?:(?:meeting|session|class) )?cancell?ed,? (?:due to|owing to|because|for lack of) /i;

const withoutEnclosingBrackets = (text: string): string => text.replace(/^[([]([^()[\]]*)[)\]]$/, "$1");

/** Accepts "Cancelled (winter break)", but not "Holidays in a distributed calendar". */
export function isDayOff(text: string): boolean {
  const trimmed = text
    .replace(/^(?:(?:session|week|meeting)\s+\d+|n\/a)\s*[:.–—-]?\s*/i, "")
    .replace(/\p{Extended_Pictographic}|^[\s–—-]+|[\s–—-]+$/gu, "")
    .trim();
  const bare = withoutEnclosingBrackets(trimmed);
  if (isDayOffPhrase(bare) || dayOffWithReason.test(bare) || explainedCancellation.test(bare)) return true;
  const found = noMeetingPattern.exec(bare);
  return (
    found !== null && !/\p{L}/u.test(bare.replace(/\([^()]*\)/g, "").replace(new RegExp(noMeetingPattern, "giu"), ""))
  );
}

/** Like `isDayOff`, but also accepts longer text, such as "No reading group this week". */
export const mentionsNoMeeting = (text: string): boolean =>
  noMeetingPattern.test(text) || isDayOffPhrase(text) || dayOffWithReason.test(text);

const calledOff = new RegExp(
  `(?<!\\p{L})(?:${cancellationPatterns}|${calledOffWords}|skipping)(?!\\p{L})|^break$`,
  "iu",
);

/** Whether a notice only names an occasion, such as "Passover", and so could also be a paper's title. */
export const namesOnlyOccasion = (text: string): boolean => mentionsNoMeeting(text) && !calledOff.test(text);

/** Extracts "winter break" from "no meeting (winter break)". */
export function cancellationReason(text: string): string {
  const rest = text.replace(new RegExp(`(?<!\\p{L})(?:${cancellationPatterns})(?!\\p{L})`, "giu"), " ");
  // A full sentence is left intact.
  const isEmbedded = new RegExp(`\\p{L} (?:${cancellationPatterns}) \\p{L}`, "iu").test(text);
  if (rest === text) return withoutEnclosingBrackets(text);
  if (isEmbedded || /\b(?:is|was|been) cancel/i.test(text)) return text;
  const reason = rest
    .replace(/\s*\[\s*\]/g, "")
    .replace(/\s+/g, " ")
    .replace(/\s?[|,;–—-] (?=[|,;–—-])/g, "")
    .replace(/^[\s:;,.()|–—-]+(?:(?:for|due to|because of)\s)?|[\s:;,.()|–—-]+$/gu, "");
  // Remove unmatched brackets, which remain after trimming a text such as "(a holiday) (essays due)".
  return reason.replace(/^([^()]*)\)/, "$1").replace(/\([^()]*$/, "$&)");
}
