// The invariants, what their violations say, and how a missing rule causes them.
import {
  type Counterexample,
  type Definition,
  type Invariant,
  phrase,
  type Phrase,
  valueRef,
  type Violation,
  type ViolationReport,
  type World,
} from "../lab-kit";
import { areStampsTrue } from "./properties";
import { type CausalityViolation, formatClock, formatSpan, type PhysicalTypes, type Rules } from "./state";

type ClocksWorld = World<PhysicalTypes>;
type Event = Violation<PhysicalTypes>["step"];

/** Returns the latest violation of the claim at the event's node. */
const violationAt = (
  { states }: ClocksWorld,
  event: Event,
  claim: CausalityViolation["claim"],
): CausalityViolation | undefined =>
  states[event?.node ?? ""]?.timeline.violations.findLast((one) => one.claim === claim);

const sentences: Readonly<Record<CausalityViolation["claim"], (world: ClocksWorld, event: Event) => Phrase>> = {
  order: (world, event) => {
    const violation = violationAt(world, event, "order");
    return violation && event?.node !== undefined
      ? phrase`An event at ${event.node} has the timestamp ${valueRef(formatClock(violation.stamp))}, earlier than its cause at ${valueRef(
          formatClock(violation.cause),
        )}.`
      : [];
  },
  anomaly: (world, event) => {
    const violation = violationAt(world, event, "anomaly");
    return violation && event?.envelope
      ? phrase`By the clocks, ${event.envelope.from}'s call reached ${event.envelope.to} ${valueRef(
          formatSpan(violation.cause - violation.stamp),
        )} before it was made.`
      : [];
  },
};

function describeViolation(claim: CausalityViolation["claim"], view: Violation<PhysicalTypes>): ViolationReport {
  const isBroken = (node: string): boolean => view.stateOf(node).timeline.violations.some((one) => one.claim === claim);
  const node = view.nodes.find(isBroken) ?? "";
  const { stamp = 0, cause = 0 } = view.stateOf(node).timeline.violations.findLast((one) => one.claim === claim) ?? {};
  const callout =
    claim === "anomaly"
      ? {
          title: "By the clocks, the answer precedes the call",
          text: "The call was quicker than the gap between the clocks.",
        }
      : {
          title: view.rules["never-back"] ? "An effect is stamped before its cause" : "Time runs backwards",
          text: `${node} stamps ${formatClock(stamp)} after an event at ${formatClock(cause)}.`,
        };
  return { sentence: sentences[claim](view, view.step), callout, on: [node] };
}

export const causes: Readonly<Record<Rules, (run: Counterexample<PhysicalTypes>) => Phrase>> = {
  "never-back": (last) => {
    const event = last.steps.at(-1);
    const violation = violationAt(last, event, "order");
    if (!event?.envelope || !violation) return [];
    const self = event.envelope.to;
    return phrase`${self}'s clock showed ${valueRef(formatClock(violation.cause))} when it heard from ${event.envelope.from}, whose clock was behind. ${self} set its clock back to ${valueRef(formatClock(violation.stamp))}, so this event has an earlier timestamp than the previous one.`;
  },
  forward: (last) => {
    const event = last.steps.at(-1);
    const violation = violationAt(last, event, "order");
    if (!event?.envelope || !violation) return [];
    return phrase`${event.envelope.from} sent a message at ${valueRef(formatClock(violation.cause))} by its own clock. ${event.envelope.to}'s clock stayed at ${valueRef(formatClock(violation.stamp))}, so the message seems to have arrived before it was sent.`;
  },
  strong: (last) => {
    const envelope = last.steps.at(-1)?.envelope;
    if (envelope?.message.type !== "call") return [];
    const { from: caller, to: callee } = envelope;
    return phrase`${caller}'s clock was ahead of ${callee}'s by more than the duration of the call, so the effect at ${callee} has an earlier timestamp than its cause at ${caller}.`;
  },
};

const invariantFor = (claim: CausalityViolation["claim"], title: string): Invariant<PhysicalTypes> => ({
  title,
  violated: (_, view) => describeViolation(claim, view),
  holds: (all) => all.every(({ timeline }) => !timeline.violations.some((one) => one.claim === claim)),
  applies: areStampsTrue,
  exemption: "A message has carried an earlier timestamp than the event that caused it.",
});

export const invariants: Definition<PhysicalTypes>["invariants"] = {
  order: {
    ...invariantFor(
      "order",
      "Clock Condition, allowing ties: no event is stamped earlier than its cause in the system",
    ),
    caveat: ({ refuse }) =>
      refuse
        ? "An ignored message does not count as received. If it did, its receipt would have an earlier timestamp than its sending."
        : undefined,
  },
  "no-anomaly": {
    ...invariantFor("anomaly", "Strong Clock Condition: no call is stamped as arriving before it was made"),
    exercised: ({ calls }) => calls > 0,
  },
  stamps: {
    title: "No message understates the time at which it was sent",
    holds: areStampsTrue,
    violated: () =>
      "A message carried an earlier time than its sender's clock showed, so its receiver may lag behind it.",
  },
};
