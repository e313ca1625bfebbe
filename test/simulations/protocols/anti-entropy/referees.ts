// Bilateral anti-entropy. Versions are ordered by their counters, and then by their writers' places in the list.
import type { AntiEntropyTypes, Entry } from "#simulations/protocols/anti-entropy/state";
import type { Referees } from "../../referees/referee";
import { sentOfType } from "../../referees/relations";

const isEarlier = (nodes: readonly string[], one: Entry | undefined, other: Entry): boolean =>
  !one || (one.count - other.count || nodes.indexOf(one.by) - nodes.indexOf(other.by)) < 0;

export const antiEntropy: Referees<AntiEntropyTypes, "entries" | "session"> = {
  shared: ({ nodes, steps, moments }) =>
    sentOfType(steps, "Pull").some(({ step, to, message: { nth, entries } }) => {
      const end = steps.find(({ index, node, after }) => index > step.index && node === step.node && !after.session);
      if (end?.received?.nth !== nth) return false;
      return moments.slice(end.index).some(({ states }) =>
        Object.entries(entries).some(([key, offered]) => {
          const held = states[to]!.entries[key];
          return !held || (held.value !== offered.value && !isEarlier(nodes, offered, held));
        }),
      );
    }),
  forward: ({ nodes, steps }) =>
    steps.some(({ before, after }) =>
      Object.entries(before.entries).some(([key, had]) => isEarlier(nodes, after.entries[key], had)),
    ),
  patient: ({ moments }) =>
    moments.some(
      ({ states, inFlight, timers }) =>
        inFlight.length === 0 &&
        Object.entries(states).some(
          ([node, { session }]) => session !== null && !timers.some((timer) => timer.node === node),
        ),
    ),
};
