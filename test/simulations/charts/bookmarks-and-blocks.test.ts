// Kafka's bookmarks and Bitcoin's blocks, played through the controls that their pictures draw.
import { expect, it } from "vitest";
import type { Consumer } from "#simulations/charts/consumer-offsets/log";
import { openPicture } from "./drawn-picture";

it("rereads only what a consumer has rewound past, and leaves the other alone", () => {
  const after = (text: string) =>
    openPicture<readonly Consumer[]>("consumer-offsets/bookmarks", {}, { input: { text } });
  const { stops } = after("").marks.find((mark) => mark.kind === "slider")!;
  const [live, batch] = after(stops[5]!.move! + stops[8]!.move!).data;
  expect(live).toMatchObject({ offset: 8, reads: [1, 1, 1, 1, 1, 2, 2, 1] });
  expect(batch).toEqual(after("").data[1]);
});

it("has every block from the changed one onwards mined again, in order", () => {
  const buttonAfter = (text: string) =>
    openPicture("double-spending/rewriting", {}, { input: { text } }).marks.filter((mark) => mark.kind === "target")[1];
  const { move } = buttonAfter("")!;
  const labels = [0, 1, 2, 3].map((count) => buttonAfter(move!.repeat(count))?.label);
  expect(labels).toEqual(["Mine A1 again", "Mine B2 again", "Mine A3 again", undefined]);
});
