// The HTTP/2 frames of one successful gRPC call, in order. The last one holds the trailers.
import { type Marks, rect, text } from "#simulator/views/draw/marks";
import { label, type StaticFigure, tile } from "./figure";

interface Frame {
  readonly name: "HEADERS" | "DATA";
  readonly lines: readonly string[];
  readonly trailers?: true;
}

const requestFrames: readonly Frame[] = [
  { name: "HEADERS", lines: [":path /Payments/Pay", "grpc-timeout 200m"] },
  { name: "DATA", lines: ["Order: cents 4200"] },
];
const answerFrames: readonly Frame[] = [
  { name: "HEADERS", lines: [":status 200"] },
  { name: "DATA", lines: ["Receipt: number R1"] },
  { name: "HEADERS", lines: ["grpc-status 0 (OK)"], trailers: true },
];

const frameWidth = 150;
const frameHeight = 66;
const gap = 8;

function frames(all: readonly Frame[], left: number, top: number): Marks {
  return all.map(({ name, lines, trailers }, at) => {
    const x = left + at * (frameWidth + gap);
    return [
      rect(
        { x, y: top, width: frameWidth, height: frameHeight },
        { ...tile(name === "DATA" ? "orange" : "blue"), weight: trailers ? 2 : 1 },
      ),
      text({ x: x + 8, y: top + 14 }, name, { bold: true }),
      lines.map((words, row) => text({ x: x + 8, y: top + row * 17 + 33 }, words, { size: 12, face: "mono" })),
      trailers &&
        label({ x: x + frameWidth / 2, y: top + frameHeight + 13 }, "trailers", { bold: true, align: "middle" }),
    ];
  });
}

const describeFrames = (all: readonly Frame[]): string =>
  all.map(({ name, lines }) => `${name} with ${lines.join(" and ")}`).join("; ");

export const grpcCallFigure: StaticFigure = {
  height: 218,
  altText: `The shop sends ${describeFrames(requestFrames)}. Then the service answers with ${describeFrames(answerFrames)}. The last frame contains the trailers.`,
  draw: () => [
    label({ x: 4, y: 10 }, "The shop sends", { colour: "muted" }),
    frames(requestFrames, 4, 22),
    label({ x: 4, y: 114 }, "Then the service answers", { colour: "muted" }),
    frames(answerFrames, 4, 126),
  ],
};
