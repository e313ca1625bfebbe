// Connects a reading's remarks to its open PDF.
import * as z from "zod/mini";
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { labOf } from "#reading/model/scene";
import { locateRemarks } from "#reading/remarks/locate-remarks";
import type { Remark, Remarks } from "#reading/remarks/remark";
import type { PaperController } from "../../pdf/paper-controller";
import type { RemarkPacing } from "../../pdf/remarks/remark-pacing";
import { ownerOf } from "../../pdf/remarks/rule-owner";
import type { NumberedRemark, ShownRemarks } from "../../pdf/remarks/shown-remarks";
import { storedValue } from "../../platform/stored";
import type { CitedStep, PaperProps } from "../step-props";
import type { FollowedPlan } from "./use-followed-plan";
import { type HeldWords, useHeldWords } from "./use-held-words";
import { hasPicture } from "./remark-view";
import { pacingOf, useCurrentPacing } from "./use-remarks";

export interface Annotations {
  readonly remarks: Remarks;
  /** The remark that has the pane. */
  readonly current: Remark | undefined;
  readonly held: HeldWords;
  readonly pacing: RemarkPacing;
  /** Whether the reader has just come to the section, so that its note is shown whatever else is. */
  readonly isArrival: boolean;
  /** Those whose passages are on screen, and the current one, in the paper's order. */
  readonly listed: readonly Remark[];
  /** The ids of those that the reader has had open. */
  readonly seen: readonly string[];
  /** Set if the current remark owns the rule that is switched off. */
  readonly ownsSwitch: boolean;
  /** Those whose passages this copy lacks. */
  readonly unplaced: readonly Remark[];
  /** Gives the pane to a remark, or else to the section's note. */
  readonly choose: (remark: Remark | undefined) => void;
  /** Scrolls to a remark's passage, and gives it the pane. */
  readonly goTo: (remark: Remark) => void;
  /** Gives the pane to a remark, unless the reader is busy with what the pane shows. */
  readonly point: (remark: Remark) => void;
  /** Returns the focus from the pane to the remark's passage. */
  readonly leave: () => void;
  readonly hidesMarks: boolean;
  readonly toggleMarks: () => void;
}

/** Returns the remarks whose passages this copy has. */
export function usePlacedRemarks(paper: PaperController, { remarks }: Remarks): readonly NumberedRemark[] {
  const passages = paper.state.content?.passages;
  return useMemo(
    () =>
      (passages && remarks.length > 0 ? locateRemarks({ remarks }, passages) : []).map((located) => ({
        ...located,
        number: remarks.indexOf(located.remark) + 1,
        lines: { start: located.firstLine, end: located.lastLine + 1 },
        pacing: pacingOf(located.remark),
      })),
    [passages, remarks],
  );
}

/** Waits for the pane to be drawn, which may first have to make way or rise. */
export const focusPane = (): void =>
  void requestAnimationFrame(() => document.querySelector<HTMLElement>(".beside")?.focus());

/** On a phone, the pane rises over the lower half of the paper, which may be where the remark's passage is. */
function uncoverPassage(marks: HTMLElement): void {
  const bars = [...marks.querySelectorAll(".remark-bar.has-pane")];
  const bottom = marks.closest(".sheets")?.getBoundingClientRect().bottom ?? Infinity;
  if (bars.every((bar) => bar.getBoundingClientRect().top >= bottom)) bars[0]?.scrollIntoView({ block: "start" });
}

const storedHiding = storedValue("hides marks", z.boolean());
const followedCitations = new WeakSet<CitedStep>();

/** The remarks leave with the pane, so that the paper can also be read bare. */
export function useAnnotations(
  props: PaperProps,
  remarks: Remarks,
  placed: readonly NumberedRemark[],
  plan: FollowedPlan,
  hasPane: boolean,
): Annotations {
  const { paper, host, reading, citation } = props;
  const { state, actions, elements } = paper;
  const all = remarks.remarks;
  const owner = state.pressed?.kind === "rule" ? ownerOf(state.pressed, placed, state) : undefined;
  const isBeingWritten = host.conversations.commentaries.state.has(reading.id);
  const held = useHeldWords(props, hasPane && remarks.brief !== undefined, isBeingWritten);
  const followed = held.showsBrief ? undefined : (held.remark ?? plan.remark);
  const current = owner?.remark ?? (hasPane ? all.find(({ id }) => id === followed) : undefined);
  const seen = plan.remarksSeen;
  const pacing = useCurrentPacing(current);
  // The answer is shown again once the rule has been put back.
  useLayoutEffect(() => void (owner && pacing.play()), [owner]);
  const choose = (remark: Remark | undefined, keepsRun = false): void => {
    actions.set({ pressed: undefined, listed: undefined });
    if (!keepsRun) host.pane.close();
    held.release();
    plan.choose({ section: remark?.step ?? plan.shown.id, remark: remark?.id });
  };
  const goTo = (remark: Remark, keepsRun = false): void => {
    const line = placed.find((each) => each.remark === remark)?.lines.start;
    paper.navigation.scrollToLine(line ?? plan.rangeOf(remark.step)?.start ?? -1, line === undefined ? 0 : 0.15);
    choose(remark, keepsRun);
  };
  const point = (remark: Remark): void => {
    const { pressed, listed } = paper.state;
    if (!pressed && !listed && !held.visit.wayBack.state && !host.pane.isCovered && !pacing.isInUse) choose(remark);
  };
  useLayoutEffect(() => {
    const shown: ShownRemarks = {
      placed,
      current: placed.find(({ remark }) => remark === current),
      seen,
      pacing,
      choose: ({ remark }, focus) => {
        choose(remark);
        if (focus) requestAnimationFrame(() => uncoverPassage(elements.marks));
        if (focus === "pane") focusPane();
        // After a click, Page Down should still turn the page.
        else if (focus) actions.focus();
      },
      point: ({ remark }) => point(remark),
    };
    actions.set({ remarks: hasPane && placed.length > 0 ? shown : undefined });
  }, [placed, current, seen.length, hasPane, plan.shown.id]);
  useLayoutEffect(() => () => actions.set({ remarks: undefined }), []);
  useLayoutEffect(() => {
    const shown = hasPane ? placed : [];
    paper.words.setSymbols(
      shown.flatMap((each) => each.remark.symbols.map((symbol) => ({ ...symbol, start: each.span.start }))),
    );
  }, [placed, hasPane]);

  const [hidesMarks, setHiding] = useState(() => storedHiding.get() === true);
  const isAnnotated = all.length > 0;
  const hasValues = all.some(({ fragments }) => fragments.some(({ watch }) => watch !== undefined));
  useLayoutEffect(() => {
    const showsValues = hasValues && hasPane && !hidesMarks;
    paper.viewer.setMargins({
      "with-remarks": isAnnotated && hasPane,
      "with-values": showsValues,
      "with-columns": showsValues && paper.viewer.map.stacks?.hasColumns === true,
    });
    elements.scroller.classList.toggle("with-phrases", all.some(hasPicture) && hasPane);
    elements.scroller.classList.toggle("without-marks", isAnnotated && (hidesMarks || !hasPane));
  }, [all, hasPane, hidesMarks, state.content]);

  useLayoutEffect(() => {
    const cited = citation?.reading === reading.id ? all.find(({ id }) => id === citation.remark) : undefined;
    if (!citation || !cited || !state.content || followedCitations.has(citation)) return;
    followedCitations.add(citation);
    // The paper may have been opened for this remark's simulation, whose lesson has the pane.
    goTo(cited, host.pane.showsRun && host.pane.run?.target.lab === labOf(cited.scene.cue));
  }, [citation, placed]);
  return {
    remarks,
    current,
    held,
    pacing,
    listed: all.filter((each) => each === current || plan.remarksInView.includes(each.id)),
    seen,
    isArrival: plan.isArrival && !owner,
    ownsSwitch: owner !== undefined,
    point,
    unplaced: state.content ? all.filter((each) => !placed.some(({ remark }) => remark === each)) : [],
    choose,
    goTo,
    leave: () => {
      const marker = elements.marks.querySelector<HTMLElement>(".remark-bar.has-pane > button");
      if (marker) marker.focus({ preventScroll: true });
      else actions.focus();
    },
    hidesMarks,
    toggleMarks: () => {
      storedHiding.set(!hidesMarks);
      setHiding(!hidesMarks);
    },
  };
}
