// Holds a page's state: one immutable value, which changes only when a pure `update` is applied to an event.
import { useLayoutEffect, useState } from "preact/hooks";

export interface ReadableStore<State> {
  readonly state: State;
  /** Calls `listener` synchronously after each change. Returns the function that unsubscribes. */
  readonly subscribe: (listener: () => void) => () => void;
}

export interface Store<State, Event> extends ReadableStore<State> {
  readonly dispatch: (event: Event) => void;
}

export function createStore<State, Event>(
  initial: State,
  update: (state: State, event: Event) => State,
): Store<State, Event> {
  let state = initial;
  const listeners = new Set<() => void>();
  return {
    get state() {
      return state;
    },
    dispatch: (event) => {
      const before = state;
      state = update(before, event);
      if (state !== before) for (const listener of listeners) listener();
    },
    subscribe: (listener) => {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}

/** Calls `listener` whenever the selected part of the state has changed. Returns the function that stops. */
export function watch<State, Part>(
  store: ReadableStore<State>,
  select: (state: State) => Part,
  listener: (part: Part, before: Part) => void,
): () => void {
  let seen = select(store.state);
  return store.subscribe(() => {
    const before = seen;
    seen = select(store.state);
    if (seen !== before) listener(seen, before);
  });
}

/** Returns a part of the store's state, and renders the component again when that part changes. */
export function useSelected<State, Part>(store: ReadableStore<State>, select: (state: State) => Part): Part {
  const [, setSeen] = useState(select(store.state));
  useLayoutEffect(() => {
    // A child's effect may have changed the state since this component rendered.
    setSeen(select(store.state));
    return store.subscribe(() => setSeen(select(store.state)));
  }, [store]);
  return select(store.state);
}

export const useStore = <State>(store: ReadableStore<State>): State => useSelected(store, (state) => state);
