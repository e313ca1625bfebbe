// The changes to the progress file that are not in it yet. Those that could not be written wait in the editor's state,
// where they outlast the window, and where any window may pick them up.
import * as vscode from "vscode";
import * as z from "zod/mini";
import { uniqueBy } from "#base/maps";
import { randomId } from "../platform/random-id";
import type { StateKey } from "#programs/wire/stored-keys";
import type { StateStore } from "./progress";
import { patchSchema, type RecordPatch } from "./progress-document";

const pendingSchema = z.object({ id: z.string(), patch: patchSchema });
type PendingPatch = z.infer<typeof pendingSchema>;

/** The global state is shared by all remote hosts, each of which has its own file. */
const stateKey = (): StateKey => `idsrg.unsavedProgress ${vscode.env.remoteName ?? "local"}`;

export class PendingPatches {
  readonly #state: StateStore;
  #inMemory: readonly PendingPatch[] = [];

  constructor(state: StateStore) {
    this.#state = state;
  }

  /** Oldest first. */
  get all(): readonly PendingPatch[] {
    return uniqueBy([...this.#stored, ...this.#inMemory], ({ id }) => id);
  }

  add(patch: RecordPatch): void {
    this.#inMemory = [...this.#inMemory, { id: randomId(10), patch }];
  }

  /** Moves the patches from memory to the editor's state. */
  async persist(): Promise<void> {
    const moving = this.#inMemory;
    if (moving.length === 0) return;
    await this.#state.update(stateKey(), withoutSuperseded(this.all));
    this.#inMemory = without(this.#inMemory, moving);
  }

  async remove(written: readonly PendingPatch[]): Promise<void> {
    this.#inMemory = without(this.#inMemory, written);
    const left = without(this.#stored, written);
    if (left.length < this.#stored.length) await this.#state.update(stateKey(), left.length > 0 ? left : undefined);
  }

  get #stored(): readonly PendingPatch[] {
    return z.array(pendingSchema).safeParse(this.#state.get(stateKey())).data ?? [];
  }
}

const without = (patches: readonly PendingPatch[], others: readonly PendingPatch[]): readonly PendingPatch[] =>
  patches.filter(({ id }) => !others.some((other) => other.id === id));

/** Scrolling sets the same entries again and again, for as long as the file cannot be written. */
function withoutSuperseded(patches: readonly PendingPatch[]): readonly PendingPatch[] {
  const targetOf = ({ patch }: PendingPatch): string =>
    JSON.stringify("entries" in patch ? [patch.key, Object.keys(patch.entries), patch.removed] : [patch.key]);
  return uniqueBy(patches.toReversed(), targetOf).toReversed();
}
