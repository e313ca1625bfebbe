// Implements the functions that simulations import from "./lab-kit", which are documented in `contract*.ts`. `protocol`
// is missing because it differs between built-in simulations and users' files.
import { getOrInsert } from "#base/maps";
import type { NodeId } from "#simulator/kernel/protocol";
import type { Move, Planned, Step, Types } from "../contract/contract";
import { todoErrorPrefix } from "../user-lab";

const planAction = <A extends { readonly type: string }>(at: number, action: A): Planned<never> => ({ at, action });

const packetMatcher = (from: NodeId, to: NodeId, type: string | undefined): object => ({
  matching: { from, to, ...(type !== undefined && { type }) },
});

export function request<R>(at: number, node: NodeId, input: R): Planned<R> {
  const action = { type: "input", node, input };
  return { at, action };
}

export const requestMove = <const R>(node: NodeId, input: R): Move<R> => ({ kind: "request", node, request: input });

export const crash = (at: number, node: NodeId): Planned<never> => planAction(at, { type: "crash", node });
export const restart = (at: number, node: NodeId): Planned<never> => planAction(at, { type: "restart", node });
export const pause = (at: number, node: NodeId): Planned<never> => planAction(at, { type: "pause", node });
export const resume = (at: number, node: NodeId): Planned<never> => planAction(at, { type: "resume", node });
export const clockJump = (at: number, node: NodeId, by: number): Planned<never> =>
  planAction(at, { type: "skew", node, by });
export const cutLink = (at: number, a: NodeId, b: NodeId): Planned<never> =>
  planAction(at, { type: "cut", link: [a, b] });
export const cutOneWay = (at: number, from: NodeId, to: NodeId): Planned<never> =>
  planAction(at, { type: "cut", link: [from, to], oneWayFrom: from });
export const healLink = (at: number, a: NodeId, b: NodeId): Planned<never> =>
  planAction(at, { type: "heal", link: [a, b] });

export const partition = (at: number, a: readonly NodeId[], b: readonly NodeId[]): readonly Planned<never>[] =>
  a.flatMap((one) => b.map((other) => cutLink(at, one, other)));
export const heal = (at: number, a: readonly NodeId[], b: readonly NodeId[]): readonly Planned<never>[] =>
  a.flatMap((one) => b.map((other) => healLink(at, one, other)));

export const drop = (at: number, from: NodeId, to: NodeId, type?: string): Planned<never> =>
  planAction(at, { type: "drop", ...packetMatcher(from, to, type) });
export const duplicate = (at: number, from: NodeId, to: NodeId, type?: string): Planned<never> =>
  planAction(at, { type: "duplicate", ...packetMatcher(from, to, type) });
export const delay = (at: number, by: number, from: NodeId, to: NodeId, type?: string): Planned<never> =>
  planAction(at, { type: "delay", by, ...packetMatcher(from, to, type) });

export const majority = (nodes: readonly unknown[]): number => Math.floor(nodes.length / 2) + 1;

export const allRulesOn = (rules: Readonly<Record<string, boolean>>, harmless: readonly string[] = []): boolean =>
  Object.entries(rules).every(([id, isOn]) => isOn || harmless.includes(id));

export function todo(what = "this part"): never {
  throw new Error(`${todoErrorPrefix}${what}`);
}

export const receives =
  (type: string, node?: NodeId) =>
  (step: Step<Types>): boolean =>
    step.message?.type === type && (node === undefined || step.node === node);

export const sends =
  (type: string) =>
  ({ sent }: Step<Types>): boolean =>
    sent.some(({ message }) => message.type === type);

export const responds =
  (node: NodeId) =>
  ({ recorded }: Step<Types>): boolean =>
    recorded.some(({ type, client }) => type === "answer" && client === node);

export function oncePerRun<R extends { readonly rules: object }, V>(compute: (run: R) => V): (run: R) => V {
  /** Keyed by the `rules` object, which is unique to each run. */
  const cache = new WeakMap<object, { readonly value: V }>();
  return (run) => getOrInsert(cache, run.rules, () => ({ value: compute(run) })).value;
}

/** The results whose arguments begin with the path to this node. */
interface MemoNode<V> {
  result?: { readonly value: V };
  children?: Map<unknown, MemoNode<V>>;
}

const memoizedMax = 1000;

export function memoize<A extends readonly unknown[], V>(compute: (...args: A) => V): (...args: A) => V {
  let root: MemoNode<V> = {};
  let size = 0;
  return (...args) => {
    let node = root;
    for (const arg of args) node = getOrInsert((node.children ??= new Map()), arg, (): MemoNode<V> => ({}));
    if (node.result) return node.result.value;
    if (++size > memoizedMax) [root, size] = [{}, 0];
    return (node.result = { value: compute(...args) }).value;
  };
}

export { leasesOverlap, trackLease } from "./kit-leases";
export { clamp, sum } from "#base/numbers";
export { formatCount, joinList, upperFirst } from "#base/text";
export { listPhrase, nodeList, nodeRef, phrase, ruleRef, termRef, valueRef } from "#simulator/kernel/phrase";
export { ellipse, roundedRect } from "#simulator/views/draw/path-data";
export { ln } from "#simulator/kernel/portable-math";
export { draw } from "#simulator/views/diagram/board/draw";
export { cloudRegions, regionalLatency } from "../regions";
export { cue } from "./kit-cues";
export { messageDelays, messagesSent, timeUntil } from "./kit-measures";
export { findAnomaly, findStaleRead, operationValue } from "./kit-operations";
export { describeObstacles, reachableFrom, repairAmong, repairOf, runningNodes, subjectIs } from "./kit-waits";
