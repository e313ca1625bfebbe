// A page resends each change to its progress until the host has confirmed that very change.
import { expect, it } from "vitest";
import { pathNotStarted, type PathProgress, withStepDone, withStepOpen } from "#reading/path/progress";
import type { ProgressChange } from "#reading/path/progress-changes";
import { ProgressSync } from "#programs/webview/session/progress-sync";

it("resends a newer change that failed, although an older change to the same entry was confirmed", async () => {
  const sent: (readonly ProgressChange[])[] = [];
  const sync = new ProgressSync(
    async (changes) => {
      if (sent.push(changes) === 2) throw new Error("The disk is full.");
    },
    () => {},
  );
  sync.show({ ...pathNotStarted, isOpen: true });
  await Promise.allSettled(["older", "newer"].map((step) => sync.update((before) => withStepOpen(before, step))));
  await sync.update((before) => ({ ...before, done: ["tick"] }));
  expect(sent[2]).toContainEqual({ field: "at", value: "newer" });
});

it("stops resending a change once it is confirmed, and sends nothing if nothing has changed", async () => {
  const sent: (readonly ProgressChange[])[] = [];
  const sync = new ProgressSync(
    async (changes) => sent.push(changes),
    () => {},
  );
  sync.show(pathNotStarted);
  for (const step of ["a", "a", "b"]) await sync.update((before) => withStepDone(before, step));
  expect(sent).toEqual(["a", "b"].map((key) => [{ field: "done", key, value: true }]));
});

it.each([
  ["keeps the open step", true, "mine"],
  ["follows the other window while no step is open", false, "theirs"],
])("a refresh %s, and keeps an unconfirmed tick", (_, isOpen, at) => {
  const shown: PathProgress[] = [];
  const sync = new ProgressSync(
    () => new Promise(() => {}),
    (progress) => shown.push(progress),
  );
  sync.show({ isOpen, at: "mine", done: [] });
  void sync.update((before) => withStepDone(before, "a"));
  const stored = { isOpen: !isOpen, at: "theirs", done: ["b"] };
  for (const each of [stored, stored]) sync.refresh(each);
  expect(shown.slice(2)).toEqual([{ isOpen, at, done: ["b", "a"] }]);
});
