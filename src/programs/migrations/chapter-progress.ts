// Version 0.9 stored a chapter's progress under its title without punctuation, so "ch. 1-2" and "ch. 12" shared one
// record. Each chapter now starts from its share of that record, which itself is left as it is.
import { isObject, type JsonObject } from "#base/json";

/** Reads the ranges of chapters from an id that `paperIdOf` made, which spares every page the parser of titles. */
function rangesIn(id: string): readonly (readonly [number, number])[] {
  const [, list = ""] = /^\S+ (?:Chapter|Section)s? (.*?)(?:, pages| of) /.exec(id) ?? [];
  return [...list.matchAll(/([\d.]+)(?:–([\d.]+))?/g)].map(([, first = "", last = first]) => [
    parseInt(first),
    parseInt(last),
  ]);
}

/**
 * The stored plan shows which week the sections' ticks belong to. Nothing shows that for the answers, so every week
 * that `wasOpened` keeps them. A plan of more or fewer chapters than the title names is derived again.
 */
export function chapterShare(record: JsonObject, id: string, wasOpened: boolean): JsonObject {
  const ranges = rangesIn(id);
  const plan = record["plans "];
  const steps: readonly unknown[] = Array.isArray(plan) ? plan : [];
  const planned = steps.flatMap((step) => (isObject(step) && parseInt(String(step["number"]))) || []);
  const own = planned.filter((number) => ranges.some(([first, last]) => number >= first && number <= last));
  const isExact = own.length === planned.length && ranges.flat().every((number) => own.includes(number));
  // A chapter's sections may also count from 1, so the plan is another week's only if it spells the same digits.
  const spell = (numbers: readonly (number | undefined)[]): string => [...new Set(numbers)].join("");
  const isOtherWeeks = [planned, [planned[0], planned.at(-1)]].map(spell).includes(spell(ranges.flat()));
  const isKept = ([name]: readonly [string, unknown]): boolean => {
    if (isExact || (own.length === 0 && !isOtherWeeks) || ranges.length === 0) return true;
    return own.length > 0 ? name !== "plans " : wasOpened && !/^(?:plans|at|movedAt|abstract|done read)\b/.test(name);
  };
  // The marker ensures that the record is stored even if it is otherwise empty, so a removed tick does not come back.
  return { ...Object.fromEntries(Object.entries(record).filter(isKept)), "imported chapter": true };
}
