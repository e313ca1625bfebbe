import type { SnapshotTypes } from "#simulations/protocols/snapshots/state";
import { type Claim, namesIn } from "../../play/claims";

export const claims: readonly Claim<SnapshotTypes>[] = [
  [/in flight from (\w) to (\w)/, ({ stateOf }, from, to) => stateOf(to).underWay.some((one) => one.from === from)],
  [/exactly one (\w+), at (\w)/, ({ stateOf }, item, id) => [item, "finished"].includes(stateOf(id).recorded!)],
  [/(\w) has recorded its state/, ({ stateOf }, id) => stateOf(id).recorded !== null],
  [
    /^(\w) .* a marker from ([^.]+)/,
    ({ steps, stateOf }, id, list) =>
      !steps.some(
        ({ node, message, envelope }) =>
          node === id &&
          message?.type === "Marker" &&
          message.round === stateOf(id).round &&
          namesIn(list).includes(envelope!.from),
      ),
  ],
  [/can start at any/, ({ steps }) => steps.every(({ request }) => request?.type !== "record")],
  [/always has one|No order of/, ({ rules }) => Object.values(rules).includes(false), { seed: 15 }],
  [/^([PQR]) copy: (token|no token)/, ({ stateOf }, id, state) => stateOf(id).recorded === state, { picture: true }],
];
