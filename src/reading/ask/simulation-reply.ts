// Divides a model's reply about a simulation into its parts. A repair or a review sends only the parts that change.
import { collapseWhitespace } from "#base/text";
import { labelled } from "./commentary-parts";
import { replySource } from "./reply-source";
import type { Received } from "./task";

/** A draft in the model's own words. A part that is missing is empty. */
export interface DraftedParts {
  readonly scope: string;
  readonly omissions: string;
  readonly source: string;
  /** By number. Each starts with its title. */
  readonly remarks: Readonly<Record<number, string>>;
}

export const noParts: DraftedParts = { scope: "", omissions: "", source: "", remarks: {} };

export interface SimulationReply {
  /** The parts that have arrived whole. */
  readonly parts: DraftedParts;
  /** Whether its remarks have no numbers, and so replace all earlier ones. */
  readonly isUnnumbered: boolean;
  readonly isCutOff: boolean;
  /** The model's reason, if it finds no protocol to simulate. */
  readonly refusal: string | undefined;
  /** The problems that a review lists. Undefined if it neither lists any nor says that there are none. */
  readonly problems: readonly string[] | undefined;
}

const fence = /^\s*(?:`{3,}|~{3,})\s*[\w-]*\s*$/;
const remarkLabel = labelled("remark");
const problemLabel = labelled("problem");
const endLine = /^\W*End of (?:the )?reply\W*$/i;
const noProblemsLine = /^\W*(?:No problems?\b|Problems?\W+none\W*$)/i;
const deletion = /^\W*none\W*$/i;

/** Returns what follows a label on the first line that has it. */
export const fieldIn = (lines: readonly string[], label: RegExp): string | undefined => {
  const line = lines.find((each) => label.test(each));
  return line === undefined ? undefined : collapseWhitespace(line.replace(label, ""));
};

/**
 * Finds the simulation by its import, because models omit fences, nest them and fence other things. If there are
 * several, the earlier ones are attempts. `end` is -1 if nothing follows the code.
 */
function codeRange(lines: readonly string[]): { readonly start: number; readonly end: number } | undefined {
  const kitAt = lines.findLastIndex((line) => /\bfrom\s+["']\.\/lab-kit["']/.test(line));
  let start = lines.findLastIndex((line, at) => at <= kitAt && /^\s*import\b/.test(line));
  if (start < 0) return undefined;
  while (/^\s*(?:\/\/|import\b)/.test(lines[start - 1] ?? "")) start--;
  const follows = (line: string): boolean => fence.test(line) || endLine.test(line) || /^[#* ]*Remark\b/.test(line);
  return { start, end: lines.findIndex((line, at) => at > kitAt && follows(line)) };
}

export function readSimulationReply({ text, ending }: Received): SimulationReply {
  const all = replySource(text, true).split("\n");
  const { start = 0, end = 0 } = codeRange(all) ?? {};
  const code = all.slice(start, end < 0 ? undefined : end).join("\n");
  const isCodeWhole = end >= 0 || /^\}\);?\s*$(?![^])/m.test(code);
  const outside = [...all.slice(0, start), ...(end < 0 ? [] : all.slice(end))].filter((line) => !fence.test(line));
  const endAt = outside.findLastIndex((line) => endLine.test(line));
  const lines = endAt < 0 ? outside : outside.slice(0, endAt);
  const passageLabel = labelled("passage");
  // A review's notes may have a line on each remark too.
  const mentions = lines.flatMap((line, at) => (remarkLabel.test(line) ? at : []));
  const remarks = mentions.flatMap((at, index) => {
    const [first = "", ...rest] = lines.slice(at, mentions[index + 1]).filter((line) => !problemLabel.test(line));
    const title = first.replace(remarkLabel, "");
    const number = /remark\W*(\d{1,2})/i.exec(remarkLabel.exec(first)?.[0] ?? "")?.[1];
    const isRemark = rest.some((line) => passageLabel.test(line)) || deletion.test(title);
    return isRemark ? { at, number, text: deletion.test(title) ? "none" : [title, ...rest].join("\n").trim() } : [];
  });
  const lead = lines.slice(0, remarks[0]?.at);
  const problems = lines.filter((line) => problemLabel.test(line) && !noProblemsLine.test(line));
  // Providers cut a long reply off without an error, and models forget their last line.
  const endsWell = remarks.length === 0 || /^\s*\d+[.)] .*\p{STerm}\W*$|none\W*$/u.test(lines.at(-1) ?? "");
  const isCutOff = endAt < 0 && (ending === "cutOff" || !isCodeWhole || !endsWell);
  const whole = isCutOff ? remarks.slice(0, -1) : remarks;
  const isUnnumbered = whole.some(({ number }) => number === undefined);
  return {
    parts: {
      scope: fieldIn(lead, labelled("scope")) ?? "",
      omissions: fieldIn(lead, labelled("omissions")) ?? "",
      source: isCodeWhole && code !== "" ? `${code.trim()}\n` : "",
      remarks: Object.fromEntries(whole.map((each, at) => [isUnnumbered ? at + 1 : Number(each.number), each.text])),
    },
    isUnnumbered,
    isCutOff,
    refusal: code === "" ? fieldIn(lines, /^\W*No protocol\b[*_]*[:.—–-]?[*_]*/i) : undefined,
    problems:
      problems.length > 0 || lines.some((line) => noProblemsLine.test(line))
        ? problems.map((line) => collapseWhitespace(line.replace(problemLabel, "")))
        : undefined,
  };
}

export const withReply = (before: DraftedParts, { parts, isUnnumbered }: SimulationReply): DraftedParts => ({
  scope: parts.scope || before.scope,
  omissions: parts.omissions || before.omissions,
  source: parts.source || before.source,
  remarks: Object.fromEntries(
    Object.entries({ ...(!isUnnumbered && before.remarks), ...parts.remarks }).filter(([, text]) => text !== "none"),
  ),
});

/** Writes a draft in the form of a reply. */
export const replyText = ({ scope, omissions, source, remarks }: DraftedParts): string =>
  [
    `Scope: ${scope}\nOmissions: ${omissions}`,
    ...(source === "" ? [] : [`\`\`\`ts\n${source}\`\`\``]),
    ...Object.entries(remarks).map(([number, text]) => `Remark ${number}: ${text}`),
  ].join("\n\n");
