// Computes a configuration's valency (§2). A process uses only the messages of its current phase, so the steps of
// different processes commute (Lemma 1). It therefore suffices to schedule the process that is furthest behind, and to
// try each message that it can use.
import { memoize, type NodeId, type World } from "../lab-kit";
import { receive, timeOut } from "./protocol";
import {
  binaryValues,
  type Config,
  type FlpTypes,
  type FlpWorld,
  type Here,
  isStaleMessage,
  type Message,
  phaseIndex,
  phaseOf,
  type Process,
  type ReceivedValue,
  type Value,
} from "./state";

interface Pending {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}
type Nodes = Readonly<Record<NodeId, Process>>;

/** The live processes and the messages in flight to them. */
interface Configuration {
  readonly nodes: Nodes;
  readonly buffer: readonly Pending[];
}

const decided = (all: readonly Process[]): readonly Value[] =>
  binaryValues.filter((value) => all.some(({ decision }) => decision === value));

/** Returns the reachable decisions, optionally after first delivering the packet whose id is `next`. */
export function possibleDecisions(world: FlpWorld, config: Config, next?: number): readonly Value[] {
  const all = Object.values(world.states);
  // A process that has passed the round limit takes no further steps.
  if (all.some(({ round, decision }) => decision !== null || round > config.settings.rounds)) return decided(all);
  const now = configurationOf(world);
  const endless = withoutLastRound(config);
  const arriving = now.buffer.find((one) => "id" in one && one.id === next);
  return search(arriving ? stepsOf(now, arriving.to, endless, arriving) : [now], endless);
}

/** A configuration's reachable decisions, and what follows from each message that one process could hear next. */
export interface Future {
  readonly possible: readonly Value[];
  readonly next: readonly { readonly from: NodeId; readonly future: Future }[];
}

/** Returns the tree in which each of `receivers` in turn hears one message. A branch ends at its first decision. */
export function futuresOf(world: FlpWorld, config: Config, receivers: readonly NodeId[]): Future {
  const endless = withoutLastRound(config);
  const grow = (now: Configuration, [receiver, ...later]: readonly NodeId[]): Future => {
    // A decision stands even if its process has crashed.
    const decisions = decided(Object.values({ ...world.states, ...now.nodes }));
    if (decisions.length > 0) return { possible: decisions, next: [] };
    const next = (receiver === undefined ? [] : usableBy(now, receiver))
      .toSorted((a, b) => a.from.localeCompare(b.from))
      .filter(({ from }, at, all) => from !== all[at - 1]?.from)
      .flatMap((one) =>
        stepsOf(now, one.to, endless, one).map((after) => ({ from: one.from, future: grow(after, later) })),
      );
    return { possible: search([now], endless), next };
  };
  return grow(configurationOf(world), receivers);
}

/** Returns the messages that can be delivered, and that their receivers would not ignore. */
export const usefulMessages = ({ inFlight, connected, stateOf }: World<FlpTypes>) =>
  inFlight.filter(
    ({ from, to, message }) =>
      connected(connected(from, from) ? from : to, to) && !isStaleMessage(stateOf(to), message),
  );

/** Returns the ids of the messages that the adversary picks from: those for the process that is furthest behind. */
export function nextChoices(world: World<FlpTypes>): readonly number[] {
  const phaseAt = (id: NodeId): number => phaseOf(world.stateOf(id));
  const usable = usefulMessages(world).filter(
    ({ to, message }) => message.type === "Decision" || phaseIndex(message) === phaseAt(to),
  );
  const [first] = usable.toSorted((a, b) => phaseAt(a.to) - phaseAt(b.to) || a.to.localeCompare(b.to));
  return usable.filter(({ to }) => to === first?.to).map(({ id }) => id);
}

const configurationOf = ({ states, down, inFlight }: FlpWorld): Configuration => ({
  nodes: Object.fromEntries(Object.entries(states).filter(([id]) => !down.includes(id))),
  buffer: inFlight.filter(({ to }) => !down.includes(to)),
});

const withoutLastRound = ({ nodes, rules, settings }: Config): Config => ({
  nodes,
  rules,
  settings: { ...settings, rounds: Number.MAX_SAFE_INTEGER },
});

const search = (from: readonly Configuration[], config: Config): readonly Value[] =>
  cachedSearch(JSON.stringify([from, config]));

/** Cached, because the picture, the narration and the challenges all ask about the same configurations. */
const cachedSearch = memoize((question: string): readonly Value[] => {
  const [left, config] = JSON.parse(question) as [Configuration[], Config];
  const found = new Set<Value>();
  const visited = new Set<string>();
  for (let one = left.pop(); one && found.size < binaryValues.length; one = left.pop()) {
    const key = keyOf(one);
    if (visited.has(key)) continue;
    visited.add(key);
    const now = decided(Object.values(one.nodes));
    if (now.length > 0) now.forEach((value) => found.add(value));
    else left.push(...successors(one, config));
  }
  return binaryValues.filter((value) => found.has(value));
});

/** Returns a key that ignores absolute round numbers, which keeps the search finite. */
function keyOf({ nodes, buffer }: Configuration): string {
  const since = Math.min(...Object.values(nodes).map(({ round }) => round));
  const encode = (one: Message | ReceivedValue): string =>
    one.type === "Decision" ? `${one.value}` : `${phaseIndex(one) - 2 * since}=${one.value}`;
  return [
    ...Object.values(nodes).map(({ round, phase, preference, vote, heard }) =>
      [
        phaseIndex({ round, type: phase }) - 2 * since,
        preference,
        vote,
        ...heard.map((one) => one.from + encode(one)),
      ].join(),
    ),
    ...buffer.map(({ from, to, message }) => from + to + encode(message)).sort(),
  ].join(";");
}

/** Returns the messages for a process's current phase. */
function usableBy({ nodes, buffer }: Configuration, id: NodeId): readonly Pending[] {
  const process = nodes[id];
  if (!process) return [];
  return buffer.filter(
    ({ to, message }) => to === id && message.type !== "Decision" && phaseIndex(message) === phaseOf(process),
  );
}

function successors(now: Configuration, config: Config): readonly Configuration[] {
  for (const [id] of Object.entries(now.nodes).toSorted(([, a], [, b]) => phaseOf(a) - phaseOf(b))) {
    const usable = usableBy(now, id);
    if (usable.length > 0) return usable.flatMap((one) => stepsOf(now, id, config, one));
    if (config.settings.assumptions === "timeouts") return stepsOf(now, id, config);
  }
  return [];
}

/** Returns the results of one delivery or timeout: two if the process tosses a coin, otherwise one. */
function stepsOf(now: Configuration, self: NodeId, config: Config, received?: Pending): readonly Configuration[] {
  const process = now.nodes[self];
  if (!process) return [];
  const peers = config.nodes.filter((id) => id !== self);
  let isTossed = false;
  const step = (side: Value): Configuration => {
    const sent: Pending[] = [];
    const here: Here = {
      ...config,
      peers,
      choose: (from) => ((isTossed = true), from[side] as never),
      broadcast: (message) => void sent.push(...peers.map((to) => ({ from: self, to, message }))),
      setTimer: () => {},
      clearTimer: () => {},
    };
    const after = received ? receive(process, received.message, received.from, here) : timeOut(process, here);
    const nodes = { ...now.nodes, [self]: after };
    const isOpen = ({ to, message }: Pending): boolean =>
      nodes[to] !== undefined && !isStaleMessage(nodes[to], message);
    return { nodes, buffer: [...now.buffer.filter((one) => one !== received), ...sent].filter(isOpen) };
  };
  const first = step(0);
  return isTossed ? [first, step(1)] : [first];
}
