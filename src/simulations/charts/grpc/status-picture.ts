// The frames of Ada's call, up to its HTTP status, and then the two ways in which that same beginning can end.
import { ada, paymentProps } from "../../protocols/grpc/payment";
import * as kit from "../chart-kit";
import { frameTable } from "./compare-frames";
import { adaHues } from "./hues";
import { contentOf, unaryFrames } from "./payment-pictures";

const { cell, column, lanes, message, pin, server } = kit.board;

interface Data {
  readonly sent: readonly kit.Http2Frame[];
  readonly total: number;
}

const isTrailers = ({ fields }: kit.Http2Frame): boolean => "grpc-status" in fields;
const frameName = (frame: kit.Http2Frame): string => (isTrailers(frame) ? "HEADERS (trailers)" : frame.type);

/** Returns the same call, had the server broken down after its first frame. */
const brokenOff = (sent: readonly kit.Http2Frame[]): readonly kit.Http2Frame[] =>
  sent
    .filter(({ type, from }) => type !== "DATA" || from === "client")
    .map((frame) => (isTrailers(frame) ? { ...frame, fields: { "grpc-status": "INTERNAL" } } : frame));

/** Draws each frame on its sender's lane. The trailers always take the last place. */
function frameLanes(id: string, sent: readonly kit.Http2Frame[], total: number, height: number) {
  const items = sent.map((frame, nth) => {
    const at = isTrailers(frame) ? total - 1 : nth;
    const lane = frame.from === "client" ? 0 : 1;
    const content = contentOf(frame);
    const words = {
      text: isTrailers(frame) ? "trailers" : frame.type,
      detail: content.replace(/:.*|^\/\w+|^status (?!OK)/, ""),
    };
    const ending = { state: content === "status OK" ? "final" : "wrong" } as const;
    const look = isTrailers(frame) ? ending : ({ state: content.startsWith("HTTP") ? "selected" : "context" } as const);
    return pin(
      [at + 0.02, at + 0.98],
      [lane - 0.46, lane + 0.46],
      cell(`${id} ${nth}`, { ...words, ...look, tint: "Ada" }),
    );
  });
  const heads = ["Shop", "Server"].map((name) => server(`${id} ${name}`, { name }));
  return lanes(id, items, { heads, time: [0, total], height });
}

function draw({ sent, total }: Data, view: kit.Size): kit.Marks {
  const waiting = () => [
    paymentProps({ told: [], waited: 0, charges: "unknown" }),
    frameLanes("call", sent, total, 130),
  ];
  const ending = (title: string, frames: readonly kit.Http2Frame[], told: Parameters<typeof message>[1]) =>
    column([frameLanes(title, frames, total, 115), message(`${title} told`, { ...ada, ...told, height: 44 })], {
      title,
      gap: "tight",
    });
  const endings = () => [
    ending("A call that works", sent, { mood: "glad", sign: "success", text: "Paid €42" }),
    ending("A call that fails", brokenOff(sent), { mood: "sad", sign: "failure", text: "Sorry, your payment failed" }),
  ];
  const root = column(sent.length < total ? waiting() : endings(), { gap: "tight" });
  return kit.boardMarks({ root }, view, adaHues).marks;
}

export const statusPicture = kit.definePicture<unknown, Data>({
  compute(_settings, _seed, { text: moves }) {
    const frames = unaryFrames();
    const opening = frames.slice(0, frames.findIndex(({ from }) => from === "server") + 1);
    return { sent: moves === "" ? opening : frames, total: frames.length };
  },
  next: ({ sent, total }) => (sent.length < total ? { label: "Find out", move: "r" } : undefined),
  headline: ({ sent, total }) =>
    sent.length < total
      ? kit.rich`The shop has sent its order, and the server has sent back 200.`
      : kit.rich`A call that works and one that fails begin alike, and ${kit.strong("the status comes last")}.`,
  draw,
  describe: ({ sent, total }) =>
    sent.map((frame) => `The ${frame.from} sends ${frameName(frame)}: ${contentOf(frame)}.`).join(" ") +
    (sent.length < total ? "" : " A call that fails has the same first three frames, and then trailers with an error."),
  table: ({ sent }) => frameTable(sent),
});
