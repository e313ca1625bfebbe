// What may cross the sandbox's boundary. These checks protect all the code that later handles a simulation's data.
import { memoize } from "#base/maps";
import { sum } from "#base/numbers";

/** The most values in one result or message. A long string counts as several. */
export const sizeMax = 100_000;
const charactersPerValue = 16;
const textLengthMax = 100_000;
const errorLengthMax = 2000;

/**
 * The engine uses a simulation's strings as keys, and these two would reach its own prototypes and functions. Preact
 * would also render an object whose `constructor` is undefined as an element.
 */
const reservedNames: ReadonlySet<string> = new Set(["__proto__", "constructor"]);
/** The characters that begin a terminal's escape sequences, overwrite its line or change its character set. */
// oxlint-disable-next-line no-control-regex
const escapes = /[\b\x0e\x1b\x90\x98\x9b\x9d-\x9f]|\r(?!\n)/g;

export function checkedText(text: string): string {
  if (text.length > textLengthMax) throw new Error("This function returned or sent too much data.");
  if (reservedNames.has(text)) throw new Error(`Nothing in a simulation can be named “${text}”.`);
  if (text.search(escapes) >= 0) throw new Error("A simulation's text cannot contain a terminal's escape characters.");
  return text;
}

/** Makes the text of a guest's exception safe to show. */
export const printable = (text: string): string => text.slice(0, errorLengthMax).replaceAll(escapes, " ");

const sizeOfObject = memoize((value: object): number => {
  const keys = Array.isArray(value) ? "" : Object.keys(value).join("");
  return expandedSize(keys) + sum(Object.values(value).map(expandedSize));
});

/**
 * Counts shared parts each time that they occur, as hashing or printing the value would. A state that holds its
 * predecessor twice takes a few characters to send, but doubles in size with every step.
 */
export function expandedSize(value: unknown): number {
  if (typeof value === "string") return 1 + value.length / charactersPerValue;
  return typeof value === "object" && value !== null ? sizeOfObject(value) : 1;
}

/** Throws unless the value is data, a closure of ours, or an instance of a class that declares `isLendable`. */
export function assertLendable(value: object): void {
  if (!isLendable(value)) throw new Error("A name in the simulation belongs to every object, as “toString” does.");
}

function isLendable(value: object): boolean {
  // The engine looks fields up by names that the author chose, so it might pass on `state["toString"]`.
  if (typeof value === "function")
    return !Object.hasOwn(value, "prototype") && !Function.prototype.toString.call(value).includes("[native code]");
  if (Object.hasOwn(value, "constructor")) return false;
  const prototype = Object.getPrototypeOf(value) as object | null;
  if (prototype === null || prototype === Object.prototype || prototype === Array.prototype) return true;
  // The prototype of `run.rules` has no constructor.
  return !Object.hasOwn(prototype, "constructor") || "isLendable" in prototype.constructor;
}
