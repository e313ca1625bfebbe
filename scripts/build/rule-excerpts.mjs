// Extracts the code that enforces each rule from a protocol's real source. A function that tests the rule is printed
// twice, with the rule on and off, and the difference between the two is the rule. The excerpt is one commented
// paragraph of that function: the one whose comment starts with `[NAME]`, or else the last that tests the rule.
import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { format } from "oxfmt";
import { root } from "../project.mjs";
import { cached } from "./cache.mjs";
import { foldRules, nodesIn, parse, ruleReadBy } from "./fold-rules.mjs";

/** Fits beside a picture on a laptop. */
const printWidth = 60;
/** The statements after the rule's are shown, up to two of them, while the excerpt stays within this many lines. */
const excerptLinesMax = 12;

const isComment = (text) => text.trimStart().startsWith("//");
const contains = (outer, inner) => outer.start <= inner.start && inner.end <= outer.end;

/** Returns the comment that ends at `offset`, as line comments. */
function commentBefore(text, offset) {
  const [comment = ""] = /(^ *(\/\/|\/?\*).*\n)+ *$(?![^])/m.exec(text.slice(Math.max(0, offset - 800), offset)) ?? [];
  return comment.replaceAll(/\/\*\*\n|^ *\*\/\n| \*\/$/gm, "").replaceAll(/^ *(\/\*)?\*/gm, "//");
}

/** Returns the top-level declaration around a node or, within an object of handlers, the handler. */
function unitAround(node, parent, text) {
  const unit = (parent.body ?? parent.properties).find((one) => contains(one, node));
  const declaration = unit.declaration ?? unit;
  const value = declaration.value ?? declaration.declarations?.[0].init;
  const object = value?.expression?.type === "ObjectExpression" && !value.body ? value.expression : value;
  if (object?.type === "ObjectExpression") return unitAround(node, object, text);
  const source = commentBefore(text, unit.start) + text.slice(declaration.start, declaration.end);
  return parent.properties ? `handlers = {\n${source}\n};` : source;
}

async function linesOf(unit, isOn) {
  const { code, errors } = await format("excerpt.ts", foldRules(unit, isOn), { printWidth, objectWrap: "collapse" });
  if (errors.length > 0) throw new Error(`An excerpt cannot be formatted: ${errors[0].message}\n${unit}`);
  const isHandler = unit.startsWith("handlers = {");
  const body = isHandler ? code.replaceAll(/^handlers = \{\s+|,?\s\};\n$/g, "").replaceAll(/^ {2}/gm, "") : code;
  // The proposals' code has been folded away, so the sentences about it go too.
  return body
    .replaceAll(/(?<=^ *\/\/.*)\n *\/\/(?! \[)/gm, "")
    .replaceAll(/(?<=\/\/.*) (Under (the|one|two of the)|The) proposals?\b.*/g, "")
    .trimEnd()
    .split("\n")
    .filter((line) => line.trim() !== "//");
}

/** Compares two lists of lines, whatever their indentation. Returns runs of common, removed and added lines. */
function diff(before, after) {
  const isSame = (i, j) => before[i]?.trim() === after[j]?.trim();
  const common = Array.from({ length: before.length + 1 }, () => Array.from({ length: after.length + 1 }, () => 0));
  for (let i = before.length - 1; i >= 0; i--)
    for (let j = after.length - 1; j >= 0; j--)
      common[i][j] = isSame(i, j) ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
  const hunks = [{ same: [], removed: [], added: [] }];
  for (let [i, j] = [0, 0]; i < before.length || j < after.length;) {
    const hunk = hunks.at(-1);
    if (!isSame(i, j)) {
      if (i < before.length && (j === after.length || common[i + 1][j] >= common[i][j + 1]))
        hunk.removed.push(before[i++]);
      else hunk.added.push(after[j++]);
    } else if (hunk.removed.length + hunk.added.length > 0) hunks.push({ same: [], removed: [], added: [] });
    else {
      hunk.same.push(before[i++]);
      j++;
    }
  }
  return hunks;
}

/** Ignores the trailing commas that formatting adds to a list which it breaks into lines. */
const tokensOf = (lines) => [...lines.join("\n").matchAll(/[\w$]+|&&|\|\||,(?!\s*[)\]}])|[^\s,]/g)];

/**
 * Marks the text that goes when the rule is off. If the rule is only a part of a line, such as one condition of
 * several, only that part is marked. Otherwise the lines that take its place follow. Comments are never marked.
 */
function changedLines({ removed, added: alternative }) {
  const isCode = (text) => text !== "" && !isComment(text);
  const code = removed.filter(isCode);
  const added = alternative.filter(isCode);
  const before = tokensOf(code);
  const after = tokensOf(added);
  const mismatch = after.findIndex(([token], at) => token !== before[at]?.[0]);
  const head = mismatch < 0 ? after.length : mismatch;
  const gap = before.length - after.length;
  const isCut =
    code.length === 1 && gap > 0 && after.slice(head).every(([token], at) => token === before[head + gap + at][0]);
  const last = before[head + gap - 1];
  const partOf = (text) =>
    isCut ? [before[head].index, last.index + last[0].length] : [text.search(/\S/), text.length];
  return [
    ...alternative.filter(isComment).map((text) => ({ text })),
    ...removed.map((text) => (isCode(text) ? { text, rule: partOf(text) } : { text })),
    ...(isCut ? [] : added.map((text) => ({ text, isInstead: true }))),
  ];
}

const isChanged = ({ rule, isInstead }) => rule !== undefined || isInstead === true;

const indentOf = ({ text }) => text.search(/\S/);

/** Drops blank lines and markers, removes `indent` from each line, and wraps the comments. */
function tidy(lines, indent = 0) {
  return lines.flatMap((line) => {
    const text = line.text.slice(indent);
    if (text === "") return [];
    if (!isComment(text)) return { ...line, text, ...(line.rule && { rule: line.rule.map((at) => at - indent) }) };
    const [, start, words] = /^( *\/\/ )(?:\[[\w-]+\] )*(.*)/.exec(text);
    const rows = words.match(new RegExp(`\\S.{0,${printWidth - start.length - 1}}(?= |$)`, "g"));
    return rows.map((row) => ({ text: start + row }));
  });
}

/** Returns the lines from the comment at `start` to a blank line, the end of the block, or a comment after the rule. */
function paragraphAt(lines, start) {
  const indent = indentOf(lines[start]);
  const rest = lines.slice(start);
  const first = rest.findIndex(isChanged);
  const isOver = (line, at) =>
    indentOf(line) < indent || (at > first && indentOf(line) === indent && isComment(line.text));
  const paragraph = rest.some(isOver) ? rest.slice(0, rest.findIndex(isOver)) : rest;
  const last = paragraph.findLastIndex(isChanged);
  const beginsStatement = (line) => indentOf(line) === indent && !/^\s*([)\]}]|else\b)/.test(line.text);
  const ends = [...paragraph.keys()].filter((at) => at > last && beginsStatement(paragraph[at]));
  const candidates = [...ends, paragraph.length].slice(0, 3).map((end) => tidy(paragraph.slice(0, end), indent));
  return candidates.findLast(({ length }) => length <= excerptLinesMax) ?? candidates[0];
}

/** Marks the comment above a function's last test of a rule. */
function withMarker(unit, rule) {
  const test = [...unit.matchAll(new RegExp(`rules(\\.${rule}\\b|\\["${rule}"])`, "g"))].at(-1).index;
  const comment = [...unit.slice(0, test).matchAll(/^( *\/\/ )(?:.*\n *\/\/ )*/gm)].at(-1);
  const at = comment && comment.index + comment[1].length;
  return comment ? `${unit.slice(0, at)}[${rule}] ${unit.slice(at)}` : unit;
}

function excerptOf(rule, functions) {
  const isMarker = ({ text }) => text.includes(`// [${rule}] `);
  const lines = functions.find((one) => one.some(isMarker)) ?? functions[0];
  return paragraphAt(lines, Math.max(lines.findIndex(isMarker), 0));
}

/** Returns the `RuleSource` of each rule that the source tests, by the rule's id. */
export async function ruleExcerpts(text) {
  const program = parse(text);
  const units = new Map();
  for (const node of nodesIn(program).toSorted((a, b) => a.start - b.start)) {
    const rule = ruleReadBy(node);
    if (rule !== undefined) units.set(rule, new Set([...(units.get(rule) ?? []), unitAround(node, program, text)]));
  }
  const compare = async (rule, unit) => {
    const [on, off] = await Promise.all([linesOf(unit, () => true), linesOf(unit, (other) => other !== rule)]);
    return diff(on, off).flatMap((hunk) => [...hunk.same.map((line) => ({ text: line })), ...changedLines(hunk)]);
  };
  const entries = [...units].map(async ([rule, sources]) => {
    const isMarked = [`// [${rule}] `, `* [${rule}] `].some((marker) => text.includes(marker));
    const compared = await Promise.all(
      [...sources].map((unit) => compare(rule, isMarked ? unit : withMarker(unit, rule))),
    );
    const functions = compared.filter((lines) => lines.some(isChanged));
    if (functions.length === 0) return [];
    return [[rule, { excerpt: excerptOf(rule, functions), functions: functions.map((lines) => tidy(lines)) }]];
  });
  return Object.fromEntries((await Promise.all(entries)).flat());
}

/** Returns the handlers of a one-file version, which lie between its first heading and “The simulation”. */
async function handlersIn(text) {
  const handlers = text.slice(text.indexOf("// —————"), text.indexOf("// ————— The simulation"));
  const lines = await linesOf(handlers, () => true);
  return lines.flatMap((line) => (line === "" ? { text: "" } : tidy([{ text: line }])));
}

/** Returns the `ProtocolSource` of a built-in protocol. */
export async function excerptsOf(id) {
  const read = (path) => (existsSync(resolve(root, path)) ? readFileSync(resolve(root, path), "utf8") : "");
  const source = read(`src/labs/protocols/${id}/protocol.ts`);
  const oneFile = read(`media/examples/simulations/short-${id}.lab.ts`);
  const tools = ["rule-excerpts.mjs", "fold-rules.mjs"].map((name) => read(`scripts/build/${name}`));
  const extract = async () =>
    JSON.stringify({
      rules: await ruleExcerpts(source),
      ...(oneFile && { wholeAlgorithm: await handlersIn(oneFile) }),
    });
  return JSON.parse(await cached("excerpts", [...tools, source, oneFile], extract));
}

/** Prints lines as text, with «» around what goes without the rule, and + before what runs instead. */
export const excerptText = (lines) =>
  lines
    .map(({ text, rule, isInstead }) =>
      rule ? `${text.slice(0, rule[0])}«${text.slice(...rule)}»${text.slice(rule[1])}` : isInstead ? `+${text}` : text,
    )
    .join("\n");
