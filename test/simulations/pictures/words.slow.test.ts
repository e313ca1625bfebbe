// Records the words that a picture gains at each step, for scenarios whose lesson depends on when they appear. After an
// intended change, run `npm run transcripts` and review the diff.
import { expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { setupFor } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { labelLines } from "../drawn-board";
import { scenarioOf, scenarioRun } from "../scenario-run";
import { testedRows } from "../selection";
import { section } from "../transcript";

const recorded: Readonly<Record<string, readonly string[]>> = {
  "anti-entropy": ["two-meet"],
  bitcoin: ["race", "outpaced"],
  "chain-replication": ["early-answer", "gap", "middle-crashes", "tail-crashes"],
  chord: ["no-spares"],
  clocks: ["three-ask", "one-silent", "early-grant"],
  cops: ["photo"],
  crdts: ["shopping-list"],
  dynamo: ["five-versions"],
  epaxos: ["site-lost"],
  flp: ["undecided"],
  grpc: ["deadline"],
  kafka: ["before-kip-101"],
  locks: ["keep-alive"],
  memcache: ["stale-set"],
  paxos: ["forgotten-vote"],
  pbft: ["one-winner", "two-stories", "small-quorum"],
  "physical-clocks": ["set-back", "two-clocks", "an-hour-ahead"],
  raft: ["one-command", "stranded", "new-entry", "succession", "late-heartbeat", "late-snapshot"],
  register: ["missed-write"],
  rollout: ["old-order"],
  snapshots: ["finished", "one-token"],
  spanner: ["no-wait", "telephone", "both-wait", "lost-write"],
  spark: ["narrow"],
  "transaction-commit": ["coordinator-gone", "without-waiting"],
  zab: ["two-histories", "longest", "figure-1"],
};

function pictureSection(lab: Lab, id: string): string {
  const scenario = scenarioOf(lab, id);
  const setup = setupFor(lab, scenario);
  const run = scenarioRun(lab, scenario);
  const labels = run.worlds.map((_, cursor) => labelLines({ lab, setup, run, cursor }, false));
  const gained = labels.flatMap((lines, step) =>
    lines.filter((line) => !labels[step - 1]?.includes(line)).map((line) => `${step}. ${line}`),
  );
  return section(`Scenario ${id}`, gained);
}

it.each(testedRows(Object.entries(recorded)))("matches the picture transcript of %s", async (id, scenarios) => {
  const sections = scenarios.map((scenario) => pictureSection(findLab(id)!, scenario));
  await expect(sections.join("\n")).toMatchFileSnapshot(`../protocols/${id}/pictures.txt`);
});
