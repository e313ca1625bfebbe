// Incremental checking of long histories, and the messages that the page and its worker exchange for it. Short
// histories are checked in the page, by the same properties.
import { bisect } from "#base/binary-search";
import type { ClientEvent } from "#simulator/kernel/client-history";
import type { RunSetup } from "#simulator/kernel/model";
import type { Lab } from "#simulator/lab-kit/lab";

/** The page's message: the setup the first time, then only new events. */
export interface HistoryUpdate {
  readonly setup?: RunSetup;
  readonly events: readonly ClientEvent[];
}

/** The worker's reply: for each property with a verdict, the number of events needed to reach it. */
export interface HistoryVerdicts {
  readonly decided: Readonly<Record<string, number>>;
}

/** Checks a growing history. Once a property has a verdict, it is not checked again. */
export class IncrementalHistoryChecker {
  readonly #events: ClientEvent[] = [];
  readonly #decided: Record<string, number> = {};
  readonly #properties;
  #checkedCount = 0;

  constructor(lab: Lab, setup: RunSetup) {
    this.#properties = lab.build(setup).properties.filter(({ checkHistory }) => checkHistory);
  }

  append(events: readonly ClientEvent[]): HistoryVerdicts {
    this.#events.push(...events);
    const now = this.#events.slice();
    for (const { id, kind, checkHistory } of this.#properties) {
      const decides = (history: readonly ClientEvent[]): boolean => checkHistory?.(history) === (kind === "reachable");
      if (this.#decided[id] === undefined && decides(now)) this.#decided[id] = this.#first(decides);
    }
    this.#checkedCount = now.length;
    return { decided: { ...this.#decided } };
  }

  /** Binary-searches the new events for the shortest prefix of the history that yields a verdict. */
  #first(decides: (history: readonly ClientEvent[]) => boolean): number {
    const events = this.#events;
    return bisect(Math.min(this.#checkedCount + 1, events.length), events.length, (count) =>
      decides(events.slice(0, count)),
    );
  }
}

/** Returns the worker's message handler, which accumulates the history. */
export function historyUpdateHandler(lab: Lab): (update: HistoryUpdate) => HistoryVerdicts {
  let checker: IncrementalHistoryChecker | undefined;
  return ({ setup, events }) => {
    if (setup) checker = new IncrementalHistoryChecker(lab, setup);
    return checker?.append(events) ?? { decided: {} };
  };
}
