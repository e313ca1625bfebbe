// The classics' pictures draw each paper's central idea, and nothing that contradicts it.
import { expect, test } from "vitest";
import { playCue } from "#simulator/lab-kit/story/cue-run";
import { findLab } from "#simulations/index";
import { present } from "#simulator/views/diagram/board/draw";
import { allMarks } from "#simulator/views/diagram/board/tree";
import { drawnBoard, labelLines } from "../drawn-board";

function positionOf(link: string) {
  const [lab = "", scenario = "", moment] = link.split(/[/#]/);
  const played = playCue(findLab(lab)!, { lab, scenario, ...(moment && { moment }) }, {});
  return { ...played, cursor: played.to };
}

const marksOf = (link: string) => allMarks(drawnBoard(positionOf(link)).board.root);
const arrowsOf = (link: string) => present(drawnBoard(positionOf(link)).board.arrows);

test.each([
  ["flp/no-crash#blocked", /^P1 stage 2: waits for P2/m],
  ["flp/early-decision#decided", /^P1 stage 2: adopts coffee/m],
  ["flp/timeouts#same", /^P2 stage 1: timed out/m],
  ["zab/kept-promise", /^S3 promise: epoch 2.*^refused: epoch 1: €110/ms],
  ["zab/two-histories#newest", /^S1 account: €100/m],
  ["zab/two-histories#established", /^S1 account: €150/m],
  ["crdts/repeated-state", /\[1, 0\] arrives again, and Ben stays at \[1, 1\]/],
  ["chain-replication/flicker", /^earlier answer: .*buy tea.*^answer: .*nothing/ms],
  ["chain-replication/two-tails", /^B: tail.*^C: tail/ms],
  ["chain-replication/payment-resent#repaired", /^A next: resent “paid”/m],
  ["pbft/deciding-report#rejected", /“pay Ann”, signed by R0, R2 and R3.*R3: refused “pay Bob”, signed by nobody/s],
  ["pbft/wrong-result#result", /the word of 2 replicas.*R3: ignored/s],
  ["pbft/every-message", /^prepare count: 9.*^commit count: 12.*29 messages/ms],
  ["transaction-commit/coordinator-gone#done", /A: yes.*B vote at A: yes, too late.*C vote at A: yes, too late/s],
])("%s shows %s", (link, evidence) => {
  expect(labelLines(positionOf(link), false).join("\n")).toMatch(evidence);
});

test.each([
  ["flp/slow-p2#same", "P2 stage 0", []],
  ["flp/by-chance#decided", "P3 stage 4", ["P1 stage 6", "P2 stage 6"]],
  ["chain-replication/last-survivor#alone", "C", []],
  ["chain-replication/last-survivor#alone", "Master", ["B", "C"]],
  ["chord/lookup#asks-42", "N42", ["N48", "N51", "N1", "N14"]],
  ["crdts/repeated-state", "state 0 0", ["state 1 0", "state 0 1"]],
  ["crdts/repeated-state", "state 1 1", []],
])("in %s, the arrows from %s lead to %j", (link, source, targets) => {
  expect(new Set(arrowsOf(link).flatMap(({ from, to }) => (from === source ? to : [])))).toEqual(new Set(targets));
});

test("FLP's tree is bivalent after one vote for coffee, and univalent after none or two", () => {
  const leaves = marksOf("flp/sealed#fixed").flatMap((mark) =>
    mark.kind === "illustration" && /^future P2 P\d P\d$/.test(mark.id)
      ? `${mark.id}: ${present(mark.parts)
          .flatMap((part) => ("text" in part ? part.text : []))
          .join("")}`
      : [],
  );
  expect(leaves).toEqual(["future P2 P1 P1: T", "future P2 P1 P2: TC", "future P2 P3 P1: TC", "future P2 P3 P2: C"]);
});

test.each([
  ["crossing", []],
  ["swapped", ["A", "M′", "D"]],
])("in %s, the real state that matches the snapshot is %j", (scenario, state) => {
  const lit = marksOf(`snapshots/${scenario}#recorded`).flatMap((mark) =>
    mark.kind === "cell" && mark.id.startsWith("real") && mark.state === "selected" ? [mark.text] : [],
  );
  expect(lit).toEqual(state);
});

test("in play, the messages on offer lie on the branches below the current configuration", () => {
  const position = { ...positionOf("flp/sealed"), cursor: 2 };
  const { board } = drawnBoard(position, true);
  const ends = position.run.worlds[2]!.packets.flatMap(
    ({ message, from, to, id }) => board.message?.(message, from, to, id)?.to ?? [],
  );
  expect(ends).toEqual(["future P1 P1", "future P1 P2"]);
});
