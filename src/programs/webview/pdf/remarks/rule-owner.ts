// Finds the remark to which a rule's switch gives the pane.
import { isInRange } from "#reading/papers/plans/plan-anchors";
import type { PaperState } from "../paper-state";
import type { NumberedRemark } from "./shown-remarks";

/** Returns a remark that names a rule, or else one whose passage states it. One that does both comes first. */
export function ownerOf(
  { lab, id }: { readonly lab: string; readonly id: string },
  placed: readonly NumberedRemark[],
  { rules, content }: Pick<PaperState, "rules" | "content">,
): NumberedRemark | undefined {
  const isRule = (each: { readonly lab: string; readonly id: string }): boolean => each.lab === lab && each.id === id;
  const line = rules.find(isRule)?.firstLine;
  const at = (line && content?.passages.paper.lines.indexOf(line)) ?? -1;
  const holders = placed.filter(({ lines }) => isInRange(at, lines));
  return [...holders, ...placed].find(({ remark }) => remark.scene.switches.some(isRule)) ?? holders[0];
}
