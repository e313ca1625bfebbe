// Finds the position to which a phrase in the passage moves a scene's handles.
import { applyVocabulary } from "#simulator/views/presenter";
import { isSameName } from "../story/phrases";
import { type Handled, type Position, startingPosition } from "./handle";
import { type Outcome, zonesOf } from "./outcomes";

/** Returns a handle's strip with all handles at their start, or undefined if it is still being computed. */
export type StartingStrip = (handle: number) => readonly Outcome[] | undefined;

/**
 * `step` is "start", "end", a zone's name, a value, or a setting and value such as "R=1". A bare value applies to the
 * first handle that has it. At most one handle moves from its start. Returns undefined if `step` matches nothing.
 */
export function positionOfPhrase(handled: Handled, step: string, stripOf: StartingStrip): Position | undefined {
  const start = startingPosition(handled);
  if (step === "start" || step === "end") return start;
  const byValue = handled.tracks.flatMap(({ handle, stops }, at) => {
    const names = [handle.name, handle.moves].filter((name) => typeof name === "string");
    const prefixes = ["", ...names.map((name) => `${name}=`)];
    const value = stops.find((stop) => prefixes.some((prefix) => isSameName(`${prefix}${stop}`, step)));
    return value === undefined ? [] : [start.with(at, value)];
  });
  if (byValue.length > 0) return byValue[0];
  for (const [at, { stops, start: own }] of handled.tracks.entries()) {
    const here = stops.indexOf(own);
    const named = zonesOf(stripOf(at) ?? []).filter(({ name }) =>
      isSameName(applyVocabulary(name, handled.lab.presenter), step),
    );
    if (named.some(({ first, last }) => first <= here && here <= last)) return start;
    const [zone] = named;
    if (zone) return start.with(at, stops[Math.floor((zone.first + zone.last) / 2)] ?? own);
  }
  return undefined;
}
