// Interns client histories. The order of adjacent calls, or of adjacent responses, does not affect which operations
// precede which, so each such group is sorted by client.
import type { ClientEvent } from "#simulator/kernel/client-history";
import type { Interner, InternerRegistry } from "./interner";

export class HistoryInterner {
  readonly events: Interner<ClientEvent>;
  /** Histories as lists of event ids. */
  readonly interner: Interner<readonly number[]>;

  constructor(interners: InternerRegistry) {
    this.events = interners.create<ClientEvent>();
    this.interner = interners.create(JSON.stringify);
  }

  /** Returns the id of a history with one more event. */
  add(id: number, event: number): number {
    const history = this.interner.value(id);
    const { type, client } = this.events.value(event);
    let at = history.length;
    for (; at > 0; at--) {
      const previous = this.events.value(history[at - 1] as number);
      if (previous.type !== type || previous.client <= client) break;
    }
    return this.interner.id(history.toSpliced(at, 0, event));
  }

  intern(events: readonly ClientEvent[]): number {
    return events.reduce((id, event) => this.add(id, this.events.id(event)), this.interner.id([]));
  }

  contents(id: number): readonly ClientEvent[] {
    return this.interner.value(id).map((event) => this.events.value(event));
  }
}
