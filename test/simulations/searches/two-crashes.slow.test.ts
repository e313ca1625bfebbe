// A second crash can interrupt the recovery from the first. The other searches allow it only in random runs, or with
// the settings that recovery needs, such as rejoining, left at 0.
import { expect, it } from "vitest";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { claimsOf } from "#simulator/lab-kit/checks/survey/claims";
import type { Lab } from "#simulator/lab-kit/lab";
import { testedLabs } from "../selection";
import { DEAR, DEAR_STATES, searchStates } from "./search";
import { scaledDown, withChange } from "./setups";

const CRASHES = 2;
const STATES = 500_000;

const allowsCrashes = ({ parameters }: Lab): boolean =>
  parameters.some(({ id, initial }) => id === "crashes" && Number(initial) >= CRASHES);

it.each(testedLabs.filter(allowsCrashes))("$id is safe with two crashes and one of everything else", (lab) => {
  const smallest = modelCheckingSetup(lab);
  const ones = scaledDown(lab, smallest).flatMap(({ id, min }) => (min <= 1 ? [[id, 1] as const] : []));
  const setup = withChange(lab, smallest, { ...Object.fromEntries(ones), crashes: CRASHES });
  const states = DEAR.has(lab.id) ? DEAR_STATES : STATES;
  expect(searchStates({ lab, claims: claimsOf(lab) }, setup, states)).toEqual([]);
});
