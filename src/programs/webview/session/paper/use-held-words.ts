// Decides when the pane's words stay put although the paper scrolls: the brief, near where it was opened, and whatever
// cites the evidence that the reader is visiting.
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Evidence } from "#reading/ask/evidence";
import { useStore } from "../../platform/store";
import { EvidenceVisit } from "../ask/evidence-visit";
import type { PaperProps } from "../step-props";

export interface HeldWords {
  readonly showsBrief: boolean;
  readonly openBrief: () => void;
  /** The id of the remark whose evidence is being visited. */
  readonly remark: string | undefined;
  readonly visit: EvidenceVisit;
  /** Goes to a claim's evidence. Without `remark`, the claim is the brief's. */
  readonly follow: (evidence: Evidence, remark?: string) => void;
  /** Lets the pane follow the paper again. */
  readonly release: () => void;
}

/** The brief closes once the paper has moved by this share of the window. */
const briefReach = 0.5;

/** `isArriving` is set while a model is writing, whose brief opens wherever the reader is. */
export function useHeldWords({ paper, host }: PaperProps, hasBrief: boolean, isArriving: boolean): HeldWords {
  const { scroller } = paper.elements;
  const visit = useMemo(() => new EvidenceVisit(host), []);
  const isAway = useStore(visit.wayBack) !== undefined;
  const [briefAt, setBriefAt] = useState<number>();
  const [visited, setVisited] = useState<{ readonly line: number; readonly remark: string | undefined }>();
  const isNear = (top: number): boolean => Math.abs(scroller.scrollTop - top) < briefReach * scroller.clientHeight;
  const openBrief = (): void => setBriefAt(scroller.scrollTop);
  const wasAtTop = useRef(false);
  useLayoutEffect(() => {
    // The pages have no height at the first render, and are not followed until there is a brief.
    wasAtTop.current = isNear(0);
    if (!hasBrief) setBriefAt(undefined);
    else if (isArriving || isNear(0)) openBrief();
  }, [hasBrief]);
  useLayoutEffect(() => {
    if (!hasBrief && !visited) return undefined;
    let hasArrived = false;
    const scrolled = (): void => {
      const isAtEvidence = visited !== undefined && paper.navigation.visibleLines().includes(visited.line);
      // The reader has read on from the evidence, and no longer wants the way back.
      if (hasArrived && !isAtEvidence) visit.end();
      hasArrived = isAtEvidence;
      if (visit.wayBack.state) return;
      const hasReturned = hasBrief && isNear(0) && !wasAtTop.current;
      setBriefAt((at) => (hasReturned ? 0 : at !== undefined && isNear(at) ? at : undefined));
      wasAtTop.current = isNear(0);
    };
    if (visited) scrolled();
    scroller.addEventListener("scroll", scrolled, { passive: true });
    return () => scroller.removeEventListener("scroll", scrolled);
  }, [hasBrief, visited]);
  useLayoutEffect(() => () => visit.end(), []);
  return {
    showsBrief: hasBrief && briefAt !== undefined,
    openBrief,
    remark: isAway ? visited?.remark : undefined,
    visit,
    follow: (evidence, remark) => {
      visit.show(paper, evidence);
      setVisited({ line: evidence.line, remark });
    },
    release: () => {
      setBriefAt(undefined);
      visit.end();
      setVisited(undefined);
    },
  };
}
