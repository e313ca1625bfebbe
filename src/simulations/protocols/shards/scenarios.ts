// One short story for each idea.
import { type Moment, type Planned, request, type Scenario, type Step } from "../lab-kit";
import { fanOuts, ownerOf, sampleSize, slowCount } from "./hashing";
import { allKeys, holdings, hotKey, type Request, room, servers, type ShardTypes } from "./state";

type KeyStep = Moment<ShardTypes>;

const plan = (...requests: readonly Request[]): readonly Planned<Request>[] =>
  requests.map((one, n) => request(100 * n, "Router", one));
const load = { type: "load" } as const;
const grow = { type: "grow" } as const;
const find = { type: "find", key: hotKey } as const;
const traffic = (isSkewed: boolean): Request => ({ type: "traffic", isSkewed });

/** Returns a key step that highlights the marks `shapes`, or nothing if there are none. */
const key = (title: string, when: KeyStep["when"], ...shapes: string[]): KeyStep => ({
  title,
  when,
  subjects: { shapes },
});
/** Matches the last delivery of a wave, in a cluster of `count` servers. */
const after =
  (type: string, count: number) =>
  ({ message, inFlight, stateOf }: Step<ShardTypes>): boolean =>
    message?.type === type && inFlight.every((one) => one.message.type !== type) && stateOf("Router").count === count;

export const scenarios: Readonly<Record<string, Scenario<ShardTypes>>> = {
  sharding: {
    title: "Sharding",
    question: "What if the data does not fit on one server?",
    premise: "A router spreads the users' records over several servers, and has to find each one again.",
    watch: "A router decides which server stores each record.",
    poster: "found",
    schedule: plan(load, grow, find),
    moments: {
      hashed: key("Every key has a home", after("Resize", 4)),
      found: key("One server answers", after("Get", 4)),
    },
    claim: "Each server holds only its own shard, and anyone who knows the hash function can find a key.",
    shows: ({ stateOf }) => servers.every((node) => stateOf(node).keys.length <= room),
  },
  "hot-key": {
    title: "A hot key",
    question: "Why is one server overloaded while the others idle?",
    premise: "The keys are spread evenly, but one of them is far more popular than the rest.",
    watch: "Each stack is one server's load, and the red line is the most that it can handle.",
    poster: "hot",
    settings: { mode: "hot" },
    schedule: plan(traffic(false), traffic(true), grow, traffic(true)),
    moments: {
      hot: key(
        "One server is overloaded",
        (step) => after("Traffic", 4)(step) && servers.some((node) => step.stateOf(node).queued > 0),
        ownerOf(hotKey, 4, "hot"),
      ),
      still: {
        ...key("Still overloaded", after("Traffic", 5), ownerOf(hotKey, 5, "hot")),
        meanwhile: "A fifth server is added, and the keys are spread again.",
      },
    },
    claim: "Hashing spreads keys, not requests, so a hot key needs a cache or replicas rather than more shards.",
    shows: ({ stateOf }) => stateOf(ownerOf(hotKey, 5, "hot")).queued > 0,
  },
  "tail-latency": {
    title: "Tail latency",
    question: "Why does a delay of one in a hundred matter?",
    premise: "Every server is occasionally slow. Each square is a request, and the slow ones are orange.",
    watch: "Each square will be one request, in orange if it is slow.",
    poster: "all",
    settings: { mode: "tail" },
    schedule: plan(...fanOuts.map((fanOut): Request => ({ type: "fan out", fanOut }))),
    moments: { all: key("The tail takes over", ({ stateOf }) => stateOf("Router").samples.length === fanOuts.length) },
    claim: "No server got slower, but with a wide fan-out the servers' slowest 1% decides the user's median.",
    shows: ({ stateOf }) => slowCount(stateOf("Router").samples.at(-1)?.latencies ?? []) > sampleSize / 2,
  },
  modulo: {
    title: "Adding a server, by modulo",
    question: "Why does one more server move so many keys?",
    watch: "Each key will take the colour of the server that it starts on.",
    poster: "moved",
    settings: { mode: "modulo" },
    schedule: plan(load, grow),
    moments: {
      stored: key("An even spread", after("Store", 4)),
      hashed: key("Most remainders change", after("Resize", 5)),
      moved: key("Almost everything moves", after("Move", 5)),
    },
    claim: "A fifth of the keys would have been enough to fill the new server, but most of them moved.",
    shows: (run) =>
      holdings(run).filter(([one, node]) => ownerOf(one, 4, "modulo") !== node).length > allKeys.length / 2,
    tryNext: { text: "Use a hash ring", scenario: "ring" },
  },
  ring: {
    title: "Consistent hashing",
    question: "How can a server join without moving most keys?",
    premise: "Servers and keys are hashed onto one ring, and each key belongs to the next server clockwise.",
    watch: "The numbered discs are servers. Watch how few dots change colour when another joins.",
    poster: "moved",
    settings: { mode: "ring" },
    schedule: plan(load, find, grow),
    moments: {
      hashed: key("One arc is split", after("Resize", 5), "S4"),
      moved: key("Only one arc changes hands", after("Move", 5), "S4"),
    },
    claim: "The only keys that moved were those that the new server took over.",
    shows: (run) =>
      holdings(run).every(([one, node]) => node === "S4" || ownerOf(one, 4, "ring") === node) &&
      run.stateOf("S4").keys.length > 0,
  },
};
