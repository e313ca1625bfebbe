// A scenario with a rule switched off fails in the terminal whenever it fails in the pane.
import { expect, it } from "vitest";
import { pairOf } from "#simulator/lab-kit/story/pair";
import { setupFor } from "#simulator/lab-kit/settings";
import { playScenario } from "#programs/cli/played-run";
import { labFrom } from "#test/support/own-lab";
import { runCapturing } from "./run-capturing";

/** Without the rule, B answers before it stores, so the script's second cue no longer fits. */
const lab = labFrom({
  "store.lab.ts": `import { cue, protocol } from "./lab-kit";
export default protocol({
  title: "Store", nodes: ["A", "B"], init: () => ({ stored: false, asked: 0, missed: false }),
  rules: { first: { title: "Store first", statement: "B stores before it replies.", protects: "found" } },
  requests: ({ asked }, self) => (self === "A" && asked < 2 ? [{ type: asked === 0 ? "write" : "read" }] : []),
  onRequest: (state, { type }, here) => (here.send("B", { type: type === "write" ? "Write" : "Read" }), { ...state, asked: state.asked + 1 }),
  onMessage: {
    Write: (state, _, from, here) => (here.send(from, { type: here.rules.first ? "Stored" : "Queued" }), { ...state, stored: here.rules.first }),
    Read: (state) => ({ ...state, missed: !state.stored }),
    Stored: () => {}, Queued: () => {},
  },
  invariants: { found: { title: "A read finds the write", holds: (all) => all.every(({ missed }) => !missed) } },
  scenarios: { both: { title: "Write, then read", script: [
    cue.request("A", { type: "write" }), cue.deliver("Write", "A", "B"), cue.deliver("Stored", "B", "A"),
    cue.request("A", { type: "read" }), cue.deliver("Read", "A", "B"),
  ] } },
});`,
});
const scenario = lab.scenarios[0]!;
const played = (off: readonly string[], steps?: number) =>
  playScenario(lab, scenario, { off }, { injections: [], steps });

it("plays on to the failure that the pane's switch shows, although the script no longer fits", () => {
  const { run } = played([]);
  const { broken } = pairOf({ lab, scenario, setup: setupFor(lab, scenario), run, to: run.length }, lab.rules[0]!)!;
  expect(played(["first"]).run.violations()).toMatchObject([{ property: "found" }]);
  expect(played(["first"]).run.steps).toEqual(broken.run.steps.slice(0, broken.to));
  expect(played(["first"], 4).run.steps).toEqual(broken.run.steps.slice(0, 4));
});

it("does not say that there is no split brain while two servers act as the primary", async () => {
  const { text } = await runCapturing("run", "primary-backup", "fencing", "--off", "fencing");
  expect(text.match(/^holds: .*/gm)).toEqual(["holds: Single takeover: the two servers never both carry on alone"]);
});
