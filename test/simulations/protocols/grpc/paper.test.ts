// Checks the simulation against statements of gRPC's proposal A6.
import { expect, it } from "vitest";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import type { PlannedAction } from "#simulator/kernel/timing";
import { grpc } from "#simulations/index";
import { client, type Request, server, type Settings } from "#simulations/protocols/grpc/state";
import type { Lab } from "#simulator/lab-kit/lab";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";

/** Returns the client's final state when the server fails its call after `at` milliseconds. */
function afterFailing(at: number, parameters: Partial<Settings>): unknown {
  const lab = grpc as Lab;
  const asks = (when: number, node: string, type: Request["type"]): PlannedAction<Request> => ({
    at: when,
    action: { type: "input", node, input: { type } },
  });
  const scenario = { ...lab.scenarios[0]!, schedule: [asks(0, client, "call"), asks(at, server, "fail")] };
  return simulate(openScenario(lab, scenario, setupFor(lab, scenario, { parameters })), chooseBySeed, 60).last.nodes[
    client
  ]!.state;
}

it("takes a token for every failure, even one that is not retried because its response has begun (Throttling Retry Attempts and Hedged RPCs)", () => {
  const begun = { kind: "server", tokens: 10 } as const;
  expect(afterFailing(200, begun)).toMatchObject({
    tokens: 9,
    calls: [{ made: 1, answers: ["line 1"], told: ["UNAVAILABLE"] }],
  });
  // If the response has not begun, the retry succeeds and earns back a tenth of a token.
  expect(afterFailing(100, begun)).toMatchObject({ tokens: 9.1, calls: [{ made: 2, told: ["OK"] }] });
});
