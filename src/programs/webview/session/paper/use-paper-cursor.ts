// Measures the sections and remarks of the open PDF, and keeps track of the one that is being read.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { isInRange, type LineRange, stepInView } from "#reading/papers/plans/plan-anchors";
import {
  chosen,
  cursorAt,
  followPaper,
  holdsChoice,
  isListed,
  keyOf,
  type PaperCursor,
  type PaperPassage,
  type PaperPlace,
} from "../../follow/paper";
import type { PaperController } from "../../pdf/paper-controller";
import { lineBox, passageBoxes } from "../../pdf/remarks/passage-boxes";
import type { NumberedRemark } from "../../pdf/remarks/shown-remarks";

interface Sections {
  readonly ids: readonly string[];
  readonly ranges: readonly (LineRange | undefined)[] | undefined;
  /** The id of the section whose note is shown. */
  readonly shown: string;
}

interface Reached extends Pick<PaperCursor, "place" | "isArrival"> {
  /** The ids of the remarks whose passages are on screen. */
  readonly inView: readonly string[];
  /** The ids of the remarks that have been open for longer than a glance. */
  readonly seen: readonly string[];
}

export interface FollowedPlace extends Reached {
  /** Moves on after a scroll, and returns the id of the section that is then being read. */
  readonly follow: (visibleLines: readonly number[]) => string;
  /** Gives the pane to a remark or to a section's note, until the reader scrolls on. */
  readonly choose: (place: PaperPlace) => void;
}

const placeOf = ({ remark }: NumberedRemark): PaperPlace => ({ section: remark.step, remark: remark.id });

export function usePaperCursor(
  paper: PaperController,
  { ids, ranges = [], shown }: Sections,
  placed: readonly NumberedRemark[],
): FollowedPlace {
  const { scroller } = paper.elements;
  const moment = () => ({ scrollTop: paper.viewer.map.visible.top, now: performance.now() });
  const cursor = useRef<PaperCursor>(cursorAt({ section: shown }, { scrollTop: -Infinity, now: 0 }));
  const [reached, setReached] = useState<Reached>({ place: { section: shown }, isArrival: true, inView: [], seen: [] });
  const moveTo = (next: PaperCursor, inView?: readonly string[]): void => {
    cursor.current = next;
    setReached((before) => {
      const seen = placed.filter((each) => next.seen.includes(keyOf(placeOf(each)))).map(({ remark }) => remark.id);
      const now = { place: next.place, isArrival: next.isArrival, inView: inView ?? before.inView, seen };
      return JSON.stringify(now) === JSON.stringify(before) ? before : now;
    });
  };
  const previous = useRef(shown);
  // The reader has asked for another section, rather than scrolled to it.
  useLayoutEffect(() => {
    if (previous.current !== shown && cursor.current.place.section !== shown)
      moveTo(cursorAt({ section: shown }, moment(), cursor.current));
    previous.current = shown;
  }, [shown]);

  const measure = () => {
    const { map } = paper.viewer;
    const lines = paper.state.content?.passages.paper.lines ?? [];
    const { top: scrollTop, height: clientHeight } = map.visible;
    const view = { top: scrollTop, bottom: scrollTop + clientHeight };
    const pages = map.pagesBetween(view.top - clientHeight, view.bottom + clientHeight);
    const isNear = ({ lines: { start, end } }: NumberedRemark): boolean =>
      pages.some((page) => page >= (lines[start]?.page ?? 0) && page <= (lines[end - 1]?.page ?? 0));
    const remarks = placed
      .filter((each) => each.remark.id === cursor.current.place.remark || isNear(each))
      .flatMap((each) =>
        passageBoxes(map, lines, each.lines).map((box): PaperPassage => ({ ...box, ...placeOf(each) })),
      );
    const inView = [...new Set(remarks.flatMap((each) => (isListed(each, view) && each.remark) || []))];
    return { map, lines, scrollTop, view, remarks, inView };
  };
  // Passages also enter the view when a page is measured, or the window grows.
  useLayoutEffect(() => {
    if (placed.length === 0) return undefined;
    const sizes = new ResizeObserver(() => moveTo(cursor.current, measure().inView));
    for (const element of [scroller, paper.elements.marks]) sizes.observe(element);
    return () => sizes.disconnect();
  }, [placed]);

  const follow = (visibleLines: readonly number[]): string => {
    const { map, lines, scrollTop, view, remarks, inView } = measure();
    const before = cursor.current;
    const at = ids.indexOf(before.place.section);
    const planned = ranges.findIndex((range) => range && visibleLines.some((line) => isInRange(line, range)));
    // A section that this copy lacks cannot be scrolled past, and its note says so.
    const isLost = !ranges[at] && before.place.remark === undefined;
    if (holdsChoice(before, scrollTop)) moveTo(before, inView);
    // Looking at a part that the plan omits, such as the references, does not change the section.
    else if (inView.length === 0 && (isLost || planned < 0))
      moveTo({ ...cursorAt({ section: before.place.section }, moment(), before), isArrival: false }, inView);
    else if (map.isStream) {
      const sections = ids.flatMap((section, index): readonly PaperPassage[] => {
        const heading = lines[ranges[index]?.start ?? -1];
        const top = heading && lineBox(map, heading).top;
        return top === undefined ? [] : [{ section, top, bottom: top }];
      });
      moveTo(followPaper(before, { view, passages: [...sections, ...remarks], ...moment() }), inView);
    } else {
      // Whole pages may show several columns at once, so the height of a heading says nothing about what is read.
      const section = ids[ranges[at] ? stepInView(ranges, at, visibleLines) : planned] ?? shown;
      const own = remarks.filter(
        (each) => !map.stacks?.hasColumns || each.section === section || !ranges[ids.indexOf(each.section)],
      );
      const heading = { section, top: -Infinity, bottom: -Infinity };
      moveTo(followPaper(before, { view, passages: [heading, ...own], ...moment() }), inView);
    }
    return cursor.current.place.section;
  };
  return { ...reached, follow, choose: (place) => moveTo(chosen(cursor.current, place, moment())) };
}
