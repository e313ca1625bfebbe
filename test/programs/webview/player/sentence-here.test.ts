import { describe, expect, it } from "vitest";
import { builtInLabs } from "#programs/host/library/simulations/known-labs";
import { relatedSessions } from "#programs/host/library/simulations/lab-sentences";
import { sentencesLinkingTo } from "#programs/wire/linking-sentences";
import { paxos } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import { openTarget } from "#programs/webview/player/state/opening";
import { seek } from "#programs/webview/player/state/moves";
import { sentenceAtCursor } from "#programs/webview/player/sentence-at-cursor";
import { shippedCatalogue } from "../../host/fixtures/shipped-catalogue";

const described = builtInLabs.filter(({ id }) => id === "paxos");
const sentences = described.flatMap((lab) =>
  sentencesLinkingTo(lab, relatedSessions(lab, shippedCatalogue(), undefined)),
);
const opened = (scenario: string, moment?: string) => openTarget(paxos as Lab, { lab: "paxos", scenario, moment });

describe("sentenceAtCursor", () => {
  it("returns the sentence that links to the current moment", () => {
    const there = sentenceAtCursor(opened("leader-leaves", "proposed"), sentences);
    expect(there?.anchor).toBe("lab:paxos/leader-leaves#proposed");
    expect(there?.session).toMatch(/2-part-time-parliament\.md$/);
  });

  it("returns the previous moment's sentence between moments, and the first one at the start", () => {
    const state = opened("leader-leaves", "chosen");
    expect(sentenceAtCursor(seek(state, state.cursor + 1), sentences)?.anchor).toBe("lab:paxos/leader-leaves#chosen");
    expect(sentenceAtCursor(seek(state, 0), sentences)?.anchor).toBe("lab:paxos/leader-leaves#proposed");
  });

  it("returns nothing if no sentence links to the scenario", () => {
    const others = sentences.filter(({ scenario }) => scenario !== "figure-1");
    expect(sentenceAtCursor(opened("figure-1"), others)).toBeUndefined();
  });
});
