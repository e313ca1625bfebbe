// Invites the reader to try the switches on the page: beside one passage of a paper, and only until they have used any.
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { isInRange } from "#reading/papers/plans/plan-anchors";
import type { PaperController } from "../../pdf/paper-controller";
import { hasSwitchedRule } from "../../pdf/rules/rule-actions";
import type { NumberedRemark } from "../../pdf/remarks/shown-remarks";

interface Props {
  readonly paper: PaperController;
  /** The id of the remark or the section that has the pane. */
  readonly passage: string;
  readonly remark?: NumberedRemark | undefined;
}

/** A hint that the reader scrolls past in less time has not been given. */
const READ_MS = 1500;
const hintedPassages = new WeakMap<PaperController, string>();

export function SwitchHint({ paper, passage, remark }: Props): JSX.Element | null {
  const { rules, content } = paper.state;
  const lines = content?.passages.paper.lines ?? [];
  const isDue = !hasSwitchedRule.get() && (hintedPassages.get(paper) ?? passage) === passage;
  const stated = isDue
    ? rules.filter(({ fit }) => fit !== "opposite").map((rule) => lines.indexOf(rule.firstLine))
    : [];
  const [isSwitchVisible, setSwitchVisible] = useState(false);
  useLayoutEffect(() => {
    if (stated.length === 0) return undefined;
    const follow = (): void => setSwitchVisible(paper.navigation.visibleLines().some((at) => stated.includes(at)));
    follow();
    const { scroller } = paper.elements;
    scroller.addEventListener("scroll", follow, { passive: true });
    return () => scroller.removeEventListener("scroll", follow);
  }, [stated.join()]);
  // Beside a remark the hint keeps its room while the switch is out of view, so that the picture does not move.
  const hasRoom = remark ? stated.some((at) => isInRange(at, remark.lines)) : isDue && isSwitchVisible;
  const isShown = hasRoom && isSwitchVisible;
  useEffect(() => {
    const timer = isShown ? setTimeout(() => hintedPassages.set(paper, passage), READ_MS) : undefined;
    return () => clearTimeout(timer);
  }, [isShown, passage]);
  if (!hasRoom) return null;
  return (
    <p class="switch-hint" style={{ visibility: isShown ? "visible" : "hidden" }}>
      Flip the blue switch to see what goes wrong without its sentence.
    </p>
  );
}
