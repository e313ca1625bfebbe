import { expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { paxos } from "#simulations/index";
import { narrate } from "#simulator/views/narration";
import { formatPhrase } from "#simulator/views/presenter";
import { presenterWithVocabulary } from "#programs/webview/player/state/selectors";
import { scenarioOf, scenarioRun } from "#test/simulations/scenario-run";

it.each([
  ["parliament", "E votes for α in ballot 1."],
  ["today", "E votes for α in round 1."],
])("the panel uses a simulation's own narration in the %s vocabulary", (vocabulary, sentence) => {
  const lab = paxos as Lab;
  const { events, worlds } = scenarioRun(lab, scenarioOf(lab, "one-president"));
  const presenter = presenterWithVocabulary(lab, vocabulary);
  expect(events.map((event) => formatPhrase(narrate(event, worlds, presenter).what, presenter))).toContain(sentence);
});
