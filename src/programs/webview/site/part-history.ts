// Gives each part of a session its own URL and its own entry in the browser's history.
import * as z from "zod/mini";
import { withoutFragment } from "#base/text";

const entrySchema = z.object({
  /** The part's URL fragment. While a simulation is open, the URL names its run instead. */
  part: z.string(),
  /** The scroll position, because several entries may show the guide. */
  top: z.optional(z.number()),
  /** The scroll position that was marked when the entry was added. */
  from: z.optional(z.number()),
  /** Set if the entry was added to show a simulation. */
  isRun: z.optional(z.boolean()),
});
type Entry = z.infer<typeof entrySchema>;

/** Returns undefined for an entry that a link or the address bar has just added. */
const currentEntry = (): Entry | undefined => entrySchema.safeParse(history.state).data;

/** The URL is absolute, because a path that starts with two slashes would be taken for another host. */
const urlWith = (fragment: string): string => withoutFragment(location.href) + (fragment && `#${fragment}`);

export class PartHistory {
  #part = "";
  /** The fragment of the run that is open beside the part. */
  #run: string | undefined;
  /** The number of URLs that the page is following. Their entries exist already, as does that of the first part. */
  #following = 0;
  #hasStarted = false;

  /** Records that the page now shows a part. */
  showPart(part: string): void {
    if (part === this.#part) return;
    this.#part = part;
    if (this.#hasStarted && this.#following === 0) history.pushState({ part }, "", urlWith(this.#run ?? part));
  }

  /** Records the run in the pane. It gets an entry, so that Back follows the text again. Later runs reuse it. */
  showRun(run: string): void {
    const addsEntry = this.#run === undefined && !currentEntry()?.isRun;
    if (addsEntry) this.keepScrollPosition();
    this.#run = run;
    if (addsEntry) history.pushState({ part: this.#part, isRun: true }, "", urlWith(run));
    else this.#replace();
  }

  /** Stays on the run's entry, because going back would undo the scrolling that may have closed the run. */
  closeRun(): void {
    this.#run = undefined;
    if (this.#following === 0) this.#replace();
  }

  /** Adds an entry from which Back returns to `top`. Returns false beside a run, because Back must close that. */
  markPlace(top: number): boolean {
    const entry = currentEntry();
    if (!entry || this.#run !== undefined) return false;
    if (entry.from === top) return true;
    history.replaceState({ ...entry, top }, "");
    history.pushState({ part: this.#part, top: scrollY, from: top }, "");
    return true;
  }

  /** Call this before a link within the page is followed, and when scrolling has paused. */
  keepScrollPosition(): void {
    const entry = currentEntry();
    if (entry && this.#following === 0) history.replaceState({ ...entry, top: scrollY }, "");
  }

  /**
   * Makes the page show the current entry. `followRun` returns whether a fragment names a run, and `followPlace` goes
   * to a part or to an anchor. An anchor is then used up, so that a reload does not scroll back to it.
   */
  async follow(
    followRun: (fragment: string) => Promise<boolean>,
    followPlace: (fragment: string) => Promise<void>,
  ): Promise<void> {
    const fragment = location.hash.slice(1);
    const entry = currentEntry();
    const isWithinGuide = this.#hasStarted && this.#part === "" && this.#run === undefined && entry?.part === "";
    this.#following++;
    try {
      this.#run = (await followRun(fragment)) ? fragment : undefined;
      // A link to a run, or a first visit without a fragment, leaves the page where the reader was.
      const namesPlace = this.#run === undefined && (this.#hasStarted || fragment !== "");
      const place = entry?.part ?? (namesPlace ? fragment : this.#part);
      if (place !== this.#part) await followPlace(place);
      if (isWithinGuide && entry.top !== undefined) scrollTo({ top: entry.top, behavior: "instant" });
      // The page reports its part after it has answered.
      await new Promise((resolve) => setTimeout(resolve));
    } finally {
      this.#hasStarted = true;
      if (--this.#following === 0) this.#replace();
    }
  }

  #replace(): void {
    history.replaceState({ ...currentEntry(), part: this.#part }, "", urlWith(this.#run ?? this.#part));
  }
}
