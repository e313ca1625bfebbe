// What free play lets a reader set up.
import { expect, it } from "vitest";
import { isPossible } from "#simulator/lab-kit/moves/moves";
import { startOver, startTurn } from "#simulator/lab-kit/play/start";
import { act, outlookOf, settle } from "#simulator/lab-kit/play/turn";
import { paxos } from "#simulations/index";
import { problemWithBallots } from "#simulations/protocols/paxos/earlier-ballots";

it("lets five servers choose a third value", () => {
  const turn = startTurn(paxos, { parameters: { priests: 5 } });
  const move = { kind: "request", node: "Lima", request: { decree: "cocoa" } } as const;
  expect(isPossible(turn, move)).toBe(true);
  expect(outlookOf(settle(act(turn, move))).headline).toMatch(/cocoa/i);
});

it.each([
  ["tea Oslo / coffee Rome / cocoa Lima", ["Rome", "Lima"], "tea"],
  ["tea Oslo / coffee Rome / cocoa Lima", ["Doha", "Lima"], "coffee"],
  ["tea Oslo / coffee Rome / cocoa Lima", ["Doha", "Riga"], "cocoa"],
  ["Tea: lima / coffee Rome, Doha, Riga", ["Doha", "Riga"], "coffee"],
])("after the typed votes “%s”, a quorum without %j chooses %s", (earlier, absent, drink) => {
  const start = startOver(startTurn(paxos), { parameters: { earlier } });
  const rest = absent.reduce((turn, node) => act(turn, { kind: "crash", node }), start);
  const { run } = settle(act(rest, { kind: "request", node: "Oslo", request: { decree: "cocoa" } }));
  expect(JSON.stringify(run.last)).toContain(`"outcome":"${drink}"`);
  expect(run.violations()).toEqual([]);
});

it.each([
  ["tea Oslo Rome Lima / coffee Doha", "Doha cannot have voted for coffee"],
  ["tea Oslo / coffee Oslo", "Oslo cannot have voted for coffee"],
  ["tea Paris", "no server “Paris”"],
  ["tea", "Name a server"],
  ["", "Begin each ballot"],
])("refuses the typed votes “%s”", (text, problem) => expect(problemWithBallots(text)).toContain(problem));
