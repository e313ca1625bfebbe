// A check that throws must not appear to run for ever.
import { render } from "preact";
import { act } from "preact/test-utils";
import { expect, onTestFinished, test, vi } from "vitest";
import type { CheckProgress } from "#simulator/histories/verdict";
import { useBackgroundCheck } from "#programs/webview/pages/history/use-background-check";
import { FakeElement } from "#test/support/fake-element";

function* failingCheck(): Generator<CheckProgress, never, void> {
  yield { statesChecked: 1 };
  throw new Error("Out of memory.");
}

test("reports a check that throws", async () => {
  const root = new FakeElement();
  vi.useFakeTimers();
  vi.stubGlobal("document", root.ownerDocument);
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  const seen: unknown[] = [];
  const Probe = (): null => {
    seen.push(useBackgroundCheck(failingCheck));
    return null;
  };
  await act(() => render(<Probe />, root as unknown as Element));
  await act(() => void vi.runAllTimers());
  expect(seen.at(-1)).toMatchObject({ state: "failed", why: "Out of memory." });
});
