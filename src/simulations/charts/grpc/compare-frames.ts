// Compares the frames that the model predicts with those captured from real gRPC.
import type { CallCapture, Http2Frame, ProgramComparison, TableCell, TableData } from "../chart-kit";
import type { PredictedCall } from "./predicted-frames";

/** Connection-level frames, whose timing is up to each side and cannot be predicted. */
const connectionFrames: ReadonlySet<string> = new Set(["SETTINGS", "PING", "WINDOW_UPDATE", "PRIORITY", "GOAWAY"]);

/** Drops connection-level frames, except for the server's first GOAWAY, which says which calls it has started. */
export function callLevelFrames(frames: readonly Http2Frame[]): readonly Http2Frame[] {
  const leaves = frames.find(({ type, from }) => type === "GOAWAY" && from === "server");
  return frames.filter((frame) => frame === leaves || !connectionFrames.has(frame.type));
}

/** Headers whose values depend on timing: the remaining time is computed when the frame is written. */
const timingDependentHeaders: ReadonlySet<string> = new Set(["grpc-timeout"]);

interface Pair {
  readonly predicted: Http2Frame | undefined;
  readonly seen: Http2Frame | undefined;
}

const isLike = (a: Http2Frame, b: Http2Frame): boolean =>
  a.from === b.from && a.type === b.type && a.stream === b.stream;

/** Aligns the two sequences in order. A frame that only one of them has is left unpaired. */
function align(predicted: readonly Http2Frame[], captured: readonly Http2Frame[]): readonly Pair[] {
  const [first, ...later] = predicted;
  if (!first) return captured.map((frame) => ({ predicted: undefined, seen: frame }));
  const at = captured.findIndex((frame) => isLike(frame, first));
  if (at < 0) return [{ predicted: first, seen: undefined }, ...align(later, captured)];
  return [
    ...captured.slice(0, at).map((frame) => ({ predicted: undefined, seen: frame })),
    { predicted: first, seen: captured[at] },
    ...align(later, captured.slice(at + 1)),
  ];
}

/** Lists how a captured frame differs from its prediction. Fields that the model does not predict are ignored. */
function differences({ predicted, seen }: Pair): readonly string[] {
  if (!seen) return ["missing"];
  if (!predicted) return ["not predicted"];
  const flags = (frame: Http2Frame): string => frame.flags.toSorted().join(", ") || "no flags";
  return [
    ...(flags(predicted) === flags(seen) ? [] : [flags(seen)]),
    ...Object.entries(predicted.fields).flatMap(([name, value]) => {
      const found = seen.fields[name];
      if (found === value || (found !== undefined && timingDependentHeaders.has(name))) return [];
      return [found === undefined ? `no ${name}` : `${name} ${found}`];
    }),
  ];
}

const columns = ["Sent by", "Stream", "Frame", "Content"];

/** Omits END_HEADERS, which every HEADERS frame here carries. */
const withoutEndHeaders = (frame: Http2Frame): Http2Frame => ({
  ...frame,
  flags: frame.flags.filter((flag) => flag !== "END_HEADERS"),
});

function cellsOf({ from, type, stream, flags, fields }: Http2Frame): readonly TableCell[] {
  const content = [...Object.entries(fields).map(([name, value]) => `${name} ${value}`), ...flags].join(", ");
  const colour = stream > 0 && { tint: `stream ${stream}` };
  return [from === "client" ? "Client" : "Server", { text: String(stream), ...colour }, type, content];
}

const faint = (cell: TableCell): TableCell => ({
  text: typeof cell === "object" ? cell.text : String(cell),
  mark: "faint",
});

export const frameTable = (frames: readonly Http2Frame[]): TableData => ({
  columns,
  rows: frames.map((frame) => cellsOf(withoutEndHeaders(frame))),
});

export function compareFrames(
  predicted: PredictedCall,
  { software, frames, told }: CallCapture,
): ProgramComparison & { readonly equal: boolean } {
  const compared = callLevelFrames(frames);
  const pairs = align(callLevelFrames(predicted.frames), compared).map((pair) => ({
    ...pair,
    differs: differences(pair),
  }));
  const mismatches = pairs.filter(({ differs }) => differs.length > 0);
  const equal = mismatches.length === 0 && told === predicted.told;
  const others = [...new Set(frames.filter((frame) => !compared.includes(frame)).map(({ type }) => type))];
  const outcome =
    told === predicted.told
      ? `Both applications get the status ${told}.`
      : `The real application gets the status ${told}, the model's gets ${predicted.told}.`;
  const verdict =
    mismatches.length === 0
      ? `Equal: ${software} sent the same ${pairs.length} frames in the same order.`
      : `Not equal: ${software} differs from the model in ${mismatches.length} of ${pairs.length} frames.`;
  const rows = pairs.map(({ differs, ...pair }): readonly TableCell[] => {
    const frame = pair.predicted ?? pair.seen;
    const cell: TableCell =
      differs.length === 0 ? { text: "same", mark: "good" } : { text: differs.join(", "), mark: "bad" };
    return [cell, ...(frame ? cellsOf(withoutEndHeaders(frame)) : [])];
  });
  const aside =
    others.length === 0
      ? ""
      : ` Not compared: ${others.join(", ")}. These frames maintain the connection, and their timing is up to each side.`;
  return {
    equal,
    verdict: `${verdict} ${outcome}`,
    exhibits: [
      { kind: "table", title: "Predicted and real frames", columns: ["Real gRPC", ...columns], rows },
      {
        kind: "table",
        title: "All captured frames",
        says: `As it was captured, with every header.${aside}`,
        columns,
        rows: frames.map((frame) => (compared.includes(frame) ? cellsOf(frame) : cellsOf(frame).map(faint))),
      },
    ],
  };
}
