// Works a page in jsdom as a user would: by the names of its controls, and with keys that go to the focused element.
import { type JSX, render } from "preact";
import { act } from "preact/test-utils";
import { expect, onTestFinished, vi } from "vitest";
import { settled } from "./notes/memory-storage";
import { openPage } from "./page";

const nothing = (): void => {};

/** Adds what jsdom lacks to an object, for the length of one test. */
export function provide(target: object, members: Readonly<Record<string, unknown>>): void {
  for (const [name, value] of Object.entries(members)) {
    const before = Object.getOwnPropertyDescriptor(target, name);
    Object.defineProperty(target, name, { value, configurable: true, writable: true });
    onTestFinished(
      () => void (before ? Object.defineProperty(target, name, before) : Reflect.deleteProperty(target, name)),
    );
  }
}

/** Like jsdom's selectors, but at a fraction of their cost. */
export const isShown = (element: Element | null): boolean =>
  element === null || (!element.hasAttribute("hidden") && isShown(element.parentElement));

function nameOf(element: Element): string {
  const label = element.id === "" ? element.closest("label") : document.querySelector(`[for="${element.id}"]`);
  const title = element.getAttribute("role") === "menuitem" ? element.firstElementChild : element;
  return (element.getAttribute("aria-label") ?? (label ?? title)?.textContent ?? "").trim();
}

const controlsIn = (root: ParentNode): readonly HTMLElement[] =>
  [...root.querySelectorAll<HTMLElement>("button, input, textarea, select, a, mark")].filter(isShown);

/** Returns the names of the controls on view. */
export const controlNames = (root: ParentNode = document): readonly string[] => controlsIn(root).map(nameOf);

/** Finds a control by its whole name, or else by the start of it. */
export function control<Control extends HTMLElement = HTMLInputElement>(name: string, root: ParentNode = document) {
  const all = controlsIn(root);
  const found = all.find((each) => nameOf(each) === name) ?? all.find((each) => nameOf(each).startsWith(name));
  return (found ?? expect.fail(`There is no “${name}” among: ${all.map(nameOf).join(", ")}`)) as Control;
}

export const focusedName = (): string =>
  document.activeElement && document.activeElement !== document.body ? nameOf(document.activeElement) : "";

/** Does something to the page, and waits for its promises, rendering and effects. */
export async function settle<Result>(change?: () => Result): Promise<Result> {
  let result: Result | undefined;
  void act(() => void (result = change?.()));
  await act(settled);
  return result as Result;
}

export function openUser(html = "", globals: Readonly<Record<string, unknown>> = {}) {
  const page = openPage(html, {
    navigator: { platform: "Linux" },
    getSelection: () => document.getSelection(),
    getComputedStyle: () => ({}),
    requestAnimationFrame: (work: (now: number) => void) => setTimeout(() => work(performance.now())),
    cancelAnimationFrame: (timer: number) => clearTimeout(timer),
    ...globals,
  });
  const view = document.defaultView!;
  for (const name of ["Event", "NodeFilter", "StaticRange", "ShadowRoot"] as const) vi.stubGlobal(name, view[name]);
  /** The elements that have been scrolled into view. */
  const scrolledTo: Element[] = [];
  provide(view, { getComputedStyle: ({ style }: HTMLElement) => style });
  provide(view.HTMLElement.prototype, { showPopover: nothing, hidePopover: nothing, setPointerCapture: nothing });
  provide(view.Element.prototype, {
    checkVisibility(this: Element) {
      return isShown(this);
    },
    scrollIntoView(this: Element) {
      scrolledTo.push(this);
    },
  });

  /** Sends a key such as "Control+Shift+z". Returns whether the page took it. */
  const press = (chord: string, fields: object = {}): Promise<boolean> => {
    const [key, ...held] = chord.split("+").toReversed();
    const holds = (name: string): boolean => held.includes(name);
    const modifiers = {
      ctrlKey: holds("Control"),
      metaKey: holds("Meta"),
      shiftKey: holds("Shift"),
      altKey: holds("Alt"),
    };
    const send = (type: string): boolean => page.fire(type, document.activeElement!, { key, ...modifiers, ...fields });
    return settle(() => [send("keydown"), send("keyup")].includes(true));
  };
  const click = (target: string | HTMLElement, root?: ParentNode): Promise<void> =>
    settle(() => {
      const element = typeof target === "string" ? control(target, root) : target;
      if (!page.fire("pointerdown", element)) element.focus();
      page.fire("pointerup", element);
      element.click();
    });
  /** Replaces the text of a field, by default the focused one, or chooses an option. */
  const fill = (value: string, name?: string): Promise<void> =>
    settle(() => {
      const field = name === undefined ? (document.activeElement as HTMLInputElement) : control(name);
      field.focus();
      field.value = value;
      for (const type of field.tagName === "SELECT" ? ["input", "change"] : ["input"]) page.fire(type, field);
    });
  /** Renders a component at the end of the page. */
  const show = async (content: JSX.Element): Promise<HTMLElement> => {
    const root = document.body.appendChild(document.createElement("div"));
    onTestFinished(() => void act(() => render(null, root)));
    await settle(() => render(content, root));
    return root;
  };
  return { ...page, press, click, fill, show, scrolledTo };
}
