// The history, playback and offers of a chart's page.
import { describe, expect, it } from "vitest";
import study from "#simulations/charts/parrots/lab";
import type { Drawing } from "#simulator/views/chart/drawing";
import { studyOffers } from "#programs/webview/chart/study-offers";
import { beginPlayback, canStartOver, type StudyEvent, updatePlayback } from "#programs/webview/chart/study-playback";
import {
  changeSetting,
  fromSavedStudy,
  openStudy,
  openStudyPage,
  toSavedStudy,
} from "#programs/webview/chart/study-state";
import { transportEvents } from "#programs/webview/chart/study-transport.tsx";
import { savedLabSchema } from "#programs/wire/run";

const after = (scenario: string, ...events: StudyEvent[]) =>
  events.reduce(updatePlayback, beginPlayback(openStudy(study, { scenario })));
const move = (one: string): StudyEvent => ({ kind: "move", move: one });
const set = (id: string, value: number): StudyEvent => ({
  kind: "change",
  change: (state) => changeSetting(state, id, value),
});
const back: StudyEvent = { kind: "seek", to: 1 };
const [step, play, due] = [
  { kind: "step", next: "n" },
  { kind: "play", next: "n" },
  { kind: "due", next: "n" },
] as const;

it.each<readonly [string, StudyEvent[], string, string]>([
  ["Step makes the suggested move", [step], "abn", "waiting"],
  ["Back does not animate", [back], "a", "skipped"],
  ["Step repeats what Back took away", [back, step], "ab", "waiting"],
  ["Undo forgets the move", [{ kind: "undo" }, step], "an", "waiting"],
  ["another move replaces the future", [back, move("c"), step], "acn", "waiting"],
  ["Play goes on by itself", [play, due], "abnn", "playing"],
  ["the reader's move stops playback", [play, move("c"), due], "abnc", "waiting"],
  ["so does Pause", [play, { kind: "pause" }, due], "abn", "paused"],
  ["Play resumes a paused animation", [{ kind: "pause" }, play], "ab", "waiting"],
  ["playback stops at the end", [play, { ...due, next: undefined }], "abn", "waiting"],
  ["Play at the end begins again", [{ ...play, next: undefined }, due], "a", "playing"],
  ["Start over clears the history", [{ kind: "start over" }, step], "n", "waiting"],
])("%s", (_, events, moves, mode) => {
  expect(after("lesson", move("a"), move("b"), ...events)).toMatchObject({ present: { input: { text: moves } }, mode });
});

it("makes one step of a dragged slider", () => {
  const { past, present } = after("size", set("order", 5), set("order", 6), set("words", 2000));
  expect([...past, present].map(({ settings }) => settings["order"])).toEqual([4, 6, 6]);
});

it("can start over from a link's settings", () => {
  const linked = beginPlayback(openStudy(study, { parameters: { order: 7 } }));
  expect([linked, updatePlayback(linked, { kind: "start over" })].map(canStartOver)).toEqual([true, false]);
});

it("restores moves with their history, but never stores typed text", () => {
  const saved = savedLabSchema.parse(toSavedStudy(after("lesson", move("a"), move("b")).present));
  expect(beginPlayback(fromSavedStudy(study, saved)).past.map(({ input }) => input?.text)).toEqual(["", "a"]);
  const typing = { kind: "type", finding: after("blocklist").present.finding, input: { text: "secret" } } as const;
  const { present } = after("blocklist", typing);
  expect([present.input, toSavedStudy(present).moves, after("lesson", typing).present.input]).toEqual([
    typing.input,
    undefined,
    undefined,
  ]);
});

it("opens the lesson, unless a link asks for something", () => {
  const targets = [{}, { scenario: "size" }, { parameters: { order: 2 } }];
  expect(targets.map((target) => openStudyPage(study, target).finding.id)).toEqual(["lesson", "size", "stitched"]);
});

it("enables only the keys that would do something", () => {
  const kinds = (isMoving: boolean, ...events: StudyEvent[]) =>
    Object.values(
      transportEvents({ playback: after("size", ...events), dispatch: () => {}, shown: undefined, isMoving }),
    ).map((one) => one?.kind);
  expect(kinds(false)).toEqual([undefined, undefined, undefined]);
  expect(kinds(true, set("order", 5))).toEqual(["pause", "seek", undefined]);
  expect(kinds(false, set("order", 5), { kind: "seek", to: 0 })).toEqual(["play", undefined, "step"]);
});

describe("the card", () => {
  const next = { label: "Go on", move: "." };
  it.each([
    ["growth", { next }, false, ["Start the lesson → lesson", "Go on"]],
    ["stitched", {}, true, []],
    ["lesson", { card: { status: "won" } }, false, ["Now break it → patchwork"]],
    ["patchwork", { card: { status: "lost" } }, false, ["Try again"]],
    ["patchwork", { card: { status: "won" } }, false, ["Try again"]],
  ])("of %s leads on from %j", (scenario, drawing, done, expected) => {
    const { main, others } = studyOffers(openStudy(study, { scenario }), drawing as Drawing, done);
    expect(
      [...others, ...(main ? [main] : [])].map(({ label, event }) =>
        event.kind === "open" ? `${label} → ${event.state.finding.id}` : label,
      ),
    ).toEqual(expected);
  });
});
