// MapReduce under settings and faults that its scenarios do not cover.
import { expect, it } from "vitest";
import type { Recording } from "#simulator/kernel/recording";
import { play, violated } from "../../faulted-scenario";

const deliveries = ({ events }: Recording): readonly string[] =>
  events.flatMap(({ packet, action }) => (action.type === "deliver" ? (packet!.message as { type: string }).type : []));
const shuffleOf = (earlyShuffle: boolean) => {
  const { run, stateOf } = play("mapreduce/figure-1", { parameters: { M: 5, R: 4, earlyShuffle } });
  expect([violated(run), stateOf("Master")]).toEqual([[], expect.objectContaining({ job: "done" })]);
  return deliveries(run);
};

it("shuffles before the last map task is completed only if it starts early", () => {
  const overlaps = (types: readonly string[]): boolean => types.indexOf("Read") < types.lastIndexOf("MapDone");
  expect([true, false].map((early) => overlaps(shuffleOf(early)))).toEqual([true, false]);
});

it("shuffles in a second wave if there are more reduce tasks than workers, as in Figure 3", () => {
  const types = shuffleOf(true);
  expect(types.lastIndexOf("Region")).toBeGreaterThan(types.indexOf("ReduceDone"));
});

it("fetches each region once, however early it starts", () => {
  expect(shuffleOf(true).filter((type) => type === "Read").length).toBeLessThanOrEqual(5 * 4);
});
