// The fault budget does not limit the user, and every protocol with timers can be paused.
import { describe, expect, it } from "vitest";
import { parseInjection } from "#programs/cli/injection";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { allLinks, isCut } from "#simulator/kernel/world";
import type { Lab } from "#simulator/lab-kit/lab";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import { shortRun, wholeRun } from "#simulator/lab-kit/runs/write-run";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { labTarget } from "#programs/wire/run";
import { injectActions } from "../inject-actions";
import { testedLabs } from "../selection";

/** Plays the opening scenario with these values of `--after`, and 30 steps more. */
function play(lab: Lab, ...after: readonly string[]) {
  const scenario = lab.scenarios[0]!;
  const setup = setupFor(lab, scenario);
  const recording = openScenario(lab, scenario, setup);
  injectActions({ lab, setup, run: recording }, new ScriptRunner(scenario), after);
  const step = recording.length;
  simulate(recording, chooseBySeed, step + 30);
  return { lab, scenario, setup, recording, step };
}

function expectToReplay(shown: ReturnType<typeof play>): void {
  for (const saved of [wholeRun(shown), shortRun(shown)]) {
    const { recording, changes } = replayRun(shown.lab, labTarget.parse(JSON.parse(JSON.stringify(saved))) as never);
    expect(changes).toEqual([]);
    expect(recording.steps).toEqual(shown.recording.steps);
  }
}

const networks = testedLabs.filter((lab) => !lab.presenter.alone).map((lab) => [lab.id, lab] as const);

describe.each(networks)("%s", (_, lab) => {
  const { model } = play(lab).recording;

  it("lets the user block one direction of a link, then cut and heal it, and replays that run", () => {
    const [a = "", b = ""] = model.nodes;
    const shown = play(lab, `0:block ${b} ${a}`);
    const world = shown.recording.worlds[shown.step]!;
    expect([isCut(world, b, a), isCut(world, a, b)]).toEqual([true, false]);
    expectToReplay(shown);
    const healed = play(lab, `0:block ${b} ${a}`, `0:cut ${a} ${b}`, `0:heal ${a} ${b}`);
    const cuts = healed.recording.worlds.slice(2, 4).map((each) => each.cuts);
    expect(cuts).toEqual([[{ link: [a, b] }], []]);
  });

  it("lets the user crash every node and cut any link, and replays that run", () => {
    const links = allLinks(model.nodes).slice(0, 6);
    const shown = play(
      lab,
      ...links.map(([a, b]) => `0:cut ${a} ${b}`),
      ...model.nodes.map((node) => `0:crash ${node}`),
    );
    const world = shown.recording.worlds[shown.step]!;
    expect(Object.values(world.nodes).filter(({ up }) => up)).toEqual([]);
    expect(world.cuts.map(({ link }) => link)).toEqual(links);
    expectToReplay(shown);
  });

  it.runIf(model.hasTimers)("can pause a node, shows it, and replays that run", () => {
    const node = model.nodes[0]!;
    const shown = play(lab, `1:pause ${node}`);
    const { recording, setup, step } = shown;
    expect(recording.events.slice(step).find((event) => event.node === node)?.action.type ?? "resume").toBe("resume");
    const diagram = diagramOfRun({ lab, setup, run: recording, cursor: step }, { width: 900, height: 560 });
    expect(diagramShapes(diagram).map(({ key }) => key)).toContain(`${node} paused`);
    expectToReplay(shown);
  });
});

it("names the form of --after if its value has no step", () => {
  expect(() => parseInjection("pause S1")).toThrow("--after needs a step and an action");
});
