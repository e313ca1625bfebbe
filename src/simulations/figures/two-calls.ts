// A slow call and a quick one share a connection: in turn over HTTP/1.1, and at once over HTTP/2.
import { ticksAt } from "#simulator/views/draw/axis";
import { arrow } from "#simulator/views/draw/curves";
import { straightCurve } from "#simulator/views/draw/geometry";
import { line, type Marks, text } from "#simulator/views/draw/marks";
import { linearScale } from "#simulator/views/draw/scales";
import { dashed, figureWidth, guideLine, inclusiveRange, pen, type StaticFigure } from "./figure";
import { drawTimeLine } from "./plot";

/** In milliseconds. The shop makes the payment at 0. */
const transit = 30;
const payment = 150;
const lookup = { wanted: 20, work: 10 };

const answeredAt = (sent: number, work: number): number => sent + work + 2 * transit;
const paid = answeredAt(0, payment);
const lookupSent = (isMultiplexed: boolean): number => (isMultiplexed ? lookup.wanted : paid);
const lookupAnswered = (isMultiplexed: boolean): number => answeredAt(lookupSent(isMultiplexed), lookup.work);

const x = linearScale(0, 300, 64, figureWidth - 24);

function connection(title: string, isMultiplexed: boolean, top: number): Marks {
  const shop = top + 62;
  const server = top + 140;
  const call = (sent: number, work: number, hue: "blue" | "orange", y: number, answer: string): Marks => {
    const start = x(sent + transit);
    const end = x(sent + transit + work);
    const answered = x(answeredAt(sent, work));
    return [
      arrow(straightCurve({ x: x(sent), y: shop }, { x: start, y }), pen(hue)),
      line({ x: start, y }, { x: end, y }, { stroke: hue, weight: 7 }),
      arrow(straightCurve({ x: end, y }, { x: answered, y: shop }), pen(hue)),
      text({ x: answered, y: shop - 30 }, answer, { size: 15, bold: true, colour: hue, align: "middle" }),
      text({ x: answered, y: shop - 13 }, `${answeredAt(sent, work)} ms`, { size: 15, colour: hue, align: "middle" }),
    ];
  };
  const lane = (name: string, y: number): Marks => [
    text({ x: 4, y }, name, { size: 15 }),
    line({ x: x(0), y }, { x: figureWidth - 6, y }, guideLine),
  ];
  return [
    text({ x: 4, y: top + 8 }, title, { size: 16, bold: true }),
    lane("Shop", shop),
    lane("Server", server),
    !isMultiplexed && [
      line({ x: x(lookup.wanted), y: shop }, { x: x(paid), y: shop }, dashed(pen("orange"))),
      text({ x: x(lookup.wanted), y: shop - 13 }, "the lookup waits its turn", { size: 15, colour: "orange" }),
    ],
    call(0, payment, "blue", server, "paid"),
    call(lookupSent(isMultiplexed), lookup.work, "orange", server - 9, "rate"),
    text({ x: x(transit + payment / 2), y: server + 18 }, "charging Ada’s card", {
      size: 15,
      colour: "blue",
      align: "middle",
    }),
  ];
}

export const twoCallsFigure: StaticFigure = {
  height: 420,
  altText:
    `A payment and a quick lookup share one connection. The payment is answered after ${paid} ms. Over HTTP/1.1 the lookup ` +
    `waits for it, and is answered at ${lookupAnswered(false)} ms. Over HTTP/2 it overtakes, and is answered at ${lookupAnswered(true)} ms.`,
  draw: () => [
    connection("HTTP/1.1: one call at a time", false, 4),
    connection("HTTP/2: a stream for each call", true, 200),
    drawTimeLine({ x: x(0), y: 384 }, ticksAt(inclusiveRange(0, 300, 50), x), "ms"),
  ],
};
