// The player shows the checker's counterexamples for built-in simulations and a user's own.
import { expect, it } from "vitest";
import type { RunSetup } from "#simulator/kernel/model";
import { searchSafety, type SafetyResult } from "#simulator/lab-kit/checks/ablation";
import type { Lab, ProtocolRule } from "#simulator/lab-kit/lab";
import { takeOver } from "#simulator/lab-kit/play/start";
import { isAtRest, outlookOf } from "#simulator/lab-kit/play/turn";
import { describeState } from "#simulator/lab-kit/story/describe-state";
import { noErrorsPropertyId } from "#simulator/lab-kit/user-lab";
import type { Reading } from "#reading/model/session";
import { findLab } from "#simulations/index";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { parseSession } from "#reading/session/parse-session";
import { rulesStatedIn } from "#programs/site/paper-mentions";
import { formatPhrase } from "#simulator/views/presenter";
import { presenterWithVocabulary } from "#programs/webview/player/state/selectors";
import { headlineOf } from "#programs/webview/player/story/headline";
import {
  breakRuleRequest,
  showRuleCounterexample,
  safetyRequest,
  showPropertyCounterexample,
  setupToCheck,
} from "#programs/webview/player/search/searches";
import { openTarget } from "#programs/webview/player/state/opening";
import { type PlayerState, recordingOf, storyIn } from "#programs/webview/player/state/player-state";
import { actOnStory } from "#programs/webview/player/turn/entering";
import { update } from "#programs/webview/player/turn/state";
import { labFrom, template } from "#test/support/own-lab";

function found(lab: Lab, setup: RunSetup, request = safetyRequest(setup)): SafetyResult {
  // A search reserves its memory in advance.
  const search = searchSafety(lab, { ...request, bounds: { ...request.bounds, bytesMax: 2 ** 24 } });
  let step = search.next();
  while (!step.done) step = search.next();
  return step.value;
}

it("shows a counterexample for a simulation with a fixed number of nodes", () => {
  const wrong = template("register-quorum").replace(/return todo\([^)]*\);/, "return answers >= replicas / 2;");
  const state = openTarget(labFrom({ "own.lab.ts": wrong }) as Lab, { lab: "own" });
  const setup = setupToCheck(state);
  const shown = showPropertyCounterexample(state, "linearizable", { setup, result: found(state.lab, setup) });
  expect(storyIn(shown)?.found?.text).toMatch(
    /^“A read finds the value of every complete write” is violated after \d+ steps/,
  );
});

it("shows a handler's error as the headline, and the triggering event as the reason", () => {
  const unfinished = openTarget(labFrom({ "own.lab.ts": template("register-quorum") }) as Lab, { lab: "own" });
  const { lab } = unfinished;
  const setup = setupToCheck(unfinished);
  const shown = showPropertyCounterexample(unfinished, noErrorsPropertyId, { setup, result: found(lab, setup) });
  const { phrase, reason } = headlineOf(shown, lab.presenter);
  expect(formatPhrase(phrase, lab.presenter)).toMatch(
    /^Not written yet: How many answers are enough\? \(own\.lab\.ts:\d+\)$/,
  );
  expect(formatPhrase(reason, lab.presenter).trim()).toMatch(/^writer receives Stored from R\d\.$/);
});

it.each([
  ["b3-bites", ["A", "B", "Γ"]],
  ["tea-or-coffee", ["Oslo", "Rome", "Lima"]],
])("keeps the names of the run %s in a rule's counterexample", (scenario, nodes) => {
  const lab = findLab("paxos") as Lab;
  const state = openTarget(lab, { lab: lab.id, scenario });
  const rule = lab.rules.find(({ id }) => id === "B3") as ProtocolRule;
  const request = breakRuleRequest(lab, rule, state.setup);
  const shown = showRuleCounterexample(state, rule, request, found(lab, request.setup, request), 1);
  expect(storyIn(shown)?.found?.text).toContain("the shortest run that fails has 8 steps");
  expect(recordingOf(shown).model.nodes).toEqual(nodes);
});

function counterexample(labId: string, ruleId: string): PlayerState {
  const lab = findLab(labId) as Lab;
  const rule = lab.rules.find(({ id }) => id === ruleId) as ProtocolRule;
  const request = breakRuleRequest(lab, rule);
  return showRuleCounterexample(openTarget(lab, { lab: labId }), rule, request, found(lab, request.setup, request), 1);
}

it("does not reassure the reader after a violation, however long ago it happened", () => {
  const end = counterexample("paxos", "promise");
  const lab: Lab = { ...end.lab, situation: () => ({ headline: "All is well.", tone: "good" }) };
  const at = (cursor: number) =>
    describeState({ ...end, lab, run: recordingOf(end), from: 0, cursor }, { isAtRest: true, since: cursor + 1 });
  expect([at(1).tone, at(end.length).tone]).toEqual(["good", "bad"]);
});

it("calls a Raft entry committed once a majority has stored it, even if no server knew", () => {
  const end = counterexample("raft", "upToDate");
  const turn = takeOver({ ...end, run: recordingOf(end) });
  let state = actOnStory(end, { kind: "request", node: "S2", request: { type: "write", command: "2" } }, turn);
  for (let step = 0; step < 100 && !isAtRest(state.mode.turn); step++)
    state = update(state, { kind: "due", turn: state.mode.turn });
  expect(outlookOf(state.mode.turn).headline).toBe("x=1 was committed, and now it is gone.");
});

it("names rules and messages beside Paxos Made Simple as that paper does", () => {
  const reading = { id: "mine", title: "Paxos Made Simple", authors: ["Leslie Lamport"] } as unknown as Reading;
  const { stated } = rulesStatedIn(reading, parseSession("", "1.md", knownLabs).session, []);
  const presenter = presenterWithVocabulary(findLab("paxos") as Lab, stated?.vocabulary);
  expect(presenter.word("NextBallot")).toBe("Prepare");
  for (const { lab, id, title } of stated?.rules ?? []) if (lab === "paxos") expect(presenter.rule(id)).toBe(title);
  expect(stated?.rules.map(({ title }) => title).join()).not.toMatch(/B\d|LastVote|ledger|ballot/i);
});
