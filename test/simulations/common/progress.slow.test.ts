// Liveness verdicts for the built-in simulations, compared with what their papers claim.
import { describe, expect, it } from "vitest";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import type { PackedModel } from "#simulator/checker/encoding/packed";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { uncachedSuccessors } from "#simulator/checker/search/reconstruct-path";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { ParameterValue } from "#simulator/kernel/model";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { boundPropertyId } from "#simulator/lab-kit/checks/bound-tracking";
import type { Lab } from "#simulator/lab-kit/lab";
import {
  type LabGoalResult,
  livenessCounterexamples,
  livenessModel,
  searchLabLiveness,
} from "#simulator/lab-kit/checks/liveness";
import { findLab, flp, clocks as logicalClocks, paxos, raft, transactionCommit } from "#simulations/index";
import { grpc } from "#simulations/index";
import { runToEnd } from "#base/generators";
import { editedCopy } from "../edited-copy";
import { scenarioRun } from "../scenario-run";
import { isTested, testedLabs } from "../selection";

function setupOf(lab: Lab, parameters: Readonly<Record<string, ParameterValue>> = {}) {
  const setup = modelCheckingSetup(lab, lab.liveness);
  return { ...setup, parameters: { ...setup.parameters, ...parameters } };
}

/** Returns the result for the first goal that is missed, or else for the first goal. */
function progressIn(lab: Lab, parameters: Readonly<Record<string, ParameterValue>> = {}): LabGoalResult {
  const bounds = { ...defaultSearchBounds, bytesMax: 2 ** 27 };
  const search = searchLabLiveness(lab, { setup: setupOf(lab, parameters), bounds, prematureStates: 5000 });
  for (;;) {
    const step = search.next();
    if (!step.done) continue;
    const { goals } = step.value;
    const goal = goals.find(({ noWayOut, endless }) => noWayOut ?? endless) ?? goals[0];
    if (!goal || !step.value.complete) throw new Error("There is no whole answer.");
    return goal;
  }
}

describe("in every fair run", () => {
  it.each(
    (
      [
        ["every process gets the resource that it asks for", logicalClocks, {}],
        ["the gRPC application receives its call's status", grpc, {}],
        ["a majority of servers elects a leader and commits an entry, although one may crash", raft, {}],
        ["two-phase commit terminates if no node crashes", transactionCommit, { crashes: 0 }],
        ["Paxos Commit decides, although any server may crash", transactionCommit, { protocol: "paxos" }],
        ["a single president passes its decree", paxos, { presidents: 1 }],
        ["a register's operations complete, although its only client may crash", findLab("register"), { clients: 1 }],
        ["a snapshot completes", findLab("snapshots"), {}],
        ["every client of the ZooKeeper lock is served", findLab("locks-zookeeper"), {}],
        ["processes with timeouts decide, although one may crash", flp, { assumptions: "timeouts", crashes: 1 }],
      ] as const
    ).filter(([, lab]) => isTested(lab!.id)),
  )("%s", (_, lab, parameters) => {
    const { noWayOut, endless, cutOffBy } = progressIn(lab as Lab, parameters);
    expect({ noWayOut, endless, cutOffBy }).toEqual({});
  });
});

it.runIf(isTested("transaction-commit"))(
  "two-phase commit waits for ever when all have voted yes and the coordinator crashes",
  () => {
    const lab = transactionCommit as Lab;
    const [found, ...others] = livenessCounterexamples(lab, setupOf(lab), progressIn(lab));
    expect(others).toEqual([]);
    const { run, repeatsFrom } = found!;
    expect(repeatsFrom).toBe(6);
    expect(run.events.map(({ node, action: { type } }) => `${type} ${node}`)).toEqual([
      "input A",
      "deliver B",
      "deliver C",
      "crash A",
      "fire B",
      "fire C",
      "fire B",
      "fire C",
    ]);
    expect(run.last.nodes).toMatchObject({
      B: { up: true, state: { participant: "prepared" } },
      C: { up: true, state: { participant: "prepared" } },
    });
  },
);

it.runIf(isTested("raft"))("a Raft leader that waits for every follower commits nothing once a server is down", () => {
  const copy = editedCopy("raft", "isQuorum(holders(at + 1), leader, here)", "holders(at + 1).length === nodes.length");
  const search = searchLabLiveness(copy, {
    setup: setupOf(copy),
    bounds: { ...defaultSearchBounds, statesMax: 30_000 },
    prematureStates: 0,
  });
  const missed = runToEnd(search).goals.filter(({ noWayOut, endless }) => noWayOut ?? endless);
  expect(missed.flatMap(({ goals }) => goals)).toEqual(["commit"]);
});

it.runIf(isTested("clocks")).each([1, 2])(
  "Lamport's mutual exclusion without acknowledgments starves a request, with %i each",
  (requests) => {
    const lab = logicalClocks as Lab;
    const setup = { ...setupOf(lab, { processes: 2, requests }), off: ["acknowledge"] };
    const { goals } = runToEnd(searchLabLiveness(lab, { setup, bounds: defaultSearchBounds, prematureStates: 0 }));
    expect(goals.filter(({ noWayOut, endless }) => noWayOut ?? endless).flatMap(({ goals }) => goals)).toEqual([
      "served",
    ]);
  },
);

it.runIf(isTested("raft"))("Raft without randomised timeouts splits the vote for ever", () => {
  const lab = raft as Lab;
  const settings = { spread: 0, candidates: 3, crashes: 0, noop: false };
  const [found, ...others] = livenessCounterexamples(lab, setupOf(lab, settings), progressIn(lab, settings));
  expect(others).toEqual([]);
  const { run, repeatsFrom = 0 } = found!;
  const timeouts = run.events.slice(repeatsFrom).filter(({ action }) => action.type === "fire");
  expect(timeouts.map(({ node }) => node).toSorted()).toEqual(["S1", "S2", "S3"]);
});

it.each(
  (
    [
      ["termMax", raft, { termMax: 1 }],
      ["ballotMax", transactionCommit, { protocol: "paxos", ballotMax: 0 }],
      ["rounds", flp, { rounds: 1 }],
    ] as const
  ).filter(([, lab]) => isTested(lab.id)),
)("a run that hits %s is not reported as blocking", (bound, lab, parameters) => {
  const { noWayOut, endless, cutOffBy } = progressIn(lab as Lab, parameters);
  expect({ noWayOut, endless, cutOffBy }).toEqual({ cutOffBy: [boundPropertyId(bound)] });
});

it.runIf(isTested("transaction-commit"))(
  "two-phase commit blocks whatever the highest ballot, which it never uses",
  () => {
    expect(progressIn(transactionCommit as Lab, { ballotMax: 0 }).endless).toBeDefined();
  },
);

describe.runIf(isTested("paxos"))("two duelling presidents", () => {
  const packed: PackedModel<unknown, unknown> = packNetwork(livenessModel(paxos.build(setupOf(paxos as Lab))));
  const standing = (ids: Int32Array): Int32Array => {
    const copy = ids.slice();
    packed.renumber?.(copy);
    return copy;
  };
  const successors = uncachedSuccessors(packed);
  const after = (ids: Int32Array): readonly Int32Array[] => {
    const all: Int32Array[] = [];
    successors(ids, (_, next, action) => {
      if (packed.timing?.(ids, action) !== "premature") all.push(next.slice());
    });
    return all;
  };

  it("outbid each other for ever, with higher ballots each time", () => {
    const lab = paxos as Lab;
    const [found, ...others] = livenessCounterexamples(lab, setupOf(lab), progressIn(lab));
    expect(others).toEqual([]);
    const { run, repeatsFrom = 0 } = found!;
    expect(run.length).toBeGreaterThan(repeatsFrom);
    const promised = (world: typeof run.last): readonly number[] =>
      Object.values(world.nodes).map(({ state }) => (state as { ledger: { nextBal: number } }).ledger.nextBal);
    const before = promised(run.worlds[repeatsFrom]!);
    const later = promised(run.last);
    expect(later.every((ballot, at) => ballot > before[at]!)).toBe(true);
    // Each president opens a ballot in the loop, and every message in flight at its start is delivered.
    const part = run.events.slice(repeatsFrom);
    expect(new Set(part.flatMap(({ action, node }) => (action.type === "fire" ? [node] : [])))).toEqual(
      new Set(["A", "B"]),
    );
    const left = new Set(run.last.packets.map(({ id }) => id));
    expect(run.worlds[repeatsFrom]!.packets.filter(({ id }) => left.has(id))).toEqual([]);
  });

  it("have the same successors and verdicts in each state as in its representative with renumbered ballots", () => {
    const classesAfter = (ids: Int32Array): readonly string[] =>
      after(ids)
        .map((next) => standing(next).join())
        .sort();
    let compared = 0;
    const differs = (ids: Int32Array): boolean => {
      const low = standing(ids);
      if (low.join() === ids.join()) return false;
      compared++;
      return (
        packed.verdicts(ids) !== packed.verdicts(low) || classesAfter(ids).join(" ") !== classesAfter(low).join(" ")
      );
    };
    const known = new Map([[packed.init.join(), packed.init]]);
    const different: Int32Array[] = [];
    for (const ids of known.values())
      for (const next of after(ids)) {
        const low = standing(next);
        if (!known.has(low.join())) known.set(low.join(), low);
        if (low.join() === next.join()) continue;
        // Also compare the successors, whose ballots have gone several steps without renumbering.
        different.push(...[next, ...after(next)].filter(differs));
      }
    expect(different.length).toBe(0);
    expect(compared).toBeGreaterThan(1000);
  });
});

it.each(
  testedLabs.flatMap((lab) =>
    lab.scenarios.flatMap((scenario) =>
      scenario.repeatsFrom === undefined ? [] : [[lab.id, scenario.id, lab, scenario, scenario.repeatsFrom] as const],
    ),
  ),
)("%s: the final state of %s is equivalent to the state at which its loop starts", (_, __, lab, scenario, from) => {
  const run = scenarioRun(lab, scenario);
  const model = livenessModel(run.model);
  /** Canonicalises a world as the liveness search does, omitting the fields that are never read. */
  const seen = (world: typeof run.last): string => {
    const nodes = Object.entries(world.nodes).map(([id, { up, state }]) => [
      id,
      { up, state: run.model.progress?.forget(state, id) },
    ]);
    const packed = packNetwork({ ...model, init: { ...world, nodes: Object.fromEntries(nodes) } });
    const ids = packed.init.slice();
    packed.renumber?.(ids);
    return canonicalJson(packed.state(ids));
  };
  expect(run.length).toBeGreaterThan(from);
  expect(seen(run.last)).toBe(seen(run.worlds[from]!));
  const left = new Set(run.last.packets.map(({ id }) => id));
  expect(run.worlds[from]!.packets.filter(({ id }) => left.has(id))).toEqual([]);
});
