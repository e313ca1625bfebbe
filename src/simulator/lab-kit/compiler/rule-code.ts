// Finds the lines that enforce each rule, for “In code”. The lines are the author's own. They are selected by their
// comments and indentation, and never rewritten.
import { addToGroup } from "#base/maps";
import type { CodeLine, RuleSource } from "../lab";
import { lineAt, type Token, type TokenizedSource } from "./tokens";

/** A place where the code reads a rule's switch, as `rules.NAME` or `here.rules["NAME"]`. */
interface RuleTest {
  readonly rule: string;
  /** The lines of its file, and the index of its own. */
  readonly lines: readonly string[];
  readonly line: number;
  readonly columns: readonly [from: number, to: number];
  readonly isInHandler: boolean;
  /** The outermost function around it, with that function's comment. */
  readonly context: LineRange;
}

/** From the line `start` to the one before `end`. */
interface LineRange {
  readonly start: number;
  readonly end: number;
}

/** Statements after the rule's own are added only while the excerpt stays within this many lines. */
const excerptLinesMax = 8;

/**
 * Returns the code of each rule that these files test, by the rule's id. A `protocol.ts` has the handlers, so other
 * files count only for the rules that it does not test.
 */
export function findRuleCode(files: ReadonlyMap<string, TokenizedSource>): Record<string, RuleSource> {
  const inHandlerFiles = new Map<string, RuleTest[]>();
  const inOtherFiles = new Map<string, RuleTest[]>();
  for (const [path, source] of files) {
    const testsByRule = /(^|\/)protocol\.ts$/.test(path) ? inHandlerFiles : inOtherFiles;
    for (const test of ruleTestsIn(source)) addToGroup(testsByRule, test.rule, test);
  }
  const preferred = new Map([...inOtherFiles, ...inHandlerFiles]);
  return Object.fromEntries([...preferred].map(([rule, tests]) => [rule, ruleSourceOf(tests)]));
}

function ruleSourceOf(tests: readonly RuleTest[]): RuleSource {
  const chosen = tests.find(isTagged) ?? tests.find(({ isInHandler }) => isInHandler) ?? (tests[0] as RuleTest);
  const firstInFunction = tests.filter(
    (test) => test === tests.find(({ lines, context }) => lines === test.lines && context.start === test.context.start),
  );
  return {
    excerpt: withoutNarration(displayed(chosen.lines, paragraphAround(chosen), tests)),
    functions: firstInFunction.map(({ lines, context }) => displayed(lines, context, tests)),
  };
}

// ————— Finding the tests —————

function ruleTestsIn({ text, tokens, functions }: TokenizedSource): readonly RuleTest[] {
  const lines = text.split(/\r?\n/);
  const lineOf = (token: Token | undefined): number => lineAt(text, token?.start ?? text.length) - 1;
  return tokens.flatMap((token, index) => {
    const read = token.kind === "name" && token.text === "rules" ? memberAfter(tokens, index) : undefined;
    if (!read || token.isType) return [];
    const line = lineOf(token);
    const owner = tokens[index - 1]?.text === "." ? tokens[index - 2] : undefined;
    const first = owner?.kind === "name" && lineOf(owner) === line ? owner : token;
    const lineStart = text.lastIndexOf("\n", token.start) + 1;
    const [outermost] = functions
      .filter(({ from, to }) => from <= index && index < to)
      .toSorted((a, b) => a.from - b.from);
    const start = outermost ? lineOf(tokens[outermost.from]) : line;
    const last = outermost ? lineOf(tokens[outermost.to - 1]) : line;
    return {
      rule: read.name,
      lines,
      line,
      columns: [first.start - lineStart, read.end - lineStart] as const,
      isInHandler: owner?.text === "here",
      context: { start: commentStart(lines, start), end: last + 1 },
    };
  });
}

/** Reads `.NAME` or `["NAME"]` after a token, unless it is a method call. */
function memberAfter(tokens: readonly Token[], index: number): { name: string; end: number } | undefined {
  const [opening, member, after] = tokens.slice(index + 1, index + 4);
  if (!member || !after) return undefined;
  if (opening?.text === "." && after.text !== "(") return { name: member.text, end: member.end };
  if (opening?.text === "[" && member.kind === "string") return { name: member.text.slice(1, -1), end: after.end };
  return undefined;
}

// ————— Selecting the lines —————

const isComment = (line = ""): boolean => /^\s*(\/\/|\/\*|\*\/|\* |\*$)/.test(line);
const isBlank = (line = ""): boolean => line.trim() === "";
const indentOf = (line = ""): number => line.search(/\S|$/);

/** Returns the first line of the comment directly above a line, or that line itself. */
function commentStart(lines: readonly string[], line: number): number {
  let start = line;
  while (isComment(lines[start - 1])) start--;
  return start;
}

/**
 * Returns the line after the statement that starts at `start`: one that is not indented further, and closes nothing.
 */
function statementEnd(lines: readonly string[], start: number): number {
  const indent = indentOf(lines[start]);
  const continues = (line: string): boolean =>
    isBlank(line) || indentOf(line) > indent || (indentOf(line) === indent && /^\s*([)\]}]|else\b)/.test(line));
  let end = start + 1;
  while (end < lines.length && continues(lines[end] ?? "")) end++;
  while (end > start + 1 && isBlank(lines[end - 1])) end--;
  return end;
}

/** Returns the first line under the nearest comment that covers a test, with no blank line or closed block between. */
function commentedLine({ lines, line, context }: RuleTest): number | undefined {
  let indent = indentOf(lines[line]);
  for (let at = line; at > context.start && !isBlank(lines[at]); at--) {
    indent = Math.min(indent, indentOf(lines[at]));
    if (!isComment(lines[at]) && indentOf(lines[at]) === indent && isComment(lines[at - 1])) return at;
  }
  return undefined;
}

/** Returns the first line of a statement that is wrapped over several. */
function statementStart({ lines, line, context }: RuleTest): number {
  const isWrapped = (at: number): boolean =>
    /^\s*([?:.]|&&|\|\||else\b)/.test(lines[at] ?? "") || /([=([,?:]|&&|\|\||=>)\s*$/.test(lines[at - 1] ?? "");
  let start = line;
  while (start > context.start && isWrapped(start)) start--;
  return start;
}

/** Whether the test's comment has `[NAME]` in it, which chooses among several tests of one rule. */
function isTagged(test: RuleTest): boolean {
  const first = commentedLine(test);
  const comment = first === undefined ? [] : test.lines.slice(commentStart(test.lines, first), first);
  return comment.some((line) => line.includes(`[${test.rule}] `));
}

/** Returns the lines from a test's comment to the end of its statement, and any more of that paragraph that fit. */
function paragraphAround(test: RuleTest): LineRange {
  const { lines, line, context } = test;
  const first = commentedLine(test) ?? statementStart(test);
  const goesOn = (at: number): boolean =>
    at < context.end && !isBlank(lines[at]) && !isComment(lines[at]) && indentOf(lines[at]) === indentOf(lines[first]);
  let end = first;
  while (end <= line) end = statementEnd(lines, end);
  while (goesOn(end) && statementEnd(lines, end) - first <= excerptLinesMax) end = statementEnd(lines, end);
  return { start: commentStart(lines, first), end };
}

// ————— Showing the lines —————

/** Marks the tests, removes the common indentation, and joins each comment into one line for the page to wrap. */
function displayed(
  lines: readonly string[],
  { start, end }: LineRange,
  tests: readonly RuleTest[],
): readonly CodeLine[] {
  const range = lines.slice(start, end);
  const margin = Math.min(...range.filter((line) => !isBlank(line)).map(indentOf));
  return range.flatMap((line, offset): readonly CodeLine[] => {
    if (isComment(line)) return isComment(range[offset - 1]) ? [] : [{ text: commentAt(range, offset).slice(margin) }];
    const marks = tests
      .filter((test) => test.lines === lines && test.line === start + offset)
      .map(({ columns: [from, to] }) => [from - margin, to - margin] as const);
    return [{ text: line.slice(margin), ...(marks.length > 0 && { marks }) }];
  });
}

function commentAt(lines: readonly string[], start: number): string {
  const words: string[] = [];
  for (let at = start; isComment(lines[at]); at++)
    words.push((lines[at] ?? "").replaceAll(/^\s*(\/\/|\/\*+|\*(?!\/))|\*\/\s*$/g, "").trim());
  const text = words
    .join(" ")
    .trim()
    .replace(/^(\[[\w-]+\] )+/, "");
  return `${" ".repeat(indentOf(lines[start]))}// ${text}`;
}

/** Omits the statements that only call `why`, which is how the built-in simulations write their captions. */
function withoutNarration(lines: readonly CodeLine[]): readonly CodeLine[] {
  const isNarration = ({ text, marks }: CodeLine, index: number): boolean =>
    marks === undefined &&
    /^\s*(if \(.*\) )?why\.\w+\(.*\);$/.test(text) &&
    !/(\)|else)$/.test(lines[index - 1]?.text ?? "") &&
    !/^\s*else\b/.test(lines[index + 1]?.text ?? "");
  return lines.filter((line, index) => !isNarration(line, index));
}
