// The row of requests under a turn's picture: every request can be reached, and no button moves.
import { expect, it } from "vitest";
import { sum } from "#base/numbers";
import { listedChallenges } from "#simulator/lab-kit/play/challenges";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { act, settle, type Turn } from "#simulator/lab-kit/play/turn";
import { findLab } from "#simulations/index";
import { type Offer, ownerListerOf } from "#programs/webview/player/turn/live-buttons";
import { diagramAt } from "#programs/webview/player/turn/live-diagram";
import { layOutRequests, type RequestGroup } from "#programs/webview/player/turn/request-layout";
import { testedLabs } from "../selection";

const size = { width: 480, height: 360 };

function ownersAt(turn: Turn, lister = ownerListerOf(turn, turn.lab.presenter)) {
  const { presenter } = turn.lab;
  const diagram = diagramAt(turn, turn.cursor, { size, presenter, showsLegend: false });
  return lister?.(turn, diagram, presenter) ?? [];
}

const possible = (offers: readonly Offer[]): readonly Offer[] => offers.filter(({ move }) => move);
const offersIn = (row: readonly RequestGroup[]) => possible(row.flatMap(({ slots, menu }) => [...slots, ...menu]));
const namesOf = (offers: readonly Offer[]): readonly string[] => offers.map(({ name }) => name).toSorted();

const buttonsIn = (row: readonly RequestGroup[]) =>
  row.flatMap(({ key, left, nameWidth, slots }) =>
    slots.map((slot, at) => ({
      ...slot,
      key,
      x: left + nameWidth + sum(slots.slice(0, at).map(({ width }) => width)),
    })),
  );

it.each(testedLabs.map((lab) => [lab.id, lab] as const))("%s offers every request, and moves no button", (_, lab) => {
  for (const { id } of listedChallenges(lab)) {
    let turn = startChallenge(lab, id);
    const lister = ownerListerOf(turn, lab.presenter);
    let row: readonly RequestGroup[] = [];
    for (let round = 0; round < 7; round++) {
      const owners = ownersAt(turn, lister);
      // Among many commands, EPaxos changes to a drawing that has another client.
      const before = lab.id === "epaxos" && owners.length < row.length ? [] : buttonsIn(row);
      row = layOutRequests(owners, size.width, 1, row);
      const after = buttonsIn(row);
      const offers = offersIn(row);
      expect(namesOf(offers), id).toEqual(namesOf(possible(owners.flatMap((owner) => owner.offers))));
      for (const { key, text, x, width } of before) {
        const own = after.filter((one) => one.key === key);
        expect(own.find((one) => one.text === text) ?? own.find((one) => one.x === x), `${id}: ${text}`).toMatchObject({
          x,
          width,
        });
      }
      after.forEach(({ x, width }, at) => expect(x + width, id).toBeLessThan((after[at + 1]?.x ?? size.width) + 0.01));
      const move = offers[(round / 2) % offers.length]?.move;
      turn = move ? act(turn, move) : settle(turn, 20);
    }
  }
});

it.each(["snapshots", "crdts", "dynamo"])("%s gives a pressed button's place to no other kind of request", (id) => {
  const lab = findLab(id)!;
  const turn = startChallenge(lab, listedChallenges(lab)[0]!.id);
  const row = layOutRequests(ownersAt(turn), size.width, 1);
  for (const { text, x, move } of buttonsIn(row)) {
    const later = buttonsIn(layOutRequests(ownersAt(settle(act(turn, move!), 4)), size.width, 1, row));
    expect(later.find((one) => one.x === x)!.text.split(" ")[0]).toBe(text.split(" ")[0]);
  }
});

it("lists processes in their order, even one that is busy when the turn begins", () => {
  const lab = findLab("clocks")!;
  const rows = listedChallenges(lab).map(({ id }) => layOutRequests(ownersAt(startChallenge(lab, id)), size.width, 1));
  expect(new Set(rows.map((row) => row.map(({ name }) => name).join()))).toEqual(new Set(["P0,P1,P2"]));
});

it.each([
  ["dynamo", "resurrected", ["Ann", "Ben"]],
  ["zookeeper-data", "two-masters", ["Ann", "S1", "Ben"]],
])("%s names the people who make its requests", (id, goal, names) => {
  const row = layOutRequests(ownersAt(startChallenge(findLab(id)!, goal)), size.width, 1);
  expect(row.map(({ name, nameWidth }) => nameWidth > 0 && name)).toEqual(names);
});

it("narrows two buttons alike", () => {
  const offers = ["Propose at 1", "Propose at 2"].map((text) => ({ text, name: text, move: undefined }));
  const [group] = layOutRequests([{ key: "Oslo", name: "", offers }], 150, 1);
  expect(group!.slots.map(({ width }) => Math.round(width))).toEqual([75, 75]);
});
