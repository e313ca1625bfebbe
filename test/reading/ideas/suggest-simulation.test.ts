// The simulation that a title suggests for a session without a guide.
import { expect, it } from "vitest";
import { ideaNamedIn, withSuggestedSimulation } from "#reading/ideas/suggest-simulation";
import { parseSession } from "#reading/session/parse-session";
import { known } from "../session/known-labs";

it.each([
  ["Timeouts, retries and backoff with jitter", "grpc/again"],
  ["How to do distributed locking", "primary-backup/fencing"],
  ["Replication", "primary-backup/failover"],
  ["Transactions", "transactions/serializability"],
  ["Distributed Transactions", "transaction-commit/normal"],
  ["Consistency and Consensus", "paxos/one-leader"],
  ["Why we moved to consistent hashing (talk)", "shards/ring"],
  ["The replication crisis in psychology", undefined],
  ["Building consensus in a team", undefined],
  ["How to cap your cloud bill", undefined],
  ["Testing Distributed Systems with Deterministic Simulation (talk)", undefined],
])("“%s” suggests %s", (title, clip) => {
  const { target } = ideaNamedIn(title) ?? {};
  expect(target && `${target.lab}/${target.scenario}`).toBe(clip);
});

const suggestedFor = (title: string, fields = "") => {
  const reading = `{ id: b, role: primary, kind: paper, title: "${title}", authors: [] }`;
  const source = `---\nid: s\nnumber: 1\ntitle: Week 1\nwhen: soon\nreadings: [${reading}]\n${fields}\n---\n`;
  return withSuggestedSimulation(parseSession(source, "1-s.md", known).session).picture?.lab;
};

it("goes by a chapter's own title, and gives way to the session's choice", () => {
  expect(suggestedFor("Consistent Hashing, chapter 7: Transactions")).toBe("transactions");
  expect(suggestedFor("Consistent Hashing, chapter 1: Basics")).toBeUndefined();
  expect(suggestedFor("Transactions", "labs: []")).toBeUndefined();
  expect(suggestedFor("Transactions", "labs: [paxos]")).toBeUndefined();
});
