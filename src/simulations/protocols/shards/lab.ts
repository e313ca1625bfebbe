// Twenty users' records, sharded over a few servers: placement by hash, growth by modulo or on a ring, and a hot key.
// The tail-latency scenario follows the example in Dean and Barroso, "The Tail at Scale" (CACM, 2013).
import { protocol } from "../lab-kit";
import { label, narration } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, historyVariables, invariants } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { serverName, servers, type ShardTypes } from "./state";

export default protocol<ShardTypes>({
  ...handlers,
  title: "Shards under load",
  summary:
    "Too many records for one server: a router spreads them over several, and finds each by its key. Then the cluster grows, a key becomes popular, or requests fan out.",
  simplifications: [
    "Keys are not replicated, a request for a key that is being moved may miss it, and messages are never lost.",
    "Each server has one position on the ring. Real systems give it many, to even out the arcs.",
    "Traffic arrives one second at a time, at fixed rates.",
    "The fan-out is sampled at the router, and each reply is independently either fast or slow.",
    "The hash functions were chosen so that these small samples come out close to their expected values.",
  ],
  nodes: ["Router", ...servers],
  displayNames: Object.fromEntries(servers.map((server) => [server, serverName(server)])),
  settings: {
    mode: {
      title: "Situation",
      options: {
        split: "From one server to four",
        modulo: "Hash modulo N",
        ring: "A hash ring",
        hot: "A hot key",
        tail: "Fan-out",
      },
      initial: "split",
    },
    requests: { title: "Requests to the router", min: 1, max: 99, initial: 4 },
  },
  rules,
  channels: "fifo",
  latency: [10, 10],
  smallest: { requests: 3 },
  bounds: ["requests"],

  assumptions,
  historyVariables,
  invariants,
  reachable: {
    spread: { title: "The fourth server holds keys", holds: (_, { stateOf }) => stateOf("S3").keys.length > 0 },
  },

  narration,
  inspect: ({ count, keys, queued }, self) => [
    { label: "servers in use", value: count },
    ...(self === "Router"
      ? []
      : [
          { label: "keys", value: keys.join(", ") || "none" },
          { label: "queued requests", value: queued },
        ]),
  ],
  label,
  tints: servers,
  picture,

  situation,
  play,
  featured: ["sharding", "ring", "hot-key", "tail-latency"],
  scenarios,
  guide: `
# Placing keys
A hash of the key [tells the router which server to ask](sharding#found). If it takes the hash modulo the number of servers,
[one more server moves most of the keys](modulo#moved). On a ring, [only one arc changes hands](ring#moved).
# Load and latency
Hashing spreads keys evenly, but [one popular key still overloads its server](hot-key#hot). A request that needs many shards
waits for the slowest, so [a rare delay becomes the usual case](tail-latency#all).
`,
});
