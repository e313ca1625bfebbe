// A naive liveness checker, used as an oracle: it answers every question about a state by walking the graph from it.

export interface Step<S> {
  /** Undefined for a step that fairness does not require. */
  readonly turn: string | undefined;
  readonly next: S;
  /** Restricts the step to the prefix of an endless run, or to its loop. */
  readonly only?: "prefix" | "loop";
}

export interface System<S> {
  readonly init: S;
  steps(state: S): readonly Step<S>[];
  key(state: S): string;
  isGoal(state: S): boolean;
}

interface Place {
  readonly isGoal: boolean;
  readonly steps: readonly Step<string>[];
}

function placesOf<S>({ init, steps, key, isGoal }: System<S>): ReadonlyMap<string, Place> {
  const places = new Map<string, Place>();
  for (let found = [init]; found.length > 0;) {
    const next: S[] = [];
    for (const state of found) {
      if (places.has(key(state))) continue;
      const after = steps(state);
      places.set(key(state), {
        isGoal: isGoal(state),
        steps: after.map((step) => ({ ...step, next: key(step.next) })),
      });
      next.push(...after.map(({ next: to }) => to));
    }
    found = next;
  }
  return places;
}

/** Returns each state's distance from `from`, along paths of included states. */
function distances(
  places: ReadonlyMap<string, Place>,
  from: string,
  isIncluded: (key: string) => boolean,
  part: "prefix" | "loop" = "prefix",
): ReadonlyMap<string, number> {
  const known = new Map(isIncluded(from) ? [[from, 0]] : []);
  for (const [key, distance] of known)
    for (const { next: to, only = part } of places.get(key)?.steps ?? [])
      if (only === part && !known.has(to) && isIncluded(to)) known.set(to, distance + 1);
  return known;
}

export function progressSlowly<S>(system: System<S>) {
  const places = placesOf(system);
  const isGoal = (key: string): boolean => places.get(key)?.isGoal === true;
  const hasWayOut = (key: string): boolean => [...distances(places, key, () => true).keys()].some(isGoal);
  const before = distances(places, system.key(system.init), (key) => !isGoal(key));
  const open = new Set([...before.keys()].filter(hasWayOut));
  const around = new Map([...open].map((key) => [key, distances(places, key, (to) => open.has(to), "loop")]));
  /** Returns whether a run that cycles through this state's whole strongly connected component is fair. */
  const isFair = (key: string): boolean => {
    const visited = [...(around.get(key)?.keys() ?? [])].filter((other) => around.get(other)?.has(key));
    const stepsIn = visited.map((one) => (places.get(one)?.steps ?? []).filter(({ only }) => only !== "prefix"));
    const taken = new Set(
      stepsIn.flatMap((steps) => steps.filter(({ next }) => visited.includes(next)).map(({ turn }) => turn)),
    );
    return (stepsIn[0] ?? []).every(
      ({ turn }) =>
        turn === undefined || taken.has(turn) || !stepsIn.every((steps) => steps.some((step) => step.turn === turn)),
    );
  };
  return {
    states: places.size,
    noWayOut: [...before].find(([key]) => !open.has(key))?.[1],
    endless: [...open].some(isFair),
  };
}
