// What a run leaves people holding, on a server that may confirm a write without storing it.
import { expect, it } from "vitest";
import type { UserLab } from "#simulator/lab-kit/user-lab";
import { playCue } from "#simulator/lab-kit/story/cue-run";
import { describeEnding } from "#simulator/lab-kit/story/ending";
import { pairOf } from "#simulator/lab-kit/story/pair";
import { labFrom } from "#test/support/own-lab";

const source = (ending: string): string => `import { cue, protocol, requestMove } from "./lab-kit";
export default protocol({
  title: "Store",
  nodes: ["Ann", "Server"],
  rules: { store: { title: "Store first", statement: "The server stores what it confirms.", protects: "kept" } },
  init: () => ({ value: 0, isSaved: false, read: null }),
  requests: (_, self) => (self === "Ann" ? [{ type: "Put" }, { type: "Get" }] : []),
  onRequest: (_, request, here) => here.send("Server", request),
  onMessage: {
    Put: (state, _, from, here) => {
      here.send(from, { type: "Saved" });
      return here.rules.store ? { ...state, value: 1 } : state;
    },
    Get: ({ value }, _, from, here) => here.send(from, { type: "Value", value }),
    Saved: (state) => ({ ...state, isSaved: true }),
    Value: (state, { value }) => ({ ...state, read: value }),
  },
  invariants: {
    kept: { title: "A saved write is kept", holds: ([ann, server]) => !ann.isSaved || server.value === 1, violated: () => "The write is lost." },
  },
  scenarios: {
    put: { title: "Put", watch: "Ann writes.", script: [cue.request("Ann", { type: "Put" }), cue.deliver("Put", "Ann", "Server"), cue.deliver("Saved", "Server", "Ann")] },
  },
  ${ending}
});`;

const followUp = `followUp: ({ stateOf }) => (stateOf("Ann").read === null ? requestMove("Ann", { type: "Get" }) : undefined)`;
const observe = (isWrong: string): string => `observe: ({ stateOf }) => [
  stateOf("Ann").isSaved && { who: "Ann", text: "saved 1" },
  { who: "Server", text: "is not shown" },
  stateOf("Ann").read !== null && { who: "Ann", text: "reads " + stateOf("Ann").read, isWrong: ${isWrong} },
]`;

function pairWith(ending: string) {
  const lab = labFrom({ "a.lab.ts": source(ending) });
  return pairOf(playCue(lab, { lab: lab.id, scenario: "put" }, {}), lab.rules[0]!)!;
}

const endingsOf = (ending: string): readonly string[] => {
  const { kept, broken } = pairWith(ending);
  return [kept, broken].map((side) => describeEnding(side.ending));
};

const promiseAndViolation = ["A saved write is kept.", "The write is lost (wrong)."];

it("makes the follow-up request on both sides, and ends with its answer beside the earlier one", () => {
  const ending = `ending: { ${observe('stateOf("Ann").read === 0')}, ${followUp} },`;
  const { kept, broken, harm } = pairWith(ending);
  expect([kept.to, broken.to, harm.at]).toEqual([6, 6, 6]);
  expect(endingsOf(ending)).toEqual(["Ann saved 1. Ann reads 1.", "Ann saved 1. Ann reads 0 (wrong)."]);
});

it("invents no victim in a run that violates nothing", () => {
  expect(endingsOf(`ending: { ${observe("true")}, ${followUp} },`)[0]).toBe("Ann saved 1. Ann reads 1.");
});

it.each([
  ["has no ending", ""],
  ["has nobody who notices", `ending: { ${observe("true")} },`],
  ["returns malformed observations", "ending: { observe: () => [{ who: 1 }] },"],
])("ends with the invariant and its violation if the simulation %s", (_, ending) => {
  expect(endingsOf(ending)).toEqual(promiseAndViolation);
});

it.each(["[{ who: 1 }]", '({ who: "Ann", text: "saved" })'])("reports an ending that observes %s", (result) => {
  const { broken } = pairWith(`ending: { observe: () => ${result} },`);
  expect((broken.lab as UserLab).thrown()?.message).toContain("“ending.observe” must return a list");
});

it.each([
  ["ending: {},", "ending needs “observe”"],
  ["ending: { observe: () => [], followup() {} },", "Did you mean “followUp”?"],
])("refuses %s", (ending, message) => {
  expect(() => pairWith(ending)).toThrow(message);
});
