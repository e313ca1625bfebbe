// Replacements for some globals in a user's simulation. The checker and the player rerun handlers, and rely on them to
// be deterministic and quick.

const throwNondeterministic = (what: string, alternative: string): never => {
  throw new Error(`${what} is not deterministic. Use ${alternative}.`);
};

export const deterministicMath: Math = Object.create(Math, {
  random: { value: () => throwNondeterministic("Math.random()", "here.choose([…])") },
}) as Math;

export const DeterministicDate = class extends Date {
  constructor(...args: readonly [] | readonly [number | string | Date]) {
    if (args.length === 0) throwNondeterministic("new Date()", "here.now");
    super(...(args as readonly [number]));
  }

  static override now(): never {
    return throwNondeterministic("Date.now()", "here.now");
  }
};

/** Replaces `RegExp`. A match cannot be interrupted, so only literals, which the compiler inspects, are allowed. */
export function rejectDynamicRegExp(): never {
  throw new Error("Write regular expressions as /…/, so that they can be checked before they run.");
}

/** Calls `count` before each iteration of a for…of loop. */
export function* countIterations<T>(list: Iterable<T>, count: () => void): Iterable<T> {
  for (const one of list) {
    count();
    yield one;
  }
}
