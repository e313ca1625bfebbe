// What the list of rules says about a run.
import { expect, test } from "vitest";
import { demonstrate, startDemonstration } from "#simulator/lab-kit/play/show-me";
import { startTurn } from "#simulator/lab-kit/play/start";
import { findLab, paxos } from "#simulations/index";
import { type GuessStore, nextProposal } from "#programs/webview/player/proposals/guesses";
import { countRulesOff, listedRules, ruleStatus, withRuleSwitched } from "#programs/webview/player/side/rule-status";
import { openTarget, openTurn } from "#programs/webview/player/state/opening";
import { recordingOf } from "#programs/webview/player/state/player-state";
import { playerScreen, press } from "./screen";

const rulesOfDynamo = () => ({ ...openTurn(startTurn(dynamo)), side: "rules" }) as const;

const dynamo = findLab("dynamo")!;
const overlap = dynamo.rules.find(({ id }) => id === "overlap")!;

test("a rule is blamed for a violation that it would have prevented, and leads the list", () => {
  const won = openTurn(demonstrate(startDemonstration(paxos, "twoValues")));
  expect(playerScreen({ ...won, side: "rules" }).html).toContain("This run has broken");
  expect(
    listedRules(won)
      .slice(0, 2)
      .map(({ id }) => id),
  ).toContain("promise");
});

test("Dynamo's quorum rule is not blamed for a read that missed the lamp with the rule on", () => {
  const state = withRuleSwitched(
    openTarget(dynamo, { lab: "dynamo", scenario: "stand-ins", moment: "home" }),
    "overlap",
  );
  expect(
    recordingOf(state)
      .violations()
      .map(({ property }) => property),
  ).toContain(overlap.protects);
  expect(playerScreen({ ...state, side: "rules" }).html).not.toContain("This run has broken");
});

test("with its quorum rule off, Dynamo states one value of R", () => {
  const on = rulesOfDynamo();
  expect(playerScreen(on).html).toContain("Read quorum");
  const { html } = playerScreen(press(on, overlap.title));
  expect(html).toContain("R = 1: 2 + 1 ≤ 3");
  expect([html.includes("Read quorum"), html.includes("Write quorum")]).toEqual([false, true]);
});

test("a setting can break a rule, and stops at its limit", () => {
  const usual = rulesOfDynamo();
  const lowered = press(usual, "Read quorum (R): fewer");
  expect([usual, lowered].map((state) => [ruleStatus(state, overlap), countRulesOff(state)])).toEqual([
    ["on", 0],
    ["unmet", 1],
  ]);
  expect(press(lowered, "Read quorum (R): fewer")).toBe(lowered);
  expect(listedRules(lowered)).toContain(overlap);
  expect(dynamo.rules.filter((rule) => ruleStatus(usual, rule) === "unused").map(({ id }) => id)).toEqual(["usual"]);
});

test("a rule's proposals come unanswered first, and then take turns", () => {
  const all = dynamo.proposals.filter(({ changes }) => changes === "overlap");
  const answered = (count: number): GuessStore => ({
    get: ({ id }) => (all.slice(0, count).some((one) => one.id === id) ? "works" : undefined),
    set: () => {},
  });
  expect(nextProposal(dynamo, "overlap", answered(2))).toBe(all[2]);
  expect(all.map((one) => nextProposal(dynamo, "overlap", answered(all.length), one))).toEqual([
    ...all.slice(1),
    all[0],
  ]);
});
