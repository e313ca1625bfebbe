// Runs inside QuickJS. Gives a simulation the kit, and those globals of a page or of Node that QuickJS lacks.
import { isObject } from "#base/json";
import { mapValues } from "#base/maps";
import { countIterations, DeterministicDate, deterministicMath, rejectDynamicRegExp } from "../public/globals";
import type { ScriptScope } from "../public/kit";
import { type ReportAbsent, scriptGuards } from "../public/script-guards";
import type { HostServices } from "./wire";

/** A call to the host is slow, so iterations and calls are reported in batches. */
const batch = 1024;
let rounds = 0;
let calls = 0;
/** The absent fields that this call has already reported. */
const reported = new Set<string>();

/** Call this as each function ends. It tells the host of any change to the state outside the nodes. */
export let reportOuterChange = (): void => {};

/** Call this as each function starts, so that a replay stops at the same line. */
export function resetCounters(): void {
  rounds = 0;
  calls = 0;
  reported.clear();
}

export function scopeWith(host: HostServices): ScriptScope {
  addGlobals(host);
  const $loop = (line: number): true => {
    if (++rounds % batch === 0) host.countRounds(line, batch);
    return true;
  };
  const reportAbsent: ReportAbsent = (site) => {
    if (!reported.has(site[0])) host.reportAbsent(site);
    reported.add(site[0]);
  };
  const guards = scriptGuards(host.protocol, reportAbsent, host.reportCache, host.cue);
  reportOuterChange = () => {
    const site = guards.$outer.findChange();
    if (site) host.reportChange(site);
  };
  return {
    ...guards,
    $loop,
    $each: (line, list) => countIterations(list, () => $loop(line)),
    $call: (line) => {
      if (++calls % batch === 0) host.countCalls(line, batch);
    },
    Math: deterministicMath,
    Date: DeterministicDate,
    RegExp: rejectDynamicRegExp,
  };
}

function structuredClone(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(structuredClone);
  if (value instanceof Map) return new Map(structuredClone([...value]) as [unknown, unknown][]);
  if (value instanceof Set) return new Set(structuredClone([...value]) as unknown[]);
  if (value instanceof Uint8Array) return value.slice();
  return isObject(value) ? mapValues(value, structuredClone) : value;
}

/** Returns a class of `Intl` that has one method. */
const intlClass = (name: string, method: (options: object | undefined, ...args: never[]) => unknown): object =>
  function (_locale: unknown, options?: object) {
    return { [name]: (...args: never[]) => method(options, ...args) };
  };

function addGlobals({ formats, log }: HostServices): void {
  Object.assign(globalThis, {
    structuredClone,
    console: { log, info: log, warn: log, error: log, debug: log },
    Intl: {
      NumberFormat: intlClass("format", formats.number),
      ListFormat: intlClass("format", formats.list),
      PluralRules: intlClass("select", formats.plural),
      Collator: intlClass("compare", formats.compare),
    },
  });
  Object.assign(Number.prototype, {
    toLocaleString(this: number, _locale?: unknown, options?: object) {
      return formats.number(options, this);
    },
  });
  Object.assign(String.prototype, {
    localeCompare(this: string, other: string, _locale?: unknown, options?: object) {
      return this === other ? 0 : formats.compare(options, this, other);
    },
  });
}
