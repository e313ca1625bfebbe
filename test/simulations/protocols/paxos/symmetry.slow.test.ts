// Priests that receive no requests are symmetric. A search with symmetry reduction must reach the same verdicts as a
// full one.
import { describe, expect, it } from "vitest";
import { exploreAll } from "#simulator/checker/search/explore";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { paxos } from "#simulations/index";

const setup = modelCheckingSetup(paxos);
const build = (parameters: Readonly<Record<string, number | string>>, off: readonly string[] = []) =>
  paxos.build({
    ...setup,
    off,
    parameters: { ...setup.parameters, priests: 4, presidents: 1, ballotMax: 1, ...parameters },
  });

const found = (model: ReturnType<typeof build>) => {
  const { states, depth, complete, violations, witnesses } = exploreAll(packNetwork(model));
  return {
    states,
    said: {
      depth,
      complete,
      decided: [...violations, ...witnesses].map(({ property, path }) => [property, path.length]),
    },
  };
};

describe("symmetry reduction in Paxos", () => {
  it.each([
    [{}, []],
    [{ crashes: 1 }, []],
    [{ crashes: 1, drops: 1 }, ["quorumVoted"]],
    [{ priests: 3 }, ["promise"]],
    [{ duplicates: 1 }, ["B2"]],
  ] as const)("gives the same verdicts from fewer states with settings %j and rules %j off", (parameters, off) => {
    const model = build(parameters, off);
    const { symmetry, ...plain } = model;
    expect(symmetry?.nodes.length).toBeGreaterThan(1);
    const reduced = found(model);
    const whole = found(plain);
    expect(reduced.said).toEqual(whole.said);
    expect(reduced.states).toBeLessThan(whole.states * 0.7);
  });

  it("is not declared when the priests' order or weight matters, or all are presidents", () => {
    expect(build({}, ["B1"]).symmetry).toBeUndefined();
    expect(build({ quorums: "weighted" }).symmetry).toBeUndefined();
    expect(build({ presidents: 3 }).symmetry).toBeUndefined();
  });
});
