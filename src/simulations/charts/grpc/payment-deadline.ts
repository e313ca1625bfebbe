// One payment under a deadline that the reader drags. Each position is a run of the gRPC simulation.
import grpc from "../../protocols/grpc/lab";
import { busy, frame, outcome, paymentProps, serverEvent } from "../../protocols/grpc/payment";
import { chargesIn, client, type GrpcNode, type Status, statusesIn } from "../../protocols/grpc/state";
import * as kit from "../chart-kit";
import type { Settings } from "./call-chain";
import { adaHues } from "./hues";

/** In milliseconds. No deadline on offer falls at the very time of another event. */
const transit = 30;
const work = 150;
const span = 320;
const deadlineStep = 20;
const deadlines = Array.from({ length: 12 }, (_, at) => 60 + deadlineStep * at);

interface Payment {
  readonly deadline: number;
  readonly status: Status | undefined;
  readonly endedAt: number;
  readonly chargedAt: number | undefined;
}

export function paymentUnder(deadline: number): Payment {
  const parameters = { kind: "unary", calls: 1, attempts: 1, window: 2, hedge: 0, busy: 0, tokens: 0, leaves: false };
  const setup = { lab: "grpc", parameters: { ...parameters, work, deadline }, off: [], seed: 1 };
  const plan = [{ at: 0, action: { type: "input", node: client, input: { type: "call" } } }] as const;
  const timing = { latency: { kind: "constant", each: transit }, faults: kit.zeroFaultRates, plan } as const;
  const run = new kit.Recording(kit.builtInLab("grpc", grpc).build(setup), timing, 1);
  run.run(20);
  const steps = run.events.map(({ index, at }) => {
    const nodes = Object.entries(run.worlds[index + 1]?.nodes ?? {});
    const states = Object.fromEntries(nodes.map(([name, { state }]) => [name, state as GrpcNode]));
    return { at, status: statusesIn(states)[0], isCharged: chargesIn(states) > 0 };
  });
  const end = steps.find(({ status }) => status !== undefined);
  return { deadline, status: end?.status, endedAt: end?.at ?? 0, chargedAt: steps.find((step) => step.isCharged)?.at };
}

interface Data {
  readonly chosen: Payment;
  readonly all: readonly Payment[];
}

/** The three ways in which a payment can end. */
const zones = {
  cancelled: { name: "cancelled", hue: "grey", ink: "muted" },
  misreported: { name: "paid, error", hue: "red", ink: "red" },
  paid: { name: "paid, OK", hue: "green", ink: "green" },
} as const;

function zoneOf({ status, chargedAt }: Payment): (typeof zones)[keyof typeof zones] {
  if (status === "OK") return zones.paid;
  return chargedAt === undefined ? zones.cancelled : zones.misreported;
}

const cardOf = ({ chargedAt }: Payment): string => (chargedAt === undefined ? "not charged" : "charged €42");

function headline({ chosen: { deadline, status, chargedAt } }: Data): kit.Headline {
  if (status === "OK") return kit.rich`With ${`${deadline} ms`}, the reply is in time, and both sides agree.`;
  return chargedAt === undefined
    ? kit.rich`With ${`${deadline} ms`}, the call fails, and the cancellation stops the charge.`
    : kit.rich`With ${`${deadline} ms`}, the call fails, ${kit.red("but the card is charged")}.`;
}

/** Heights in the diagram, in lanes. The deadline's line breaks off for the words below the server's lane. */
const levels = { shop: 0, aboveServerWords: 1.15, belowServerWords: 1.48, foot: 2.5 } as const;
/** Distances below the slider's track, in pixels. */
const belowTrack = { zones: 13, dragArea: 20, zoneNames: 30, foot: 38 } as const;

function draw({ chosen, all }: Data, view: kit.PictureView<Data>): kit.Marks {
  const { deadline, status, endedAt, chargedAt } = chosen;
  const { column, lanes, server, space } = kit.board;
  const isCharged = chargedAt !== undefined;
  const stopped = chargedAt ?? deadline + transit;
  const items = [
    busy("wait", [0, endedAt], 0),
    busy("work", [transit, stopped], 1),
    ...(status ? outcome("told", status, endedAt) : []),
    ...serverEvent("answer", isCharged ? "charges €42" : "stops work", stopped, isCharged),
    ...frame("pay", { kind: "request", text: "pay €42" }, [0, transit]),
    ...(isCharged ? frame("receipt", { kind: "response", text: "receipt" }, [stopped, stopped + transit]) : []),
    ...(status === "OK"
      ? []
      : frame("cancel", { kind: "control", text: "cancel", lane: 0 }, [endedAt, endedAt + transit])),
  ];
  const heads = [server("Shop", { icon: "shop" }), server("Server"), space()];
  const root = column(
    [
      paymentProps({ told: status && [status], waited: endedAt, charges: [isCharged ? 1 : 0] }),
      lanes("call", items, { heads, sizes: [1, 1, 0.72], time: [0, span], height: 260 }),
    ],
    { gap: "tight" },
  );
  const { marks, at, fontSize: size } = kit.boardMarks({ root }, view, adaHues);
  const xOf = (time: number): number => at(time, 0).x;
  const shop = at(0, levels.shop).y;
  const track = at(0, levels.foot).y - belowTrack.foot;
  const zoneNames = [...new Set(all.map(zoneOf))].map((zone) => {
    const middle = kit.mean(all.filter((one) => zoneOf(one) === zone).map((one) => one.deadline));
    const font = { size, bold: zone === zoneOf(chosen), align: "middle", colour: zone.ink } as const;
    return [kit.text({ x: xOf(middle), y: track + belowTrack.zoneNames }, zone.name, font)];
  });
  // Where the names would collide, the chosen zone keeps its own.
  const byImportance = zoneNames.toSorted(([a], [b]) => Number(b?.bold) - Number(a?.bold));
  const stops = all.map((one) => ({ value: one.deadline, x: xOf(one.deadline), text: `${one.deadline} ms` }));
  const pitch = xOf(deadlineStep) - xOf(0);
  const left = xOf(Math.min(...deadlines)) - pitch;
  const right = xOf(Math.max(...deadlines)) + pitch;
  const dashed = { stroke: "grey", weight: 1.5, dash: [3, 4] } as const;
  return [
    kit.line({ x: xOf(deadline), y: shop }, at(deadline, levels.aboveServerWords), dashed),
    kit.line(at(deadline, levels.belowServerWords), { x: xOf(deadline), y: track }, dashed),
    marks,
    kit.text({ x: 12, y: track - 1 }, "Deadline", { size, bold: true, colour: "bright" }),
    kit.text({ x: 12, y: track + size + 2 }, `${deadline} ms`, { size, bold: true, colour: "bright" }),
    all.map((one) =>
      kit.rect(
        { x: xOf(one.deadline) - pitch / 2, y: track + belowTrack.zones, width: pitch - 1, height: 6 },
        { fill: zoneOf(one).hue },
      ),
    ),
    kit.labelsThatFit(byImportance, { x: 0, y: 0, ...view }),
    kit.slider(
      { x: left, y: shop, width: right - left, height: track + belowTrack.dragArea - shop },
      { label: "Deadline", parameter: "deadline", stops, value: deadline, track },
    ),
  ];
}

/** The share of the animation for which Ada watches the spinner. */
const WAITING_SHARE = 0.85;

/** The opening of the story, from Ada's side only: she presses Pay, waits and is told that it failed. */
export const checkoutPicture = kit.definePicture<Settings, Payment | null>({
  ignoresSettings: true,
  motion: { change: 2200 },
  compute: (_settings, _seed, { text: moves }) => (moves === "" ? null : paymentUnder(200)),
  next: (payment) => (payment ? undefined : { label: "Pay", move: "p" }),
  headline: (payment) =>
    payment
      ? kit.rich`Whatever her phone says, it cannot see ${kit.strong("her bank statement")}.`
      : kit.rich`Ada is about to pay.`,
  draw(payment, view) {
    const told = payment?.status && (view.progress < WAITING_SHARE ? [] : [payment.status]);
    const waited = (payment?.endedAt ?? 0) * kit.phase(view.progress, 0, WAITING_SHARE);
    const root = paymentProps({ told, waited, charges: told?.length ? "unknown" : [] }, 300);
    return kit.boardMarks({ root }, view, adaHues).marks;
  },
  describe: (payment) =>
    payment
      ? "Ada’s phone says that her payment failed. Her bank statement is unknown."
      : "Ada’s phone shows a Pay button.",
  table: (payment) => ({ columns: ["The shop is told", "The card is"], rows: [[payment?.status ?? "", "unknown"]] }),
});

export const paymentDeadlinePicture = kit.definePicture<Settings, Data>({
  compute: ({ deadline }) => ({ chosen: paymentUnder(deadline), all: deadlines.map(paymentUnder) }),
  headline,
  draw,
  describe: ({ chosen }) =>
    `With a deadline of ${chosen.deadline} ms, the shop is told ${chosen.status} after ${chosen.endedAt} ms. Ada’s card is ${cardOf(chosen)}.`,
  table: ({ all }) => ({
    columns: ["Deadline (ms)", "The shop is told", "The card is"],
    rows: all.map((one) => [one.deadline, one.status ?? "", cardOf(one)]),
  }),
});
