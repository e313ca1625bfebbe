// A simulation's page saves each move at once, and other changes after a pause.
import { expect, it, onTestFinished, vi } from "vitest";
import { createActions } from "#programs/webview/pages/simulation/actions";
import type { SimulationHost } from "#programs/webview/pages/simulation/host";
import { initialState, update } from "#programs/webview/pages/simulation/state";
import { createStore } from "#programs/webview/platform/store";
import type { SavedLab } from "#programs/wire/run";
import { fake } from "#test/support/stand-in/fake";

it("saves a move without waiting for the run's other changes to pause", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const cursors: number[] = [];
  const save = async ({ cursor }: SavedLab): Promise<void> => void cursors.push(cursor);
  const { run } = createActions(createStore(initialState, update), fake<SimulationHost>({ save, editor: undefined }));
  const setup = { lab: "raft", parameters: {}, off: [], seed: 1 };
  const change = (cursor: number, moveCount: number): void =>
    run.changed(
      () => ({ version: 1, setup, scenario: "", title: "", steps: [], cursor, tab: "" }),
      () => ({ lab: "raft" }),
      moveCount,
    );
  change(0, 0);
  change(1, 1);
  change(2, 1);
  expect(cursors).toEqual([1]);
  vi.runAllTimers();
  expect(cursors).toEqual([1, 2]);
});
