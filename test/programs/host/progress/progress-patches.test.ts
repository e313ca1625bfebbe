// Changes to the progress wait, in memory or in the editor's state, until they are in the file.
import { expect, it, onTestFinished, vi } from "vitest";
import { PendingPatches } from "#programs/host/library/progress-patches";
import { world } from "#test/support/stand-in/vscode";
import { MemoryStore } from "../fixtures/memory-store";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const keysOf = ({ all }: PendingPatches): readonly string[] => all.map(({ patch }) => patch.key);

it.each([false, true])("a write leaves the changes that came during it, persisted: %s", async (isPersisted) => {
  const state = new MemoryStore();
  const pending = new PendingPatches(state);
  pending.add({ key: "written" });
  const written = pending.all;
  pending.add({ key: "later" });
  if (isPersisted) await pending.persist();
  await pending.remove(written);
  expect([keysOf(pending), keysOf(new PendingPatches(state))]).toEqual([["later"], isPersisted ? ["later"] : []]);
  await pending.remove(pending.all);
  expect([keysOf(pending), state.values]).toEqual([[], {}]);
});

it("a change stays in memory if it comes while others are persisted, or if the state is full", async () => {
  const state = new MemoryStore();
  const pending = new PendingPatches(state);
  pending.add({ key: "first" });
  const persisted = pending.persist();
  pending.add({ key: "second" });
  await persisted;
  state.isFull = true;
  await expect(pending.persist()).rejects.toThrow("full");
  expect([keysOf(pending), keysOf(new PendingPatches(state))]).toEqual([["first", "second"], ["first"]]);
});

it("a change waits for a window on the remote host whose file it belongs to", async () => {
  onTestFinished(() => void (world.remoteName = undefined));
  const state = new MemoryStore();
  const hosts = [undefined, "wsl", "ssh-remote"];
  for (const host of hosts) {
    world.remoteName = host;
    const pending = new PendingPatches(state);
    pending.add({ key: host ?? "local" });
    await pending.persist();
  }
  const waiting = hosts.map((host) => {
    world.remoteName = host;
    return keysOf(new PendingPatches(state));
  });
  expect(waiting).toEqual([["local"], ["wsl"], ["ssh-remote"]]);
});

it("a full state is no obstacle while no change has to wait in it", async () => {
  const pending = new PendingPatches(Object.assign(new MemoryStore(), { isFull: true }));
  pending.add({ key: "written" });
  await pending.remove(pending.all);
  await pending.persist();
  expect(keysOf(pending)).toEqual([]);
});
