// The Runs menu sorts scenarios by the faults that their runs contain.
import { expect, it } from "vitest";
import { listedRuns } from "#simulator/lab-kit/story/run-groups";
import { paxos, raft } from "#simulations/index";

it.each([
  ["power-cut", "node", paxos],
  ["without-b3", "rule", paxos],
  ["by-weight", "other", paxos],
  ["tea-or-coffee", "featured", paxos],
  ["checked-read", "link", raft],
])("lists %s under “%s”", (id, group, lab) => {
  expect(listedRuns(lab).find(({ scenario }) => scenario.id === id)?.group).toBe(group);
});

it("lists each question once, whatever the cast", () => {
  const questions = listedRuns(paxos).map(({ scenario }) => scenario.question);
  const all = new Set(paxos.scenarios.flatMap(({ question }) => question ?? []));
  expect(questions.toSorted()).toEqual([...all].toSorted());
});
