// What a clip shows and tells of messages that travel at the same time.
import { expect, it } from "vitest";
import { beatsOf, type Clip, clipOf, lineOf } from "#simulator/lab-kit/story/clip";
import { playCue } from "#simulator/lab-kit/story/cue-run";
import { reelOf } from "#simulator/lab-kit/story/reel";
import { labFrom } from "#test/support/own-lab";

/** A asks B and C. Each answers every question in its own words, and A asks again once it has both answers. */
const lab = labFrom({
  "a.lab.ts": `import { cue, draw, protocol } from "./lab-kit";
const ask = cue.request("A", { type: "ask" });
const round = [cue.deliver("Ask", "A", "B"), cue.deliver("Ask", "A", "C"), cue.deliver("Answer", "B", "A"), cue.deliver("Answer", "C", "A")];
const askBoth = (here) => ["B", "C"].forEach((to) => here.send(to, { type: "Ask", to }));
export default protocol({
  title: "Questions",
  nodes: ["A", "B", "C"],
  faults: { crashes: 1 },
  init: () => ({ heard: 0 }),
  requests: (_, self) => (self === "A" ? [{ type: "ask" }] : []),
  onRequest: (state, _, here) => (askBoth(here), state),
  onMessage: {
    Ask: ({ heard }, _, from, here) => {
      here.send(from, { type: "Answer" });
      here.explain(here.self === "B" ? "It refuses." : "It agrees.");
      return { heard: heard + 1 };
    },
    Answer: ({ heard }, _, from, here) => (from === "C" && askBoth(here), { heard: heard + 1 }),
  },
  invariants: {},
  picture: () =>
    draw.board(draw.column([draw.server("A"), draw.row([draw.server("B"), draw.server("C")])]), {
      message: ({ type }, _, to) => ({ text: type + " " + to }),
    }),
  scenarios: {
    long: { title: "Long", watch: "", script: [ask, ...round, ...round, ...round, ...round] },
    crash: { title: "Crash", watch: "", script: [ask, cue.crash("C"), cue.restart("C"), ...round] },
    asked: { title: "Asked", watch: "", script: [ask] },
  },
});`,
});

const runOf = (scenario: string) => playCue(lab, { lab: lab.id, scenario }, {});

function messagesAtEnd(clip: Clip): readonly string[] {
  const shapes = reelOf(clip, { width: 600, height: 460 }).frame(beatsOf(clip).length);
  return shapes.flatMap((shape) => (shape.kind === "text" && shape.text.includes(" ") ? shape.text : [])).toSorted();
}

it("labels the messages in flight where a clip rests, even one to a crashed node", () => {
  expect(messagesAtEnd(clipOf(runOf("crash"), 0, 2))).toEqual(["Ask B", "Ask C"]);
});

it("labels the messages with which a turn opens", () => {
  expect(messagesAtEnd(clipOf(runOf("asked"), 1, 1, { live: true }))).toEqual(["Ask B", "Ask C"]);
});

it("tells each reply of the node whose decision differs, however long the clip", () => {
  const played = runOf("long");
  const clip = clipOf(played, 0, 15, { decision: { at: 2, mark: undefined } });
  const beats = beatsOf({ ...clip, lapses: [] });
  expect(beats.filter((beat) => lineOf(clip, beat).startsWith("B "))).toHaveLength(4);
});
