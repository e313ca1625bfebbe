// Renders a component without a browser, and works its controls by their labels.
import { h, type JSX, render } from "preact";
import { act } from "preact/test-utils";
import { expect, onTestFinished, vi } from "vitest";
import { type ReadableStore, useStore } from "#programs/webview/platform/store";
import { FakeElement } from "#test/support/fake-element";
import { settled } from "./memory-storage";

/** Calls `view` again whenever `store` changes. */
export function renderForm(store: ReadableStore<unknown>, view: () => JSX.Element | undefined) {
  const root = new FakeElement();
  const show = (content: JSX.Element | null): void => void act(() => render(content, root as unknown as Element));
  const View = () => useStore(store) !== undefined && view();
  vi.stubGlobal("document", new EventTarget()).stubGlobal("Element", FakeElement);
  show(h(View, {}));
  onTestFinished(() => {
    show(null);
    vi.unstubAllGlobals();
  });
  const nameOf = ({ given, tag, textContent, parentNode }: FakeElement): string =>
    String(given.get("aria-label") ?? (tag === "button" ? textContent : parentNode?.textContent)).trim();
  const control = (name: string, tags: readonly string[]): FakeElement =>
    root.descendants.find((each) => tags.includes(each.tag) && nameOf(each).startsWith(name)) ??
    expect.fail(`There is no “${name}” in: ${root.textContent}`);
  const fire = async (target: FakeElement, value?: string): Promise<void> => {
    const [listener] = target.listeners.values();
    await act(() => listener?.call(target, { currentTarget: { value }, preventDefault: () => {} }));
    await act(settled);
  };
  return {
    text: () => root.textContent,
    press: (name: string) => fire(control(name, ["button"])),
    /** Without a value, clicks a checkbox. */
    fill: (name: string, value?: string) => fire(control(name, ["input", "textarea", "select"]), value),
    submit: () => fire(control("", ["form"])),
  };
}
