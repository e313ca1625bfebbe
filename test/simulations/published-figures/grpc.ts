import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { grpc as grpcLab } from "#simulations/index";
import grpcRetriesStudy from "#simulations/charts/grpc/grpc-retries.lab";
import type { GrpcNode } from "#simulations/protocols/grpc/state";
import { encodeField } from "#simulations/charts/grpc/protobuf";
import type { Lab } from "#simulator/lab-kit/lab";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import { evaluateStudy } from "#test/support/evaluate-study";
import type { Figure } from "./figure";

const lab = grpcLab as Lab;

/** Returns the number of attempts of one call after `after` ms, with a hedge every 500 ms and no response. */
function underWay(after: number): number {
  const scenario = lab.scenarios.find(({ id }) => id === "hedge");
  if (!scenario) throw new Error("The lab of gRPC has no scenario hedge.");
  const parameters = { attempts: 4, hedge: 500, busy: 1000, work: 1000, deadline: 2000 };
  const { events, worlds } = simulate(
    openScenario(lab, scenario, setupFor(lab, scenario, { parameters })),
    chooseBySeed,
    100,
  );
  const client = worlds[events.filter(({ at }) => at <= after).length]?.nodes["Client"]?.state as GrpcNode | undefined;
  return client?.role === "client" ? (client.calls[0]?.attempts.length ?? NaN) : NaN;
}

/**
 * Returns the lowest failure rate at which throttling leaves most failed calls unrecovered, in failures per 100
 * successes.
 */
function endsRetries(): number {
  for (let fails = 1; fails < 100; fails++) {
    if (
      evaluateStudy(grpcRetriesStudy, "lost", resolveStudySettings(grpcRetriesStudy, { fails, throttle: "on" })) >
      (1000 * (fails / 100)) / 2
    )
      return (100 * fails) / (100 - fails);
  }
  return NaN;
}

const bytes = (...field: Parameters<typeof encodeField>): number => {
  const { tag, bytes: after } = encodeField(...field);
  return tag.length + after.length;
};

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const grpc: readonly Figure[] = [
  ...(
    [
      [1, 1],
      [501, 2],
      [1001, 3],
      [1501, 4],
    ] as const
  ).map(([after, published]): Figure => ({
    what: `Requests of one call under way after ${after} ms, with a copy every 500 ms`,
    source: "Proposal A6, “Hedging Policy”",
    published,
    ours: () => underWay(after),
    within: { amount: 0 },
    differs: "Ours is the same.",
  })),
  {
    what: "Failures for each hundred successes that end retries, 10 tokens and a ratio of 0.1",
    source: "Proposal A6, “Throttling Configuration”: about 10 %",
    published: 10,
    ours: endsRetries,
    within: { share: 0.3 },
    differs: "Ours are a thousand calls. Just above the limit the tokens last for most of them.",
  },
  {
    what: "Field 1 with the number 150, in bytes",
    source: "Protocol Buffers, “Encoding”: 08 96 01",
    published: 3,
    ours: () => bytes({ number: 1, name: "a", type: "int32" }, 150),
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
  {
    what: "A negative number as int32, without its tag, in bytes",
    source: "Protocol Buffers, “Encoding”, signed integers",
    published: 10,
    ours: () => bytes({ number: 1, name: "a", type: "int32" }, -2) - 1,
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
];
