// Runs a hook in a component that draws nothing, for the length of one test.
import { h, render } from "preact";
import { act } from "preact/test-utils";
import { onTestFinished, vi } from "vitest";
import { FakeElement } from "../../fake-element";

export function mountHook<T>(useIt: () => T, globals: Readonly<Record<string, unknown>> = {}) {
  const root = new FakeElement() as unknown as Element;
  for (const [name, value] of Object.entries({ document: {}, ...globals })) vi.stubGlobal(name, value);
  let latest: T;
  const Probe = (): null => {
    latest = useIt();
    return null;
  };
  /** Makes a change, and returns what the hook gives once its effects have run. */
  const after = (change: (before: T) => unknown = () => {}): T => {
    void act(() => {
      change(latest);
      render(h(Probe, {}), root);
    });
    return latest;
  };
  onTestFinished(() => {
    render(null, root);
    vi.unstubAllGlobals();
  });
  after();
  return after;
}
