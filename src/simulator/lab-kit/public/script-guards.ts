// The checks that run beside a user's code, directly or inside the sandbox.
import { isObject } from "#base/json";
import type * as Contract from "../contract/contract";
import { Caches, type HideCaches } from "./caches";
import * as functions from "./kit-functions";
import { type NameSite, OuterState } from "./outer-state";

/** Maps the path of each function in a definition, such as “onMessage.Ping”, to its file's index and its line. */
export type FunctionSites = Readonly<Record<string, readonly [file: number, line: number]>>;

/** Receives a read of a field that does not exist, and that the simulation never writes. */
export type ReportAbsent = (site: NameSite) => void;

type Define = (definition: Contract.Definition<Contract.Types>, sites: FunctionSites) => Contract.Simulation;

/** The part of a compiled file's scope that guards against state outside the nodes, and against misspelt fields. */
export interface ScriptGuards {
  readonly kit: typeof Contract;
  readonly $outer: OuterState;
  /** Returns the object whose field `name` is about to be read. */
  readonly $owner: <T>(name: string, file: number, line: number, owner: T) => T;
  /** Returns the value of a field that was destructured. */
  readonly $defined: <T>(name: string, file: number, line: number, value: T) => T;
}

export function scriptGuards(
  define: Define,
  reportAbsent: ReportAbsent,
  reportCache: (hide: HideCaches) => void,
  cue: typeof Contract.cue = functions.cue,
): ScriptGuards {
  const outer = new OuterState(new Caches(reportCache));
  const sealing =
    <A extends readonly unknown[], V>(compute: (...args: A) => V) =>
    (...args: A): V =>
      outer.keep(() => compute(...args));
  const protocol = (definition: Parameters<Define>[0]): Contract.Simulation => {
    outer.add(["protocol", 0, 1], () => definition);
    const simulation = define(definition, Object.fromEntries(functionSites(definition, [])));
    outer.exempt(simulation);
    return simulation;
  };
  return {
    kit: {
      ...functions,
      cue,
      protocol: protocol as typeof Contract.protocol,
      oncePerRun: (compute) => functions.oncePerRun(sealing(compute)),
      memoize: (compute) => functions.memoize(sealing(compute)),
    },
    $outer: outer,
    $owner: (name, file, line, owner) => {
      if (owner !== undefined && owner !== null && !(name in Object(owner))) reportAbsent([name, file, line]);
      return owner;
    },
    $defined: (name, file, line, value) => {
      if (value === undefined) reportAbsent([name, file, line]);
      return value;
    },
  };
}

/** The depth of “invariants.mutex.holds”. */
const pathLengthMax = 3;

/** Reads each function's position from the counter that the compiler has put into it (`compiler/counters.ts`). */
function functionSites(value: unknown, path: readonly string[]): readonly [string, FunctionSites[string]][] {
  if (typeof value === "function") {
    const [, line, file] = /\$call\((\d+)\/\*(\d+)\*\/\)/.exec(String(value)) ?? [];
    return line === undefined ? [] : [[path.join("."), [Number(file), Number(line)]]];
  }
  if (!isObject(value) || path.length === pathLengthMax) return [];
  return Object.entries(value).flatMap(([key, field]) => functionSites(field, [...path, key]));
}
