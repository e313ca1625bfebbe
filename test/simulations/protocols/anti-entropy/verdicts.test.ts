// Every completed session leaves its peer with what was offered.
import { expect, it } from "vitest";
import { cue } from "#simulator/lab-kit/public/kit-cues";
import { findLab } from "#simulations/index";
import { replicaNames } from "#simulations/protocols/anti-entropy/state";
import { verdictOn } from "../../played-verdict";
import { scriptedRun } from "../../scripted-run";

type Cue = ReturnType<typeof cue.crash>;

const [a = "", b = "", c = "", d = ""] = replicaNames;
function verdict(off: readonly string[], script: readonly Cue[]): string {
  const run = scriptedRun(
    findLab("anti-entropy")!,
    "two-meet",
    script,
    { off: ["dial", ...off], parameters: { own: false, nodes: 4 } },
    script.length,
  );
  return verdictOn(run, "shared");
}
const writes = (node: string): Cue => cue.request(node, { type: "write" });
const pulls = (node: string, peer: string): readonly Cue[] => [
  cue.request(node, { type: "meet", peer }),
  cue.deliver("Pull", node, peer),
  cue.deliver("Answer", peer, node),
];
const pushes = (node: string, peer: string): readonly Cue[] => [
  cue.deliver("Push", node, peer),
  cue.deliver("Taken", peer, node),
];

it.each([
  [a, b],
  [b, a],
])("takes neither side of an unbroken tie for a later version when %s calls %s", (caller, peer) => {
  expect(verdict(["alike"], [writes(a), writes(b), ...pulls(caller, peer)])).toBe("violated after step 5");
});

it("still judges a session after its initiator has completed another", () => {
  const script = [
    writes(c),
    ...pulls(c, b),
    writes(a),
    writes(a),
    ...pulls(a, b),
    ...pushes(a, b),
    ...pulls(a, c),
    ...pushes(a, c),
    cue.deliver("Push", c, b),
  ];
  expect(verdict(["comparePush"], script)).toBe(`violated after step ${script.length}`);
});

it("still judges an offer after another that ties with it", () => {
  const latePushes = [writes(a), writes(a), ...pulls(a, b), cue.crash(a), cue.restart(a), ...pulls(a, c)];
  const first = [writes(d), writes(d), ...pulls(c, d), ...pulls(c, b), ...pushes(c, b)];
  const second = [cue.deliver("Push", a, c), writes(b), ...pulls(c, b)];
  const script = [writes(c), ...latePushes, ...first, ...second, cue.deliver("Push", a, b)];
  expect(verdict(["alike", "later"], script)).toBe(`violated after step ${script.length}`);
});
