// Charts the work that a chain of services wastes after the first caller has given up. Two of the propagation policies
// are those of real libraries, measured in December 2026 with the versions named.
import { choiceOptions, defineStudy, orange, parseGuide, rich } from "../chart-kit";
import { type Settings, simulateCallChain, wastedWork } from "./call-chain";
import { callChainPicture } from "./call-chain-picture";
import { checkoutPicture, paymentDeadlinePicture, paymentUnder } from "./payment-deadline";
import { grpcDeadlinesCsvHeaders } from "../csv-headers";

export default defineStudy<Settings>({
  id: "grpc-deadlines",
  csvHeaders: grpcDeadlinesCsvHeaders,
  title: "Deadline propagation",
  session: "s6",
  paper: "gRPC documentation, “Deadlines”; protocol document, “grpc-timeout”",
  summary: "In a chain of services, how long do the last ones keep working after the caller has given up?",
  simplifications: [
    "Every service works for the same time and then calls the next one.",
    "A service stops when its own deadline expires. Responses are not shown.",
  ],
  parameters: {
    policy: {
      kind: "choice",
      title: "Deadline for the next service",
      help: "The deadline that a service sends with its own call.",
      initial: "own",
      options: choiceOptions({
        own: "A new full deadline",
        left: "Remaining time, exact (grpc-js 1.14.7)",
        rounded: "Remaining time, rounded up to three digits (grpcio 1.51.1)",
      }),
    },
    deadline: {
      kind: "integer",
      title: "Deadline of the first caller",
      unit: "ms",
      help: "After this time, the first caller gives up.",
      min: 10,
      max: 200_000,
      initial: 1000,
    },
    services: {
      kind: "integer",
      title: "Length of the chain",
      help: "Number of services that call one another.",
      min: 1,
      max: 12,
      initial: 4,
    },
    work: {
      kind: "integer",
      title: "Work per service",
      unit: "ms",
      help: "How long each service works before it calls the next one.",
      min: 1,
      max: 10_000,
      initial: 400,
    },
    way: {
      kind: "integer",
      title: "Network delay per call",
      unit: "ms",
      help: "Time for a request from one service to the next.",
      min: 0,
      max: 500,
      initial: 10,
    },
  },
  measures: {
    wasted: { title: "Wasted work", unit: "ms", exact: true, of: wastedWork },
    toldTooMuch: {
      title: "Excess time given to the last service",
      unit: "ms",
      exact: true,
      of: (settings) => {
        const last = simulateCallChain(settings).at(-1);
        return last ? last.told - last.left : 0;
      },
    },
  },
  findings: {
    own: {
      title: "A new deadline at each service",
      question: "Who keeps working after the caller has given up?",
      claim: "The caller gives up after one second. Two of the four services keep working, for 630 ms in total.",
      picture: callChainPicture,
      controls: ["policy", "services"],
      holds: (of) => of("wasted") === 630 && of("wasted", { policy: "left" }) <= 40,
    },
    handed: {
      title: "Passing on the remaining time",
      claim: "The third service stops almost as soon as the caller gives up, and the fourth is never called.",
      at: { policy: "left" },
      picture: callChainPicture,
      controls: ["policy", "services"],
      holds: (of) => of("wasted") > 0 && of("wasted") <= 40,
    },
    checkout: {
      title: "What the customer sees",
      premise: "The shop waits for the payment server only until the call's deadline.",
      claim: "A call that misses its deadline ends in an error, which does not say whether the card was charged.",
      at: { deadline: 200 },
      picture: checkoutPicture,
      controls: [],
      holds: () =>
        paymentUnder(200).status === paymentUnder(100).status &&
        paymentUnder(200).chargedAt !== undefined &&
        paymentUnder(100).chargedAt === undefined,
    },
    payment: {
      title: "One payment and its deadline",
      claim: "If the deadline is a little too short, the card is charged although the call fails.",
      at: { deadline: 200 },
      picture: paymentDeadlinePicture,
      controls: [],
      holds: () => paymentUnder(200).status !== "OK" && paymentUnder(200).chargedAt !== undefined,
    },
    "grows-back": {
      title: "Rounding errors add up",
      claim:
        "Seven services work for 0.6 s each. Because the remaining time is rounded up at every call, the last service is still given the full 101 s.",
      at: { policy: "rounded", deadline: 101_000, services: 7, work: 600, way: 0 },
      over: { parameter: "services", measure: "toldTooMuch", by: "policy", among: ["rounded", "left"] },
      chart: { name: (policy) => ({ left: "Passed on exactly", rounded: "Rounded up" })[String(policy)] },
      controls: ["work"],
      headline: ({ value, print, settings }) =>
        value({ policy: "rounded" }) > value({ policy: "left" }) &&
        rich`If each service ${orange("rounds up", { series: "rounded" })} the time that is left, the last of ${String(settings.services)} is given ${print({ policy: "rounded" })} that the caller does not have.`,
      holds: (of) => of("toldTooMuch") === 3600 && of("toldTooMuch", { policy: "left" }) === 0,
    },
  },
  guide: parseGuide(`
# One call
A deadline [ends the wait](checkout), but [not always the work](payment).

# Wasted work
If each service [sets its own deadline](own), those downstream keep working long after the first caller has given up.
If each [propagates the remaining time](handed), they all stop at almost the same moment.

# Rounding
A deadline travels as a duration, which one library rounds up to three digits. Repeated at every hop, that rounding
[gives back the time already spent](grows-back).
`),
});
