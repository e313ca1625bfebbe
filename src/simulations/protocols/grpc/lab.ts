// The simulation of a gRPC call: its settings and rules.
import { messagesSent, protocol } from "../lab-kit";
import { ending } from "./ending";
import { invention } from "./invention";
import { inspect, label, narration, status } from "./narration";
import { ada } from "./payment";
import { picture } from "./picture";
import { firstMoves } from "./lesson";
import { play, situation } from "./play";
import { assumptions, historyVariables } from "./properties";
import { handlers } from "./protocol";
import { proposals, rules } from "./rules";
import { scenarios } from "./scenarios";
import { callsIn, client, type GrpcTypes, server } from "./state";
import { invariants } from "./violations";

export default protocol<GrpcTypes>({
  ...handlers,
  title: "gRPC calls",
  session: "s6",
  paper: "gRPC over HTTP2 (protocol document); gRPC core concepts; proposal A6",
  summary: "gRPC lets one program call another, here to charge a card. The reply may come too late.",
  simplifications: [
    "Each message is a separate frame, and the window counts messages. HTTP/2 counts bytes.",
    "Only the server's window can fill up. The client's has room for any response, so it sends no window updates.",
    "Pings, priorities and connection-level flow control are omitted. Settings are sent only at the start of a new connection.",
    "Stream numbers continue on a new connection. In HTTP/2 they start again at 1.",
    "Retries have no backoff, and hedged requests go to the same server. A6 prefers a different server if there is one.",
    "The server does not enforce the deadline or detect a dead client, so a half-sent request stays open until the client resets it.",
    "The payment service is an invented example. Its response has one message or three.",
  ],
  nodes: { title: "Servers", names: [server], min: 1, initial: 1, extra: () => [client] },
  settings: {
    kind: {
      title: "Kind of call",
      initial: "unary",
      help: "Whether each side sends one message or several.",
      options: {
        unary: "Unary",
        server: "Server streaming",
        client: "Client streaming",
        both: "Bidirectional streaming",
      },
    },
    calls: { title: "Payments", min: 1, max: 99, initial: 1, help: "How many payments the application can make." },
    attempts: {
      title: "Maximum attempts",
      min: 1,
      max: 5,
      initial: 3,
      help: "How many times the library tries a call, including the first attempt.",
    },
    window: {
      title: "Flow-control window (messages)",
      min: 1,
      max: 5,
      initial: 2,
      help: "How many unread messages the server will buffer.",
    },
    work: {
      title: "Processing time (ms)",
      min: 1,
      max: 1000,
      initial: 150,
      help: "How long the server works before it responds.",
    },
    deadline: {
      title: "Deadline (ms)",
      min: 1,
      max: 2000,
      initial: 400,
      help: "How long the client waits before its call fails.",
    },
    hedge: {
      title: "Hedging delay (ms)",
      min: 0,
      max: 1000,
      initial: 0,
      help: "How long the client waits for a response before it sends a hedged request. 0 disables hedging.",
    },
    busy: {
      title: "Delay of the first request (ms)",
      min: 0,
      max: 1000,
      initial: 0,
      help: "How long the first request waits at the server.",
    },
    tokens: {
      title: "Retry tokens",
      min: 0,
      max: 100,
      initial: 0,
      help: "Each failure costs one token and each success earns back a tenth. Retries stop when half the tokens or fewer remain. 0 disables throttling.",
    },
    leaves: {
      title: "Server can close the connection",
      initial: false,
      help: "The server can send GOAWAY once.",
    },
  },
  channels: "fifo",
  copies: "unlimited",
  latency: { kind: "constant", each: 30 },
  smallest: { kind: "unary", calls: 1, attempts: 2 },
  rules: { ...rules, ...proposals },
  historyVariables,
  assumptions,
  invariants,
  reachable: {
    paid: {
      title: "A payment is made, and the client is told so",
      holds: (all) => callsIn(all).some(({ told }) => told.includes("OK")),
    },
  },
  eventually: {
    told: {
      title: "Every call ends with a status",
      recurrence: "eventually always",
      holds: (all) => callsIn(all).length > 0 && callsIn(all).every(({ told }) => told.length > 0),
    },
  },
  measures: { frames: messagesSent("Frames sent") },
  status,
  inspect,
  label,
  narration,

  picture,
  situation,
  ending,
  play: { ...play, firstMoves },
  invention,
  tints: [ada.tint],
  featured: ["again", "deadline", "twice", "hedge"],
  scenarios,
});
