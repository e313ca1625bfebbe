// Computes a configuration's valency (§2). A process uses only the messages of its current phase, so the steps of
// different processes commute (Lemma 1). It therefore suffices to schedule the process that is furthest behind, and to
// try each message that it can use.
import type { NodeId, World } from "../lab-kit";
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

/** Caches valencies, because consecutive steps of a run search mostly the same configurations. */
const valencyCache = new Map<string, readonly Value[]>();
const CACHE_MAX = 50_000;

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
  return search(arriving ? stepsOf(now, arriving.to, endless, arriving) : [now], endless, modelOf(config));
}

/** Returns the messages that can be delivered, and that their receivers would not ignore. */
export const usefulMessages = ({ inFlight, connected, stateOf }: World<FlpTypes>) =>
  inFlight.filter(
    ({ from, to, message }) =>
      connected(connected(from, from) ? from : to, to) && !isStaleMessage(stateOf(to), message),
  );

/** Returns the ids of the messages that the adversary picks from: those for the process that is furthest behind. */
export function nextChoices(world: World<FlpTypes>): readonly number[] {
  const phaseOf = (id: NodeId): number => phaseIndex({ round: world.stateOf(id).round, type: world.stateOf(id).phase });
  const usable = usefulMessages(world).filter(
    ({ to, message }) => message.type === "Decision" || phaseIndex(message) === phaseOf(to),
  );
  const [first] = usable.toSorted((a, b) => phaseOf(a.to) - phaseOf(b.to) || a.to.localeCompare(b.to));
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
const modelOf = ({ settings, rules }: Config): string => [settings.assumptions, rules.equal, rules.two].join();

function search(from: readonly Configuration[], config: Config, model: string): readonly Value[] {
  const left = [...from];
  const found = new Set<Value>();
  const visited = new Set<string>();
  for (let one = left.pop(); one && found.size < binaryValues.length; one = left.pop()) {
    const key = model + keyOf(one);
    if (visited.has(key)) continue;
    visited.add(key);
    const now = decided(Object.values(one.nodes));
    const already = now.length > 0 ? now : valencyCache.get(key);
    if (already) already.forEach((value) => found.add(value));
    else left.push(...successors(one, config));
  }
  const possible = binaryValues.filter((value) => found.has(value));
  if (valencyCache.size > CACHE_MAX) valencyCache.clear();
  // Every successor of a univalent configuration has the same valency.
  const same = possible.length === 1 ? [...visited] : from.length === 1 ? from.map((one) => model + keyOf(one)) : [];
  for (const key of same) valencyCache.set(key, possible);
  return possible;
}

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

function successors(now: Configuration, config: Config): readonly Configuration[] {
  const phaseOf = (id: NodeId): number => {
    const { round = 0, phase = "Vote" } = now.nodes[id] ?? {};
    return phaseIndex({ round, type: phase });
  };
  for (const id of Object.keys(now.nodes).toSorted((a, b) => phaseOf(a) - phaseOf(b))) {
    const usable = now.buffer.filter(
      ({ to, message }) => to === id && message.type !== "Decision" && phaseIndex(message) === phaseOf(id),
    );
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
