// Scrolls the paper to the current step, and changes the step when the reader scrolls to another section.
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { outlineEntryAt } from "#reading/papers/structure/outline";
import { anchorPlan, isInRange, type LineRange, type Section } from "#reading/papers/plans/plan-anchors";
import type { PathReading, ReadStep } from "#reading/path/path";
import type { PaperController } from "../../pdf/paper-controller";
import type { PaperPlace } from "../../follow/paper";
import type { NumberedRemark } from "../../pdf/remarks/shown-remarks";
import { isTyping } from "../../platform/shortcuts";
import { usePaperCursor } from "./use-paper-cursor";

export interface FollowedPlan {
  /** The paper's line range for each step of the plan; undefined until its text has been extracted. */
  readonly ranges: readonly (LineRange | undefined)[] | undefined;
  /** The step whose note is shown. It differs from the current step while the reader looks at a section to skip. */
  readonly shown: ReadStep;
  /** The subsection of the shown step that is being read, if the plan does not list it. */
  readonly subsection: Section | undefined;
  /** Whether the reader has jumped to a section to skip, past others that are still to be read. */
  readonly isAway: boolean;
  /** Makes a step the shown one, without scrolling. */
  readonly show: (step: ReadStep) => void;
  readonly rangeOf: (step: string) => LineRange | undefined;
  /** The id of the remark that takes the place of the shown step's note. */
  readonly remark: string | undefined;
  /** Whether the reader has just come to the shown step. */
  readonly isArrival: boolean;
  readonly remarksInView: readonly string[];
  readonly remarksSeen: readonly string[];
  /** Shows a remark or a section's note, without scrolling. */
  readonly choose: (place: PaperPlace) => void;
  /** Whether all of the plan's sections lie beyond what is on screen, as they may on the title page. */
  readonly isAhead: boolean;
  /** Scrolls to the current step. */
  readonly resume: () => void;
  readonly scrolled: () => void;
}

/** A jump to a heading may leave this many lines of the previous section in view. */
const headroomLines = 1;

export function useFollowedPlan(
  paper: PaperController,
  { steps, hasWrittenPlan }: PathReading,
  step: ReadStep,
  goTo: (id: string) => void,
  placed: readonly NumberedRemark[],
): FollowedPlan {
  const { navigation, actions } = paper;
  const lines = paper.state.content?.passages.paper.lines;
  const ids = steps.map(({ id }) => id);
  const ranges = useMemo(() => lines && anchorPlan(steps, lines), [lines, ids.join()]);
  const [skipped, setSkipped] = useState<{ readonly from: string; readonly id: string }>();
  const shown = steps.find(({ id }) => skipped?.from === step.id && id === skipped.id) ?? step;
  const rangeOf = ({ id }: ReadStep): LineRange | undefined => ranges?.[ids.indexOf(id)];
  const show = (next: ReadStep): void => {
    setSkipped(next.depth === "skip" ? { from: step.id, id: next.id } : undefined);
    if (next.depth === "skip") return;
    if (ranges) actions.reach({ step: next.id });
    goTo(next.id);
  };
  const cursor = usePaperCursor(paper, { ids, ranges, shown: shown.id }, placed);
  const enter = (id: string, from: ReadStep): void => {
    const next = steps.find((each) => each.id === id);
    if (next && next.id !== from.id) show(next);
  };
  const [isAhead, setAhead] = useState(false);
  const [entry, setEntry] = useState<Section>();
  const scrollToStep = (): void => {
    navigation.scrollToLine(rangeOf(step)?.start ?? 0);
    cursor.choose({ section: step.id });
  };
  const resume = (): void => {
    setSkipped(undefined);
    scrollToStep();
    actions.focus();
  };
  const follow = (from: ReadStep): void => {
    const { visible } = navigation.proseInView();
    setEntry(lines && outlineEntryAt(lines, visible[headroomLines] ?? visible[0] ?? 0));
    const last = visible.at(-1) ?? Infinity;
    setAhead(ranges?.every((range) => !range || last < range.start) === true);
    enter(cursor.follow(visible), from);
  };
  // A paper without a guide opens on its first page, or where it was left, rather than at a section.
  const opensAsLeft = !hasWrittenPlan && (paper.state.details !== undefined || step.id === ids[0]);
  const scrolledAt = useEarlyScroll(paper, step.id, ranges === undefined);
  const staysPut = opensAsLeft || scrolledAt === step.id;
  const isPlaced = paper.state.step === step.id || (staysPut && !ids.includes(paper.state.step ?? ""));
  const previous = useRef(step.id);
  // A step reached by scrolling is already placed. The note then stays open, as its writer may be looking something up.
  useLayoutEffect(() => {
    if (previous.current !== step.id && !isPlaced) {
      paper.notes.saveOpenNotes();
      focusPages(paper);
    }
    previous.current = step.id;
  }, [step.id]);
  // A paper that was opened at a place of its own decides the step, once its sections are known.
  useLayoutEffect(() => {
    if (!ranges || !isPlaced) return;
    actions.reach({ step: step.id });
    if (!navigation.isPending) follow(step);
  }, [ranges]);
  useLayoutEffect(() => {
    const range = rangeOf(step);
    if (isPlaced) return;
    // The tab may have gained focus since the paper opened. If the reader has reached a control, that keeps the focus.
    if (document.activeElement === document.body) focusPages(paper);
    if (!range) return;
    // Do not scroll if the reader is resuming in the middle of this section, nor past the title and the abstract.
    const startsAtTitle =
      paper.viewer.view.page === 1 && (step.number === "1" || /^introduction/i.test(step.title ?? ""));
    const isResuming =
      paper.state.step === undefined &&
      (startsAtTitle || navigation.visibleLines().some((line) => isInRange(line, range)));
    actions.reach({ step: step.id });
    setSkipped(undefined);
    if (!isResuming) scrollToStep();
  }, [step.id, ranges]);
  useLayoutEffect(() => void (placed.length > 0 && !navigation.isPending && follow(shown)), [placed]);
  useLayoutEffect(() => actions.reach({ extent: rangeOf(shown) }), [ranges, shown.id]);
  const extent = rangeOf(shown);
  const [from = 0, to = 0] = [step, shown].map(({ id }) => ids.indexOf(id)).toSorted((a, b) => a - b);
  return {
    subsection: entry && extent && entry.start > extent.start && entry.start < extent.end ? entry : undefined,
    isAway: steps.slice(from + 1, to).some(({ depth }) => depth !== "skip"),
    ranges,
    shown,
    show,
    rangeOf: (id) => ranges?.[ids.indexOf(id)],
    remark: cursor.place.remark,
    isArrival: cursor.isArrival,
    remarksInView: cursor.inView,
    remarksSeen: cursor.seen,
    choose: (place) => {
      cursor.choose(place);
      enter(place.section, shown);
    },
    isAhead: isAhead && rangeOf(step) !== undefined,
    resume,
    scrolled: () => follow(shown),
  };
}

/** Returns the step during which the reader last scrolled the pages, while the sections were still being found. */
function useEarlyScroll(
  { elements: { scroller } }: PaperController,
  step: string,
  isEarly: boolean,
): string | undefined {
  const scrolledAt = useRef<string | undefined>(undefined);
  useLayoutEffect(() => {
    if (!isEarly) return undefined;
    const listening = new AbortController();
    const options = { signal: listening.signal, passive: true };
    const record = (): void => void (scrolledAt.current = step);
    // The viewer scrolls too, as it restores a position, so a scroll counts only after some input.
    for (const input of ["wheel", "pointerdown", "keydown"])
      scroller.addEventListener(input, () => scroller.addEventListener("scroll", record, options), options);
    return () => listening.abort();
  }, [step, isEarly]);
  return scrolledAt.current;
}

/** Lets the keys scroll the paper, unless the reader is typing or working outside this page. */
export function focusPages({ actions }: PaperController): void {
  const focused = document.activeElement;
  if (document.hasFocus() && !isTyping(focused) && !focused?.closest(".notes-slot, .popover")) actions.focus();
}
