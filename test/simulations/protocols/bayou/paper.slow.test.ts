// The paper's claims about order (§5) and commitment (§6).
import { expect, it } from "vitest";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { exploreAll } from "#simulator/checker/search/explore";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { openHandles } from "#simulator/lab-kit/handles/handle";
import { runAt } from "#simulator/lab-kit/handles/handled-run";
import { stripOf, zonesOf } from "#simulator/lab-kit/handles/outcomes";
import { startTurn } from "#simulator/lab-kit/play/start";
import { act, outlookOf, settle } from "#simulator/lab-kit/play/turn";
import { findLab } from "#simulations/index";
import { drawnBoard } from "../../drawn-board";

const lab = findLab("bayou")!;

it.each([
  [[], []],
  [["oneOrder"], ["convergence", "stability"]],
  [["committedFirst"], ["stability"]],
])("without the rules %j, some order of bookings and meetings violates %j", (off, expected) => {
  const { violations } = exploreAll(packNetwork(lab.build({ ...modelCheckingSetup(lab), off })));
  expect(violations.map(({ property }) => property).toSorted()).toEqual(expected);
});

it.each([
  [undefined, ["Ben wins: good", "Ann wins: good", "Cleo wins: good"]],
  ["committedFirst", ["Ben loses it: bad", "Ann wins: good", "Cleo loses it: bad"]],
])("gives the room to the first Write to reach the primary, unless %s is off", (flipped, expected) => {
  const visit = { moves: { type: "request", node: "Ben", nth: 2 }, range: [220, 520] } as const;
  const handled = openHandles(lab, { lab: "bayou", scenario: "commit" }, [visit]);
  const zones = zonesOf(stripOf(handled, [220], 0, flipped));
  expect(zones.map(({ name, tone }) => `${name}: ${tone}`)).toEqual(expected);
});

it("shocks both people when their calendars disagree for good", () => {
  const played = runAt(openHandles(lab, { lab: "bayou", scenario: "arrival-order" }, []), []);
  const { marks } = drawnBoard({ ...played, cursor: played.to });
  const faces = marks.filter((mark) => "id" in mark && (mark.id === "Ann" || mark.id === "Ben"));
  expect(faces.map((face) => JSON.stringify(face).includes("shocked"))).toEqual([true, true]);
});

it("says that a booking has moved away from the slot that the primary confirmed", () => {
  const book = { type: "book" };
  const visit = { type: "meet", peer: "Office" };
  const requests = [
    ["Office", book],
    ["Ann", visit],
    ["Ben", book],
    ["Ben", visit],
  ] as const;
  const end = requests.reduce(
    (turn, [node, request]) => settle(act(turn, { kind: "request", node, request })),
    startTurn(lab, { off: ["committedFirst"] }),
  );
  expect(outlookOf(end).headline).toMatch(/^Cleo's booking was committed for 1:30/);
});
