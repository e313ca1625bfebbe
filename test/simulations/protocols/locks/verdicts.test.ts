import { expect, it } from "vitest";
import { play, verdictOn } from "../../played-verdict";

it.each([
  ["B", "not reached"],
  ["A", "reached after step 9"],
])("judges whether the lock has changed hands when %s acquires it after B", (second, verdict) => {
  const moves = ["0:Let B acquire the lock", "3:Let B release the lock", `6:Let ${second} acquire the lock`];
  expect(verdictOn(play("locks/keep-alive", {}, moves, 12), "handedOver")).toBe(verdict);
});
