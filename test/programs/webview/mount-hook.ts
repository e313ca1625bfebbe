// Runs a hook in a component that draws nothing, for the length of one test. The test must have opened a page.
import { h, render } from "preact";
import { act } from "preact/test-utils";
import { onTestFinished } from "vitest";

export function mountHook<T>(useHook: () => T) {
  const root = document.createElement("div");
  let latest: T;
  const Probe = (): null => {
    latest = useHook();
    return null;
  };
  /** Makes a change, and returns what the hook gives once its effects have run. */
  const after = (change?: (before: T) => unknown): T => {
    void act(() => {
      change?.(latest);
      render(h(Probe, {}), root);
    });
    return latest;
  };
  const unmount = (): void => render(null, root);
  onTestFinished(unmount);
  after();
  return { after, unmount };
}
