// Reads the parts of a move or a script's line: nodes, messages and conditions. Nothing in them is evaluated.
import type { NodeId } from "#simulator/kernel/protocol";
import type { Packet } from "#simulator/kernel/world";
import { worldAt } from "../lab-play";
import type { LabPosition } from "../moves/moves";
import { messageContents, messageType, nodeFacts, stepSentence } from "./describe-run";

/** Says why a move or a line cannot be played, to the person or the model that wrote it. */
export class MoveError extends Error {}

/** Numbers stay whole, so that “1” is not found in “1.2”. */
const wordsOf = (text: string): readonly string[] =>
  text.toLowerCase().match(/\d+(?:\.\d+)+|[\p{L}\p{N}]+|[^\s\p{P}=`<>|]/gu) ?? [];

/** Returns whether the text has these words in this order. Others may come between them. */
export function hasWords(text: string, wanted: string): boolean {
  const words = wordsOf(text);
  let from = 0;
  return wordsOf(wanted).every((word) => (from = words.indexOf(word, from) + 1) > 0);
}

const negations = ["no", "not", "never", "cannot"];

/** Like `hasWords`, except that “has not voted” does not say “voted”. */
function says(text: string, wanted: string): boolean {
  const unwanted = negations.filter((word) => !wordsOf(wanted).includes(word));
  const affirmed = text.split(/[.:;] |, (?:and|but|so) /).flatMap((clause) => {
    const words = wordsOf(clause);
    const negation = words.findIndex((word) => unwanted.includes(word));
    return negation < 0 ? words : words.slice(0, negation);
  });
  return hasWords(affirmed.join(" "), wanted);
}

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
  return nodes;
}

export function readNodeAnd(at: LabPosition, text: string): readonly [NodeId, rest: string] {
  const [[node], rest] = leadingNodes(at, text, 1);
  if (node === undefined) throw noSuchNode(at, text.split(" ")[0] ?? "");
  return [node, rest];
}

const amountMax = 1e6;

export function readAmount(text: string): number {
  const amount = Number.parseFloat(text.replace("−", "-"));
  if (!(Math.abs(amount) < amountMax)) throw new MoveError(`“${text}” is not an amount, or is too large.`);
  return amount;
}

const unitsInMs: readonly (readonly [name: RegExp, ms: number])[] = [
  [/^(?:[µμu]s|microseconds?)$/, 0.001],
  [/^(?:ms|milliseconds?)$/, 1],
  [/^(?:s|secs?|seconds?)$/, 1000],
  [/^(?:mins?|minutes?)$/, 60_000],
  [/^(?:h|hours?)$/, 3_600_000],
];

const unitOf = (time: string): number | undefined =>
  unitsInMs.find(([name]) => name.test(/\p{L}+$/u.exec(time.trim())?.[0] ?? ""))?.[1];

/** Returns a time in the simulation's unit, which is also that of a bare number. */
export function readTime({ lab }: LabPosition, text: string): number {
  const written = unitOf(text);
  const own = unitOf(lab.presenter.time(1));
  const time = readAmount(text) * (written && own ? written / own : 1);
  if (Math.abs(time) >= amountMax) throw new MoveError(`“${text}” is too long a time.`);
  return time;
}

export type MessageTest = (packet: Packet<unknown>) => boolean;

export const arrow = /-?>|→/;

/** Reads “A > B,C Type”, a bare type, or “A B Type”. Any words after the type are looked for in the contents. */
export function readMessages(at: LabPosition, text: string): MessageTest {
  const { lab } = at;
  const [[first = "*"], afterFirst] = leadingNodes(at, text, 1);
  const [left = "", right = ""] = (arrow.test(text) ? text.split(arrow) : [first, afterFirst]).map((one) => one.trim());
  const senders = /^\*?$/.test(left) ? undefined : readNodes(at, left);
  const [receivers, contents]: [NodeId[], string] = right.startsWith("*")
    ? [[], right.slice(1)]
    : leadingNodes(at, right);
  const [type] = wordsOf(contents);
  const hasContents = (message: unknown): boolean =>
    // A guide's cast may give the type another name in the narration.
    [messageType(lab, message), lab.presenter.word(lab.presenter.message(message).term)].some(
      (name) => wordsOf(name)[0] === type && hasWords(`${name} ${messageContents(lab, message)}`, contents),
    );
  return ({ from, to, message }) =>
    (senders?.includes(from) ?? true) &&
    (receivers.length === 0 || receivers.includes(to)) &&
    (type === undefined || hasContents(message));
}

/** Returns a test of a position. A condition on steps or messages looks only at those after `start`. */
export function readCondition(start: LabPosition, text: string): (at: LabPosition) => boolean {
  const [, verb = "", rest = ""] = /^(\S*)\s*(.*)$/.exec(text.trim()) ?? [];
  let examined = start.cursor;
  const newEvents = ({ run, cursor }: LabPosition) => run.events.slice(examined, (examined = cursor));
  if (verb === "told" && rest) return (at) => newEvents(at).some((event) => says(stepSentence(at, event), rest));
  if (verb === "violated")
    return ({ run }) => run.violations().some(({ property }) => rest === "" || property === rest);
  const [, subject, words = ""] = /^([^:>→]+):(.+)$/.exec(text) ?? [];
  if (subject !== undefined) {
    const isAny = subject.trim() === "*";
    const nodes = isAny ? start.run.model.nodes : readNodes(start, subject);
    return (at) => {
      const shows = (node: NodeId): boolean => nodeFacts(at.lab, worldAt(at), node).some((fact) => says(fact, words));
      return isAny ? nodes.some(shows) : nodes.every(shows);
    };
  }
  if (!arrow.test(text))
    throw new MoveError("A condition is “NODE: WORDS”, “FROM > TO TYPE”, “told WORDS” or “violated”.");
  const matches = readMessages(start, text);
  return (at) => newEvents(at).some(({ sent }) => sent.some(matches));
}
