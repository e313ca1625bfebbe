// Interprets what the leader types in a meeting's one line, and finds the place that a question names.
import { hasPrivateMarks, hasPrivateTag } from "../publishing/privacy";

export type TypedLine =
  | { readonly kind: "empty" }
  | { readonly kind: "minutes"; readonly text: string }
  | { readonly kind: "question"; readonly text: string; readonly by: string }
  /** `place` is a location such as "Figure 3", "§4" or "p. 7". */
  | { readonly kind: "jump"; readonly place: string }
  | { readonly kind: "find"; readonly query: string }
  | { readonly kind: "count"; readonly hands: readonly number[] };

const placeNames = {
  fig: "Figure ",
  tab: "Table ",
  alg: "Algorithm ",
  lis: "Listing ",
  the: "Theorem ",
  lem: "Lemma ",
  sec: "§",
  "§": "§",
  p: "p. ",
};
const number = String.raw`\s*(\d{1,4}(?:\.\d{1,2}){0,3}|(?<=[\s§])[IVX]{1,6}\b)`;
const words = String.raw`fig(?:ure)?s?\.?|tables?|alg(?:orithm|\.)|listing|theorem|lemma|section|sec\.|§|page|p\.`;
/** "Figure 3 of [12]" and "Figure 3 in the Paxos paper" are in other works. */
const placeInText = new RegExp(
  String.raw`(?<!\p{L})(${words})${number}(?![\d.]* (?:of|in) (?:\[|the \S+ paper))`,
  "iu",
);
/** In a sentence, "p2" is more often a process than a page. */
const placeAlone = new RegExp(String.raw`^(${words}|f|t|tab|alg|sec|p)${number}$`, "iu");

function placeOf(match: RegExpExecArray | null): string | undefined {
  const [, word = "", numeral = ""] = match ?? [];
  const typed = word.toLowerCase();
  const name = Object.entries(placeNames).find(([start]) => typed.startsWith(start) || start.startsWith(typed))?.[1];
  const isProse = /[ivx]/.test(numeral) || (numeral === "I" && word === typed && match?.[0] !== match?.input);
  return name && match && !isProse ? name + numeral : undefined;
}

export const placeNamedIn = (question: string): string | undefined => placeOf(placeInText.exec(question));

/** The labels of a minute that leaves its question open, and of one that is a task. */
export const openPrefix = /^(?:still )?open:/i;
export const actionPrefix = /^(?:todo\b:?|(?:to do|action):)\s*(?=\S)/i;

const questionPattern = /[\p{L}\p{N}].*[?？]$/u;

/** "@mei Why?" names the asker. So does "Mei Lin: Why?" if she is a member, but "Problem: Why?" does not. */
function splitAsker(line: string, members: readonly string[]): { readonly text: string; readonly by: string } {
  const member = members.find((name) => line.toLowerCase().startsWith(`${name.toLowerCase()}: `));
  if (member !== undefined) return { text: line.slice(member.length + 1).trim(), by: member };
  const [, by, text] = /^@(\S{1,80}?)[:,]?\s+(.*)$/u.exec(line) ?? [];
  return by === undefined || text === undefined ? { text: line, by: "" } : { text, by };
}

/** Longer text would not fit in a heading. */
const questionLengthMax = 600;

/** `isCounting` is set during a show of hands. `members` are the people who are known to have asked a question. */
export function parseLine(typed: string, isCounting = false, members: readonly string[] = []): TypedLine {
  const text = typed.trim();
  const place = placeOf(placeAlone.exec(text));
  if (text === "") return { kind: "empty" };
  if (place !== undefined) return { kind: "jump", place };
  if (text.startsWith("/")) return { kind: "find", query: text.slice(1).trim() };
  if (isCounting && /^\d{1,3}([\s,]+\d{1,3}){2}$/.test(text))
    return { kind: "count", hands: text.split(/[\s,]+/).map(Number) };
  const asked = splitAsker(text, members);
  const isMinute = openPrefix.test(text) || actionPrefix.test(text) || hasPrivateMarks(text);
  const isQuestion = asked.text.length <= questionLengthMax && !text.includes("\n") && questionPattern.test(asked.text);
  return isQuestion && !isMinute ? { kind: "question", ...asked } : { kind: "minutes", text };
}

/** Appends each line of `typed` as a list item. If any is private, the first takes the tag and holds the others. */
export function withMinute(minutes: string, typed: string): string {
  const lines = typed.split("\n").flatMap((line) => (line.trim() === "" ? [] : line.trim().replace(/^[-*] +/, "")));
  const tag = hasPrivateTag(typed) && !hasPrivateTag(lines[0] ?? "") ? " #private" : "";
  const items = lines.map((line, at) =>
    at === 0 ? `- ${line}${tag}` : `${hasPrivateTag(typed) ? "  " : ""}- ${line}`,
  );
  const before = minutes.trimEnd();
  return [...(before === "" ? [] : [before.endsWith("```") ? `${before}\n` : before]), ...items].join("\n");
}
