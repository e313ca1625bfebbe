// Reads the parts of a move or a script's line: nodes, messages and conditions. Nothing in them is evaluated.
import { formatCount } from "#base/text";
import type { NodeId } from "#simulator/kernel/protocol";
import type { Packet } from "#simulator/kernel/world";
import { worldAt } from "../lab-play";
import { dataText } from "../moves/move-names";
import type { LabPosition } from "../moves/moves";
import { messageContents, messageType, type NodeField, nodeFields, nodeStatuses, stepSentence } from "./describe-run";
import { hasSameWords, inUnit, parseAmount, says, wordsOf } from "./words";

/** Says why a move or a line cannot be played, to the person or the model that wrote it. */
export class MoveError extends Error {}

/** Splits off the nodes that a text begins with, by their ids or by the names that the reader sees. */
export function leadingNodes({ lab, run }: LabPosition, text: string, most = Infinity): [NodeId[], rest: string] {
  const names = run.model.nodes
    .flatMap((node) => [node, lab.presenter.word(node)].map((name) => ({ node, name: name.toLowerCase() })))
    .filter(({ name }) => name !== "")
    .toSorted((one, other) => other.name.length - one.name.length);
  const nodes: NodeId[] = [];
  let rest = text.trim();
  while (nodes.length < most) {
    const lower = rest.toLowerCase();
    const found = names.find(({ name }) => lower.startsWith(name) && /^(?:$|[\s,:])/.test(lower.slice(name.length)));
    if (!found) break;
    nodes.push(found.node);
    rest = rest.slice(found.name.length).replace(/^[\s,]*(?:and )?/, "");
  }
  return [nodes, rest];
}

const noSuchNode = ({ lab, run }: LabPosition, text: string): MoveError =>
  new MoveError(
    `“${text}” is not a node. The nodes are ${run.model.nodes.map((node) => lab.presenter.word(node)).join(", ")}.`,
  );

export function readNodes(at: LabPosition, text: string): readonly NodeId[] {
  const [nodes, rest] = leadingNodes(at, text);
  if (rest || nodes.length === 0) throw noSuchNode(at, rest);
  if (new Set(nodes).size < nodes.length) throw new MoveError(`“${text.trim()}” names a node twice.`);
  return nodes;
}

export function readNodeAnd(at: LabPosition, text: string): readonly [NodeId, rest: string] {
  const [[node], rest] = leadingNodes(at, text, 1);
  if (node === undefined) throw noSuchNode(at, text.split(" ")[0] ?? "");
  return [node, rest];
}

const amountMax = 1e6;

/** A bare number is taken to have `unit`. */
export function readAmount(text: string, unit = ""): number {
  const written = parseAmount(text);
  const amount = written && inUnit(written, unit);
  if (amount === undefined)
    throw new MoveError(`“${text}” is not a number${unit ? ", alone or with ms, s, min or h" : " without a unit"}.`);
  if (Math.abs(amount) >= amountMax) throw new MoveError(`“${text}” is too large.`);
  return amount;
}

/** Returns a time in the simulation's unit, which is also that of a bare number. */
export const readTime = ({ lab }: LabPosition, text: string): number =>
  readAmount(text, parseAmount(lab.presenter.time(1))?.unit);

interface Comparison {
  readonly label: string;
  readonly operator: string;
  readonly wanted: string;
}

const operatorPattern = "==|!=|<=|>=|[=≠<>≤≥]";
const synonyms: Readonly<Record<string, string>> = { "==": "=", "≠": "!=", "≤": "<=", "≥": ">=" };

function parseComparison(text: string): Comparison | undefined {
  const [, label, operator = "", wanted = ""] = new RegExp(`^(.+?)(${operatorPattern})(.*)$`).exec(text) ?? [];
  if (label === undefined) return undefined;
  if (wordsOf(wanted).length === 0 || /^\s*[=<>!]/.test(wanted))
    throw new MoveError(`“${text.trim()}” is not a comparison.`);
  return { label, operator: synonyms[operator] ?? operator, wanted: wanted.trim() };
}

/** An annotation in parentheses, such as a version after a value, may be left out. */
const isValue = (value: string, wanted: string): boolean =>
  hasSameWords(value, wanted) || hasSameWords(value.replace(/ \([^()]*\)$/, ""), wanted);

/** Throws a `MoveError` if the two cannot be compared. */
function compare(value: string, { label, operator, wanted }: Comparison): boolean {
  const [own, other] = [parseAmount(value), parseAmount(wanted)];
  const isEquality = operator === "=" || operator === "!=";
  if (isEquality && !(own && other)) return isValue(value, wanted) === (operator === "=");
  if (!other) throw new MoveError(`“${operator}” needs a number, not “${wanted}”.`);
  if (!own) return false;
  const limit = inUnit(other, own.unit);
  if (limit === undefined) throw new MoveError(`“${label.trim()}” is ${value}, which is not in “${other.unit}”.`);
  if (operator === "!=") return own.number !== limit;
  return own.number === limit ? operator.endsWith("=") : operator.startsWith(own.number < limit ? "<" : ">");
}

/** A misspelt value would differ from everything, so “!=” takes only a number or a value that has been seen. */
function requireKnownValue({ label, operator, wanted }: Comparison, seen: () => readonly string[]): void {
  if (operator !== "!=") return;
  const amount = parseAmount(wanted);
  if (amount?.unit === "" || seen().some((value) => isValue(value, wanted) || (amount && parseAmount(value)))) return;
  throw new MoveError(
    `“${label.trim()}” has not been “${wanted}” anywhere so far. Use “=” with the value to wait for.`,
  );
}

export type MessageTest = (packet: Packet<unknown>) => boolean;

export const arrow = /-?>|→/;

/** The parts of a text that names messages. */
interface MessagePattern {
  readonly senders: readonly NodeId[] | undefined;
  readonly receivers: readonly NodeId[];
  /** The type, and any words after it. */
  readonly contents: string;
  /** Which of the matching messages in flight is meant, counted from 1. */
  readonly nth: number | undefined;
}

function parseMessages(at: LabPosition, whole: string): MessagePattern {
  const found = arrow.exec(whole);
  // A move's stable name has no arrow, and ends in a bare number.
  const [, text = whole, nth] = (found ? /^(.*) #(\d+)$/ : /^(.*) #?(\d+)$/).exec(whole.trim()) ?? [];
  const [[first = "*"], afterFirst] = leadingNodes(at, text, 1);
  const left = found ? text.slice(0, found.index).trim() : first;
  const right = (found ? text.slice(found.index + found[0].length) : afterFirst).trim();
  const [receivers, contents]: [NodeId[], string] = /^\*(?: |$)/.test(right)
    ? [[], right.slice(1)]
    : leadingNodes(at, right);
  const senders = /^\*?$/.test(left) ? undefined : readNodes(at, left);
  return { senders, receivers, contents: contents.trim(), nth: nth === undefined ? undefined : Number(nth) };
}

/** Returns whether a text names messages by no more than their ends and a type that the simulation declares. */
export function namesKnownMessages(at: LabPosition, text: string): boolean {
  const { contents } = parseMessages(at, text);
  return contents === "" || at.lab.messageTypes.some((type) => hasSameWords(type, contents));
}

/** Tests the words after a type: either comparisons with the message's fields, or a phrase in its description. */
function hasDetails({ lab }: LabPosition, message: unknown, details: string): boolean {
  if (details === "") return true;
  // Many descriptions end in a question mark, which tells none from another.
  if (/^[?!\s]+$/.test(details)) return false;
  const fields = Object.entries(message as object).map(([label, value]) => ({ label, value: dataText(value) }));
  const results = details.split(new RegExp(`,? +(?=\\w+ ?(?:${operatorPattern}))`)).map((part) => {
    const comparison = parseComparison(part);
    const field = fields.find(({ label }) => comparison && hasSameWords(label, comparison.label));
    if (!comparison || !field) return undefined;
    requireKnownValue(comparison, () => [field.value]);
    return compare(field.value, comparison);
  });
  return results.includes(undefined) ? says(messageContents(lab, message), details) : results.every(Boolean);
}

/** Reads “A > B,C Type”, a bare type, or “A B Type”. Details may follow, and then “#2” for the second such message. */
export function readMessages(at: LabPosition, text: string): MessageTest {
  const { lab } = at;
  const { senders, receivers, contents, nth } = parseMessages(at, text);
  const parts = contents.split(/\s+/);
  const hasContents = (message: unknown): boolean =>
    // A guide's cast may give the type another name in the narration.
    [messageType(lab, message), lab.presenter.word(lab.presenter.message(message).term)].some((name) => {
      const count = name.split(" ").length;
      return (
        hasSameWords(name, parts.slice(0, count).join(" ")) && hasDetails(at, message, parts.slice(count).join(" "))
      );
    });
  const matches: MessageTest = ({ from, to, message }) =>
    (senders?.includes(from) ?? true) &&
    (receivers.length === 0 || receivers.includes(to)) &&
    (contents === "" || hasContents(message));
  if (nth === undefined) return matches;
  const candidates = worldAt(at).packets.filter(matches);
  const chosen = candidates[nth - 1];
  if (!chosen)
    throw new MoveError(`There is no #${nth}, with ${formatCount(candidates.length, "such message")} in flight.`);
  return ({ id }) => id === chosen.id;
}

/** Reads what follows “NODE:” in a condition. */
function readNodeTest(start: LabPosition, text: string): (at: LabPosition, node: NodeId) => boolean {
  const [, label = "", phrase] = /^(.+?) has (.+)$/.exec(text.trim()) ?? [];
  const valuesOf = (fields: readonly NodeField[], name: string): readonly string[] =>
    fields.flatMap((field) => (hasSameWords(field.label, name) ? field.value : []));
  const comparison = phrase === undefined ? parseComparison(text) : undefined;
  if (comparison) {
    const { lab, run } = start;
    const fieldsSoFar = () =>
      run.worlds.flatMap((world) => run.model.nodes.flatMap((node) => nodeFields(lab, world, node)));
    requireKnownValue(comparison, () => valuesOf(fieldsSoFar(), comparison.label));
  }
  return (at, node) => {
    const fields = nodeFields(at.lab, worldAt(at), node);
    const values = valuesOf(fields, comparison?.label ?? label);
    if (values.length > 0)
      return values.some((value) => (comparison ? compare(value, comparison) : says(value, phrase ?? "")));
    return (
      nodeStatuses(at.lab, worldAt(at), node).some((status) => says(status, text, true)) ||
      fields.some((field) => hasSameWords(`${field.label} ${field.value}`, text))
    );
  };
}

/** Returns a test of a position. A condition on steps or messages looks only at those after `start`. */
export function readCondition(start: LabPosition, text: string): (at: LabPosition) => boolean {
  const [, verb = "", rest = ""] = /^(\S*)\s*(.*)$/.exec(text.trim()) ?? [];
  const { nodes: allNodes, properties } = start.run.model;
  let examined = start.cursor;
  const newEvents = ({ run, cursor }: LabPosition) => run.events.slice(examined, (examined = cursor));
  if (verb === "told" && rest) return (at) => newEvents(at).some((event) => says(stepSentence(at, event), rest));
  if (verb === "violated") {
    const ids = properties.flatMap(({ id, kind }) => (kind === "always" ? id : []));
    if (rest !== "" && !ids.includes(rest))
      throw new MoveError(`“${rest}” is not a property. Use one of: ${ids.join(", ")}.`);
    return ({ run }) => run.violations().some(({ property }) => rest === "" || property === rest);
  }
  const [, subject, words = ""] = /^([^:>→]+):(.+)$/.exec(text) ?? [];
  if (subject !== undefined) {
    const isAny = subject.trim() === "*";
    const nodes = isAny ? allNodes : readNodes(start, subject);
    const test = readNodeTest(start, words);
    return (at) => (isAny ? nodes.some((node) => test(at, node)) : nodes.every((node) => test(at, node)));
  }
  if (!arrow.test(text) || parseMessages(start, text).nth !== undefined)
    throw new MoveError(
      "A condition is “NODE: STATUS”, “NODE: FIELD = VALUE”, “FROM > TO TYPE”, “told WORDS” or “violated”.",
    );
  const matches = readMessages(start, text);
  return (at) => newEvents(at).some(({ sent }) => sent.some(matches));
}
