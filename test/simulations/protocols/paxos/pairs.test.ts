// Which value the next leader proposes, for each majority that it could ask.
import { expect, it } from "vitest";
import { openHandles } from "#simulator/lab-kit/handles/handle";
import { stripOf } from "#simulator/lab-kit/handles/outcomes";
import { paxos } from "#simulations/index";

it.each([
  ["any-pair", "again", undefined, "tea, tea, tea"],
  ["bank-split", "chosen", undefined, "east, west, east"],
  ["bank-any-pair", "again", undefined, "east, east, east"],
  ["bank-any-pair", "again", "B3", "east and west (bad), east and west (bad), east and west (bad)"],
])("in %s, up to “%s” and with %s off, proposes %s", (scenario, moment, off, expected) => {
  const handled = openHandles(paxos, { lab: paxos.id, scenario, moment }, [{ moves: "asks" }]);
  const strip = stripOf(handled, ["right"], 0, off).map(({ name, tone }) => (tone === "bad" ? `${name} (bad)` : name));
  expect(strip.join(", ")).toBe(expected);
});
