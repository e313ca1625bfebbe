// Checks each scenario's title screen ("poster"), and the key steps that must be understandable as still images.
import { expect, it } from "vitest";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { openingScenario } from "#simulator/lab-kit/settings";
import { findLab, labs } from "#simulations/index";
import { replicaNames, valueName } from "#simulations/protocols/anti-entropy/state";
import { clientCommands, commandName } from "#simulations/protocols/raft/state";
import { formatPhrase } from "#simulator/views/presenter";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { flattenFrame } from "#simulator/views/diagram/frame";
import type { Shape } from "#simulator/views/diagram/shapes";
import { openAtStart } from "#programs/webview/player/state/opening";
import { type FilmFrame, filmOf } from "#test/pages/player/film";
import { defectsOf } from "#test/simulator/views/diagram-defects";
import { testedLabs } from "../selection";

function openingOf(id: string, framesMax?: number): readonly FilmFrame[] {
  const lab = findLab(id);
  const scenario = lab && openingScenario(lab);
  if (!lab || !scenario) throw new Error(`There is no lab ${id}.`);
  return filmOf(openAtStart(lab, scenario, {}), { width: 612, height: 540 }, framesMax);
}

const textsOf = (shapes: readonly Shape[] = []): readonly string[] =>
  shapes.flatMap((shape) => (shape.kind === "text" ? shape.text : []));

it("names only posters that are key steps of their scenario", () => {
  const unknown = labs.flatMap(({ id, scenarios }) =>
    scenarios.flatMap(({ poster, moments }) =>
      typeof poster !== "string" || moments.some((moment) => moment.id === poster) ? [] : `${id}: ${poster}`,
    ),
  );
  expect(unknown).toEqual([]);
});

it.each(testedLabs)(
  "sets the scene on $id's featured posters, with names and values that are in the picture",
  (lab) => {
    for (const scenario of lab.scenarios.filter(({ id }) => lab.featured?.includes(id))) {
      const [poster] = filmOf(openAtStart(lab, scenario, {}), { width: 900, height: 800 }, 1);
      const premise = formatPhrase(poster!.headline.reason, lab.presenter);
      const drawn = textsOf(diagramShapes(poster!.keyframe)).join(" ");
      const named = premise.match(/(?<=“)[^”]+|\b[A-Z]?\d+(\.\d+)?/g) ?? [];
      expect(premise, scenario.id).not.toBe("");
      expect(
        named.filter((name) => !drawn.includes(name)),
        scenario.id,
      ).toEqual([]);
    }
  },
);

const spotlit = testedLabs.flatMap((lab) =>
  lab.scenarios.filter(({ spotlight }) => spotlight).map((scenario) => [lab.id, scenario.id, lab, scenario] as const),
);

it.each(spotlit)("points out what is at stake on the poster of %s/%s, and covers no text", (_, __, lab, scenario) => {
  const { on, text } = scenario.spotlight!;
  const state = openAtStart(lab, scenario, {});
  for (const size of [
    { width: 336, height: 480 },
    { width: 612, height: 540 },
  ]) {
    const { keyframe } = filmOf(state, size, 1)[0]!;
    expect(textsOf(keyframe.marks).join(" ")).toBe(text);
    expect(keyframe.description).toContain(text);
    expect(keyframe.marks.some(({ key }) => key.includes(" pointer") || key === `${on} focus`)).toBe(true);
    expect(defectsOf(keyframe, keyframe)).toEqual([]);
  }
});

it.each([
  ["kafka", "slow-follower", "C", "B"],
  ["consistency", "nearest-ledger", "R3", "R2"],
])("draws the cut link's cross in %s/%s nearer to %s than to %s, which it only passes", (id, name, end, passed) => {
  const lab = findLab(id)!;
  const scenario = lab.scenarios.find((each) => each.id === name)!;
  const shapes = diagramShapes(filmOf(openAtStart(lab, scenario, {}), { width: 900, height: 800 }, 1)[0]!.keyframe);
  const cross = shapes.find(({ key }) => /^link .* cut/.test(key)) as { y: number };
  const gap = (node: string) =>
    Math.abs((shapes.find((shape) => shape.kind === "text" && shape.text === node) as { y: number }).y - cross.y);
  expect(gap(end)).toBeLessThan(gap(passed));
});

it("draws the key step that a scenario names as its poster, without routine messages", () => {
  const lab = findLab("pbft")!;
  const scenario = { ...openingScenario(lab)!, poster: "paid" };
  const [poster] = filmOf(openAtStart(lab, scenario, {}), { width: 612, height: 540 }, 1);
  const texts = textsOf(poster && diagramShapes(poster.keyframe));
  expect(texts).toEqual(expect.arrayContaining(["paid Ann", "pay Bob?"]));
  expect(texts).not.toContain("confirm: pay Ann");
});

it("animates a delivery at a key step, and then clears it from under the picture's lesson", () => {
  const { keyframe, motion } = openingOf("pbft").findLast(({ headline }) => headline.kind === "key") ?? {};
  expect(textsOf(flattenFrame(motion!.frame(300)))).toContain("confirm: pay Ann");
  expect(textsOf(keyframe && diagramShapes(keyframe))).not.toContain("confirm: pay Ann");
  expect(keyframe?.description).toContain("leaves too few for the other");
});

it("rings nothing at a key step whose list of shapes is empty", () => {
  const lab = findLab("shards")!;
  const keyKeyframes = (id: string) =>
    filmOf(
      openAtStart(
        lab,
        lab.scenarios.find((each) => each.id === id)!,
        {},
      ),
      { width: 612, height: 540 },
    )
      .filter(({ headline }) => headline.kind === "key")
      .map(({ keyframe }) => diagramShapes(keyframe).some(({ key }) => key.endsWith(" focus")));
  expect([keyKeyframes("sharding"), keyKeyframes("ring")]).toEqual([
    [false, false],
    [true, true],
  ]);
});

it("lets the user click what the run has not used yet", () => {
  expect(openingOf("memcache", 1)[0]?.keyframe.nodes.map(({ node }) => node)).toContain("Gutter");
  const turn = startChallenge(findLab("f4")!, "everywhere");
  const diagram = diagramOfRun(turn, { width: 612, height: 540 }, { presenter: turn.lab.presenter, live: true });
  expect(diagram.targets.map(({ label }) => label)).toContain("Rack 14 of Datacentre X");
});

it("gives different stored values different names", () => {
  const counts = Array.from({ length: 99 }, (_, at) => at + 1);
  const commands = [..."abcdefghijklmnopqrstuvwxyz"].flatMap((letter) =>
    counts.map((nth) => `${letter}${nth > 1 ? nth : ""}`),
  );
  const values = replicaNames.flatMap((writer) => counts.map((nth) => `${writer} ${nth}`));
  const names = [...[...commands, ...clientCommands].map(commandName), ...values.map(valueName)];
  expect(new Set(names).size).toBe(names.length);
  expect(names.filter((name) => /undefined|NaN/.test(name))).toEqual([]);
});
