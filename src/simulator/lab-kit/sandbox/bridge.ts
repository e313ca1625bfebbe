// The host's side of the boundary. Data is copied, and functions are called by number. The guest may send any text, so
// it can name only what it was lent, and only a class's declared members.
import { getOrInsert } from "#base/maps";
import { assertLendable, checkedText, expandedSize, printable, sizeMax } from "./bridge-checks";
import { isOrdinaryNumber, numberText, type Shape, Tag } from "./wire";

type Callable = (...args: unknown[]) => unknown;
type Fields = Record<string, unknown>;

/** Both sides forget what has been lent once it is this much, because a search never lets a finaliser run. */
const lentMax = 20_000;

export class Bridge {
  /** Surrounds each call of a function that the guest has handed over. */
  enter = (call: () => unknown): unknown => call();
  readonly #callGuest: (request: string) => string;
  #nextId = 1;
  /** Negative for an object that was not frozen when it was sent. It is sent again once it is. */
  #ids = new WeakMap<object, number>();
  #lent = new Map<number, object>();
  #lentBefore = new Map<number, object>();
  /** For each call in progress, what had been lent when its function was made. The function may have captured it. */
  readonly #captured: ReadonlyMap<number, object>[] = [];
  readonly #shapes = new Map<object, Shape>();
  readonly #shapesSent = new Set<Shape>();
  readonly #wrappers = new Map<number, WeakRef<Callable>>();
  #unused: number[] = [];
  readonly #finaliser = new FinalizationRegistry<number>((id) => this.#unused.push(id));
  /** The latest exception that the guest was told of, so that its class survives the way back. */
  #thrown: unknown;
  /** The size of the value that is being decoded. */
  #size = 0;
  /** The outermost field that is being decoded. */
  #field: string | undefined;

  constructor(callGuest: (request: string) => string) {
    this.#callGuest = callGuest;
  }

  /** Calls one of the guest's functions. An exception has the guest's stack. */
  call(id: number, args: readonly unknown[], captured: ReadonlyMap<number, object> = this.#lent): unknown {
    // The engine calls `map` or `find` on what should be an array. An impostor must not receive the callback.
    if (typeof args[0] === "function") {
      assertLendable(args[0]);
      throw new Error("An array was expected, but the simulation gave an object.");
    }
    const housekeeping = this.#captured.length === 0 ? this.#tidy() : "";
    this.#captured.push(captured);
    try {
      const request = `[${id},[${args.map((arg) => this.#encode(arg)).join()}]${housekeeping}]`;
      const [isOk, value, stack, isOurs] = JSON.parse(this.#callGuest(request)) as unknown[];
      if (isOk === true) return this.#receive(value);
      const error = isOurs === true && this.#thrown instanceof Error ? this.#thrown : new Error(messageOf(value));
      throw Object.assign(error, { stack: messageOf(stack) });
    } catch (error) {
      // The guest may have been stopped before it had read everything.
      this.#ids = new WeakMap();
      this.#shapesSent.clear();
      throw error;
    } finally {
      this.#captured.pop();
    }
  }

  /** Handles a call from the guest. */
  answer(request: string): string {
    try {
      const [id, member, encoded] = JSON.parse(request) as unknown[];
      const target = this.#find(id);
      const args = listOf(this.#receive([Tag.array, encoded]));
      return `[true,${this.#encode(this.#use(target, member, args))}]`;
    } catch (error) {
      this.#thrown = error;
      return JSON.stringify([false, error instanceof Error ? error.message : "The call failed."]);
    }
  }

  #use(target: object, member: unknown, args: readonly unknown[]): unknown {
    if (member === null && typeof target === "function") return target(...args);
    const shape = this.#shapes.get(Object.getPrototypeOf(target) as object);
    if (shape?.getters.includes(member as string)) return (target as Fields)[member as string];
    if (shape?.methods.includes(member as string))
      return (target as Record<string, Callable>)[member as string]?.(...args);
    throw new Error("The simulation asked for something that it was not given.");
  }

  #find(id: unknown): object {
    for (const table of [this.#lent, this.#lentBefore, ...this.#captured]) {
      const found = table.get(id as number);
      if (found) return found;
    }
    throw new Error("Do not keep “here”, a step or a view after the function that received it has returned.");
  }

  #tidy(): string {
    const isFull = this.#lent.size > lentMax;
    if (!isFull && this.#unused.length === 0) return "";
    if (isFull) [this.#ids, this.#lentBefore, this.#lent] = [new WeakMap(), this.#lent, new Map()];
    const released = this.#unused.filter((id) => !this.#wrappers.get(id)?.deref() && this.#wrappers.delete(id));
    this.#unused = [];
    return `,${isFull ? this.#nextId : 0},[${released.join()}]`;
  }

  #encode(value: unknown): string {
    if (value === undefined) return `[${Tag.undefined}]`;
    if (typeof value === "number" && !isOrdinaryNumber(value)) return `[${Tag.number},"${numberText(value)}"]`;
    if (value === null || (typeof value !== "object" && typeof value !== "function")) return JSON.stringify(value);
    const known = this.#ids.get(value);
    const isFrozen = Object.isFrozen(value);
    if (known !== undefined && known > 0 === isFrozen) return `[${Tag.lent},${Math.abs(known)}]`;
    assertLendable(value);
    const id = this.#nextId++;
    this.#ids.set(value, isFrozen ? id : -id);
    this.#lent.set(id, value);
    if (typeof value === "function") return `[${Tag.function},${id}]`;
    if (Array.isArray(value))
      return `[${Tag.array},${id},[${Array.from(value, (item) => this.#encode(item)).join()}],${isFrozen}]`;
    const fields = Object.entries(value).map(([key, field]) => `${JSON.stringify(key)}:${this.#encode(field)}`);
    const prototype = Object.getPrototypeOf(value) as object | null;
    const content = `${id},{${fields.join()}}`;
    if (prototype === Object.prototype || prototype === null) return `[${Tag.record},${content}]`;
    if (!Object.hasOwn(prototype, "constructor")) return `[${Tag.switches},${content}]`;
    return `[${Tag.instance},${content},${this.#encodeShape(prototype)}]`;
  }

  #encodeShape(prototype: object): string {
    const shape = getOrInsert(this.#shapes, prototype, () => shapeOf(prototype, this.#shapes.size));
    if (this.#shapesSent.has(shape)) return String(shape.id);
    this.#shapesSent.add(shape);
    return JSON.stringify(shape);
  }

  #receive(encoded: unknown): unknown {
    this.#size = 0;
    this.#field = undefined;
    return this.#decode(encoded);
  }

  #count(size: number): void {
    this.#size += size;
    if (this.#size <= sizeMax) return;
    const where = this.#field === undefined ? "" : `, in “${printable(this.#field)}”`;
    throw new Error(`It returned or sent too much data${where}. The limit is ${sizeMax.toLocaleString("en")} values.`);
  }

  #decode(value: unknown): unknown {
    this.#count(typeof value === "string" ? expandedSize(value) : 1);
    if (typeof value === "string") return checkedText(value);
    if (typeof value !== "object" || value === null) return value;
    const [tag, content] = value as readonly unknown[];
    switch (tag) {
      case Tag.undefined:
        return undefined;
      case Tag.number:
        return Number(textOf(content));
      case Tag.lent: {
        const lent = this.#find(content);
        this.#count(expandedSize(lent));
        return lent;
      }
      case Tag.array:
        return listOf(content).map((item) => this.#decode(item));
      case Tag.bytes:
        return Uint8Array.from(listOf(content), (byte) => (typeof byte === "number" ? byte : 0));
      case Tag.function:
        return this.#wrapperOf(Number(content));
      case Tag.record: {
        const fields: Fields = {};
        const enclosing = this.#field;
        for (const [key, field] of Object.entries(content as object)) {
          this.#field = enclosing ?? key;
          fields[checkedText(key)] = this.#decode(field);
        }
        this.#field = enclosing;
        return fields;
      }
      default:
        // It is not plain data, so it is refused with its name if the engine would have to keep it.
        return Object.create({ constructor: { name: messageOf(content) } });
    }
  }

  #wrapperOf(id: number): Callable {
    const known = this.#wrappers.get(id)?.deref();
    if (known) return known;
    const captured = this.#lent;
    const wrapper: Callable = (...args) => this.enter(() => this.call(id, args, captured));
    this.#wrappers.set(id, new WeakRef(wrapper));
    this.#finaliser.register(wrapper, id);
    return wrapper;
  }
}

const textOf = (value: unknown): string => (typeof value === "string" ? value : "");
const messageOf = (value: unknown): string => printable(textOf(value));
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

function shapeOf(prototype: object, id: number): Shape {
  const members = new Map<string, PropertyDescriptor>();
  for (let at = prototype; at !== Object.prototype; at = Object.getPrototypeOf(at) as object)
    for (const [name, member] of Object.entries(Object.getOwnPropertyDescriptors(at)))
      if (name !== "constructor" && !members.has(name)) members.set(name, member);
  const namesOf = (kind: "get" | "value") => [...members].flatMap(([name, member]) => (member[kind] ? name : []));
  return { id, getters: namesOf("get"), methods: namesOf("value") };
}
