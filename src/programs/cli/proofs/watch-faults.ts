// Checks the values that a remark puts in the paper's margin against those that its picture supplies.
import { joinList } from "#base/text";
import type { Watches } from "#simulator/views/diagram/board/contract";
import { error, type Proof, warning } from "#programs/proofs/proof";
import type { Subject } from "./subjects";

/** The margin holds two lines of about twelve characters. */
const margin = { lines: 2, characters: 24 };

/** `statesOf` returns the picture's values at rest, and then in the other states that the remark shows. */
export function watchProof(
  subject: Subject,
  statesOf: () => readonly (Watches | undefined)[],
): Pick<Proof, "notes" | "faults"> {
  if (subject.kind !== "remark" || subject.watches.length === 0) return { notes: [], faults: [] };
  const states = statesOf();
  const known = [...new Set(states.flatMap((watches) => Object.keys(watches ?? {})))];
  const faults = subject.watches.flatMap((name) => {
    if (!known.includes(name))
      return error(`The picture has no value “${name}” to watch; it has ${joinList(known) || "none"}.`);
    const long = states
      .flatMap((watches) => watches?.[name]?.text ?? [])
      .find((text) => text.length > margin.characters || text.split("\n").length > margin.lines);
    return long === undefined
      ? []
      : warning(`The value “${name}” is too long for the margin: ${JSON.stringify(long)}.`);
  });
  const atRest = subject.watches.map(
    (name) => `${name}: ${states[0]?.[name]?.text.replaceAll("\n", " ") ?? "nothing"}`,
  );
  return { notes: [`In the margin, at rest: ${atRest.join("; ")}`], faults };
}
