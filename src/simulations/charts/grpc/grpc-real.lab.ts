// Shows a call's predicted frames and, on a desktop, compares them with those of a real gRPC client and server.
import {
  defineStudy,
  type Exhibit,
  type GrpcDemoCall,
  grpcDemoCalls,
  parseGuide,
  type ProgramExperiment,
} from "../chart-kit";
import { grpcRealCsvHeaders } from "../csv-headers";
import { balancingPicture, spreads } from "./balancing-picture";
import { callLevelFrames, compareFrames } from "./compare-frames";
import { duplexPicture, exchanges } from "./duplex-picture";
import { framesPicture } from "./frames-picture";
import { stubPicture } from "./payment-pictures";
import { statusPicture } from "./status-picture";
import { predictedFrames } from "./predicted-frames";

type Settings = { readonly call: GrpcDemoCall };

const titles: Readonly<Record<GrpcDemoCall, string>> = {
  unary: "Unary call",
  server: "Server streaming",
  client: "Client streaming",
  both: "Bidirectional streaming",
  deadline: "The deadline expires",
  cancel: "The client cancels",
  retry: "The first attempt fails",
  throttle: "Throttling prevents a retry",
  hedge: "A hedged request wins",
  goaway: "The server shuts down before the call",
};

const realExperiment: ProgramExperiment<Settings, "call"> = {
  title: "Run this call with real gRPC",
  repeatTitle: "Run again",
  statusText: "Running the call…",
  help: "Starts a gRPC server and client on this computer, not reachable from outside, and stops them after the call.",
  request: ({ call }) => ({ kind: "call", call }),
  compare: ({ call }, capture) => compareFrames(predictedFrames(call), capture),
};

const onTheWire = { picture: framesPicture("payments"), controls: [] };

const libraries: Exhibit = {
  kind: "table",
  title: "Where two libraries differ, although both follow the same specification",
  says: "Measured in December 2026 with the same calls to a server of each library.",
  columns: ["Behaviour", "grpc-js 1.14.7", "grpcio 1.51.1 (Python)"],
  rows: [
    ["Remaining time passed on", "to the millisecond", "rounded up to three digits"],
    ["Trailing space in metadata", { text: "lost", mark: "bad" }, "delivered"],
    ["Two values of one key", "joined: “a, b”", "delivered separately"],
    ["Hedging", "supported", "silently ignored"],
  ],
};

export default defineStudy<Settings>({
  id: "grpc-real",
  featured: ["unary", "both", "deadline", "retry", "libraries"],
  csvHeaders: grpcRealCsvHeaders,
  title: "gRPC frames on the wire",
  session: "s6",
  paper: "gRPC over HTTP2 (protocol document); gRPC core concepts; proposal A6",
  summary:
    "A model predicts the HTTP/2 frames of a call. You can check them against a real gRPC client and server on your computer.",
  simplifications: [
    "Messages are plain text here. gRPC transports any bytes.",
    "The comparison covers the order, type, stream and flags of the frames and the header fields that the model predicts. For the remaining time, only its presence is checked.",
    "Frames that maintain the connection (SETTINGS, PING, WINDOW_UPDATE) are shown but not compared, because their timing is up to each side.",
    "Only the server's first GOAWAY frame is compared. Real servers send several.",
    "A real server also enforces the deadline and may end a late call before the client does. Here the request is delayed, so that the client is always first.",
  ],
  parameters: {
    call: {
      kind: "choice",
      title: "Call",
      help: "The kind of call, or the failure to show.",
      initial: "unary",
      options: grpcDemoCalls.map((value) => ({ value, title: titles[value] })),
    },
  },
  measures: {
    frames: {
      title: "Frames of the call",
      unit: "frames",
      exact: true,
      of: ({ call }) => callLevelFrames(predictedFrames(call).frames).length,
    },
  },
  exhibits: () => [libraries],
  real: realExperiment,
  findings: {
    unary: {
      title: titles.unary,
      question: "What does one call send over the wire?",
      premise:
        "These are the HTTP/2 frames that our model predicts for the call. Each arrow points from a frame's sender to its receiver.",
      ...onTheWire,
      controls: ["call"],
      claim:
        "A unary call takes five frames: request headers and message, response headers and message, and trailers with the status.",
      holds: (of) => of("frames") === 5,
    },
    server: {
      title: titles.server,
      ...onTheWire,
      claim:
        "Each message is a DATA frame. The status comes last, because a streaming server does not know it earlier.",
      at: { call: "server" },
      holds: (of) => of("frames") === 7,
    },
    client: {
      title: titles.client,
      ...onTheWire,
      claim: "Only the client's last message carries END_STREAM. Then the server responds.",
      at: { call: "client" },
      holds: (of) => of("frames") === 7,
    },
    both: {
      title: titles.both,
      ...onTheWire,
      claim: "Three messages go each way on one stream.",
      at: { call: "both" },
      holds: (of) => of("frames") === 9,
    },
    deadline: {
      title: titles.deadline,
      ...onTheWire,
      claim:
        "No response arrives in time. After 200 ms, the client resets the stream and reports DEADLINE_EXCEEDED to the application.",
      at: { call: "deadline" },
      holds: (of) => of("frames") === 3,
    },
    cancel: {
      title: titles.cancel,
      ...onTheWire,
      claim: "A cancelled call ends with the same frame as an expired one, and neither interrupts the server's code.",
      at: { call: "cancel" },
      holds: (of) => of("frames") === of("frames", { call: "deadline" }),
    },
    retry: {
      title: titles.retry,
      ...onTheWire,
      claim:
        "The server rejects the first attempt with a single frame. The retry uses a new stream and is marked as a retry.",
      at: { call: "retry" },
      holds: (of) => of("frames") === 8,
    },
    throttle: {
      title: titles.throttle,
      ...onTheWire,
      claim:
        "The failed attempt leaves the client with one of its two tokens, and retries stop when half the tokens or fewer remain.",
      at: { call: "throttle" },
      holds: (of) => of("frames") === 3,
    },
    hedge: {
      title: titles.hedge,
      ...onTheWire,
      claim:
        "The first request is slow, so after 100 ms the client sends a hedged request. When that gets a response, the original is cancelled.",
      at: { call: "hedge" },
      holds: (of) => of("frames") === 8,
    },
    goaway: {
      title: titles.goaway,
      ...onTheWire,
      claim:
        "GOAWAY tells the client that the server has not processed the request. The client sends it again on a new connection.",
      at: { call: "goaway" },
      holds: (of) => of("frames") === 8,
    },
    hello: {
      title: "The calls of HelloService",
      claim: "All four kinds of call open with headers and close with a status. Only the number of messages differs.",
      picture: framesPicture("hello"),
      controls: ["call"],
      holds: (of) => of("frames", { call: "both" }) - of("frames") === 4,
    },
    browser: {
      title: "A call from a browser",
      claim: "The status is in the fifth frame, the trailers, which a browser does not let scripts read.",
      picture: framesPicture("hello", "browser"),
      controls: [],
      holds: (of) => of("frames") === 5,
    },
    duplex: {
      title: "Both directions at once",
      claim: "If neither side waits for the other, messages cross in flight, and three exchanges take half as long.",
      at: { call: "both" },
      picture: duplexPicture,
      controls: [],
      holds: () =>
        exchanges()
          .map(({ total }) => total)
          .join() === "360,240,180",
    },
    balancing: {
      title: "One client, thirteen servers",
      claim: "By default, one server gets all of a client's calls. With round_robin, they are shared evenly.",
      picture: balancingPicture,
      controls: [],
      holds: () =>
        spreads()
          .map(({ calls }) => Math.max(...calls))
          .join() === "26,2",
    },
    stub: {
      title: "From a proto file to a call",
      question: "How does a proto file become a call?",
      premise: "The proto file declares the call, and the code at both ends is generated from it.",
      claim: "Stubs are generated from one proto file, so a shop in any language makes the same call.",
      picture: stubPicture,
      controls: [],
      holds: (of) => of("frames") === 5,
    },
    status: {
      title: "The status comes last",
      question: "Has the payment worked?",
      premise: "In HTTP, 200 means success. Has the payment gone through?",
      claim: "A response begins with HTTP status 200 whatever its outcome. Only the fifth frame has the call's status.",
      picture: statusPicture,
      controls: [],
      holds: (of) => of("frames") === 5,
    },
    libraries: {
      title: "Differences between two libraries",
      claim:
        "A metadata value that ends in a space reaches a Python server. A Node server receives neither the value nor its key.",
      exhibit: "Where two libraries differ",
      holds: (of) => of("frames") === 5,
    },
  },
  guide: parseGuide(`
# One payment
A shop calls its payment server through [a generated stub](stub), and learns the outcome from [the last frame](status),
which [a browser hides](browser).

# Four kinds of call
A [unary call](unary) is the simplest. Each further message adds one DATA frame, whether [the server](server), [the
client](client) or [both](both) are streaming. The two directions [can overlap](duplex). gRPC's documentation
shows the four kinds with [a greeting service](hello).

# Three ways to fail
An [expired deadline](deadline) and a [cancellation](cancel) end with the same frame. A [failed attempt](retry) is
retried on a new stream.

# What the library does automatically
The library stops retrying after [too many failures](throttle), [hedges](hedge) a slow request if configured to, and
resends calls that a server had not started when it [shut down](goaway). grpc-js 1.14.7 departs from proposal A6 in
two ways: it hedges even while retries are throttled, and its throttle ignores calls that fail after their response
has begun. Two gRPC libraries can also [differ from each other](libraries). By default, none
[spreads calls among servers](balancing).

# Is the model right?
On a desktop, you can make the same call with real gRPC and compare its frames with the model's.
`),
});
