// Plants mistakes in correct remarks, and proofreads them.
import { expect, it } from "vitest";
import { proofread } from "#programs/cli/proofs/proofread";
import { watchProof } from "#programs/cli/proofs/watch-faults";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { ownRemarksOf } from "#reading/remarks/remarks-problems";
import { annotated, remarksPath, sessionSource } from "#test/reading/remarks/annotated";

const correct = `## Leases

> [Rome gives up its coffee](lab:paxos/leader-leaves#again "from: chosen; shows: propose tea")

> A leader [asks first](step:asked) … [adopts a vote](rule:paxos/B3)

Rome finds [tea](run:).

> [The wait](lab:commit-wait/window "from: epsilon=50; value: latency is 137 to 139")

> A write [waits less](step:epsilon=25)

It takes [138 ms](run: "latency").
`;

function proofsOf(text: string, only?: readonly string[]) {
  const { season, session, problems } = annotated(text);
  expect(problems).toEqual([]);
  const remarks = ownRemarksOf(season, session, knownLabs);
  const guide = { folder: "", session, source: sessionSource, registry: knownLabs, labFiles: new Map(), remarks };
  return proofread(guide, { frames: "none", only });
}

it("finds nothing wrong with correct remarks", async () => {
  expect((await proofsOf(correct)).problems).toEqual([]);
});

it.each([
  ["step:asked", "step:nowhere", 3, /no step “nowhere”/],
  ["step:asked", "watch:nothing", 3, /no value “nothing” to watch/],
  ["shows: propose tea", "shows: propose milk", 3, /does not show “propose milk”/],
  ["[tea](run:)", "[milk](run:)", 7, /does not show “milk”/],
  ["step:epsilon=25", "step:epsilon=wide", 9, /^In “epsilon=50,epsilon=wide”/],
  ["step:epsilon=25", "step:sigma=1", 9, /sigma/],
  ["from: epsilon=50", "from: epsilon=25", 9, /and not 137 to 139/],
])("reports %j changed to %j", async (right, wrong, line, message) => {
  const { problems } = await proofsOf(correct.replace(right, wrong), [`remarks:${line < 9 ? 3 : 9}`]);
  expect(problems).toContainEqual(
    expect.objectContaining({ file: remarksPath, line: line - 1, message: expect.stringMatching(message) }),
  );
});

it("selects a remark by its first words", async () => {
  expect((await proofsOf(correct, ["a-write-waits"])).rows.map(({ line }) => line + 1)).toEqual([9]);
});

it("accepts a watch that only a later state has, unless it is too long for the margin", () => {
  const subject = { kind: "remark", id: "", lab: "", scene: 0, line: 0, text: [], quoted: [], watches: ["x"] } as const;
  const severitiesOf = (text: string) =>
    watchProof(subject, () => [undefined, { x: { text } }]).faults.map(({ severity }) => severity);
  expect(["3", "one\ntwo\nthree"].map(severitiesOf)).toEqual([[], ["warning"]]);
});
