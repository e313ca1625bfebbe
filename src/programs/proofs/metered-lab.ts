// Limits the work that searches ask of a simulation's own code. The checker caches every call, so a search's time in
// the sandbox depends on the number of distinct calls far more than on the number of states.
import type { NetworkProperty } from "#simulator/kernel/network";
import type { Lab } from "#simulator/lab-kit/lab";
import { noErrorsPropertyId } from "#simulator/lab-kit/user-lab";

export class OutOfWork extends Error {}

/** A call costs as much as passing this many client events. */
const eventsPerCall = 8;

/** Returns a simulation whose models throw `OutOfWork` once they have made about `callsMax` calls between them. */
export function metered(lab: Lab, callsMax: number): Lab {
  let calls = 0;
  const charge = (cost: number): void => {
    if ((calls += cost) > callsMax) throw new OutOfWork();
  };
  const meteredProperty = (property: NetworkProperty<unknown, unknown>): NetworkProperty<unknown, unknown> => {
    const { id, checkHistory, nodeViews } = property;
    if (checkHistory)
      return {
        ...property,
        checkHistory: (events) => (charge(1 + events.length / eventsPerCall), checkHistory(events)),
      };
    if (!nodeViews || id === noErrorsPropertyId) return property;
    return { ...property, nodeViews: { ...nodeViews, holds: (views) => (charge(1), nodeViews.holds(views)) } };
  };
  return {
    ...lab,
    build: (setup) => {
      const model = lab.build(setup);
      const { protocol } = model;
      return {
        ...model,
        protocol: { ...protocol, on: (...call) => (charge(1), protocol.on(...call)) },
        properties: model.properties.map(meteredProperty),
      };
    },
  };
}
