// Charts the load that retries put on a failing service, with and without the throttling of gRPC proposal A6. One
// client makes 1,000 sequential calls, whose attempts fail independently.
import { blue, choiceOptions, defineStudy, orange, parseGuide, rich, sum } from "../chart-kit";
import { grpcRetriesCsvHeaders } from "../csv-headers";
import { stormPicture } from "./retries-picture";
import { type RetrySettings, simulateCalls } from "./retry-calls";

const callCount = 1000;

export default defineStudy<RetrySettings>({
  id: "grpc-retries",
  csvHeaders: grpcRetriesCsvHeaders,
  title: "Retry throttling",
  session: "s6",
  paper: "gRPC proposal A6, “gRPC Retry Design”",
  summary:
    "How many attempts a failing service receives and how many calls fail, with and without retry throttling in the client.",
  simplifications: [
    "Attempts fail independently, with the same probability.",
    "There is one client, and it does not wait between attempts.",
  ],
  parameters: {
    fails: {
      kind: "integer",
      title: "Failure rate of attempts",
      unit: "%",
      help: "Share of attempts that fail.",
      min: 0,
      max: 100,
      initial: 33,
    },
    attempts: {
      kind: "integer",
      title: "Maximum attempts per call",
      help: "Including the first one. By default, gRPC clients allow at most 5.",
      min: 1,
      max: 5,
      initial: 4,
    },
    throttle: {
      kind: "choice",
      title: "Retry throttling",
      help: "Stops retries while too many attempts fail.",
      initial: "off",
      options: choiceOptions({ off: "Without throttling", on: "With throttling" }),
    },
    tokens: {
      kind: "integer",
      title: "Maximum tokens",
      help: "Each failure costs one token. Retries stop while half of the tokens or fewer are left.",
      min: 2,
      max: 1000,
      initial: 10,
    },
    gain: {
      kind: "number",
      title: "Tokens per success",
      unit: "tokens",
      help: "How much each success gives back.",
      min: 0.01,
      max: 1,
      step: 0.01,
      initial: 0.1,
    },
  },
  measures: {
    load: {
      title: "Attempts per call",
      unit: "attempts",
      of: (settings, choose) =>
        sum(simulateCalls(settings, callCount, choose).map(({ attempts }) => attempts)) / callCount,
    },
    lost: {
      title: "Failed calls",
      unit: "of 1,000",
      of: (settings, choose) => simulateCalls(settings, callCount, choose).filter(({ lost }) => lost).length,
    },
  },
  seeds: 5,
  findings: {
    storm: {
      title: "A retry storm",
      question: "What do retries do to a failing service?",
      claim:
        "If every attempt fails, four attempts per call mean four times the load. With throttling, the load hardly rises.",
      at: { fails: 100 },
      picture: stormPicture,
      controls: ["fails", "attempts"],
      over: { parameter: "fails", measure: "load", by: "throttle", values: [0, 5, 10, 20, 33, 50, 75, 100] },
      holds: (of) => of("load") === 4 && of("load", { throttle: "on" }) < 1.01,
    },
    third: {
      title: "A third of the attempts fail",
      question: "How many attempts does a call need?",
      claim: "Each call then needs almost 1.5 attempts on average, and about one call in 80 fails.",
      at: { fails: 33 },
      over: { parameter: "fails", measure: "load", by: "throttle", values: [0, 5, 10, 20, 33, 50, 75, 100] },
      controls: ["attempts"],
      headline: ({ print, setting }) =>
        rich`When ${setting("fails")} of attempts fail, a call makes ${print({ throttle: "off" })} attempts ${orange("without throttling", { series: "off" })} and ${print({ throttle: "on" })} ${blue("with it", { series: "on" })}.`,
      holds: (of) =>
        of("load") > 1.42 &&
        of("load") < 1.52 &&
        of("load", { throttle: "on" }) < 1.05 &&
        of("lost") > 6 &&
        of("lost") < 20,
    },
    price: {
      title: "The price of throttling",
      claim:
        "If more than one attempt in eleven fails, the tokens run out. Retries stop while this failure rate lasts, and every failed attempt is a failed call.",
      at: { fails: 12, throttle: "on" },
      over: { parameter: "fails", measure: "lost", by: "throttle", values: [0, 2, 4, 6, 8, 10, 12, 16, 20] },
      controls: ["gain"],
      headline: ({ print, setting }) =>
        rich`When ${setting("fails")} of attempts fail, ${blue("a throttled client", { series: "on" })} loses ${print({ throttle: "on" })} calls in 1,000. ${orange("Without throttling", { series: "off" })}, it loses ${print({ throttle: "off" })}.`,
      holds: (of) => of("lost") > 80 && of("lost", { throttle: "off" }) < 3 && of("lost", { fails: 4 }) < 5,
    },
  },
  guide: parseGuide(`
# Retry storms
If [a third of all attempts fail](third), retries rescue nearly every call for about 50% more load. If [every attempt
fails](storm), they rescue none, and the failing service receives four times its usual load.

# Throttling
A throttled client [stops retrying](storm) when half of its tokens are gone. It starts again as soon as successes have
earned back more than half. That [has a price](price): with 10 tokens and a gain of 0.1 per success, retries stay off
while more than about one attempt in eleven fails, and every failed attempt is then a failed call.
`),
});
