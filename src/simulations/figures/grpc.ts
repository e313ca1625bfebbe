// Figures for gRPC: the bytes of a request, a deadline that expires during a call, and deadline propagation.
import { ticksAt } from "#simulator/views/draw/axis";
import { pale } from "#simulator/views/draw/colours";
import { arrow } from "#simulator/views/draw/curves";
import { straightCurve } from "#simulator/views/draw/geometry";
import { circle, line, type Marks, type MarkStyle, polyline, rect, text } from "#simulator/views/draw/marks";
import { linearScale } from "#simulator/views/draw/scales";
import {
  dashed,
  figureWidth,
  guideLine,
  inclusiveRange,
  label,
  pen,
  period,
  solid,
  type StaticFigure,
  tile,
} from "./figure";
import { drawTimeLine } from "./plot";

const hex = (byte: number): string => byte.toString(16).padStart(2, "0");

/**
 * Returns the layers of a request: the header of an HTTP/2 DATA frame that ends stream 1, the gRPC prefix, and a
 * message with one string field, number 1.
 */
export function requestLayers(text: string): readonly { readonly name: string; readonly bytes: readonly number[] }[] {
  const textBytes = [...text].map((letter) => letter.charCodeAt(0));
  const message = [(1 << 3) | 2, textBytes.length, ...textBytes];
  const prefix = [0, 0, 0, 0, message.length];
  const frame = [0, 0, prefix.length + message.length, 0, 1, 0, 0, 0, 1];
  return [
    { name: "HTTP/2 frame header", bytes: frame },
    { name: "gRPC prefix", bytes: prefix },
    { name: "message", bytes: message },
  ];
}

const cellWidth = 26;

const greeting = "hi";
const byteMeanings = ["field 1", "length", ...greeting];

/** Magnifies the message's bytes, which end at `right`, and says what each one means. */
function drawMessage(right: number): Marks {
  const bytes = requestLayers(greeting).at(-1)?.bytes ?? [];
  const pitch = 76;
  const left = right - bytes.length * pitch;
  return [
    line({ x: right - bytes.length * cellWidth, y: 94 }, { x: left + 2, y: 122 }, guideLine),
    line({ x: right - 2, y: 94 }, { x: right - 2, y: 122 }, guideLine),
    label({ x: left - 10, y: 148 }, "HelloRequest", { size: 15, bold: true, align: "end" }),
    bytes.map((byte, at) => {
      const x = left + (at + 0.5) * pitch;
      return [
        rect({ x: x - pitch / 2 + 2, y: 126, width: pitch - 4, height: 44 }, tile("blue")),
        text({ x, y: 148 }, hex(byte), { size: 20, face: "mono", align: "middle" }),
        text({ x, y: 186 }, byteMeanings[at] ?? "", { size: 16, bold: true, align: "middle" }),
      ];
    }),
  ];
}

export const requestBytesFigure: StaticFigure = {
  height: 200,
  altText: [
    ...requestLayers(greeting).map(({ name, bytes }) => `${name}: ${bytes.map(hex).join(" ")}.`),
    `The message's bytes mean: ${byteMeanings.join(", ")}.`,
  ].join(" "),
  draw() {
    let at = 6;
    const layers = requestLayers(greeting).map(({ name, bytes }, layer) => {
      const from = at;
      at += bytes.length * cellWidth;
      const hues = ["purple", "orange", "blue"] as const;
      return [
        bytes.map((byte, index) => [
          rect(
            { x: from + index * cellWidth + 1, y: 10, width: cellWidth - 2, height: 28 },
            tile(hues[layer] ?? "ink"),
          ),
          text({ x: from + index * cellWidth + cellWidth / 2, y: 25 }, hex(byte), {
            size: 15,
            face: "mono",
            align: "middle",
          }),
        ]),
        polyline(
          [
            { x: from + 2, y: 46 },
            { x: from + 2, y: 52 },
            { x: at - 2, y: 52 },
            { x: at - 2, y: 46 },
          ],
          pen(),
        ),
        label({ x: (from + at) / 2, y: 66 }, name, { size: 15, align: "middle" }),
        label({ x: (from + at) / 2, y: 83 }, `${bytes.length} bytes`, { size: 15, colour: "muted", align: "middle" }),
      ];
    });
    return [layers, drawMessage(at)];
  },
};

interface Row {
  readonly name: string;
  readonly y: number;
}

const scale = (to: number): ((time: number) => number) => linearScale(0, to, 92, figureWidth - 20);
const wasted: MarkStyle = { stroke: pale("red", 0.6), weight: 9, dash: [5, 3] };

function lanes(rows: readonly Row[], x: (time: number) => number, ticks: readonly number[], floor: number): Marks {
  return [
    rows.map(({ name, y }) => [
      label({ x: 4, y }, name, { bold: true }),
      line({ x: x(0), y }, { x: figureWidth - 6, y }, guideLine),
    ]),
    drawTimeLine({ x: x(0), y: floor }, ticksAt(ticks, x), "ms"),
  ];
}

const travel = 30;
const work = 150;
const limit = 200;
const charged = travel + work;

export const deadlineFigure: StaticFigure = {
  height: 190,
  altText:
    `The shop sends its request at 0. The service has it at ${travel}, works until ${charged} and charges the card. Its answer would arrive at ` +
    `${charged + travel}, but the deadline was at ${limit}. The cancellation reaches a service that has finished.`,
  draw() {
    const x = scale(240);
    const shop = 52;
    const service = 118;
    return [
      lanes(
        [
          { name: "shop", y: shop },
          { name: "payment", y: service },
        ],
        x,
        inclusiveRange(0, 240, 40),
        156,
      ),
      period(x(travel), x(charged), service),
      label({ x: x(100), y: service + 16 }, "works", { align: "middle" }),
      arrow(straightCurve({ x: x(0), y: shop }, { x: x(travel), y: service }), pen("blue")),
      arrow(straightCurve({ x: x(charged), y: service }, { x: x(charged + travel), y: shop }), pen("blue")),
      arrow(straightCurve({ x: x(limit), y: shop }, { x: x(limit + travel), y: service }), dashed(pen("red"))),
      label({ x: x(limit + travel), y: service + 16 }, "cancel", { align: "middle" }),
      line({ x: x(limit), y: 24 }, { x: x(limit), y: shop }, pen("red")),
      label({ x: x(limit) - 4, y: 14 }, "the deadline expires", { align: "end" }),
      circle({ x: x(charged), y: service }, 3.5, solid("ink")),
      label({ x: x(charged) + 20, y: service + 16 }, "charged, OK", { align: "end" }),
      label({ x: x(charged + travel) + 4, y: shop - 12 }, "OK"),
    ];
  },
};

/** The second service does some work and then calls the third, whose work would outlast any deadline. */
const chain = { names: ["shop", "payment", "bank"], hop: 20, work: 60, limit: 200 };
const calls = [0, chain.hop, chain.hop + chain.work + chain.hop];

/**
 * Returns the time at which each service stops. The timeout is sent as a duration and counted from the request's
 * arrival. With `passedOn`, a service forwards the remainder; otherwise it sends the full timeout again.
 */
export function serviceStopTimes(passedOn: boolean): readonly number[] {
  const { hop, work, limit } = chain;
  const called = hop + work;
  const payment = hop + limit;
  return passedOn ? [limit, payment, called + hop + (payment - called)] : [limit, called + limit, called + hop + limit];
}

export const deadlinePropagationFigure: StaticFigure = {
  height: 250,
  altText:
    `Three services, each ${chain.hop} milliseconds from the next; the second works for ${chain.work} before it calls the third. The deadline is ` +
    `${chain.limit} milliseconds. If each passes on the remaining time, they stop at ${serviceStopTimes(true).join(", ")}. If each sets a new deadline of ${chain.limit}, ` +
    `they stop at ${serviceStopTimes(false).join(", ")}.`,
  draw() {
    const x = scale(330);
    const half = (passedOn: boolean, top: number): Marks => [
      label(
        { x: 4, y: top - 2 },
        passedOn
          ? "Each service passes on the remaining time"
          : `Each service sets a new deadline of ${chain.limit} ms`,
      ),
      chain.names.map((name, index) => {
        const y = top + 20 + index * 24;
        const end = serviceStopTimes(passedOn)[index] ?? chain.limit;
        return [
          label({ x: 4, y }, name, { bold: true }),
          period(x(calls[index] ?? 0), x(Math.min(end, chain.limit)), y),
          end > chain.limit && [
            line({ x: x(chain.limit), y }, { x: x(end), y }, wasted),
            label({ x: x(end) + 6, y }, `+${end - chain.limit}`),
          ],
        ];
      }),
    ];
    return [
      line({ x: x(chain.limit), y: 8 }, { x: x(chain.limit), y: 214 }, pen("red")),
      half(true, 14),
      half(false, 122),
      drawTimeLine({ x: x(0), y: 214 }, ticksAt(inclusiveRange(0, 320, 40), x), "ms"),
    ];
  },
};
