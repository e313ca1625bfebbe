// Keeps track of the section or the remark that is being read in the commentary that stands in for a missing PDF.
import type { RefObject } from "preact";
import { useRef, useState } from "preact/hooks";
import {
  chosen,
  cursorAt,
  followPaper,
  type PaperCursor,
  type PaperPassage,
  type PaperPlace,
} from "../../follow/paper";

interface ListCursor {
  /** Its section is "" above the first. */
  readonly place: PaperPlace;
  /** The scroller. A section in it has its index as `data-section`, and a remark its id as `data-remark`. */
  readonly text: RefObject<HTMLDivElement | null>;
  readonly follow: () => void;
  readonly choose: (place: PaperPlace) => void;
  /** Chooses a place, and scrolls until its section starts `offset` pixels below the top. */
  readonly goTo: (place: PaperPlace, offset: number) => void;
}

const opening: PaperPlace = { section: "" };

export function useListCursor(sections: readonly string[], onMove: ListCursor["goTo"]): ListCursor {
  const text = useRef<HTMLDivElement>(null);
  const cursor = useRef(cursorAt(opening, { scrollTop: 0, now: -Infinity }));
  const [place, setPlace] = useState(opening);
  const moment = () => ({ scrollTop: text.current?.scrollTop ?? 0, now: performance.now() });
  const offsetOf = ({ section }: PaperPlace): number => {
    if (!text.current) return 0;
    const item = text.current.querySelector(`[data-section="${sections.indexOf(section)}"]`);
    return item ? item.getBoundingClientRect().top - text.current.getBoundingClientRect().top : -text.current.scrollTop;
  };
  const moveTo = (next: PaperCursor): void => {
    cursor.current = next;
    const now = next.place;
    onMove(now, offsetOf(now));
    setPlace((before) => (before.section === now.section && before.remark === now.remark ? before : now));
  };
  const follow = (): void => {
    if (!text.current) return;
    const view = text.current.getBoundingClientRect();
    const passages = [...text.current.querySelectorAll<HTMLElement>("[data-section], [data-remark]")].map(
      (item): PaperPassage => {
        const { top, bottom } = item.getBoundingClientRect();
        const index = Number(item.closest("[data-section]")?.getAttribute("data-section"));
        return { section: sections[index] ?? "", remark: item.dataset["remark"], top, bottom };
      },
    );
    const top = view.top - text.current.scrollTop;
    moveTo(
      followPaper(cursor.current, { view, passages: [{ ...opening, top, bottom: top }, ...passages], ...moment() }),
    );
  };
  const choose = (next: PaperPlace): void => moveTo(chosen(cursor.current, next, moment()));
  const goTo = (next: PaperPlace, offset: number): void => {
    text.current?.scrollBy(0, offsetOf(next) - offset);
    choose(next);
  };
  return { place, text, follow, choose, goTo };
}
