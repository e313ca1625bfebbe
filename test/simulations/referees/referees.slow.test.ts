// No simulation may say that an invariant holds in a run to which the invariant's referee objects.
import { describe, expect, it } from "vitest";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { isExhaustive } from "#test/support/sample";
import { editedCopy } from "../edited-copy";
import { compare, report } from "./compare";
import { edits } from "./edits";
import { referees } from "./index";
import { runsOf, runsWithEveryRule } from "./runs";
import { testedLabs } from "../selection";

/** Multiplies the number of random runs that the referees see. */
const askedEffort = process.env["REFEREE_EFFORT"];
const effort = Number(askedEffort ?? 1);

describe.each(testedLabs)("the referees of $id", (lab) => {
  const own = referees[lab.id] ?? {};

  it("cover every invariant", () => {
    const invariants = lab.build(modelCheckingSetup(lab)).properties.filter(({ kind }) => kind === "always");
    // The history checker is itself an independent judge of an invariant that names a consistency model.
    const judged = invariants.filter(({ id, isUndecided }) => id in own || !isUndecided);
    expect(Object.keys(own).sort()).toEqual(judged.map(({ id }) => id).sort());
  });

  it("each object to some run, but never to one that is said to hold", () => {
    const firedByEdits = edits.filter((edit) => edit.lab === lab.id).map(({ breaks }) => breaks);
    // common/proposals.slow.test.ts checks that these fire.
    const firedByProposals = lab.proposals.flatMap(({ result }) => result?.run?.property ?? []);
    const firedElsewhere = [...firedByEdits, ...firedByProposals];
    const fired = new Set<string>();
    const silent = () => Object.keys(own).filter((id) => !fired.has(id) && !firedElsewhere.includes(id));
    const runs = runsOf(lab, effort, () => isExhaustive || askedEffort !== undefined || silent().length > 0);
    const { missed, unconfirmed } = compare(own, runs, fired);
    // Either a weak referee or a false alarm, which only a person can tell apart.
    if (askedEffort)
      for (const line of report(lab, `${lab.id}.unconfirmed`, unconfirmed)) console.log(`Unconfirmed: ${line}`);
    expect(report(lab, lab.id, missed)).toEqual([]);
    expect(silent()).toEqual([]);
  });

  it.each(edits.filter((edit) => edit.lab === lab.id))("agree with a copy about $bug", (edit) => {
    const { breaks, replace, rarity = 1 } = edit;
    const copy = editedCopy(lab.id, ...replace);
    const { fired, missed } = compare(own, runsWithEveryRule(copy, effort * rarity));
    // The saved run names the built-in simulation, so it replays once the same edit is made there.
    expect(report(lab, `${lab.id}.edited`, missed), `after replacing ${replace.join(" with ")}`).toEqual([]);
    expect(fired).toContain(breaks);
  });
});
