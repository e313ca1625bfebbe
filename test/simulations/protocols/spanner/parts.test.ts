// Which of Spanner's drawings shows a run.
import { expect, it } from "vitest";
import { albumPartOf } from "#simulations/protocols/spanner/album-part";

it.each([
  ["replicas", ["A1", "A2", "A3"], "A2", "replicas"],
  ["replicas", ["A1", "A2", "A3"], "A1", undefined],
  ["move", ["A1", "B1"], "A1", undefined],
])("%s, among %j, is drawn after a crash of %s as %s", (shows, nodes, node, part) => {
  expect(albumPartOf({ nodes, settings: { shows } } as never, [{ kind: "crash", node }] as never)).toBe(part);
});
