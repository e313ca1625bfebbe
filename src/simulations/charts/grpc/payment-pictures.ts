// A payment from a shop to its payment server, and the code that both generate from one proto file.
import { ada } from "../../protocols/grpc/payment";
import {
  blue,
  board,
  type Box,
  centreOf,
  clamp,
  definePicture,
  group,
  type Http2Frame,
  type Hue,
  isNarrow,
  lerp,
  line,
  type Marks,
  measureText,
  moveButtons,
  orange,
  pale,
  path,
  phase,
  type PictureView,
  type Point,
  polyline,
  propMarks,
  rect,
  rich,
  type RichText,
  type Size,
  styled,
  text,
} from "../chart-kit";
import { callLevelFrames } from "./compare-frames";
import { adaHues } from "./hues";
import { predictedFrames } from "./predicted-frames";

const protoFile = [
  "service Payments {",
  "  rpc Pay (Order) returns (Receipt);",
  "}",
  "message Order { … int32 cents = 3; }",
  "message Receipt { string number = 1; }",
];
const shopCode = {
  Python: ["receipt = stub.Pay(", "  order)"],
  Java: ["Receipt receipt =", "  stub.pay(order);"],
} as const;
const serverCode = ["func (s *srv) Pay(…)", "{ return charge(…) }"];

type Language = keyof typeof shopCode;
const languages: readonly Language[] = ["Python", "Java"];
const moves = { Python: "y", Java: "j", pay: "p" } as const;

const purple = (words: string): RichText => styled(words, { colour: "purple", bold: true });
const hueOf = ({ from }: Http2Frame): Hue => (from === "client" ? "blue" : "orange");

/** Places the two programs between `top` and Ada's screen at the bottom. */
function layOut(view: Size, top: number) {
  const { width, height } = view;
  const size = isNarrow(view) ? 12 : clamp(width / 46, 13, 17);
  const margin = isNarrow(view) ? 1 : 18;
  const cardWidth = Math.min((width - 2 * margin - 6) / 2, size * 20);
  const cardHeight = size * 6.2;
  const columnWidth = size * (isNarrow(view) ? 5.2 : 7.4);
  const bottom = height - size * 4.6;
  const card = (x: number): Box => ({ x, y: top, width: cardWidth, height: cardHeight });
  const y = top + cardHeight + size;
  const column = (x: number): Box => ({ x, y, width: columnWidth, height: bottom - y - 6 });
  return {
    size,
    bottom,
    shop: card(margin),
    server: card(width - margin - cardWidth),
    stub: column(margin + 6),
    receiver: column(width - margin - 6 - columnWidth),
  };
}
type Layout = ReturnType<typeof layOut>;

/** Draws lines of code, with the method's name highlighted. */
const drawCode = (lines: readonly string[], { x, y }: Point, size: number): Marks =>
  lines.map((code, row) => {
    const spans = code
      .trim()
      .split(/\b(pay)\b/i)
      .map((part, at) => (at % 2 === 1 ? rich`${purple(part)}` : rich`${part}`));
    const at = { x: x + code.search(/\S/) * size * 0.6, y: y + row * size * 1.35 };
    return text(at, spans.flat(), { size, face: "mono", colour: "bright" });
  });

const arrowHead = (tip: Point, rotation: number, fill: Hue): Marks =>
  path("M0 0l-11 -6v12z", { ...tip, rotation, fill });

function drawProgram({ size, bottom, ...boxes }: Layout, side: "shop" | "server", code: readonly string[]): Marks {
  const isShop = side === "shop";
  const card = isShop ? boxes.shop : boxes.server;
  const column = isShop ? boxes.stub : boxes.receiver;
  const title = isShop ? "Shop" : "Payment server";
  const part = isShop ? "Stub" : "Receiver";
  const job = isShop ? "packs the call" : "unpacks it";
  const body = [card, { x: column.x - 6, y: card.y, width: column.width + 12, height: bottom - card.y }];
  const centre = centreOf(column);
  const upper = column.y - size * 1.5;
  const lower = column.y;
  const jobFont = { size: Math.max(size - 3, 13), align: "middle" } as const;
  return [
    // Filling both parts again hides the outlines where they overlap.
    body.map((box) => rect(box, { stroke: "grey", weight: 2, radius: 10 })),
    body.map((box) => rect(box, { fill: pale("ink", 0.07), radius: 10 })),
    text({ x: card.x + size * 0.6, y: card.y + size * 1.3 }, title, { size: size + 1, bold: true, colour: "bright" }),
    drawCode(code, { x: card.x + size * 0.6, y: card.y + size * 3.4 }, size),
    rect(column, { fill: pale("purple", 0.18), stroke: "purple", weight: 2, radius: 8 }),
    line({ ...centre, y: upper + 3 }, { ...centre, y: lower - 3 }, { stroke: "ink", weight: 2 }),
    side === "shop" ? arrowHead({ ...centre, y: lower }, 90, "ink") : arrowHead({ ...centre, y: upper }, -90, "ink"),
    text({ ...centre, y: centre.y - size * 0.6 }, purple(part), { size: size + 1, align: "middle" }),
    measureText(job, jobFont) < column.width - 4 && text({ ...centre, y: centre.y + size * 0.8 }, job, jobFont),
  ];
}

function drawPrograms(layout: Layout, language: Language): Marks {
  const { size, shop, server } = layout;
  const tag = (card: Box, words: RichText): Marks =>
    text({ x: card.x + card.width - size * 0.6, y: card.y + size * 1.3 }, words, { size, bold: true, align: "end" });
  const buttons = languages.map((label) => ({ label, move: moves[label], isChosen: label === language }));
  const row = { x: shop.x + size * 3.7, y: shop.y + size * 0.45, width: shop.width, height: size * 1.7 };
  return [
    drawProgram(layout, "shop", shopCode[language]),
    drawProgram(layout, "server", serverCode),
    moveButtons(buttons, row, { size }, "The shop's language"),
    tag(server, orange("Go")),
  ];
}

interface Crossing {
  readonly frame: Http2Frame;
  readonly label: RichText;
  readonly hue: Hue;
  readonly y: number;
  /** How far the arrow has travelled, from 0 to 1. */
  readonly share: number;
}

function drawCrossing({ stub, receiver, size }: Layout, { frame, label, hue, y, share }: Crossing): Marks {
  const left = stub.x + stub.width;
  const right = receiver.x;
  const [from, to] = frame.from === "client" ? [left, right] : [right, left];
  const tip = lerp(from, to, share);
  const middle = (left + right) / 2;
  const width = measureText(label, { size }) + size * 1.4;
  const box = { x: middle - width / 2, y: y - size * 1.05, width, height: size * 2.1 };
  return group(
    [
      line({ x: from, y }, { x: tip - Math.sign(to - from) * 8, y }, { stroke: hue, weight: 3 }),
      arrowHead({ x: tip, y }, to > from ? 0 : 180, hue),
      rect(box, { fill: pale(hue, 0.16), stroke: hue, weight: 2, radius: 8 }),
      text({ x: middle, y }, label, { size, colour: "bright", align: "middle" }),
    ],
    { opacity: Math.min(share * 4, 1) },
  );
}

export const unaryFrames = (): readonly Http2Frame[] => callLevelFrames(predictedFrames("unary").frames);

export function contentOf({ type, from, fields }: Http2Frame): string {
  if (type === "DATA") return from === "client" ? "order: 4200 cents" : "receipt";
  if (from === "client") return fields[":path"] ?? "";
  const status = fields["grpc-status"];
  return status === undefined ? `HTTP ${fields[":status"]}` : `status ${status === "0" ? "OK" : status}`;
}

interface StubData {
  readonly language: Language;
  /** The frames that carry the call's messages. Empty until the reader pays. */
  readonly messages: readonly Http2Frame[];
}

function drawProtoFile(box: Box, { size, stub, receiver }: Layout, view: Size): Marks {
  const y = box.y + box.height / 2;
  const generates = (from: number, edge: number, column: Box, to: number): Marks => {
    const end = column.y + column.height / 2;
    const corners = [
      { x: from, y },
      { x: edge, y },
      { x: edge, y: end },
      { x: to, y: end },
    ];
    const font = { size, colour: "purple", align: "middle" } as const;
    return [
      polyline(corners, { stroke: "purple", weight: 2, dash: [6, 5] }),
      arrowHead({ x: to, y: end }, to > edge ? 0 : 180, "purple"),
      measureText("generates", font) < Math.abs(from - edge) &&
        text({ x: (from + edge) / 2, y: y - size }, "generates", font),
    ];
  };
  return [
    !isNarrow(view) && [
      generates(box.x, 3, stub, stub.x),
      generates(box.x + box.width, view.width - 3, receiver, receiver.x + receiver.width),
    ],
    rect(box, { fill: "paper", stroke: "purple", weight: 2, radius: 8 }),
    text({ x: box.x + size, y: box.y + size * 1.2 }, purple("payments.proto"), { size }),
    drawCode(protoFile, { x: box.x + size, y: box.y + size * 2.7 }, size),
  ];
}

function drawStub({ language, messages }: StubData, view: PictureView<StubData>): Marks {
  const { size } = layOut(view, 0);
  const file = { x: view.width / 2 - size * 12.5, y: 2, width: size * 25, height: size * 9.2 };
  const layout = layOut(view, file.height + size * 1.2);
  const { stub } = layout;
  const middle = stub.y + stub.height / 2;
  const spread = Math.min(stub.height * 0.6, size * 7);
  const crossings = messages.map((frame, at) =>
    drawCrossing(layout, {
      frame,
      label: contentOf(frame),
      hue: hueOf(frame),
      y: middle + (at - 0.5) * spread,
      share: phase(view.progress, at * 0.45, at * 0.45 + 0.4),
    }),
  );
  const done = phase(view.progress, 0.85, 1);
  const paying =
    done < 1
      ? ({ sign: "waiting", text: "Paying…" } as const)
      : ({ sign: "success", text: "Paid €42", mood: "glad" } as const);
  const screen = messages.length > 0 ? paying : ({ icon: "cart", text: "Total: €42" } as const);
  const note = { size: Math.max(size - 2, isNarrow(view) ? 12 : 13), align: "middle", opacity: done } as const;
  return [
    drawPrograms(layout, language),
    drawProtoFile(file, layout, view),
    crossings,
    messages.length > 0 &&
      spread >= size * 3.1 &&
      text({ x: view.width / 2, y: middle }, "the same in any language", note),
    propMarks(
      board.message("Ada", { ...ada, ...screen }),
      { x: 4, y: layout.bottom + 6, width: Math.min(view.width - 8, 260), height: size * 3.9 },
      adaHues,
    ),
  ];
}

export const stubPicture = definePicture<unknown, StubData>({
  motion: { change: 1600 },
  compute: (_settings, _seed, { text: played }) => ({
    language: played.lastIndexOf(moves.Java) > played.lastIndexOf(moves.Python) ? "Java" : "Python",
    messages: played.includes(moves.pay) ? unaryFrames().filter(({ type }) => type === "DATA") : [],
  }),
  next: ({ messages }) => (messages.length === 0 ? { label: "Pay", move: moves.pay } : undefined),
  headline: ({ language }) =>
    rich`${blue(language)} calls ${orange("Go")}. The code between them is generated from ${purple("one file")}.`,
  draw: drawStub,
  describe: ({ language, messages }) =>
    `The file payments.proto declares Pay, which takes an Order and returns a Receipt. It generates a stub for the ` +
    `shop, in ${language}, and a receiver for the payment server, in Go.` +
    messages.map((frame) => ` The ${frame.from} sends its ${contentOf(frame)}.`).join(""),
  table: ({ language }) => ({
    columns: ["Part", "Language", "Code"],
    rows: [
      ["Contract", "Protocol Buffers", protoFile.join(" ")],
      ["Shop", language, shopCode[language].join(" ")],
      ["Payment server", "Go", serverCode.join(" ")],
    ],
  }),
});
