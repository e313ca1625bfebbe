// Calls the functions in a user's file. Loops and calls are counted so that none runs for ever, exceptions are given a
// position in the source, and returned data is frozen because the engine keeps it.
import { SourceError, type SourceFile, type SourcePosition } from "../source-error";
import type { Sandbox } from "../user-lab";
import type { HideCaches } from "./caches";
import { countIterations, describeThrown } from "./globals";
import { mutationAdvice, type NameSite, type OuterState } from "./outer-state";
import { freezePlainData } from "./plain-data";
import type { FunctionSites } from "./script-guards";

/** The limit on loop iterations, and on function calls, within one call from the engine. */
const usualRoundsMax = 1_000_000;
/** A picture may compute the pixels of photos. */
export const pictureRoundsMax = 20_000_000;
/** The time budget that slow calls share while the user waits. */
const budgetMs = 2000;
/** The duration above which a call counts as slow. */
const slowMs = 50;
const sandboxedSlowMs = 250;

/** Ways to detect a function that takes too long. */
export interface Watchdog {
  /**
   * A counter in shared memory, incremented when a call begins and when it ends. If it stays at one odd value, another
   * thread can tell that a function is stuck.
   */
  readonly beats?: Int32Array;
  /** A clock in milliseconds, for threads that cannot be terminated. Functions then stop when their time is up. */
  readonly clock?: () => number;
  /** Called once if the simulation is stopped for good, because it hung in the sandbox or because it is refused. */
  readonly onHalt?: ((error: SourceError, hasHung: boolean) => void) | undefined;
}

/** How the engine calls a definition's functions. */
export interface CallGuard {
  /** Whether the code is a user's, whose exceptions are caught and whose declared symmetry is verified. */
  readonly catchesErrors: boolean;
  /** Whether the code may be anyone's, so that the engine's own work on its results has to be limited too. */
  readonly isSandboxed?: boolean;
  /** Records a mistake that does no harm. Only a user's code has it. */
  warn?(message: string): void;
  /** Records a mistake that rules out a check. Only a user's code has it. */
  reject?(error: SourceError): SourceError;
  /** Returns an error that names a function of the definition, and has a position if possible. */
  errorIn?(name: string, reason: string, place?: SourcePosition): SourceError;
  /** Protects data that the engine keeps from being changed in place. */
  freeze<T>(value: T): T;
  run<T>(call: () => T, roundsMax?: number): T;
  /** Like `run`, for a function whose result the engine keeps. `name` identifies the function in errors. */
  make<T>(name: string, call: () => T): T;
  /** Records any exception and continues with the result of `otherwise`. */
  attempt<T>(call: () => T, otherwise: (error: SourceError) => T): T;
}

/** Runs an author's function, and returns `fallback` if it throws. */
export const callWithFallback = <T>(calls: CallGuard, call: () => T, fallback: T, roundsMax?: number): T =>
  calls.attempt(
    () => calls.run(call, roundsMax),
    () => fallback,
  );

/** Like `callWithFallback`, for a function without which the simulation cannot be checked. */
export function callOrReject<T>(calls: CallGuard, name: string, call: () => T, fallback: T, roundsMax?: number): T {
  const named = (): T => {
    try {
      return calls.run(call, roundsMax);
    } catch (error) {
      if (!(error instanceof SourceError) || !calls.errorIn) throw error;
      throw calls.reject?.(calls.errorIn(name, error.reason, error.place));
    }
  };
  return calls.attempt(named, () => fallback);
}

export class UserCodeGuard implements CallGuard {
  readonly catchesErrors = true;
  readonly #beats: Int32Array;
  readonly #clock: () => number;
  readonly #onHalt: Watchdog["onHalt"];
  readonly #sandbox: Sandbox | undefined;
  #roundsMax = usualRoundsMax;
  #rounds = 0;
  #calls = 0;
  #depth = 0;
  #deadline = Infinity;
  /** What remains of the time budget. It recovers while no call is slow. */
  #remainingMs = budgetMs;
  #lastEnd = 0;
  /** The path of the handler or property that is running. */
  #running: string | undefined;
  /** Undefined until the simulation uses a cache of its own. */
  #hideCaches: HideCaches | undefined;

  /** Once this is set, nothing more is run. */
  halted: SourceError | undefined;
  /** The first mistake that rules out a check. */
  defect: SourceError | undefined;
  files: readonly SourceFile[] = [];
  sites: FunctionSites = {};
  outer: OuterState | undefined;
  /** The first exception that `attempt` caught. */
  thrown: SourceError | undefined;
  /** The number of exceptions that `attempt` has caught. */
  thrownCount = 0;
  /** The first message that `warn` was given. */
  warning: string | undefined;

  constructor({ beats = new Int32Array(1), clock = () => 0, onHalt }: Watchdog = {}, sandbox?: Sandbox) {
    this.#beats = beats;
    this.#clock = clock;
    this.#onHalt = onHalt;
    this.#sandbox = sandbox;
  }

  get isSandboxed(): boolean {
    return this.#sandbox !== undefined;
  }

  get hasUsedCaches(): boolean {
    return this.#hideCaches !== undefined;
  }

  warn(message: string): void {
    this.warning ??= message;
  }

  /** Rethrows any exception as a `SourceError`. */
  run<T>(call: () => T, roundsMax = usualRoundsMax): T {
    this.#throwIfHalted();
    const start = this.#clock();
    this.#remainingMs = Math.min(budgetMs, this.#remainingMs + (start - this.#lastEnd) / 10);
    this.#roundsMax = roundsMax;
    this.#rounds = 0;
    this.#calls = 0;
    this.#deadline = start + this.#remainingMs;
    this.#beat();
    this.#depth++;
    try {
      const result = call();
      this.#inspectOuterState();
      this.#throwIfHalted();
      return result;
    } catch (error) {
      const located = this.#locate(error);
      if (this.#sandbox?.hasHalted()) this.#halt(located, true);
      throw located;
    } finally {
      this.#depth--;
      this.#beat();
      this.#lastEnd = this.#clock();
      if (this.#lastEnd - start > (this.#sandbox ? sandboxedSlowMs : slowMs))
        this.#remainingMs -= this.#lastEnd - start;
      if (this.#remainingMs <= 0) this.halted ??= new SourceError(tooSlow);
    }
  }

  /** Like `run`, but shares the limits of a call that is in progress. */
  readonly enter = <T>(call: () => T): T => (this.#depth > 0 ? call() : this.run(call));

  /** Calls the handler or property with this path, within the limits of the call that is in progress. */
  runAs<T>(name: string, call: () => T): T {
    const enclosing = this.#running;
    this.#running = name;
    try {
      // An earlier function in this call from the engine may have filled a variable.
      this.#inspectOuterState();
      return call();
    } catch (error) {
      const located = this.#locate(error);
      throw located.reason.endsWith(mutationAdvice) ? this.reject(located) : located;
    } finally {
      this.#running = enclosing;
    }
  }

  /** Returns whether a test passes while the simulation's caches are empty. */
  passesWithoutCaches(test: () => boolean): boolean {
    const hide = this.#hideCaches;
    const counts = [this.#rounds, this.#calls] as const;
    [this.#rounds, this.#calls] = [0, 0];
    hide?.(true);
    try {
      return test();
    } catch {
      this.#throwIfHalted();
      return false;
    } finally {
      hide?.(false);
      [this.#rounds, this.#calls] = counts;
    }
  }

  make<T>(name: string, call: () => T): T {
    return this.freezeAs(name, this.run(call));
  }

  readonly freeze = <T>(value: T): T => this.#freeze(this.#running ?? "", value);

  /** Like `freeze`, for the result of the function with this path. */
  freezeAs<T>(name: string, value: T): T {
    try {
      return this.#freeze(name, value);
    } catch (error) {
      throw this.errorIn(name, (error as Error).message);
    }
  }

  #freeze<T>(name: string, value: T): T {
    const field = freezePlainData(value);
    if (field !== undefined)
      this.reject(this.errorIn(name, `It makes “${field}” NaN. Does it calculate with a field that is missing?`));
    return value;
  }

  positionOf(name: string): SourcePosition | undefined {
    const site = Object.hasOwn(this.sites, name) ? this.sites[name] : undefined;
    return site && this.#positionAt(site[0], site[1]);
  }

  errorIn(name: string, reason: string, place = this.positionOf(name)): SourceError {
    return new SourceError(reason.startsWith(`${name}: `) ? reason : `${name}: ${reason}`, place);
  }

  /** If the function with the path `name` belongs to an invariant, not even a single run has a verdict. */
  reject(error: SourceError, name = ""): SourceError {
    this.defect ??= error;
    if (name.startsWith("invariants.")) this.#halt(error, false);
    return error;
  }

  /** Only handlers and properties count, because a picture reads many optional fields of the kit's. */
  readonly reportAbsent = ([field, file, line]: NameSite): void => {
    const name = this.#running;
    if (name === undefined) return;
    const reason = `It reads “${field}”, which does not exist and is never set. Is that misspelt?`;
    this.reject(this.errorIn(name, reason, this.#positionAt(file, line)), name);
  };

  readonly reportCache = (hide: HideCaches): void => {
    this.#hideCaches = hide;
  };

  readonly reportChange = ([variable, file, line]: NameSite): void => {
    if (this.defect) return;
    const reason = `“${variable}” changes while the simulation runs, which the checker cannot follow. Keep all state in the nodes, or use “memoize” for a cache.`;
    this.reject(new SourceError(reason, this.#positionAt(file, line)));
  };

  attempt<T>(call: () => T, otherwise: (error: SourceError) => T): T {
    try {
      return call();
    } catch (error) {
      const located = this.#locate(error);
      this.thrown ??= located;
      this.thrownCount++;
      return otherwise(located);
    }
  }

  /** Counts loop iterations. The compiler inserts a call into every loop (`lab-kit/compiler/counters.ts`). */
  readonly loop = (line: number, count = 1): true => {
    if ((this.#rounds += count) > this.#roundsMax)
      throw new Error(
        `The loop on line ${line} does not end. It was stopped after ${this.#roundsMax.toLocaleString("en")} iterations.`,
      );
    if (this.#rounds % 1024 === 0) this.#checkDeadline();
    return true;
  };

  /** Wraps the iterable of a for…of loop whose body is not a block. */
  readonly each = <T>(line: number, list: Iterable<T>): Iterable<T> => countIterations(list, () => this.loop(line));

  /** Counts function calls. The compiler inserts a call into every function. */
  readonly call = (line: number, count = 1): void => {
    if ((this.#calls += count) > this.#roundsMax)
      throw new Error(
        `The function on line ${line} was stopped after ${this.#roundsMax.toLocaleString("en")} calls. It may be recursing too much.`,
      );
    if (this.#calls % 1024 === 0) this.#checkDeadline();
  };

  #inspectOuterState(): void {
    const changed = this.outer?.findChange();
    if (changed) this.reportChange(changed);
  }

  #halt(error: SourceError, hasHung: boolean): void {
    if (this.halted) return;
    this.halted = error;
    this.#onHalt?.(error, hasHung);
  }

  #positionAt(file: number, line: number): SourcePosition | undefined {
    const path = this.files[file]?.path;
    return path === undefined ? undefined : { path, line: Number(line) };
  }

  #throwIfHalted(): void {
    if (this.halted) throw this.halted;
  }

  #checkDeadline(): void {
    if (this.#clock() > this.#deadline) throw (this.halted = this.#locate(new Error(tooSlow)));
  }

  #locate(error: unknown): SourceError {
    if (error instanceof SourceError) return error;
    const { message, stack = "" } = error instanceof Error ? error : { message: describeThrown(error) };
    const reason = clarifyErrorMessage(message);
    const place = this.#positionIn(stack);
    return place || this.#running === undefined ? new SourceError(reason, place) : this.errorIn(this.#running, reason);
  }

  #beat(): void {
    this.#beats[0] = (this.#beats[0] as number) + 1;
  }

  /** Returns the position of the innermost stack frame that belongs to the author's code. */
  #positionIn(stack: string): SourcePosition | undefined {
    for (const [, text] of stack.matchAll(/simulation\.js:(\d+)/g)) {
      const line = Number(text);
      const file = this.files.find(({ from, lines }) => line >= from && line < from + lines);
      if (file) return { path: file.path, line: line - file.from + 1 };
    }
    return undefined;
  }
}

const tooSlow = `The functions of this simulation took longer than ${budgetMs / 1000} s, so they were stopped.`;

/** Replaces two obscure messages of JavaScript engines with advice. */
function clarifyErrorMessage(message: string): string {
  if (/read.?only|not extensible|not configurable|delete property/i.test(message)) return mutationAdvice;
  if (/call stack|too much recursion|stack overflow/i.test(message))
    return "The call stack overflowed. A function may be recursing for ever.";
  return message;
}
