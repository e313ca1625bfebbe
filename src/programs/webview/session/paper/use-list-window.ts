// Decides which part of a long list of notes is rendered, and scrolls the list along with the paper's pages.
import type { RefObject } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

/** How many cards are rendered at a time. */
const batchSize = 50;
/** The fewest cards that are rendered before and after the one that the list follows. */
const margin = 10;

interface ListWindow {
  /** The indexes of the rendered notes. `end` is exclusive. */
  readonly start: number;
  readonly end: number;
  readonly showEarlier: () => void;
  readonly showMore: () => void;
}

interface Position {
  readonly page: number | undefined;
  /** The index of the note that stands for the page. */
  readonly index: number;
  /** The id of the note that the reader wrote last. */
  readonly latest: string | undefined;
}

interface Target {
  /** Undefined for the top of the list. */
  readonly id: string | undefined;
  readonly block: ScrollLogicalPosition;
  readonly isFirst: boolean;
}

/**
 * Moves the page's note to the top, and brings a note that is written or focused on the pages into view, unless the
 * reader is working in the list. `ids` are those of the listed notes.
 */
export function useListWindow(
  root: RefObject<HTMLElement | null>,
  ids: readonly string[],
  { page, index, latest }: Position,
): ListWindow {
  const [{ start, end }, setRange] = useState({ start: 0, end: batchSize });
  const [target, setTarget] = useState<Target>();
  const isInUse = useIsInUse(root);
  const follow = (at: number, block: Target["block"]): void => {
    if (target && isInUse()) return;
    if (at < start || at + margin > end) {
      const first = Math.max(at - margin, 0);
      setRange({ start: first, end: first + batchSize });
    }
    // The summary and the first note share the top of the list.
    setTarget({ id: at > 0 || block === "nearest" ? ids[at] : undefined, block, isFirst: !target });
  };
  const reveal = (id = ""): void => void (target && ids.includes(id) && follow(ids.indexOf(id), "nearest"));
  useLayoutEffect(() => follow(index, "start"), [page, ids[index]]);
  useLayoutEffect(() => reveal(latest), [latest]);
  useLayoutEffect(() => {
    const onFocus = (): void =>
      reveal(document.activeElement?.closest<HTMLElement>(".notes-slot [data-note]")?.dataset["note"]);
    document.addEventListener("focusin", onFocus);
    return () => document.removeEventListener("focusin", onFocus);
  });
  useLayoutEffect(() => {
    if (!target) return undefined;
    // The pane returns to its top when the list opens, after this effect.
    const frame = requestAnimationFrame(() => {
      // The list may have been opened for a particular note.
      if (target.isFirst && root.current?.contains(document.activeElement)) return;
      const item = target.id && root.current?.querySelector(`[data-note="${CSS.escape(target.id)}"]`)?.closest("li");
      if (item) item.scrollIntoView({ block: target.block, behavior: "instant" });
      else root.current?.closest(".beside")?.scrollTo(0, 0);
    });
    return () => cancelAnimationFrame(frame);
  }, [target]);
  return {
    start,
    end,
    showEarlier: () => setRange({ start: Math.max(start - batchSize, 0), end }),
    showMore: () => setRange({ start, end: end + batchSize }),
  };
}

/**
 * A note that the reader has just pressed turns the pages, and must not then move away; nor must one that is being
 * typed. The focus alone proves nothing, because it stays in the list while the wheel scrolls the pages.
 */
function useIsInUse(root: RefObject<HTMLElement | null>): () => boolean {
  const hadLastInput = useRef(false);
  useLayoutEffect(() => {
    const listening = new AbortController();
    const record = (event: Event): void => {
      hadLastInput.current = root.current !== null && event.composedPath().includes(root.current);
    };
    for (const name of ["pointerdown", "keydown", "wheel", "focusin"])
      document.addEventListener(name, record, { capture: true, passive: true, signal: listening.signal });
    return () => listening.abort();
  }, []);
  return () => hadLastInput.current || Boolean(root.current?.querySelector("textarea:focus"));
}
