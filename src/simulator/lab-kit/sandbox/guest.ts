// Runs inside QuickJS, beside the user's code, which can tamper with it. No guarantee may depend on this file.
import type { ScriptScope } from "../public/kit";
import { unknownRules } from "../public/unknown-rules";
import { describeThrown } from "../public/globals";
import { describeCycle } from "../public/plain-data";
import { reportOuterChange, resetCounters, scopeWith } from "./guest-scope";
import { type HostServices, isOrdinaryNumber, numberText, scriptId, type Shape, Tag } from "./wire";

type Callable = (...args: unknown[]) => unknown;
type Fields = Record<string, unknown>;

/** The only function that the host provides. */
declare const askHost: (request: string) => string;

/** Returns its argument from `new`, so that a subclass adds its private fields to that object. */
const Existing = function (target: object): object {
  return target;
} as unknown as new (target: object) => object;

/**
 * Gives the host's functions, instances and frozen data their ids, so that none needs to be copied back. A `WeakMap`
 * would be several times slower in QuickJS.
 */
class Lent extends Existing {
  readonly #id: number;

  constructor(target: object, id: number) {
    super(target);
    this.#id = id;
  }

  static idOf(value: object): number | undefined {
    return #id in value ? value.#id : undefined;
  }
}

/** What the host has sent since it last started afresh, by id. QuickJS's `Map` hashes consecutive numbers badly. */
let received: Record<number, unknown> = {};
let firstId = 0;
const { idOf } = Lent;
const prototypes = new Map<number, object>();
const ownFunctions: Record<number, Callable> = {};
const ownIds = new WeakMap<object, number>();
let ownCount = 0;
const hostErrors = new WeakSet<object>();

function encode(value: unknown): unknown {
  switch (typeof value) {
    case "string":
    case "boolean":
      return value;
    case "number":
      return isOrdinaryNumber(value) ? value : [Tag.number, numberText(value)];
    case "undefined":
      return [Tag.undefined];
    case "object":
      return value && encodeObject(value);
    case "function": {
      const lentId = idOf(value);
      if (lentId !== undefined) return [Tag.lent, lentId];
      const id = ownIds.get(value) ?? ownCount++;
      ownIds.set(value, id);
      ownFunctions[id] = value as Callable;
      return [Tag.function, id];
    }
    default:
      return [Tag.other, typeof value];
  }
}

/** Like `encode`, but names the field that makes a value endless. */
function encodeWhole(value: unknown): unknown {
  try {
    return encode(value);
  } catch (error) {
    const cycle = describeCycle(value);
    throw cycle === undefined ? error : new Error(cycle);
  }
}

function encodeObject(value: object): unknown {
  const id = idOf(value);
  if (id !== undefined && id >= firstId) return [Tag.lent, id];
  if (Array.isArray(value)) return [Tag.array, value.map(encode)];
  const kind: unknown = Object.getPrototypeOf(value);
  if (kind !== Object.prototype && kind !== null) {
    // An instance cannot be copied, however long ago it was lent.
    if (id !== undefined) return [Tag.lent, id];
    return value instanceof Uint8Array ? [Tag.bytes, [...value]] : [Tag.other, value.constructor.name];
  }
  const fields: Fields = { ...value };
  for (const key in fields) if (typeof fields[key] !== "string") fields[key] = encode(fields[key]);
  return [Tag.record, fields];
}

function decode(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  const list = value as readonly [tag: number, id: number, content: Fields, extra: unknown];
  const tag = list[0];
  const id = list[1];
  if (tag === Tag.lent) return received[id];
  if (tag === Tag.undefined) return undefined;
  if (tag === Tag.number) return Number(id);
  const made: object = tag === Tag.function ? (...args: unknown[]) => ask(id, null, args) : list[2];
  received[id] = made;
  const fields = made as Fields;
  for (const key in fields) if (typeof fields[key] === "object") fields[key] = decode(fields[key]);
  if (tag === Tag.array || tag === Tag.record) {
    // A list that the host has not frozen may be sorted in place.
    if (tag === Tag.record || list[3]) Object.freeze(new Lent(made, id));
    return made;
  }
  if (tag === Tag.instance) Object.setPrototypeOf(made, prototypeFor(list[3] as Shape | number));
  if (tag === Tag.switches) Object.setPrototypeOf(made, unknownRules(Object.keys(made)));
  return new Lent(made, id);
}

function ask(id: number | undefined, member: string | null, args: readonly unknown[]): unknown {
  const reply = JSON.parse(askHost(JSON.stringify([id, member, args.map(encodeWhole)]))) as [boolean, unknown];
  if (reply[0]) return decode(reply[1]);
  const error = new Error(reply[1] as string);
  hostErrors.add(error);
  throw error;
}

/** Rewrites the arguments and results of the two methods of `here` that would otherwise cross badly. */
const adapters: Readonly<Record<string, (call: Callable, args: unknown[]) => unknown>> = {
  // The option is returned itself, not as a copy.
  choose: (call, [from, weights]) => (from as unknown[])[call([...(from as unknown[]).keys()], weights) as number],
  // The sentence is made at once, because a long search would never release the function.
  explain(call, [sentence, about]) {
    let said = sentence;
    try {
      if (typeof sentence === "function") said = sentence() ?? sentence;
    } catch {
      // The host calls it again, and reports the error, if the sentence is ever shown.
    }
    return call(said, about);
  },
};

function prototypeFor(shape: Shape | number): object {
  if (typeof shape === "number") return prototypes.get(shape) as object;
  const prototype: Fields = {};
  for (const name of shape.getters)
    Object.defineProperty(prototype, name, {
      get(this: object) {
        const value = ask(idOf(this), name, []);
        Object.defineProperty(this, name, { value });
        return value;
      },
    });
  for (const name of shape.methods)
    Object.defineProperty(prototype, name, {
      value(this: object, ...args: unknown[]) {
        const adapt = adapters[name];
        const id = idOf(this);
        return adapt ? adapt((...given) => ask(id, name, given), args) : ask(id, name, args);
      },
    });
  prototypes.set(shape.id, prototype);
  return prototype;
}

function describe(error: unknown): unknown[] {
  const { message, stack } = error instanceof Error ? error : new Error(describeThrown(error));
  return [false, message, stack, hostErrors.has(error as object)];
}

/** Handles a call from the host. */
export function serve(request: string): string {
  const [id, args, afreshFrom, released] = JSON.parse(request) as [number, unknown[], number?, number[]?];
  if (afreshFrom) {
    firstId = afreshFrom;
    received = {};
  }
  if (released) for (const each of released) delete ownFunctions[each];
  const given = args.map(decode);
  resetCounters();
  try {
    const result = (ownFunctions[id] as Callable)(...given);
    reportOuterChange();
    return JSON.stringify([true, encodeWhole(result)]);
  } catch (error) {
    return JSON.stringify(describe(error));
  }
}

export function setScript(script: (scopeFor: (files: unknown, source: unknown) => ScriptScope) => unknown): void {
  ownFunctions[scriptId] = (host) => {
    const { servicesFor } = host as { readonly servicesFor: (...args: unknown[]) => HostServices };
    return script((files, source) => scopeWith(servicesFor(files, source)));
  };
}

export const currentStack = (): string | undefined => new Error().stack;
