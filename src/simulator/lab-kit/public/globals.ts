// Replacements for some globals in a user's simulation. The checker and the player rerun handlers, and rely on them to
// be deterministic and quick.
import { describeCycle } from "./plain-data";

const throwNondeterministic = (what: string, alternative: string): never => {
  throw new Error(`${what} is not deterministic. Use ${alternative}.`);
};

export const deterministicMath: Math = Object.freeze(
  Object.create(Math, {
    random: { value: () => throwNondeterministic("Math.random()", "here.choose([…])") },
  }) as Math,
);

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

/** Describes a value that was thrown in place of an `Error`. */
export function describeThrown(value: unknown): string {
  if (typeof value !== "object") return String(value as string);
  return `It threw ${describeCycle(value) ? "an object" : JSON.stringify(value)}. Throw an Error, to see the line.`;
}
