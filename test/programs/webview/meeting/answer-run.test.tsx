// An answer's run in a talk.
import { expect, it, vi } from "vitest";
import { direct } from "#simulator/lab-kit/direct/direct";
import { stopsOf } from "#simulator/lab-kit/story/clip";
import { paxos } from "#simulations/index";
import { withAnswer } from "#reading/model/asked-question";
import { noteStops, presentableNotes } from "#programs/webview/meeting/own-stops";
import { RunStage } from "#programs/webview/meeting/run-stage.tsx";
import type { ClipPlayback } from "#programs/webview/player/clip/clip-playback";
import { answerClip } from "#programs/webview/session/ask/answer-clip";
import { writeFence } from "#programs/webview/session/ask/run-fence";
import type { Note } from "#programs/wire/note";
import { openUser } from "../user";

vi.mock("#programs/webview/player/guide-lab", () => ({ useGuideLab: () => ({ lab: paxos }) }));
vi.mock("#programs/webview/stage/clip-view.tsx", () => ({
  ClipView: ({ playback }: { readonly playback: ClipPlayback }) => playback.stops.join(),
}));

it("stops where it does below the answer, and so at the crash and at each cited step", async () => {
  const script = { kind: "play", script: "from tea-or-coffee", onScreen: undefined, casts: {} } as const;
  const run = direct(paxos, script, () => {}).run!;
  const text = `Rome proposes tea {{step 10}}.\n\n${writeFence(run, "Paxos", {})}`;
  const note = { id: "n", body: withAnswer("What if the leader crashes?", { model: "Oracle", text }), target: {} };
  const material = { reading: "p", paper: undefined, pictures: [] };
  const [stop] = noteStops(material, presentableNotes([note as Note]), () => true);
  const ResizeObserver = class {
    observe = vi.fn();
    disconnect = vi.fn();
  };
  const stage = await openUser("", { ResizeObserver, matchMedia: () => ({ matches: true }) }).show(
    <RunStage
      run={stop!.run!}
      answerSteps={stop!.answerSteps}
      casts={{}}
      note=""
      isRevealed={false}
      setStepper={vi.fn()}
    />,
  );
  const { clip } = answerClip(paxos, run, [{ first: 10, last: 10 }]);
  const crash = clip.run.events.findIndex(({ action }) => action.type === "crash") + 1;
  const stops = stage.textContent.split(",").map(Number);
  expect(stops).toEqual(stopsOf(clip));
  expect(stops).toEqual(expect.arrayContaining([crash - 1, crash, 9, 10]));
});
