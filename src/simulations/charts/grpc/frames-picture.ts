// The frames of one call, as arrows between the client and the server.
import {
  blue,
  clamp,
  definePicture,
  formatCount,
  group,
  type GrpcDemoCall,
  type Headline,
  type Http2Frame,
  isNarrow,
  lerp,
  line,
  type Marks,
  orange,
  pale,
  path,
  phase,
  type PictureView,
  rect,
  rich,
  streamingKind,
  type StudyPicture,
  styled,
  text,
  truncateText,
} from "../chart-kit";
import { callLevelFrames, frameTable } from "./compare-frames";
import { predictedFrames } from "./predicted-frames";

/** The example service that labels the frames: our payments, or the HelloService of gRPC's “Core concepts”. */
type Service = "payments" | "hello";
/** A browser hides the trailers from its scripts, so a page never learns the status. */
type Caller = "library" | "browser";

const helloMethods = { unary: "SayHello", server: "LotsOfReplies", client: "LotsOfGreetings", both: "BidiHello" };

interface Data {
  readonly service: Service;
  readonly caller: Caller;
  readonly call: GrpcDemoCall;
  readonly frames: readonly Http2Frame[];
  /** The status that the client's application gets. */
  readonly told: string;
}

/** Describes a frame in the terms of “Core concepts”. Returns undefined for one that the page does not mention. */
function helloMeaningOf(frame: Http2Frame, { call, frames }: Data): string | undefined {
  const { type, from, fields } = frame;
  if (type === "DATA") {
    const messages = frames.filter((each) => each.type === type && each.from === from);
    const name = from === "client" ? "HelloRequest" : "HelloResponse";
    return messages.length > 1 ? `${name} ${messages.indexOf(frame) + 1}` : name;
  }
  if (type !== "HEADERS") return undefined;
  if (from === "client") return `${helloMethods[streamingKind(call)]}, metadata, deadline`;
  const status = fields["grpc-status"];
  return status === undefined ? "initial metadata" : status === "0" ? "status OK, trailing metadata" : undefined;
}

/** Describes what a frame means for the call. */
function meaningOf(frame: Http2Frame, data: Data): string {
  const hello = data.service === "hello" ? helloMeaningOf(frame, data) : undefined;
  if (hello !== undefined) return hello;
  const { call } = data;
  const { type, from, fields } = frame;
  const status = fields["grpc-status"];
  if (type === "DATA" && call === "unary") return from === "client" ? "the order" : "the receipt";
  if (type === "DATA") return `message “${fields["message"] ?? ""}”`;
  if (type === "RST_STREAM") return "cancel the call";
  if (type === "GOAWAY") return "shutting down";
  if (from === "client") return `${fields["grpc-previous-rpc-attempts"] ? "again:" : "call"} ${fields[":path"] ?? ""}`;
  return status === undefined ? "the response begins" : `status ${status === "0" ? "OK" : "UNAVAILABLE"}`;
}

const isHidden = ({ fields }: Http2Frame, { caller }: Data): boolean => caller === "browser" && "grpc-status" in fields;

/** Returns the small print under a frame's arrow. */
function notesOn(frame: Http2Frame, data: Data): string {
  if (isHidden(frame, data)) return "scripts cannot read this frame";
  const { service, call, frames } = data;
  const hasStreams = new Set(frames.map(({ stream }) => stream).filter((stream) => stream > 0)).size > 1;
  const notes = [
    hasStreams && `stream ${frame.stream}`,
    service === "hello" && call === "unary" && frame === frames[0] && `path: /HelloService/${helloMethods.unary}`,
    frame.flags.includes("END_STREAM") && "its last frame (END_STREAM)",
  ];
  return notes.filter(Boolean).join(" · ");
}

const outcomeOf = ({ caller, told }: Data): string =>
  caller === "browser" ? "The page never learns the status" : `The application gets ${told}`;

function headline({ caller, call, frames, told }: Data): Headline {
  const count = (from: Http2Frame["from"], type?: string): number =>
    frames.filter((frame) => frame.from === from && (type ?? frame.type) === frame.type).length;
  const messages = (from: Http2Frame["from"]): string => formatCount(count(from, "DATA"), "message");
  const client = blue("client");
  const server = orange("server");
  if (caller === "browser") return rich`The status arrives in the last frame, which a browser hides from its scripts.`;
  switch (call) {
    case "unary":
      return rich`On the wire, one call is ${formatCount(frames.length, "frame")}: ${blue(`${count("client")} for the request`)} and ${orange(`${count("server")} for the response`)}, with the status last.`;
    case "server":
      return rich`The ${server} streams ${messages("server")}, one DATA frame each. The status comes last, once it is known.`;
    case "client":
      return rich`The ${client} streams ${messages("client")} and marks the last one. Only then does the ${server} respond.`;
    case "both":
      return rich`On one stream, the ${client} sends ${messages("client")} and the ${server} sends ${messages("server")}.`;
    case "deadline":
      return rich`No response arrives in time, so the ${client} resets the stream and reports ${told}.`;
    case "cancel":
      return rich`The ${client} stops waiting at once, but the ${server}’s code runs on until it checks for cancellation.`;
    case "retry":
      return rich`The ${server} rejects the first attempt, and the ${client} retries on a new stream. The application sees only ${told}.`;
    case "throttle":
      return rich`After too many failures, the ${client} stops retrying, and the application gets ${told} at once.`;
    case "hedge":
      return rich`The first request is slow, so the ${client} sends a second. Once the second is answered, it cancels the first.`;
    case "goaway":
      return rich`The ${server} says that it never started the call, so the ${client} can safely send it again on a new connection.`;
  }
}

function draw(data: Data, view: PictureView<Data>): Marks {
  const { caller, call, frames, told } = data;
  const { height, progress } = view;
  const width = Math.min(view.width, 860);
  const endWidth = isNarrow(view) ? 64 : 96;
  const top = 40;
  const bottom = height - 26;
  const ends = { client: isNarrow(view) ? 10 : endWidth / 2, server: width - (isNarrow(view) ? 10 : endWidth / 2) };
  const colours = { client: "blue", server: "orange" } as const;
  const pitch = Math.min((bottom - top) / frames.length, 120);
  const size = clamp(Math.min(pitch / 3.6, width / 27), 13, 19);
  const heightOf = (index: number): number => top + (index + 0.58) * pitch;
  const arrows = frames.map((frame, index) => {
    const [from, to] = frame.from === "client" ? [ends.client, ends.server] : [ends.server, ends.client];
    const shown = phase(progress, index / frames.length, (index + 1) / frames.length);
    const y = heightOf(index);
    const side = Math.sign(to - from);
    const colour = colours[frame.from];
    const label = rich`${styled(frame.type, { colour, bold: true })}  ${meaningOf(frame, data)}`;
    const note = isHidden(frame, data) ? ({ colour: "red", bold: true } as const) : ({ colour: "muted" } as const);
    const anchor = { x: from + side * 12, align: side > 0 ? "start" : "end" } as const;
    return group(
      [
        path(`M${from} ${y}H${lerp(from, to - side * 3, shown)}m${-side * 10} -6l${side * 10} 6l${-side * 10} 6`, {
          stroke: colour,
          weight: frame.type === "DATA" ? 3.5 : 2,
          dash: isHidden(frame, data) ? [6, 5] : undefined,
        }),
        text({ ...anchor, y: y - size / 2 - 5 }, truncateText(label, ends.server - ends.client - 20, { size }), {
          size,
          colour: "bright",
          align: anchor.align,
        }),
        text({ ...anchor, y: y + 11 }, notesOn(frame, data), { ...note, align: anchor.align }),
      ],
      { opacity: Math.min(1, shown * 4) },
    );
  });
  const heads = (["client", "server"] as const).map((end) => {
    const x = end === "client" ? 0 : width - endWidth;
    return [
      line({ x: ends[end], y: 30 }, { x: ends[end], y: bottom }, { stroke: pale(colours[end], 0.5), weight: 2 }),
      rect({ x, y: 0, width: endWidth, height: 32 }, { fill: colours[end], radius: 6 }),
      text({ x: x + endWidth / 2, y: 16 }, end === "client" ? "Client" : "Server", {
        size: 15,
        bold: true,
        colour: "paper",
        align: "middle",
      }),
    ];
  });
  // The handler starts when the request arrives, and a cancellation does not interrupt it.
  const started = heightOf(frames.findIndex(({ type }) => type === "DATA"));
  const handler = call === "cancel" && [
    rect({ x: ends.server - 4, y: started, width: 8, height: bottom - started }, { fill: "orange", radius: 3 }),
    text({ x: ends.server - 12, y: bottom - 12 }, "the handler runs on", {
      bold: true,
      colour: "orange",
      align: "end",
    }),
  ];
  const hasFailed = caller === "browser" || (told !== "OK" && call !== "cancel");
  const outcome = text({ x: 0, y: height - 10 }, outcomeOf(data), {
    size: 14,
    bold: true,
    colour: hasFailed ? "red" : told === "OK" ? "green" : "bright",
    opacity: phase(progress, 0.9, 1),
  });
  return group([heads, group(handler, { opacity: phase(progress, 0.6, 0.8) }), arrows, outcome], {
    x: (view.width - width) / 2,
  });
}

type CallSettings = { readonly call: GrpcDemoCall };

export const framesPicture = (service: Service, caller: Caller = "library"): StudyPicture<CallSettings, unknown> =>
  definePicture<CallSettings, Data>({
    motion: { opening: 2400 },
    compute({ call }) {
      const { frames, told } = predictedFrames(call);
      return { service, caller, call, frames: callLevelFrames(frames), told };
    },
    headline,
    draw,
    describe: (data) =>
      `${data.frames.map((frame) => `The ${frame.from} sends ${frame.type}: ${meaningOf(frame, data)}.`).join(" ")} ${outcomeOf(data)}.`,
    table: ({ frames }) => frameTable(frames),
  });
