// A page resends each change to its progress until the host has confirmed that very change.
import { expect, it } from "vitest";
import { pathNotStarted, withStepOpen } from "../../../../src/reading/path/progress";
import type { ProgressChange } from "../../../../src/reading/path/progress-changes";
import { ProgressSync } from "../../../../src/webview/path/progress-sync";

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
