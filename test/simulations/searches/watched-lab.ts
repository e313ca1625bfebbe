// A built-in protocol that notes which of its handlers have been called.
import type { Lab } from "#simulator/lab-kit/lab";
import type { AnyDefinition } from "#simulator/lab-kit/public/any-types";
import { builtInLab } from "#simulator/lab-kit/public/built-in";

interface WatchedLab {
  readonly lab: Lab;
  /** The names of the handlers that have yet to be called. */
  readonly unreached: ReadonlySet<string>;
}

export async function watchedLab(id: string): Promise<WatchedLab> {
  const path = `../../../src/simulations/protocols/${id}/lab`;
  const definition: AnyDefinition = (await import(path)).default;
  const unreached = new Set<string>();
  function watch<A extends unknown[], R>(name: string, handler: (...args: A) => R): (...args: A) => R {
    unreached.add(name);
    return (...args) => {
      unreached.delete(name);
      return handler(...args);
    };
  }
  const { onRequest, onTimer, onCrash, onMessage } = definition;
  const lab = builtInLab(id, {
    ...definition,
    ...(onRequest && { onRequest: watch("onRequest", onRequest) }),
    ...(onTimer && { onTimer: watch("onTimer", onTimer) }),
    ...(onCrash && { onCrash: watch("onCrash", onCrash) }),
    onMessage: Object.fromEntries(
      Object.entries(onMessage).map(([type, handler]) => [type, watch(`onMessage.${type}`, handler)]),
    ),
  });
  return { lab: lab as Lab, unreached };
}
