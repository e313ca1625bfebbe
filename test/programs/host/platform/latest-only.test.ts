// Files change while they are being read, so a stale result must never replace a newer one.
import { expect, test } from "vitest";
import { LatestOnlyDelivery, awaitLatest } from "#programs/host/platform/latest-only";

test("awaitLatest returns the latest read when the pending one is superseded", async () => {
  let endOfFirst = (_read: string): void => {};
  let reading = new Promise<string>((read) => {
    endOfFirst = read;
  });
  const asked = awaitLatest(() => reading);
  reading = Promise.resolve("after the change");
  endOfFirst("before the change");
  expect(await asked).toBe("after the change");
});

test("LatestOnlyDelivery drops a stale result that arrives after a newer one", async () => {
  let endOfFirst = (_read: string): void => {};
  const first = new Promise<string>((read) => {
    endOfFirst = read;
  });
  const told: string[] = [];
  const inOrder = new LatestOnlyDelivery();
  const slow = inOrder.deliver(
    () => first,
    (read) => void told.push(read),
  );
  await inOrder.deliver(
    () => Promise.resolve("two notes"),
    (read) => void told.push(read),
  );
  endOfFirst("one note");
  await slow;
  expect(told).toEqual(["two notes"]);
});

test("a list that was read before a note was saved is read again, so that the note does not vanish", async () => {
  let file = "one note";
  const told: string[] = [];
  const inOrder = new LatestOnlyDelivery();
  const deliver = () =>
    inOrder.deliver(
      () => Promise.resolve(file),
      (read) => void told.push(read),
    );
  const pending = [deliver(), deliver()];
  file = "two notes";
  inOrder.invalidate();
  await Promise.all(pending);
  expect(told).toEqual(["two notes"]);
});
