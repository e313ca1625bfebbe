// What a group's remarks and links could name in 0.11 is still there, even if no built-in remark uses it.
import { expect, it } from "vitest";
import { proofread } from "#programs/cli/proofs/proofread";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { statedRules } from "#simulations/descriptions";
import { ownRemarksOf } from "#reading/remarks/remarks-problems";
import { annotated, remarkOn } from "#test/reading/remarks/annotated";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

const cast = "```cast\npictures: paxos = paper, multi-paxos = paper, physical-clocks = paper\n```";

/** Proofreads a file with one remark. */
async function proofOf(quotation: string, cue: string) {
  const {
    season,
    session,
    problems: parsed,
  } = annotated(`${cast}\n\n## §2\n\n${remarkOn(quotation, "It is so.", cue)}`);
  const remarks = ownRemarksOf(season, session, knownLabs);
  const { rows, problems } = await proofread(
    { folder: "", session, source: "", registry: knownLabs, labFiles: new Map(), remarks },
    { frames: "last" },
  );
  return {
    problems: [...parsed, ...problems.map(({ message }) => message)],
    notes: rows.flatMap(({ notes }) => notes).join("\n"),
  };
}

it.each([
  ['parliament/ballots "from: ballot=29,suppose=copied,show=lemma"', "psi", "Ψ = {28,29}"],
  ["paxos/six-steps#voted", "prevVote", "prevVote[B] = 3, α"],
  ["paxos/six-steps#passed", "chosen", "chosen: α"],
  ["multi-paxos/far-apart", "begun", "BeginBallot 4 sent"],
  ["multi-paxos/far-apart", "voted", "4 Voted messages"],
  ["multi-paxos/weekend#waits", "applied", "law as of 124"],
  ['clock-bounds/skew "from: stage=hop,t=150"', "unreset", "unreset 144.1"],
  ['clock-bounds/skew "from: stage=gap; shows: between 199.8 and 214.2"', "gap", "skew 14.2 ε ≈ 14"],
  ["physical-clocks/slow-news#called", "lag", "ε = 9"],
])("lab:%s has the margin value %s", async (cue, name, value) => {
  const { problems, notes } = await proofOf(`First words … [a value](watch:${name})`, `lab:${cue}`);
  expect(problems).toEqual([]);
  expect(notes).toContain(`${name}: ${value}`);
});

it("accepts a link to a rule whose switch has left its paper, and reads its words as part of the passage", async () => {
  const quotation = "Clocks are [always set forward](rule:physical-clocks/never-back) here";
  const cue = "lab:physical-clocks/slow-news#called";
  expect(statedRules.map(({ id }) => id)).not.toContain("never-back");
  expect((await proofOf(quotation, cue)).problems).toEqual([]);
  const [remark] = annotated(`## §2\n\n${remarkOn(quotation, "It is so.", cue)}`).remarks;
  expect(remark?.fragments).toEqual([{ words: "Clocks are always set forward here" }]);
});

it("keeps the id in links to the remark on gRPC and REST", () => {
  const files = shippedSeasons.flatMap(({ season }) =>
    season.sessions.flatMap((session) => ownRemarksOf(season, session, knownLabs)),
  );
  expect(files.flatMap(({ remarks }) => remarks.map(({ id }) => id))).toContain(
    "grpc-and-protobuf-provide-an-easy-way",
  );
});
