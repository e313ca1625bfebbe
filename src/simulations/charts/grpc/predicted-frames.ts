// Runs the model of a call, and translates its messages into the HTTP/2 frames that would appear on the wire.

import {
  builtInLab,
  type GrpcDemoCall,
  grpcMethodPath,
  type Http2Frame,
  type PlannedAction,
  Recording,
  streamingKind,
  zeroFaultRates,
} from "../chart-kit";
import grpc from "../../protocols/grpc/lab";
import {
  client,
  type GrpcNode,
  lastCall,
  type Message,
  type Request,
  server,
  type Settings,
  type Status,
} from "../../protocols/grpc/state";

/** As in the real programs, neither the window nor the deadline limits a call. */
const unconstrained = { window: 5, deadline: 60_000, hedge: 0, busy: 0, tokens: 0, leaves: false };
/** A server that takes a second is still working when the client gives up after 100 or 200 ms. */
const slow = { work: 1000 };

const request = (at: number, node: string, input: Request): PlannedAction<Request> => ({
  at,
  action: { type: "input", node, input },
});

/** The settings and planned faults for each call. */
const cases: Readonly<Record<GrpcDemoCall, Partial<Settings> & { readonly plan?: readonly PlannedAction<Request>[] }>> =
  {
    unary: {},
    server: {},
    client: {},
    both: {},
    deadline: { ...slow, deadline: 200 },
    cancel: { ...slow, plan: [request(100, client, { type: "cancel" })] },
    retry: { plan: [request(100, server, { type: "fail" })] },
    throttle: { tokens: 2, plan: [request(100, server, { type: "fail" })] },
    hedge: { attempts: 2, hedge: 100, busy: 1000 },
    goaway: { leaves: true, plan: [request(10, server, { type: "leave" })] },
  };

/** Numeric status codes (gRPC documentation, “Status codes”). */
const codes: Readonly<Record<Status, number>> = { OK: 0, CANCELLED: 1, DEADLINE_EXCEEDED: 4, UNAVAILABLE: 14 };

/** gRPC prefixes each message with a one-byte compression flag and a four-byte length. */
const messageFields = (text: string): Http2Frame["fields"] => ({
  message: text,
  length: String(text.length),
  compressed: "0",
});

export interface PredictedCall {
  readonly frames: readonly Http2Frame[];
  readonly told: string;
}

export function predictedFrames(call: GrpcDemoCall): PredictedCall {
  const { plan = [], ...changed } = cases[call];
  const settings: Settings = {
    kind: streamingKind(call),
    calls: 1,
    attempts: 3,
    work: 150,
    ...unconstrained,
    ...changed,
  };
  const model = builtInLab("grpc", grpc).build({ lab: "grpc", parameters: settings, off: [], seed: 1 });
  const run = new Recording(
    model,
    {
      latency: { kind: "constant", each: 30 },
      faults: zeroFaultRates,
      plan: [request(0, client, { type: "call" }), ...plan],
    },
    1,
  );
  run.run(100);
  const frames = run.events.flatMap(({ index, sent }) =>
    sent.map(({ from, message }): Http2Frame => {
      const attempt = callIn(run.worlds[index + 1]?.nodes[client]?.state)?.made ?? 1;
      return {
        from: from === client ? "client" : "server",
        stream: message.stream,
        ...contentOf(message, call, settings.deadline, attempt),
      };
    }),
  );
  return { frames: renumberStreams(frames), told: callIn(run.last.nodes[client]?.state)?.told[0] ?? "" };
}

/**
 * Renumbers the streams after SETTINGS, which starts the second connection: HTTP/2 numbers each connection's streams
 * from 1 (RFC 9113, §5.1.1), whereas the model keeps counting.
 */
function renumberStreams(frames: readonly Http2Frame[]): readonly Http2Frame[] {
  const connects = frames.findIndex(({ type }) => type === "SETTINGS");
  const first = connects < 0 ? undefined : frames[connects + 1]?.stream;
  return first === undefined
    ? frames
    : frames.map((frame) => (frame.stream < first ? frame : { ...frame, stream: frame.stream - first + 1 }));
}

const callIn = (state: GrpcNode | undefined) => (state?.role === "client" ? lastCall(state) : undefined);

/** Returns a message's frame type, flags and fields (protocol document, “Requests” and “Responses”). */
function contentOf(
  message: Message,
  call: GrpcDemoCall,
  deadline: number,
  attempt: number,
): Pick<Http2Frame, "type" | "flags" | "fields"> {
  const { type } = message;
  switch (type) {
    case "DATA":
      return { type, flags: message.last ? ["END_STREAM"] : [], fields: messageFields(message.text) };
    case "RST_STREAM":
      return { type, flags: [], fields: { error: "CANCEL" } };
    case "GOAWAY":
      return { type, flags: [], fields: { "last stream": String(message.stream), error: "NO_ERROR" } };
    case "WINDOW_UPDATE":
    case "SETTINGS":
      return { type, flags: [], fields: {} };
    case "HEADERS":
      switch (message.says) {
        case "request":
          return {
            type,
            flags: ["END_HEADERS"],
            fields: {
              ":method": "POST",
              ":path": grpcMethodPath(call),
              te: "trailers",
              "content-type": "application/grpc",
              "grpc-timeout": `${deadline}m`,
              ...(attempt > 1 && { "grpc-previous-rpc-attempts": String(attempt - 1) }),
            },
          };
        case "answer":
          return { type, flags: ["END_HEADERS"], fields: { ":status": "200" } };
        // A call that fails before its response has begun gets a single “Trailers-Only” frame.
        case "UNAVAILABLE":
          return {
            type,
            flags: ["END_HEADERS", "END_STREAM"],
            fields: { ":status": "200", "grpc-status": String(codes.UNAVAILABLE) },
          };
        default:
          return { type, flags: ["END_HEADERS", "END_STREAM"], fields: { "grpc-status": String(codes[message.says]) } };
      }
  }
}
