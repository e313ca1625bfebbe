// Kafka under settings and faults that its scenarios do not cover.
import { expect, it } from "vitest";
import { play, violated } from "../../faulted-scenario";

it("loses an acknowledged message with acks=1, but not with acks=all", () => {
  expect(violated(play("kafka/acks-1").run)).toEqual(["acknowledged"]);
  expect(violated(play("kafka/acks-1", { parameters: { acks: "all" } }).run)).toEqual([]);
});

it.each([
  [{ minIsr: 2 }, 1],
  [{ minIsr: 1 }, 2],
  [{ minIsr: 2, acks: "leader" }, 2],
])("with %o, accepts %d of two messages, of which the first finds the leader alone", (parameters, count) => {
  expect(play("kafka/min-isr", { parameters }).stateOf("A")).toHaveProperty("log.length", count);
});

it("loses a committed message only if the last replica loses its page cache", () => {
  expect(violated(play("kafka/kip-966").run)).toEqual(["durable"]);
  expect(violated(play("kafka/kip-966", { parameters: { pageCache: false } }).run)).toEqual([]);
});

it("does not let a broker that lost its page cache lead while another is in sync", () => {
  const { run, stateOf } = play(
    "kafka/replicate",
    { parameters: { pageCache: true } },
    "second",
    "crash A",
    "restart A",
  );
  expect(violated(run)).toEqual([]);
  expect(stateOf("A")).toMatchObject({ role: "follower", log: [0, 0] });
});
