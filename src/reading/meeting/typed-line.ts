// Interprets what the leader types in a meeting's one line, and finds the place that a question names.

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
const number = String.raw`\s*((?<=(?:fig(?:ure)?\.?|tab(?:le)?|listing|^[ft])\s*)\d{1,2}-\d{1,2}\b|\d{1,4}(?:\.\d{1,2}){0,3}|(?<=[\s§])[IVX]{1,6}\b)`;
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

/** People write "in 4.4" for a section, but "in 4.4 seconds" is a quantity. */
const bareSection =
  /\b(?:in|see|from|about) ([1-9]\d?(?:\.\d){1,2})(?=$|[,;:?)]|\.(?!\d)| (?:and|or|they|we|it|is|where|when|why|how)\b)/i;

export function placeNamedIn(question: string): string | undefined {
  const section = bareSection.exec(question)?.[1];
  return placeOf(placeInText.exec(question)) ?? (section && `§${section}`);
}

/** The labels of a minute that leaves its question open, and of one that is a task. */
export const openPrefix = /^(?:still )?open:/i;
export const actionPrefix = /^(?:todo\b:?|(?:to do|action):)\s*(?=\S)/i;

const questionPattern = /[\p{L}\p{N}].*[?？]$/u;

const markedNames = [
  /^@(\S{1,40}(?: \p{Lu}\S{0,30}){1,2}):\s+(.*)$/u,
  /^@(\S{1,80}?)[:,]?\s+(.*)$/u,
  /^(\p{Lu}\S{0,30}(?: \p{Lu}\S{0,30}){0,2}) asks:\s+(.*)$/u,
];

/**
 * "@mei Why?", "@Mei Lin: Why?" and "Mei Lin asks: Why?" name the asker. "Mei Lin: Why?" and "Mei: Why?" do so only if
 * she is one of `members`, because "Vector Clocks: Why?" has the same shape.
 */
export function splitAsker(line: string, members: readonly string[]): { readonly text: string; readonly by: string } {
  const [, prefix = "", rest = ""] = /^@?([^:]{1,80}): +(.*)$/.exec(line.toLowerCase()) ?? [];
  const [member, namesake] = [...new Set(members)].filter((name) => `${name.toLowerCase()} `.startsWith(`${prefix} `));
  const known = members.find((name) => name.toLowerCase() === prefix) ?? (namesake === undefined ? member : undefined);
  if (known !== undefined && rest !== "") return { text: line.slice(line.indexOf(":") + 1).trim(), by: known };
  const [, by, text] = markedNames.map((shape) => shape.exec(line)).find((match) => match !== null) ?? [];
  return by === undefined || text === undefined ? { text: line, by: "" } : { text, by };
}

/** Longer text would not fit in a heading. */
const questionLengthMax = 600;

/** `isCounting` is set during a show of hands. `members` are the names that need no mark. */
export function parseLine(typed: string, isCounting = false, members: readonly string[] = []): TypedLine {
  const text = typed.trim();
  const place = placeOf(placeAlone.exec(text));
  if (text === "") return { kind: "empty" };
  if (place !== undefined) return { kind: "jump", place };
  if (text.startsWith("/")) return { kind: "find", query: text.slice(1).trim() };
  if (isCounting && /^\d{1,3}([\s,]+\d{1,3}){2}$/.test(text))
    return { kind: "count", hands: text.split(/[\s,]+/).map(Number) };
  const asked = splitAsker(text, members);
  const isMinute = openPrefix.test(text) || actionPrefix.test(text);
  const isQuestion = asked.text.length <= questionLengthMax && !text.includes("\n") && questionPattern.test(asked.text);
  return isQuestion && !isMinute ? { kind: "question", ...asked } : { kind: "minutes", text };
}

/** Appends each line of `typed` as a list item. */
export function withMinute(minutes: string, typed: string): string {
  const lines = typed.split("\n").flatMap((line) => (line.trim() === "" ? [] : line.trim().replace(/^[-*] +/, "")));
  const items = lines.map((line) => `- ${line}`);
  const before = minutes.trimEnd();
  return [...(before === "" ? [] : [before.endsWith("```") ? `${before}\n` : before]), ...items].join("\n");
}

/** Splits off the last list item, with the lines that belong to it. */
export function splitLastMinute(minutes: string): { readonly rest: string; readonly last: string } {
  const lines = minutes.trimEnd().split("\n");
  const start = Math.max(
    lines.findLastIndex((line) => /^[-*+] /.test(line)),
    0,
  );
  return { rest: lines.slice(0, start).join("\n"), last: lines.slice(start).join("\n") };
}
