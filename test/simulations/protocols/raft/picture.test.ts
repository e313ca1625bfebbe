// Raft's picture at rest shows why each server decided as it did.
import { expect, it } from "vitest";
import { withCast } from "#simulator/lab-kit/story/cast";
import { playCue } from "#simulator/lab-kit/story/cue-run";
import { raft } from "#simulations/index";
import { present } from "#simulator/views/diagram/board/draw";
import { drawnBoard } from "../../drawn-board";

function pictureAt(place: string, off: readonly string[] = []) {
  const [scenario = "", at = ""] = place.split("#");
  const played = playCue(
    raft,
    { lab: "raft", scenario, off, ...(/^\d+$/.test(at) ? { step: Number(at) } : { moment: at }) },
    {},
  );
  const { board, marks } = drawnBoard({ ...played, cursor: played.to });
  const cards = marks.flatMap((mark) => (mark.kind === "logs" ? present(mark.cards) : []));
  return {
    cards: cards.map(({ text, from, to, verdict }) => `${text} ${from} to ${to.join()}: ${verdict?.text ?? ""}`),
    compared: present(board.comparisons).map(({ between, sign }) => `${between[1]} ${sign}`),
    mark: (id: string) => marks.find((mark) => "id" in mark && mark.id === id),
    marks,
  };
}

it.each([
  ["close-race#taken", ["RequestVote S2 to S3: refused: S3 has voted already"], ["S3 vote outranked"]],
  ["voter-restarts#restarted", ["RequestVote S2 to S3: still on its way"], []],
  ["succession#behind", ["RequestVote S3 to S2: refused: S3's log is behind"], ["S2 entry 1 outranked"]],
  ["stranded#25", ["AppendEntries S3 to S1: refused: term 1 is not term 2"], ["S1 entry 1 outranked"]],
  [
    "stranded#repaired",
    ["AppendEntries S3 to S1: accepted", "AppendEntries S3 to S1: refused: term 1 is not term 2"],
    [],
  ],
  ["checked-read#asked", ["Heartbeat S1 to S2,S3: cannot get through"], []],
  [
    "retry#answered",
    ["Request #1 C to S2: a retry, so S2 only replies", "Reply #1 S1 to C: lost"],
    ["S2 state agrees"],
  ],
  ["same-order#everywhere", [], []],
])("%s rests on its evidence", (place, cards, compared) => {
  expect(pictureAt(place)).toMatchObject({ cards, compared });
});

it("keeps both refusals of Figure 8 (e), each against the voter's last entry", () => {
  expect(pictureAt("new-entry#refused").compared).toEqual(
    expect.arrayContaining(["S2 entry 3 outranked", "S3 entry 3 outranked"]),
  );
});

it("keeps an overwritten entry, struck out, where it was", () => {
  const struck = pictureAt("old-entry#overwritten").marks.flatMap((mark) =>
    mark.kind === "cell" && mark.replaced ? [[mark.id, mark.replaced]] : [],
  );
  expect(struck).toEqual(["S2", "S3"].map((id) => [`${id} entry 2`, { text: "x=2", tint: "term 2" }]));
});

it("breaks the promise of “x=2” only if S1 commits it by counting", () => {
  expect(pictureAt("old-entry#erased").mark("receipt 2")).toMatchObject({ text: "x=2", sign: "waiting" });
  expect(pictureAt("old-entry#erased", ["ownTerm"]).mark("receipt 2")).toMatchObject({
    text: "x=2 committed",
    detail: "promise broken",
    wrong: true,
  });
});

it("says when a message has outlived its sender", () => {
  expect(pictureAt("figure-8#15").cards).toContain("Heartbeat S1 to S5: sent before S1 crashed");
});

it("draws the same picture for a guide that still asks for the receipts by name", () => {
  const played = playCue(raft, { lab: "raft", scenario: "succession", moment: "told" }, {});
  const lab = withCast(raft, { pictures: { raft: "receipts" } });
  expect(drawnBoard({ ...played, lab, cursor: played.to }).marks).toEqual(pictureAt("succession#told").marks);
});
