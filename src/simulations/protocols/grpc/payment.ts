// The marks of Ada's payment: her phone and her bank statement, and the call between the shop and the server. A run and
// the charts around it draw them from the same few facts.
import { type BoardClick, draw, type Extent, type Mark, type MarkList, type PhoneMark, type Pin } from "../lab-kit";
import type { Notice, StatementEntry, Stroke } from "../lab-kit";
import type { GrpcTypes, Status } from "./state";

const { cell, label, phone, pin, row, sign, statement, stroke } = draw;

export interface PaymentFacts {
  /** What the shop has been told about the latest call, or undefined if Ada has not pressed Pay. */
  readonly told: readonly Status[] | undefined;
  /** How long she has waited, in milliseconds. */
  readonly waited: number;
  /** How often each order has been charged, ending with the latest. "unknown" covers the statement. */
  readonly charges: readonly number[] | "unknown";
  /** The lines of a streamed receipt that she has been shown. */
  readonly receipt?: readonly string[] | undefined;
  readonly isOverdue?: boolean;
  /** The rule that a switch compares. Only the harm that it prevents is marked. */
  readonly switched?: GrpcTypes["rule"] | undefined;
  /** Makes Pay a real button. */
  readonly click?: BoardClick | undefined;
}

export const ada = { name: "Ada", tint: "Ada", face: "bun" } as const;
export const cost = 42;
export const price = `€${cost}`;
const savings = 250;
const euros = (amount: number): string => `${amount < 0 ? "−" : ""}€${Math.abs(amount).toFixed(2)}`;
const earlier = Object.entries({ Bookshop: 12, Tram: 2.8, Bakery: 4.5 }).map(([text, amount]): StatementEntry => ({
  id: text,
  text,
  amount: euros(-amount),
  state: "old",
}));

const linesOf = (receipt: readonly string[] = []): readonly Notice[] =>
  receipt.map((text, at) =>
    receipt.indexOf(text) < at
      ? { text: `${text} again`, wrong: true }
      : { text: at === 0 ? `Receipt, ${text}` : text },
  );

function screenOf({
  told,
  waited,
  receipt,
  isOverdue,
  switched,
  click,
}: PaymentFacts): Pick<PhoneMark, "screen" | "status" | "button"> {
  if (!told) return { screen: { icon: "cart", text: `Total: ${price}` }, button: click ? undefined : "Pay" };
  const lines = linesOf(receipt);
  if (lines.some(({ wrong }) => wrong) || (lines.length > 0 && told.length === 0))
    return { screen: { messages: lines } };
  const wait = `${Math.round(waited)} ms`;
  if (told.length === 0) {
    const status = click ? undefined : { text: waited > 0 ? wait : "", wrong: isOverdue };
    return { screen: { sign: "waiting", text: isOverdue ? "Still paying…" : "Paying…" }, status };
  }
  const notices = told.map((one) =>
    one === "OK"
      ? ({ sign: "success", text: `Paid ${price}`, wrong: told.length > 1 } as const)
      : ({ sign: "failure", text: told.length > 1 ? "Payment failed" : "Sorry, your payment failed" } as const),
  );
  const [only] = notices;
  const status = { text: isOverdue || switched === "oneDeadline" ? `after ${wait}` : "", wrong: isOverdue };
  return only && notices.length === 1 ? { screen: only, status } : { screen: { messages: notices } };
}

function moodOf({ told = [], isOverdue }: PaymentFacts): PhoneMark["mood"] {
  if (isOverdue || told.some((one) => one !== "OK")) return "sad";
  return told.length > 0 ? "glad" : "calm";
}

/** Draws Ada's phone beside her statement, and whether they agree. */
export function paymentProps(facts: PaymentFacts, height?: number): Mark {
  const { told = [], waited, charges, isOverdue, click } = facts;
  const known = charges === "unknown" ? [] : charges;
  const latest = known.at(-1) ?? 0;
  const hasEnded = told.length > 0 && charges !== "unknown";
  const agrees = latest === (told.at(-1) === "OK" ? 1 : 0);
  // Two answers contradict each other, even if the last one matches the statement.
  const isToldTwice = told.length > 1;
  const repeatsLine = linesOf(facts.receipt).some(({ wrong }) => wrong);
  const isWrong = (hasEnded && !agrees) || latest > 1;
  const isSettled = hasEnded && agrees && latest === 1 && !isToldTwice && !repeatsLine && !isOverdue;
  const stateOf = (times: number, isLatest: boolean): StatementEntry["state"] => {
    if (times > 1 || (isLatest && isWrong)) return "wrong";
    if (!isLatest) return "old";
    return isSettled ? "right" : "new";
  };
  const entries = known.flatMap((times, order) =>
    Array.from({ length: times }, (_, nth): StatementEntry => {
      const state = stateOf(times, order === known.length - 1);
      return { id: `charge ${order} ${nth}`, text: "Shop", amount: euros(-cost), state };
    }),
  );
  const unknown = { id: "charge 0 0", text: "Shop", amount: "?", state: "unknown" } as const;
  const verdict = isSettled ? "agrees" : undefined;
  const marks = [
    phone("Ada", {
      ...ada,
      ...screenOf(facts),
      mood: isWrong || isToldTwice || repeatsLine ? "shocked" : moodOf(facts),
      title: "Checkout",
      spin: waited / 420,
      wrong: isToldTwice || isOverdue,
      click,
      height,
    }),
    sign("verdict", { sign: isWrong ? "disagrees" : verdict }),
    statement("statement", {
      title: "Her bank statement",
      entries: [...earlier, ...entries, ...(charges === "unknown" ? [unknown] : [])],
      balance: charges === "unknown" ? "?" : euros(savings - cost * entries.length),
      height,
    }),
  ];
  return row(marks, { gap: "tight" });
}

// The call, on two lanes: the shop's is 0, and the server's is 1.

export type Items = MarkList<Pin | Stroke>;

/** Draws a stretch of waiting or of work. */
export const busy = (id: string, [from, to]: Extent, lane: number): Stroke =>
  stroke(id, [[from, lane] as const, [to, lane] as const], { style: "thick", tint: "Ada" });

/** The height of the names above the shop's lane. */
export const ABOVE_SHOP = -0.3;

export interface Frame {
  /** An "error" is a status that only the library sees, and a "control" frame carries nothing of the payment. */
  readonly kind: "request" | "response" | "error" | "control";
  readonly text: string;
  /** The sender's lane. By default a request comes from the shop, and anything else from the server. */
  readonly lane?: number;
  /** Whether an error's name has room on both sides of its arrival. */
  readonly isCentred?: boolean;
}

/**
 * Draws a message that has arrived. A request is named on its right and a response on its left, unless `isOutside`
 * because the response follows too soon to leave room between them. An error is named where it arrives.
 */
export function frame(id: string, sent: Frame, [left, arrived]: Extent, isOutside = false): Items {
  const { kind, text, lane = kind === "request" ? 0 : 1 } = sent;
  const tint = kind === "control" ? undefined : "Ada";
  const points = [[left, Math.abs(lane - 0.08)] as const, [arrived, Math.abs(lane - 0.92)] as const];
  const arrow = stroke(id, points, { arrow: true, tint });
  if (kind === "error")
    return [arrow, pin(arrived, ABOVE_SHOP, label(`${id} text`, text, { align: sent.isCentred ? "middle" : "end" }))];
  const isOnRight = (lane === 0) !== isOutside;
  const height = lane === 0 && !isOutside ? 0.38 : 0.66;
  const anchor = left + (arrived - left) * (Math.abs(height - lane) + (isOnRight ? 0.27 : -0.27));
  return [arrow, pin(anchor, height, label(`${id} text`, text, { tint, align: isOnRight ? "start" : "end" }))];
}

/** Draws the status that the shop's application is given. Centring its name leaves room for an earlier error's. */
export function outcome(id: string, status: Status, at: number, isCentred = false, name: string = status): Items {
  const isOk = status === "OK";
  const side = isOk ? "start" : "end";
  return [
    pin(at, 0, sign(id, { sign: isOk ? "success" : "failure", width: 26, height: 24 })),
    pin(at, ABOVE_SHOP, label(`${id} text`, name, { tone: "strong", width: 2, ...(isCentred ? {} : { align: side }) })),
  ];
}

/** Draws what the server does: a charge, or something that leaves the card alone. */
export const serverEvent = (id: string, text: string, at: number, isCharge: boolean): Items => [
  pin(
    at,
    1,
    cell(id, { shape: "disc", size: "tiny", tint: "Ada", ...(isCharge ? { text: "€" } : { state: "context" }) }),
  ),
  pin(at, 1.3, label(`${id} text`, text, { tone: "strong", width: 2 })),
];
