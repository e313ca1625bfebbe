// Stands in for the editor's state, which stores JSON.
import type { StateStore } from "#programs/host/library/progress";

export class MemoryStore implements StateStore {
  isFull = false;

  constructor(public values: Record<string, unknown> = {}) {}

  keys(): readonly string[] {
    return Object.keys(this.values);
  }

  get(key: string): unknown {
    return this.values[key];
  }

  async update(key: string, value: unknown): Promise<void> {
    if (this.isFull) throw new Error("The disk is full.");
    this.values = JSON.parse(JSON.stringify({ ...this.values, [key]: value })) as Record<string, unknown>;
  }
}
