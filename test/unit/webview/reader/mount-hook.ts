// Runs a hook in a component that shows nothing. The test must have stubbed `document`.
import { h, render } from "preact";
import { act } from "preact/test-utils";
import { FakeElement } from "../../fake-element";

/** `after` does something, renders again, and returns the hook's latest result. */
export function mountHook<Result>(useHook: () => Result) {
  const root = new FakeElement() as unknown as Element;
  let result: Result;
  const Probe = (): null => {
    result = useHook();
    return null;
  };
  const show = (): void => render(h(Probe, {}), root);
  void act(show);
  return {
    after: (change?: (latest: Result) => unknown): Result => {
      void act(() => {
        change?.(result);
        show();
      });
      return result;
    },
    unmount: (): void => render(null, root),
  };
}
