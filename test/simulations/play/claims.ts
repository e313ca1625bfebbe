// Checks sentences and the labels of pictures against the state, without using the code that wrote them.
import { escapeRegExp, spellNumber } from "#base/text";
import { isCut, nodeStatus } from "#simulator/kernel/world";
import { worldAt } from "#simulator/lab-kit/lab-play";
import { outlookOf, type Turn } from "#simulator/lab-kit/play/turn";
import type { Run, Trace, Types } from "#simulator/lab-kit/contract/contract";
import { PublicTrace, type RecordedRun } from "#simulator/lab-kit/public/traces";
import type { RunPosition } from "#simulator/lab-kit/story/diagram-of-run";
import { labelLines } from "../drawn-board";
import { switchableRules } from "#simulator/lab-kit/settings";

/** The run so far. `nodes` includes any extra nodes, such as clients. */
export type Facts<T extends Types> = Trace<T> & Run<T>;

/**
 * Where the pattern matches the headline and detail, joined by a space, `holds` must be true of its groups. A pattern
 * that never matches fails the test, so that a reworded sentence cannot lose its check.
 */
export type Claim<T extends Types> = readonly [
  pattern: RegExp,
  holds: (facts: Facts<T>, ...groups: string[]) => boolean,
  options?: {
    /** Matches each line of `labelLines` instead, in the scenarios as well as in free play. */
    readonly picture?: true;
    /** The pattern describes a mistake, so it need not match. */
    readonly forbids?: true;
    /** A random session in which a rare sentence occurs. `PLAY_SEARCH=200` finds one. */
    readonly seed?: number;
  },
];

/** Where a node is called A, a sentence that starts with the article reads as if it were about that node. */
export const articleA = [
  /(?:^|\. )A (?:client|read|write|version|majority|lease|leader|follower|session|commit|message|new|sloppy)\b/,
  () => false,
  { forbids: true },
] as const;

/** The claims whose patterns have matched so far. */
export const matchedClaims = new WeakSet<Claim<never>>();

/** Parses "3" or "three". Returns NaN for anything else. */
export const numberIn = (text: string): number =>
  Array.from({ length: 21 }, (_, n) => n).find((n) => spellNumber(n) === text.toLowerCase()) ?? Number(text);

/** Splits "A, B and C". */
export const namesIn = (list: string): readonly string[] => list.split(/, | and /);

function commonClaims(turn: Turn): readonly Claim<Types>[] {
  const world = worldAt(turn);
  const { nodes } = turn.run.model;
  const ids = new Map(nodes.map((node) => [turn.lab.presenter.word(node), node]));
  const name = `(?:${[...ids.keys()].map(escapeRegExp).join("|")})`;
  const said = (predicate: string, holds: (node: string) => boolean): Claim<Types> => [
    new RegExp(`(?:^|[.,] |because |while |but )((?:${name}(?:, | and ))*${name}) ${predicate}\\b`),
    (_, list) => namesIn(list).every((one) => holds(ids.get(one)!)),
  ];
  const prefixes = new Set(nodes.map((node) => /^([A-Z])\d+$/.exec(node)?.[1]));
  return [
    [/^ |\bundefined\b|\bnull\b|NaN|Infinity|\[object| {2}| [,.](?!\d)| 's|“”|: ?$/, () => false],
    [/\b([A-Z])(\d+)\b/, (_, prefix, number) => !prefixes.has(prefix) || nodes.includes(prefix + number)],
    [/\b(\w+) of (?:the )?(\w+) [a-z]+s\b(?! (?:that|it|needed))/, (_, part, all) => !(numberIn(part) > numberIn(all))],
    said("(?:is|are) down", (node) => nodeStatus(world, node) === "down"),
    said("(?:is|are) paused", (node) => nodeStatus(world, node) === "paused"),
    said("(?:is|are) isolated", (node) => nodes.some((other) => isCut(world, node, other))),
  ];
}

function falseIn(texts: readonly string[], position: RunPosition, claims: readonly Claim<never>[]): readonly string[] {
  const { lab, setup, run, cursor } = position;
  const facts = Object.assign(new PublicTrace(run as RecordedRun, cursor), {
    nodes: run.model.nodes,
    settings: setup.parameters,
    rules: Object.fromEntries(switchableRules(lab).map(({ id }) => [id, !setup.off.includes(id)])),
  });
  return claims.flatMap((claim) => {
    const [pattern, holds] = claim;
    const matching = texts.filter((text) => pattern.test(text));
    const matches = matching.flatMap((text) => [...text.matchAll(new RegExp(pattern, `${pattern.flags}g`))]);
    if (matches.length > 0) matchedClaims.add(claim);
    return matches
      .filter(([, ...groups]) => !holds(facts as never, ...groups))
      .map((match) => `step ${cursor}: “${match[0]}” is false in “${match.input}”`);
  });
}

/** Returns a description of each false label in the picture at the cursor. */
export function falseLabels(position: RunPosition, claims: readonly Claim<never>[], live: boolean): readonly string[] {
  const ofPicture = claims.filter(([, , options]) => options?.picture);
  return ofPicture.length === 0 ? [] : falseIn(labelLines(position, live), position, ofPicture);
}

/** Returns a description of each false statement in other texts about the state at the cursor. */
export const falseSentences = (
  texts: readonly string[],
  turn: Turn,
  claims: readonly Claim<never>[] = [],
): readonly string[] =>
  falseIn(texts, turn, [...commonClaims(turn), ...claims.filter(([, , options]) => !options?.picture)]);

/** Returns a description of each false statement in what the user is told at the cursor. */
export function falseStatements(turn: Turn, claims: readonly Claim<never>[]): readonly string[] {
  const { headline, detail = "" } = outlookOf(turn);
  return [...falseSentences([`${headline} ${detail}`], turn, claims), ...falseLabels(turn, claims, true)];
}
