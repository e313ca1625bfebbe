// The part of `rules-on.slow.test.ts` that `npm test` has time for.
import { expect, it } from "vitest";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { claimsOf } from "#simulator/lab-kit/checks/survey/claims";
import { declaredSetups, variedSetups } from "#simulator/lab-kit/checks/survey/configurations";
import { raft } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import { isTested, testedLabs } from "../selection";
import { CONTROL_STATES, playUntimed, searchStates } from "./search";

const STATES = 1000;
/** A search reserves its memory in advance. */
const BYTES = 2 ** 22;
const RUNS = 3;

it.each(testedLabs)("a short search finds no violation in $id", (lab) => {
  const subject = { lab, claims: claimsOf(lab) };
  const variedSetup = variedSetups(lab, subject.claims);
  expect(declaredSetups(lab).flatMap((setup) => searchStates(subject, setup, STATES, BYTES))).toEqual([]);
  for (let seed = 1; seed <= RUNS; seed++) expect(playUntimed(subject, variedSetup(seed), seed)).toEqual([]);
});

// A stale read takes two elections, which is deeper than a short search goes.
it.runIf(isTested("raft"))("Raft serves no stale read", () => {
  const lab = raft as Lab;
  const setup = modelCheckingSetup(lab, lab.rules.find(({ id }) => id === "stillLeads")!.broken);
  expect(searchStates({ lab, claims: claimsOf(lab) }, setup, CONTROL_STATES)).toEqual([]);
});
