// A popover that opens when the pointer rests on something, and stays open while the pointer crosses over to it.
import { type PopoverOptions, showPopover } from "./popover";

const showMs = 250;
const hideMs = 200;

export interface HoverContent extends Pick<PopoverOptions, "anchor" | "opener"> {
  /** Describes the opener to screen readers, for which it needs an id. */
  readonly card: HTMLElement;
  /** The element that the card follows in the tab order. By default it comes last. */
  readonly after?: Element;
}

/** A `Key` identifies what is pointed at. */
export class HoverPopover<Key> {
  #pointed: Key | undefined;
  #open: { readonly key: Key; readonly card: HTMLElement; readonly close: () => void } | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  get shown(): Key | undefined {
    return this.#open?.key;
  }

  contains(target: EventTarget | null): boolean {
    return target instanceof Node && this.#open?.card.contains(target) === true;
  }

  /** Shows the content after a delay, unless the pointer has moved on by the time it has loaded. */
  point(key: Key, load: () => HoverContent | undefined | Promise<HoverContent | undefined>): void {
    if (key === this.#pointed) return;
    this.#hold(key);
    if (key === this.shown) return;
    const open = async (): Promise<void> => {
      const loaded = load();
      // Content that fills itself in expects to be in the document by the next microtask.
      const content = loaded instanceof Promise ? await loaded : loaded;
      if (key === this.#pointed) this.show(key, content);
    };
    this.#timer = setTimeout(() => void open(), showMs);
  }

  /** Hides the popover after a delay. */
  leave(): void {
    if (this.#pointed === undefined) return;
    this.#hold(undefined);
    this.#timer = setTimeout(() => this.hide(), hideMs);
  }

  show(key: Key, content: HoverContent | undefined): void {
    this.hide();
    this.#hold(key);
    if (!content) return;
    const { card, anchor, opener, after } = content;
    if (after) after.after(card);
    else document.body.append(card);
    card.addEventListener("pointerenter", () => this.#hold(key));
    card.addEventListener("pointerleave", ({ pointerType }) => {
      if (pointerType !== "touch") this.leave();
    });
    // A card that has scrolled under the pointer must not keep the wheel from the text.
    card.addEventListener("wheel", () => card.scrollHeight > card.clientHeight || this.hide(), { passive: true });
    const description = opener?.getAttribute("aria-describedby");
    opener?.setAttribute("aria-describedby", card.id);
    const hide = showPopover(card, { anchor, opener, onDismiss: () => this.hide() });
    const close = (): void => {
      hide();
      card.remove();
      if (description) opener?.setAttribute("aria-describedby", description);
      else opener?.removeAttribute("aria-describedby");
    };
    this.#open = { key, card, close };
  }

  hide(): void {
    const open = this.#open;
    this.#hold(undefined);
    this.#open = undefined;
    open?.close();
  }

  #hold(key: Key | undefined): void {
    clearTimeout(this.#timer);
    this.#pointed = key;
  }
}
