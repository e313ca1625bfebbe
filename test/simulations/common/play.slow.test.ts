// Free play in every protocol. `PLAY_SESSIONS=200` plays more random sessions, and `PLAY_SEARCH=200` looks for a
// session in which a rare sentence occurs.
import { describe, expect, it } from "vitest";
import { isCutShort, settle, type Turn } from "#simulator/lab-kit/play/turn";
import { startTurn } from "#simulator/lab-kit/play/start";
import { setupFor } from "#simulator/lab-kit/settings";
import { isExhaustive } from "#test/support/sample";
import * as claimsById from "../play";
import { type Claim, falseLabels, matchedClaims } from "../play/claims";
import { challengeProblems, journalLines, solve, turnProblems } from "../play/problems";
import { fullStart, randomSession } from "../play/random-session";
import { scenarioRun } from "../scenario-run";
import { stepLines } from "../transcript";
import { testedLabs } from "../selection";

const usualSessions = 8;
/** Four sessions cover every kind of start. The others are played only until every pattern has matched. */
const sessions = Number(process.env["PLAY_SESSIONS"] ?? (isExhaustive ? usualSessions : 4));

/** How many sessions are searched for a pattern that has not matched, and how many steps of a scenario are drawn. */
const searchedSessions = Number(process.env["PLAY_SEARCH"] ?? 0);
const drawnSteps = 80;

const narratedLines = ({ lab, scenario, setup, run }: Turn): readonly string[] =>
  stepLines(lab, { ...scenario, moments: [] }, run, setup, Infinity);

describe.each(testedLabs.map((lab) => [lab.id, lab] as const))("free play in %s:", (id, lab) => {
  const claims = (claimsById as unknown as Record<string, readonly Claim<never>[]>)[id] ?? [];

  it("comes to rest when it is left alone", () => {
    expect(isCutShort(settle(startTurn(lab)))).toBe(false);
  });

  it("tells the truth, replays exactly and comes to rest after random moves", () => {
    const endless: number[] = [];
    for (let seed = 0; seed < sessions; seed++) {
      const turn = randomSession(lab, seed);
      const story = [`seed ${seed}, ${turn.scenario.id}`, JSON.stringify(turn.setup), ...journalLines(turn)];
      expect(turnProblems(turn, claims), story.join("\n")).toEqual([]);
      if (seed < usualSessions && isCutShort(turn)) endless.push(seed);
    }
    expect(endless).toEqual([]);
  });

  // Any sentence about a rule that is off would be false here, and would hint at the verdict.
  it.each(lab.proposals)("tells the truth under the proposal $id", (proposal) => {
    for (let seed = 0; seed < sessions / usualSessions; seed++) {
      const turn = randomSession(lab, seed, startTurn(lab, { off: [proposal.id] }, fullStart(lab)));
      const story = [`seed ${seed}`, ...journalLines(turn), ...narratedLines(turn)];
      expect(turn.setup.parameters).toMatchObject(proposal.playSettings);
      expect(
        [...turnProblems(turn, claims), ...story.filter((line) => /\b(is|rule) off\b/.test(line))],
        story.join("\n"),
      ).toEqual([]);
    }
  });

  for (const challenge of lab.play.challenges)
    it(`“${challenge.title}” starts unmet, and “Show me” reaches it`, () => {
      const solved = solve(lab, challenge.id);
      expect(challengeProblems(solved, claims), journalLines(solved).join("\n")).toEqual([]);
    });

  it.runIf(claims.some(([, , options]) => options?.picture))("labels the pictures of its scenarios truthfully", () => {
    for (const scenario of lab.scenarios) {
      const run = scenarioRun(lab, scenario);
      const setup = setupFor(lab, scenario);
      for (let cursor = 0; cursor <= Math.min(run.length, drawnSteps); cursor++)
        expect(falseLabels({ lab, setup, run, cursor }, claims, false), scenario.id).toEqual([]);
    }
  });

  // This relies on the tests above, which record the patterns that match.
  it("has no pattern that never matches", () => {
    const unmatched = () => claims.filter((claim) => !claim[2]?.forbids && !matchedClaims.has(claim));
    for (const seed of new Set(claims.flatMap(([, , options]) => options?.seed ?? [])))
      expect(turnProblems(randomSession(lab, seed), claims), `seed ${seed}`).toEqual([]);
    for (let seed = sessions; seed < usualSessions && unmatched().length > 0; seed++)
      expect(turnProblems(randomSession(lab, seed), unmatched()), `seed ${seed}`).toEqual([]);
    const advice = new Map(
      unmatched().map((claim) => [claim, "Reword it, mark it `forbids`, or try PLAY_SEARCH=200."]),
    );
    for (let seed = usualSessions; seed < searchedSessions && unmatched().length > 0; seed++) {
      const open = unmatched();
      turnProblems(randomSession(lab, seed), open);
      for (const claim of open) if (matchedClaims.has(claim)) advice.set(claim, `Add { seed: ${seed} }.`);
    }
    expect([...advice].map(([[pattern], text]) => `${pattern} ${text}`)).toEqual([]);
  });
});
