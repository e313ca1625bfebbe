// The requirements for the teaching of every built-in guide: its plan, questions, later developments and short answers.
import { describe, expect, it } from "vitest";
import { parseRouteProgress } from "#programs/migrations/progress-formats";
import { routeFactsOf } from "#programs/migrations/route-facts";
import { composePage } from "#reading/path/compose-page";
import { splitDocument } from "#reading/path/guide";
import { outlineOf } from "#reading/path/outline";
import { mainReadings } from "#reading/path/steps";
import { parseSession } from "#reading/session/parse-session";
import { known } from "./known-labs";
import { shippedSeasons, summer } from "./shipped-sessions";

const sessions = shippedSeasons.flatMap(({ season }) => season.sessions);
const byId = (id: string) => sessions.find((session) => session.id === id)!;
const wordCount = (text = ""): number => text.split(/\s+/).length;

describe.each(sessions.filter(({ closing }) => !closing))("the lesson of $id", (session) => {
  it("explains every section of its plans, even those to skip", () => {
    const steps = session.readings.flatMap(({ plan = [] }) => plan);
    expect(steps.filter(({ text }) => !text || wordCount(text) > 300)).toEqual([]);
  });

  it("leaves the timing to its plans", () => {
    expect(session.body).not.toMatch(/only (have )?an hour/);
  });

  it("asks a question about evidence that it shows", () => {
    expect(session.check?.at(-1)?.evidence).toBeDefined();
  });

  it("says what has happened since each paper, with sources", () => {
    for (const { since = [] } of mainReadings(session)) {
      expect(since).not.toEqual([]);
      expect(since.filter(({ text }) => !text.includes("](https://"))).toEqual([]);
    }
  });
});

it.each([
  ["s3", ["2", "5.2"]],
  ["s4", ["The Partial Ordering"]],
  ["raft", ["5.6", "9.1"]],
  ["pbft", ["2"]],
  ["locks", ["2.1", "2.6"]],
  ["memcache", ["9"]],
  ["mapreduce", ["8"]],
  ["kafka", ["5"]],
  ["spark", ["5.4"]],
])("%s gives the central sections %j their own steps", (id, sections) => {
  const steps = byId(id).readings[0]?.plan?.filter(({ depth }) => depth !== "skip");
  expect(steps?.map(({ number, title }) => number ?? title)).toEqual(expect.arrayContaining(sections));
});

it("gives Lamport and Spanner a whole lesson each", () => {
  const guides = splitDocument(byId("s4"));
  expect(guides.map(({ checks }) => checks.length)).toEqual([3, 3]);
  for (const { reading } of guides) {
    const { scenes } = composePage(outlineOf(byId("s4")), { chosen: [reading.id] });
    expect(scenes.filter(({ prediction }) => prediction?.answers[0]).length).toBeGreaterThanOrEqual(2);
  }
});

it("warns that only the abstract on bandits was available, in the guide and beside the paper", () => {
  const { body, readings } = byId("s5");
  for (const warning of [body, readings[0]?.plan?.[0]?.text]) expect(warning).toMatch(/only the (paper's )?abstract/i);
});

it("links each step of the gRPC documentation to its own heading", () => {
  const { plan = [], link } = byId("s6").readings[0]!;
  expect(new Set([link, ...plan.map((step) => step.link ?? link)]).size).toBe(plan.length + 1);
});

it.each(summer.season.sessions.filter(({ closing }) => !closing))(
  "$id starts every point with an answer that stands alone",
  (session) => {
    const lines = session.body.split("\n");
    for (const { id, line, end } of session.points) {
      const text = lines.slice(line - session.bodyLine, end - session.bodyLine).join("\n");
      const [, answer] = text.replaceAll(/<!--.*-->|\n:::\s*$/g, "").split(/\n{2,}/);
      expect(wordCount(answer), id).toBeGreaterThanOrEqual(15);
      expect(wordCount(answer), id).toBeLessThanOrEqual(70);
      expect(answer, id).not.toMatch(/\bthe (table|figure)\b|:$/i);
    }
  },
);

it("keeps the tick that version 0.2 stored for the second stop of a route that has been rearranged since", () => {
  const { session } = parseSession(
    `---
id: zab
number: 1
title: "Zab, the Protocol Behind ZooKeeper"
when: soon
readings: []
route:
  - { watch: zab/new-epoch, text: Look. }
  - { inject: "zab/new-epoch#established", fault: crash, node: S3, text: Crash it. }
  - { predict: zab/two-histories, text: Guess. }
---
`,
    "1.md",
    known,
  );
  const { done } = parseRouteProgress(routeFactsOf(session), { current: 2, done: [1] }, []);
  expect(done).toEqual(["predict:zab/two-histories"]);
});
