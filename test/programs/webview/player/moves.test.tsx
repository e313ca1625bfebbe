// How a turn offers its moves: the row of requests, clicks on the picture, and the pace in between.
import { describe, expect, test } from "vitest";
import { worldAt } from "#simulator/lab-kit/lab-play";
import { startChallenge, startTurn } from "#simulator/lab-kit/play/start";
import { suggestedMove } from "#simulator/lab-kit/play/suggestion";
import { act, rewind, type Turn } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { findLab, paxos } from "#simulations/index";
import type { SelectionTarget } from "#simulator/views/selection";
import { turnSource } from "#programs/webview/player/clicks";
import { openTarget } from "#programs/webview/player/state/opening";
import { turnFromPicture } from "#programs/webview/player/turn/entering";
import { type Owner, ownerListerOf } from "#programs/webview/player/turn/live-buttons";
import { layOutTurn } from "#programs/webview/player/turn/live-layout";
import { dwellOf, hurryAfter } from "#programs/webview/player/turn/pace";
import { layOutRequests, type RequestGroup } from "#programs/webview/player/turn/request-layout";
import { RequestRow } from "#programs/webview/player/turn/request-row.tsx";
import { clickVerb, gesturesOf, verbsOf } from "#programs/webview/player/turn/touch";
import { screenOf } from "./screen";

const layoutOf = (turn: Turn) =>
  layOutTurn(
    turn,
    turnSource(turn),
    { size: { width: 440, height: 370 }, presenter: turn.lab.presenter, showsLegend: false, isInline: false },
    undefined,
  );

/** Puts a disabled button in brackets, and a menu's items after a slash. */
const labelsOf = (groups: readonly RequestGroup[]): readonly string[] =>
  groups.map(({ slots, menu }) =>
    [...slots.map(({ text, move }) => (move ? text : `(${text})`)), ...menu.map(({ text }) => `/${text}`)].join(" "),
  );

describe("the row of requests", () => {
  const owner = (key: string, ...texts: readonly string[]): Owner => ({
    key,
    name: key,
    offers: texts.map((text) => ({ text, name: text, move: { kind: "request", node: key, request: { text } } })),
  });
  const rowOf = (turn: Turn, previous?: readonly RequestGroup[]) =>
    layOutRequests(
      ownerListerOf(rewind(turn, turn.from), turn.lab.presenter)!(turn, layoutOf(turn).diagram, turn.lab.presenter),
      426,
      0.97,
      previous,
    );

  test.each([
    [["Write 1"], "(Read) Write 1"],
    [["Write 2"], "(Read) Write 2"],
    [["Write 1", "Read"], "Read Write 1"],
    [["Sync", "Read", "Write 1"], "Read Write 1 Sync"],
  ])("keeps its buttons in place when the requests become %j", (texts, expected) => {
    const before = layOutRequests([owner("A", "Read", "Write 1")], 400, 1);
    const after = layOutRequests([owner("A", ...texts)], 400, 1, before);
    expect([...labelsOf(after), after[0]?.left]).toEqual([expected, before[0]?.left]);
  });

  test("puts what does not fit in a menu, where it stays", () => {
    const before = layOutRequests([owner("A", "Read", "Scan", "Synchronise")], 100, 1);
    expect(labelsOf(before)).toEqual(["Read /Scan /Synchronise"]);
    expect(labelsOf(layOutRequests([owner("A", "Scan")], 100, 1, before))).toEqual(["(Read) /Scan"]);
  });

  test("makes room for a new owner", () => {
    const [a, b] = layOutRequests(
      [owner("A", "Read"), owner("B", "Read")],
      300,
      1,
      layOutRequests([owner("A", "Read")], 300, 1),
    );
    expect(a!.left + a!.nameWidth + a!.room).toBeLessThan(b!.left);
    expect(b!.left + b!.nameWidth + b!.room).toBeCloseTo(300);
  });

  test("a button makes its own move", () => {
    const owners = [owner("A", "Read", "Write")];
    const made: Move[] = [];
    screenOf(
      <RequestRow source={startTurn(paxos)} owners={owners} width={400} scale={1} take={(move) => made.push(move)} />,
    ).press("Write");
    expect(made).toEqual([owners[0]!.offers[1]!.move]);
  });

  test("PBFT's liar has both payments under each backup", () => {
    const turn = startChallenge(findLab("pbft")!, "replaced");
    const before = rowOf(turn);
    expect(labelsOf(rowOf(act(turn, before[0]!.slots[0]!.move!), before))).toEqual([
      "(pay Ann) (pay Bob)",
      "pay Ann pay Bob",
      "pay Ann pay Bob",
    ]);
    expect(before.map(({ nameWidth }) => nameWidth)).toEqual([0, 0, 0]);
  });

  test("a crashed node's buttons are named after it, and not after its customer", () => {
    const turn = startTurn(findLab("dynamo")!);
    expect(rowOf(act(turn, { kind: "crash", node: "B" }), rowOf(turn)).map(({ name }) => name)).toEqual([
      "Ann",
      "B",
      "Cleo",
    ]);
  });

  test("each of Dynamo's customers can read and add without a menu, in a laptop's pane", () =>
    expect(rowOf(startTurn(findLab("dynamo")!)).map(({ slots }) => slots.length)).toEqual([2, 2, 2]));
});

describe("the picture", () => {
  const start = startTurn(paxos);
  const busy = act(start, suggestedMove(start)!);
  const packet = worldAt(busy).packets.find(({ from, to }) => from !== to)!;
  const click = (turn: Turn, subject: SelectionTarget) =>
    clickVerb(verbsOf(turn, turnSource(turn), subject, paxos.presenter), subject)!.move;

  test.each<[SelectionTarget, string, string]>([
    [{ kind: "node", node: packet.to }, "crash", "restart"],
    [{ kind: "link", link: [packet.from, packet.to] }, "cut", "heal"],
    [{ kind: "packet", packet: packet.id }, "hold", "deliver"],
  ])("two clicks on %j %s and %s it", (subject, ...kinds) => {
    const first = click(busy, subject);
    expect([first.kind, click(act(busy, first), subject).kind]).toEqual(kinds);
    expect(gesturesOf(busy, turnSource(busy)).map(({ verb }) => verb)).toContain(first.kind);
  });

  test("each node has a power switch", () => {
    const { switches } = layoutOf(act(busy, { kind: "crash", node: busy.run.model.nodes[1]! }));
    expect(switches.map(({ move }) => move.kind)).toEqual(["crash", "restart", "crash"]);
  });

  test("after a takeover, only recent messages have labels", () => {
    const turn = turnFromPicture(openTarget(paxos, { lab: "paxos", scenario: "leader-leaves", moment: "again" }));
    const isInvitation = ({ label }: { readonly label: string }) => label.startsWith("join ballot");
    expect(
      new Set(
        layoutOf(turn)
          .messages.filter(isInvitation)
          .map(({ isQuiet }) => isQuiet),
      ),
    ).toEqual(new Set([true]));
    expect(layoutOf(busy).messages.find(isInvitation)?.isQuiet).toBeFalsy();
  });

  test("lingers before a recorded move, and hurries through a long wait", () => {
    const crashed = act(busy, { kind: "crash", node: packet.to });
    expect([rewind(crashed, busy.cursor), crashed].map((turn) => dwellOf(turn) > 0)).toEqual([true, false]);
    expect([0, 4400, 60_000].map((ms) => hurryAfter(ms, "routine"))).toEqual([1, 2, 4]);
    expect(hurryAfter(60_000, "news")).toBe(1.8);
  });
});
