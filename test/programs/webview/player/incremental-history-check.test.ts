// Checking a long history incrementally gives the same verdicts as checking all of it at once.
import { describe, expect, it } from "vitest";
import { historyEvents } from "#simulator/kernel/client-history";
import { consistency as consistencyLab } from "#simulations/index";
import { setupFor } from "#simulator/lab-kit/settings";
import { workerVerdictsOf } from "#programs/webview/player/search/worker-verdicts";
import { IncrementalHistoryChecker } from "#programs/webview/player/search/incremental-history-checker";
import { scenarioOf, scenarioRun } from "#test/simulations/scenario-run";

describe("incremental history checking", () => {
  const scenario = scenarioOf(consistencyLab, "rush-hour");
  const parameters = { operations: 8, unasked: 8 };
  const run = scenarioRun(consistencyLab, scenario, { parameters });

  it("gives the same verdicts as a full check, each with the event count that decides it", () => {
    const events = historyEvents(run.history);
    const judge = new IncrementalHistoryChecker(consistencyLab, setupFor(consistencyLab, scenario, { parameters }));
    for (let at = 0; at < events.length; at += 37) judge.append(events.slice(at, at + 37));
    const { decided } = judge.append([]);
    const wanted = run.verdicts().flatMap(({ property, decidedAt }) => {
      const isJudged = run.model.properties.some(({ id, checkHistory }) => id === property && checkHistory);
      return isJudged && decidedAt !== undefined
        ? [[property, historyEvents(run.worlds[decidedAt]?.history ?? []).length]]
        : [];
    });
    expect(decided).toEqual(Object.fromEntries(wanted));
    expect(Object.keys(decided)).toContain("linearizable");
  });

  it("checks only long histories in the worker, and leaves pending verdicts undecided", () => {
    const beside = workerVerdictsOf(run);
    expect(beside?.decidedAt.has("linearizable")).toBe(true);
    expect(run.verdicts(beside?.decidedAt).find(({ property }) => property === "eventual")).toEqual({
      property: "eventual",
      decidedAt: undefined,
    });
    expect(workerVerdictsOf(scenarioRun(consistencyLab, scenarioOf(consistencyLab, "by-decree")))).toBeUndefined();
  });
});
