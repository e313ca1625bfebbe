// A chart that was computed ahead must not go blank while its own worker starts.
import { render } from "preact";
import { act } from "preact/test-utils";
import { expect, onTestFinished, test, vi } from "vitest";
import study from "#simulations/charts/grpc/grpc-real.lab";
import { computeAhead } from "#programs/webview/chart/first-results";
import { openingTaskOf, openStudy, scopeOf, type StudyState, withMove } from "#programs/webview/chart/study-state";
import { type StudyRun, useStudyWork } from "#programs/webview/chart/use-study-work";
import { FakeElement } from "#test/support/fake-element";

const { runInWorker } = vi.hoisted(() => ({
  runInWorker: vi.fn((_: { hear(message: unknown): void }) => () => {}),
}));
vi.mock("#programs/webview/player/code/run-in-worker", () => ({ runInWorker }));

test("keeps the result that was computed ahead through a move, but not for another finding", async () => {
  const root = new FakeElement() as unknown as Element;
  vi.useFakeTimers();
  vi.stubGlobal("document", root.ownerDocument);
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  const opening = openStudy(study, { scenario: "stub" });
  const result = { picture: "first frame" };
  const computed = computeAhead(opening);
  runInWorker.mock.lastCall![0].hear({ kind: "done", result });
  await computed;

  let run: StudyRun | undefined;
  const Probe = ({ state }: { state: StudyState }): null => {
    run = useStudyWork(study, scopeOf(state), openingTaskOf(state));
    return null;
  };
  const show = (state: StudyState) => act(() => render(<Probe state={state} />, root));
  await show(opening);
  expect(run).toMatchObject({ latest: { result }, isStale: false });
  await show(withMove(opening, "p"));
  expect(run).toMatchObject({ latest: { result }, isStale: true });
  await show(openStudy(study, { scenario: "status" }));
  expect(run?.latest).toBeUndefined();
});
