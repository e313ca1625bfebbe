// Narrates each step. The last delivery of a wave sums up what the whole wave has done.
import { formatCount, type MessageLook, type Narration, type Run, type Step } from "../lab-kit";
import { duration, fastMs, ownerOf, reassignedKeys, sampleSize, slowCount, slowMs, slowOneIn } from "./hashing";
import {
  allKeys,
  hotKey,
  hotRate,
  type Message,
  type Mode,
  type Request,
  room,
  serverName,
  servers,
  type ShardTypes,
  type State,
  usualRate,
} from "./state";

const total = allKeys.length;

function commandFor(request: Request): string {
  switch (request.type) {
    case "load":
      return "Store the keys";
    case "grow":
      return "Grow the cluster";
    case "find":
      return `Look up ${request.key}`;
    case "traffic":
      return `Send a second of ${request.isSkewed ? "skewed" : "even"} traffic`;
    case "fan out":
      return `Ask ${formatCount(request.fanOut, "server")} at once`;
  }
}

function describeRequest(request: Request, { count }: State, mode: Mode): string {
  switch (request.type) {
    case "load":
      if (mode === "ring") return `Hashing places ${count} servers and ${total} keys, shown as dots, on the same ring.`;
      if (count === 1) return `A service keeps the records of ${total} users, each under its own key.`;
      return `To pick a server for each key, the router divides the key's hash by ${count} and takes the remainder.`;
    case "grow":
      if (mode === "ring") return "A fifth server joins, and its hash lands in the middle of one arc.";
      if (mode === "split")
        return `The service grows to ${count} servers, and each key's hash will decide where it goes.`;
      return `A fifth server joins, so the router must now divide by ${count}. ${hotKey}'s key goes to ${serverName(ownerOf(hotKey, count, mode))}.`;
    case "find":
      if (mode === "ring") return `To find ${request.key}'s record, start at the key's hash and walk clockwise.`;
      return `To find ${request.key}'s record, the router ${count === 1 ? "asks the only server" : "computes the same hash again"}.`;
    case "traffic":
      if (request.isSkewed) return `${hotKey}'s post goes viral, and her key alone draws ${hotRate} requests a second.`;
      return `Each of ${total} keys draws ${usualRate} requests a second, and they are hashed over ${count} servers.`;
    case "fan out":
      if (request.fanOut > 1) return `Now a request needs ${request.fanOut} servers, and has to wait for the slowest.`;
      return `A server answers in ${duration(fastMs)}, but one time in ${slowOneIn} it takes ${duration(slowMs)}.`;
  }
}

function describeDelivery(message: Message, node: string, { keys, queued, lookup, samples }: State): string {
  const name = serverName(node);
  switch (message.type) {
    case "Store":
    case "Move":
      return `${name} receives ${formatCount(message.keys.length, "key")}, and now holds ${keys.length}.`;
    case "Resize":
      return `${name} learns that there are now ${message.count} servers.`;
    case "Get":
      return `Only ${name} is asked, and it ${lookup?.isFound ? "has" : "does not have"} ${message.key}'s record.`;
    case "Traffic":
      return `${name} ${queued > 0 ? `ends the second with ${queued} requests queued` : "keeps up with its traffic"}.`;
    case "Sample": {
      const slow = slowCount(samples.at(-1)?.latencies ?? []);
      const moral = slow > sampleSize / 2 ? " A rare delay has become the usual case." : "";
      return `In a sample of ${sampleSize} such requests, ${slow} ${slow === 1 ? "is" : "are"} slow.${moral}`;
    }
  }
}

function describeLoad({ stateOf }: Step<ShardTypes>): string | undefined {
  const slow = servers.filter((server) => stateOf(server).queued > 0);
  const hot = slow.find((server) => stateOf(server).load.some(({ rate }) => rate === hotRate));
  if (hot === undefined) return slow.length === 0 ? "Every server keeps up with its traffic." : undefined;
  if (stateOf("Router").count > 4) return `Hashing cannot split one key, so ${serverName(hot)} is overloaded.`;
  const others = formatCount(stateOf(hot).load.length - 1, "other key");
  return `${serverName(hot)} falls behind, and its queue also delays the ${others} that it holds.`;
}

function describeWave(step: Step<ShardTypes>, { settings: { mode }, rules }: Run<ShardTypes>): string | undefined {
  const { message, inFlight, stateOf } = step;
  const moving = reassignedKeys(mode).length;
  const isLast = inFlight.every((one) => one.message.type !== message?.type);
  if (message?.type === "Resize" && (isLast || step.sent.length > 0))
    return mode === "ring"
      ? `For ${moving} keys, the next server clockwise is now the new one.`
      : `Under the new rule, ${moving} of the ${total} keys belong on a different server.`;
  if (inFlight.length > 0 || !rules.rebalance) return undefined;
  if (message?.type === "Traffic") return describeLoad(step);
  if (message?.type === "Store") {
    if (stateOf("Router").count === 1) return `One server has room for only ${room} of them.`;
    return mode === "ring" ? "Each key is stored on the next server clockwise." : "The keys spread fairly evenly.";
  }
  if (message?.type !== "Move") return undefined;
  if (mode === "split") return "Each server now holds one share of the keys, which is called a shard.";
  if (mode === "ring") return "The new server takes those keys from its neighbour, and nothing else moves.";
  return "Most of the data has to cross the network, much of it between the old servers.";
}

export function label(message: Message): MessageLook {
  switch (message.type) {
    case "Store":
    case "Move": {
      const { keys } = message;
      const says = keys.includes(hotKey)
        ? `${hotKey}${keys.length > 1 ? ` + ${keys.length - 1} more` : ""}`
        : formatCount(keys.length, "key");
      return { detail: `${keys.length}`, says };
    }
    case "Resize":
      return { says: `now ${message.count} servers` };
    case "Get":
      return { detail: message.key, says: `find ${message.key}` };
    case "Traffic":
      return { says: "requests" };
    case "Sample":
      return { says: "replies" };
  }
}

export const narration: Narration<ShardTypes> = {
  request: (request) => ({ command: commandFor(request), event: "The router takes a request." }),
  requested: (request) => `The router is told: “${commandFor(request)}”.`,
  delivered: (message, _, { self, after }) => describeDelivery(message, self, after),
  sending: () => "",
  summary: (step, run) => {
    const { request, message, node = "Router", stateOf } = step;
    const sentence = request
      ? describeRequest(request, stateOf(node), run.settings.mode)
      : message && (describeWave(step, run) ?? describeDelivery(message, node, stateOf(node)));
    return sentence === undefined ? undefined : { sentence };
  },
};
