// Tasks run one at a time, and a failure reaches only its own caller.
import { setImmediate } from "node:timers/promises";
import { expect, it } from "vitest";
import { KeyedQueue, Queue } from "#programs/wire/queue";

it("starts a task only when the one before has ended, even if that one failed", async () => {
  const queue = new Queue();
  const events: string[] = [];
  const failing = queue.run(async () => {
    await setImmediate();
    events.push("first ends");
    throw new Error("full disk");
  });
  const next = queue.run(() => events.push("second starts"));
  await queue.settled();
  expect(events).toEqual(["first ends", "second starts"]);
  await expect(failing).rejects.toThrow("full disk");
  expect(await next).toBe(2);
});

it("never starts a task before its caller has the promise", async () => {
  const result: Promise<boolean> = new Queue().run(() => result instanceof Promise);
  expect(await result).toBe(true);
});

it("makes a task wait only for those with the same key", async () => {
  const queue = new KeyedQueue();
  const ended: string[] = [];
  await Promise.all([
    queue.run("a", () => setImmediate().then(() => ended.push("slow a"))),
    queue.run("a", () => ended.push("next a")),
    queue.run("b", () => ended.push("b")),
  ]);
  expect(ended).toEqual(["b", "slow a", "next a"]);
});
