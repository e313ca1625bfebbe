// A *detour* replaces a stop's stage, but not its heading: a place that the leader typed, or a match of a search.
import { findText } from "../papers/quotations/find-text";
import { canonicalFloatName } from "../papers/references/reference";
import { type Material, runOfPlace, type Stop } from "./running-order";
import { placeSpot, spanSpot } from "./spots";
import { placeNamedIn, type TypedLine } from "./typed-line";

export type Detour = Pick<Stop, "label" | "spot" | "run"> & { readonly query?: string; readonly match?: number };

/** Names the figure that a detour shows, because the minute is filed under a heading that does not. */
export function citingDetour(minute: string, detour: Detour | undefined): string {
  const name = detour && canonicalFloatName(detour.label);
  return name === undefined || placeNamedIn(minute) === name ? minute : `${minute.trimEnd()} (${name})`;
}

/** If the line leads nowhere, the hint says why. A repeated search finds the next match. */
export function detourTo(
  material: Pick<Material, "paper" | "runs" | "guide">,
  typed: Extract<TypedLine, { kind: "jump" | "find" }>,
  current?: Detour,
): { readonly hint: string; readonly detour?: Detour } {
  const { paper } = material;
  if (typed.kind === "jump") {
    const { place } = typed;
    const spot = paper && placeSpot(paper, place);
    const run = runOfPlace(material, place);
    if (!spot && !run) return { hint: paper ? `${place} is not in this PDF` : "No PDF is open" };
    return { hint: `show ${place}`, detour: { label: /^[§p]/.test(place) ? "" : place, spot, run } };
  }
  if (!paper) return { hint: "No PDF is open" };
  const { query } = typed;
  const matches = findText(paper.passages, typed.query);
  const match = current?.query === query ? ((current.match ?? 0) + 1) % matches.length : 0;
  const span = matches[match];
  const count = `${match + 1} of ${matches.length}`;
  if (!span) return { hint: query === "" ? "Type the words to find" : "Not in the paper" };
  return {
    hint: `show ${count}`,
    detour: { label: `“${query}”, ${count}`, query, match, spot: spanSpot(paper, span) },
  };
}
