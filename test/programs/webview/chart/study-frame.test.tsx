// A chart's header, card and bottom bar offer only what its finding can use.
import { describe, expect, it } from "vitest";
import { studies } from "#simulations/index";
import type { Drawing } from "#simulator/views/chart/drawing";
import { StudyCard } from "#programs/webview/chart/study-card.tsx";
import { StudyHeader } from "#programs/webview/chart/study-frame.tsx";
import { beginPlayback } from "#programs/webview/chart/study-playback";
import { openStudy } from "#programs/webview/chart/study-state";
import { StudyTransport, type TransportProps } from "#programs/webview/chart/study-transport.tsx";
import type { ComputedDrawing } from "#programs/webview/chart/use-drawings";
import { screenOf } from "../player/screen";

const stateOf = (lab: string, scenario?: string) =>
  openStudy(
    studies.find(({ id }) => id === lab)!,
    { scenario },
  );

const propsOf = (lab: string, scenario?: string, drawing: Partial<Drawing> = {}): TransportProps => ({
  playback: beginPlayback(stateOf(lab, scenario)),
  dispatch: () => {},
  shown: { drawing, run: {} } as ComputedDrawing,
  isMoving: false,
});

describe("the header", () => {
  function headerOf(lab: string, scenario?: string) {
    const opened: string[] = [];
    const screen = screenOf(
      <StudyHeader
        state={stateOf(lab, scenario)}
        goTo={(id) => opened.push(id)}
        listsRuns
        done={{ lesson: false, goal: false }}
      >
        {null}
      </StudyHeader>,
    );
    return { ...screen, opened };
  }

  it.each([
    ["stitched", "Make it work", ["lesson"]],
    ["lesson", "Make it work", []],
    ["patchwork", "Break it", []],
  ])("of the parrot's %s selects “%s”, which opens %j", (scenario, act, expected) => {
    const { current, press, opened } = headerOf("parrots", scenario);
    press(act);
    expect([current, opened]).toEqual([[act], expected]);
  });

  it("has a menu of runs only if there are several, and never draws it as an act", () => {
    expect(headerOf("durability").names()).toEqual(["Runs"]);
    expect(headerOf("durability").current).toEqual([]);
    expect(headerOf("two-worlds").names()).toEqual([]);
  });
});

it.each([
  ["existential", undefined, []],
  ["durability", "line", []],
  ["grpc-real", undefined, ["Play"]],
  ["placement", "cooling", ["Play", "Position in the run", "Back", "Step"]],
])("the bottom bar of %s (%s) plays with %j", (lab, scenario, playback) =>
  expect(screenOf(<StudyTransport {...propsOf(lab, scenario)} />).names()).toEqual([...playback, "Undo", "Start over"]),
);

it("no card is empty while its picture has moves left, or gives the claim away", () => {
  for (const study of studies)
    for (const { id, claim, picture } of study.findings.filter((one) => one.picture?.next && !one.picture.card)) {
      const drawing = picture?.isUnscripted ? {} : { next: { label: "Go on", move: "." } };
      const card = (
        <StudyCard {...propsOf(study.id, id, drawing)} hasFinishedLesson>
          {null}
        </StudyCard>
      );
      const shown = /<p(?: class(?:="")?)?>([^<]*)/.exec(screenOf(card).html)?.[1] ?? "";
      expect(shown.length, id).toBeGreaterThan(20);
      expect(shown, id).not.toBe(claim);
    }
});
