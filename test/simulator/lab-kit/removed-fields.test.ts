// A user's file that has a field which the kit no longer offers.
import { expect, it } from "vitest";
import { errorMessage } from "#base/errors";
import { startTurn } from "#simulator/lab-kit/play/start";
import { outlookOf } from "#simulator/lab-kit/play/turn";
import { labFrom } from "#test/support/own-lab";

/** Returns the error that the file causes when it is loaded and shown. */
function errorOf(fields: string): string | undefined {
  try {
    const lab = labFrom({
      "a.lab.ts": `import { protocol } from "./lab-kit";
export default protocol({ title: "T", nodes: ["A", "B"], init: () => ({}), onMessage: {}, invariants: {}, ${fields} });`,
    });
    outlookOf(startTurn(lab));
    lab.presenter.message({ type: "Ping" });
    return lab.thrown()?.message;
  } catch (error) {
    return errorMessage(error);
  }
}

const challenge = (field: string): string =>
  `play: { challenges: { c: { title: "C", hint: "", showMe: [], reached: () => false, ${field} } } }`;

it.each([
  ["waiting", "isUnfinished", "waiting() {}"],
  ["offenders", "violated", 'invariants: { i: { title: "I", holds: () => true, offenders() {} } }'],
  ["crash", "play.label", "narration: { crash() {} }"],
  ["restart", "play.label", "narration: { restart() {} }"],
  ["down", "vocabularies", 'narration: { down: "has left" }'],
  ["situation", "play", "play: { situation() {} }"],
  ["patient", "pausesAt", "play: { patient: true }"],
  ["lesson", "won", challenge('lesson: "L"')],
  ["nudge", "pausesAt", challenge("nudge() {}")],
  ["failed", "status", challenge("failed() {}")],
  [
    "callout",
    "violated",
    'scenarios: { s: { moments: { m: { title: "M", when() {}, subjects: { callout: "C" } } } } }',
  ],
  ["blocks", "isUnfinished", 'situation: () => ({ headline: "H", blocks: false })'],
  ["sign", "badge", 'label: () => ({ sign: "✓" })'],
])("is told that “%s” is replaced by “%s”", (field, replacement, fields) => {
  expect(errorOf(fields)).toMatch(new RegExp(`“${field}” has been removed\\. .*“${replacement}”`));
});

it("is accepted without one", () => {
  expect(errorOf(`${challenge("")}, situation: () => ({ headline: "H" }), label: () => ({})`)).toBeUndefined();
});
