// What the stage shows of a proposal, before and after the reader's guess.
import { expect, it } from "vitest";
import { proposalClips } from "#simulator/lab-kit/scenes/proposal-clips";
import { testedLabs } from "../selection";

const cases = testedLabs.flatMap((lab) =>
  lab.proposals.map((proposal) => [lab.id, proposal.id, lab, proposal] as const),
);

it.each(cases)("%s/%s waits in a cluster at work, and fails only after the guess", (_, __, lab, proposal) => {
  const { asked, answered } = proposalClips(lab, proposal, proposal.result!)!;
  // A run that fails at once, such as a bad placement, can only wait in its first state.
  const failsAtOnce = asked.violations.some((at) => at <= 1);
  expect(asked.to > 0).toBe(!failsAtOnce);
  expect(asked.violations.filter((at) => at > 0 && at <= asked.to)).toEqual([]);
  expect(asked.to, "the new rule has not acted").toBeLessThanOrEqual(
    Math.max(proposal.result!.nearMiss?.changeAt ?? Infinity, 1),
  );
  expect(answered.from).toBeLessThan(answered.to);
  expect(answered.staging.harm?.at).toBe(proposal.verdict === "works" ? undefined : answered.run.length);
});
