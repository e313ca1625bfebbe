// Derives symmetry reduction from `symmetric` and `sets`. The reduction would silently skip states if the nodes were
// not really interchangeable, so every step is repeated with the names permuted and the outcomes are compared.
import { canonicalJson } from "#simulator/kernel/canonical";
import type { Symmetry } from "#simulator/kernel/network";
import type { NodeId, HandlerResult } from "#simulator/kernel/protocol";
import { type AnyConfig, type AnyDefinition, type AnyMessage, type AnyNodeContext, resolve } from "./any-types";
import type { CallGuard } from "./call-guard";

/** Applies one permutation of the node names. */
export interface NodeRenamer {
  /** Renames every string and key that equals a node's name. */
  value<T>(value: T): T;
  state(state: object): object;
  message(message: AnyMessage): AnyMessage;
}
export const noRenaming: NodeRenamer = {
  value: (value) => value,
  state: (state) => state,
  message: (message) => message,
};

type Outcome = HandlerResult<object, AnyMessage>;

const byContent = <T>(items: readonly T[]): readonly T[] =>
  items
    .map((item) => [canonicalJson(item), item] as const)
    .sort(([a], [b]) => (a < b ? -1 : Number(a > b)))
    .map(([, item]) => item);

function renameNodes<T>(value: T, name: (node: NodeId) => NodeId, sets: readonly string[] = []): T {
  if (typeof value === "string") return name(value) as T;
  if (Array.isArray(value)) return value.map((item: unknown) => renameNodes(item, name, sets)) as T;
  // Anything but plain data is left for `deepFreeze` to reject.
  if (typeof value !== "object" || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, field]: [string, unknown]) => {
      const content = renameNodes(field, name, sets);
      return [name(key), Array.isArray(content) && sets.includes(key) ? byContent(content) : content];
    }),
  ) as T;
}

export const sortSets = <T>(value: T, sets: readonly string[] | undefined): T =>
  sets ? renameNodes(value, (node) => node, sets) : value;

function symmetricNodes({ symmetric }: AnyDefinition, run: AnyConfig): readonly NodeId[] {
  const declared = resolve(symmetric, run) ?? [];
  return run.nodes.filter((node) => declared.includes(node));
}

function renamerFor({ rename, sets }: AnyDefinition, name: (node: NodeId) => NodeId, run: AnyConfig): NodeRenamer {
  const value = <T>(content: T): T => renameNodes(content, name, sets);
  if (!rename) return { value, state: value, message: value };
  return {
    value,
    state: (state) => rename.state(state, name, run),
    message: (message) => rename.message?.(message, name, run) ?? message,
  };
}

export function symmetryOf(
  definition: AnyDefinition,
  run: AnyConfig,
  calls: CallGuard,
): Symmetry<object, AnyMessage> | undefined {
  const nodes = calls.run(() => symmetricNodes(definition, run));
  if (nodes.length < 2) return undefined;
  return {
    nodes,
    renameState: (state, name) => calls.make("rename", () => renamerFor(definition, name, run).state(state)),
    renameMessage: (message, name) => calls.make("rename", () => renamerFor(definition, name, run).message(message)),
    renameEvent: (event, name) => calls.freeze(renameNodes(event, name, definition.sets)),
  };
}

/** Returns a swap and a rotation, which together generate every permutation of the symmetric nodes. */
export function permutationGenerators(definition: AnyDefinition, run: AnyConfig): readonly NodeRenamer[] {
  const symmetric = symmetricNodes(definition, run);
  const cycles = [symmetric.slice(0, 2), symmetric].slice(0, Math.max(symmetric.length - 1, 0));
  return cycles.map((cycle) => {
    const name = (node: NodeId): NodeId =>
      cycle.includes(node) ? (cycle[cycle.indexOf(node) + 1] ?? cycle[0] ?? node) : node;
    return renamerFor(definition, name, run);
  });
}

export const asymmetryMessage =
  "treats the nodes in “symmetric” differently. If it sorts a list of their names, add that field to “sets”.";

export const asymmetryError = (what: string): Error => new Error(`${what} ${asymmetryMessage}`);

/**
 * Throws if renaming the nodes changes a handler's outcome. `repeat` runs the same handler at the renamed node, on the
 * renamed state and event.
 */
export function assertSymmetricStep(
  definition: AnyDefinition,
  node: AnyNodeContext,
  outcome: Outcome,
  repeat: (node: AnyNodeContext, rename: NodeRenamer) => Outcome,
): void {
  // The checker does not rename timers, and the order of sends matters only within a channel.
  const summary = ([state, ...effects]: Outcome, rename: NodeRenamer): string =>
    canonicalJson([
      rename.state(state),
      effects.filter((effect) => "timer" in effect),
      rename.value(effects.filter(({ type }) => type === "record")),
      effects
        .filter((effect) => effect.type === "send")
        .map(({ to, message }) => ({ to: rename.value(to), message: rename.message(message) }))
        .toSorted((a, b) => (a.to < b.to ? -1 : Number(a.to > b.to))),
    ]);
  const pick = (): never => {
    throw asymmetryError("This handler");
  };
  const everyNode = [...node.nodes, ...[node.self, ...node.peers].filter((name) => !node.nodes.includes(name))];
  for (const rename of permutationGenerators(definition, node)) {
    const self = rename.value(node.self);
    const other = repeat({ ...node, self, peers: everyNode.filter((peer) => peer !== self), pick }, rename);
    if (summary(outcome, rename) !== summary(other, noRenaming)) throw asymmetryError(`A handler of ${node.self}`);
  }
}

export function assertSymmetricRequests(definition: AnyDefinition, state: object, self: NodeId, run: AnyConfig): void {
  for (const rename of definition.requests ? permutationGenerators(definition, run) : []) {
    const renamedRequests = rename.value(definition.requests?.(state, self, run) ?? []);
    const other = definition.requests?.(rename.state(state), rename.value(self), run) ?? [];
    if (canonicalJson(byContent(renamedRequests)) !== canonicalJson(byContent(other)))
      throw asymmetryError("“requests”");
  }
}
