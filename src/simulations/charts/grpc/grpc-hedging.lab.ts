// Charts the costs and benefits of hedging (gRPC proposal A6, "Hedging"): a slow call is also sent to a second server,
// and the first response wins. All clients hedge, and hedged requests share the servers' queues.
import { blue, choiceOptions, defineStudy, orange, parseGuide, rich } from "../chart-kit";
import { grpcHedgingCsvHeaders } from "../csv-headers";
import { callCount, type Outcome, type Settings, simulateCalls } from "./hedged-calls";
import { hedgingPicture } from "./hedging-picture";

const tailLatency = ({ took }: Outcome): number =>
  took.toSorted((a, b) => a - b)[Math.floor(took.length * 0.99)] ?? NaN;
const tail = { title: "Time for the slowest calls (99th percentile)" };
const delays = [0, 5, 10, 20, 30, 50, 75, 100, 150, 200];

export default defineStudy<Settings>({
  id: "grpc-hedging",
  csvHeaders: grpcHedgingCsvHeaders,
  title: "Request hedging",
  session: "s6",
  paper: "gRPC proposal A6, “gRPC Retry Design”",
  summary:
    "If a call takes too long, the client sends it to a second server as well. How does that affect the slowest calls and the load on the servers?",
  simplifications: [
    "Ten servers, each with one queue. A call goes to a random server, and its hedged request to another.",
    "Half of the requests take less than 10 ms to process, and one in forty takes more than 70 ms. A hedged request has its own processing time.",
    "A cancelled request is dropped if it is still in the queue. Requests in progress are finished. Messages take no time.",
    `Each run has ${callCount.toLocaleString("en")} calls. If the servers are overloaded, a longer run would show even longer waiting times.`,
  ],
  parameters: {
    delay: {
      kind: "integer",
      title: "Hedging delay",
      unit: "ms",
      help: "How long the client waits for a response before it sends a hedged request.",
      min: 0,
      max: 500,
      initial: 75,
    },
    load: {
      kind: "integer",
      title: "Server load without hedging",
      unit: "%",
      help: "Share of time in which the servers are busy.",
      min: 1,
      max: 90,
      initial: 20,
    },
    copies: {
      kind: "choice",
      title: "Hedging",
      help: "Whether a second request is sent, and whether the slower one is cancelled.",
      initial: "cancelled",
      options: choiceOptions({
        none: "No hedging",
        cancelled: "Hedging with cancellation",
        kept: "Hedging without cancellation",
      }),
    },
  },
  measures: {
    slowest: {
      title: "99th percentile latency",
      unit: "ms",
      scale: "log",
      of: (settings, choose) => tailLatency(simulateCalls(settings, choose)),
    },
    extra: {
      title: "Extra requests",
      unit: "%",
      of: (settings, choose) => 100 * (simulateCalls(settings, choose).served / callCount - 1),
      paper: {
        figure: "about 5 %, when hedging at the 95th percentile",
        source: "Dean, Barroso, “The Tail at Scale”, CACM 2013, § Within Request Short-Term Adaptations",
      },
    },
  },
  seeds: 5,
  findings: {
    overtaken: {
      title: "A slow call is overtaken",
      question: "Is it worth asking a second server?",
      claim: "A second request often overtakes a slow first one. Sent after 75 ms, it adds less than 5 % to the load.",
      picture: hedgingPicture,
      controls: ["delay", "load"],
      holds: (of) => of("extra") < 5 && of("slowest") < of("slowest", { copies: "none" }),
    },
    late: {
      title: "Hedging the slowest calls",
      claim:
        "Without hedging, the 99th percentile latency is about 150 ms. Hedging after 75 ms cuts it to 95 ms, and few calls need a second request.",
      over: { parameter: "delay", measure: "slowest", by: "copies", among: ["none", "cancelled"], values: delays },
      chart: {
        y: { ...tail, scale: "linear" },
        name: (copies) => (copies === "cancelled" ? "With hedging" : undefined),
      },
      controls: ["load"],
      headline: ({ value, difference, setting }) =>
        value({ copies: "cancelled" }) < 0.97 * value({ copies: "none" }) &&
        rich`${orange("Asking a second server", { series: "cancelled" })} after ${setting("delay")} makes the slowest calls ${difference({ copies: "none" }, { copies: "cancelled" })} faster than ${blue("waiting for the first", { series: "none" })}.`,
      holds: (of) =>
        Math.abs(of("slowest") - 95) < 5 && Math.abs(of("slowest", { copies: "none" }) - 150) < 10 && of("extra") < 5,
    },
    early: {
      title: "Hedging every call",
      claim:
        "If every call is sent twice at once, the servers get about 70 % more requests. The 99th percentile latency falls to 57 ms.",
      at: { delay: 0 },
      over: { parameter: "delay", measure: "extra", by: "copies", among: ["cancelled", "kept"], values: delays },
      controls: ["load"],
      headline: ({ print, setting, settings }) =>
        rich`Hedging ${settings.delay === 0 ? "every call at once" : `after ${setting("delay")}`} gives the servers ${print({ copies: "cancelled" })} more requests, even if the ${orange("slower copy is cancelled", { series: "cancelled" })}.`,
      holds: (of) => Math.abs(of("extra") - 69) < 3 && Math.abs(of("slowest") - 57) < 4,
    },
    everybody: {
      title: "Overload without cancellation",
      question: "What if everybody hedges?",
      claim:
        "Without cancellation, hedging still helps at a load of 50 %. At 60 %, the extra requests delay other calls, which are then hedged in turn.",
      at: { copies: "kept", load: 60 },
      over: { parameter: "load", measure: "slowest", by: "copies", values: [10, 20, 30, 40, 50, 60, 70, 80] },
      chart: { y: tail },
      controls: ["delay"],
      headline: ({ value, times, setting }) =>
        value({ copies: "kept" }) > 1.1 * value({ copies: "none" }) &&
        rich`At ${setting("load")} load, ${orange("hedging without cancelling", { series: "kept" })} backfires: the slowest calls take ${times({ copies: "kept" }, { copies: "none" })} as long as with ${blue("no hedging", { series: "none" })}.`,
      holds: (of) =>
        of("slowest") > 4 * of("slowest", { copies: "none" }) &&
        of("slowest", { load: 50 }) < of("slowest", { load: 50, copies: "none" }),
    },
  },
  guide: parseGuide(`
# Cutting tail latency
Most calls finish quickly, but a few take so long that [a second request overtakes them](overtaken). [Hedging only those](late) cuts tail latency sharply and adds
little load. [Hedging every call](early) cuts it further, but gives the servers far more work.

# The cost to other clients
A client sees its own latency, but not how its hedged requests affect others. gRPC cancels requests that are no longer
needed, so a server can drop them from its queue. Without cancellation, [hedging overloads the servers](everybody)
once the load is a little over 50%.
`),
});
