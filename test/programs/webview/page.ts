// A document for code that finds elements and listens to events. `data-box="TOP BOTTOM LEFT"` stands in for layout.
import { JSDOM } from "jsdom";
import { onTestFinished, vi } from "vitest";

const BROWSER_GLOBALS = [
  "AbortController",
  "DOMRect",
  "Element",
  "HTMLElement",
  "HTMLInputElement",
  "HTMLSelectElement",
  "HTMLTextAreaElement",
  "Node",
  "Text",
  "document",
  "localStorage",
] as const;

function boxOf(this: Element): DOMRect {
  const [top = 0, bottom = 0, left = 0] =
    this.closest<HTMLElement>("[data-box]")?.dataset["box"]?.split(" ").map(Number) ?? [];
  return new DOMRect(left, top - scrollY, 600, bottom - top);
}

// Tests share the window, because a new one costs more than most of them.
const { window } = new JSDOM("", { url: "https://page.example", pretendToBeVisual: true });
Object.assign(window.Element.prototype, {
  getBoundingClientRect: boxOf,
  checkVisibility: () => true,
  getClientRects(this: Element) {
    return [this.getBoundingClientRect()];
  },
});

/**
 * Makes the HTML the body of the document for the length of one test, in which timers run only when they are advanced.
 * The text is legible from 46 to 1046.
 */
export function openPage(html = "", globals: Readonly<Record<string, unknown>> = {}) {
  window.document.documentElement.innerHTML = html;
  const listening = [window, window.document].map((target) => ({ target, spy: vi.spyOn(target, "addEventListener") }));
  const all = {
    ...Object.fromEntries(BROWSER_GLOBALS.map((name) => [name, window[name]])),
    window: globalThis,
    addEventListener: window.addEventListener.bind(window),
    removeEventListener: window.removeEventListener.bind(window),
    CSS: { escape: String },
    scrollY: 0,
    innerHeight: 1092,
    ...globals,
  };
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "performance"] });
  for (const [name, value] of Object.entries(all)) vi.stubGlobal(name, value);
  onTestFinished(() => {
    vi.useRealTimers().unstubAllGlobals();
    window.localStorage.clear();
    for (const { target, spy } of listening) {
      for (const [type, listener, options] of spy.mock.calls) target.removeEventListener(type, listener, options);
      spy.mockRestore();
    }
  });
  const find = (selector: string): HTMLElement => document.querySelector(selector)!;
  /** Sends an event that bubbles. Returns whether a listener cancelled it. */
  const fire = (type: string, target: string | Element = "body", fields: object = {}): boolean => {
    const event = new window.Event(type, { bubbles: true, cancelable: true });
    for (const [name, value] of Object.entries(fields)) Object.defineProperty(event, name, { value });
    const prevent = vi.spyOn(event, "preventDefault");
    (typeof target === "string" ? find(target) : target).dispatchEvent(event);
    return prevent.mock.calls.length > 0;
  };
  return { page: document.body, find, fire };
}

/** The text of the page's status line. */
export const statusText = (): string => document.querySelector(".status")?.textContent ?? "";
