import { describe, expect, it } from "vitest";
import { clocks as logicalClocks } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import { enabledLayers, toggleLayer } from "#programs/webview/player/layer-switches.tsx";
import { followLink, switchScenario, openTarget, restartScenario } from "#programs/webview/player/state/opening";
import { type PlayerState } from "#programs/webview/player/state/player-state";
import { fromSavedLab, toSavedLab } from "#programs/webview/player/state/saved-state";
import { savedLabSchema } from "#programs/wire/run";

describe("space-time diagram layers", () => {
  it("keeps layers on across restarts, scenario changes and reloads", () => {
    const clocksLab = logicalClocks as Lab;
    const on = toggleLayer(
      toggleLayer(openTarget(clocksLab, { lab: "clocks", scenario: "space-time" }), "bold"),
      "total",
    );
    expect(enabledLayers(on).map(({ layer }) => layer.sign)).toEqual(["bold →", "⇒"]);
    expect(restartScenario(on, { seed: 5 }, "Seed 5.").layers).toEqual(["bold", "total"]);
    expect(switchScenario(toggleLayer(on, "bold"), "three-ask").layers).toEqual(["total"]);
    expect(fromSavedLab(clocksLab, savedLabSchema.parse(JSON.parse(JSON.stringify(toSavedLab(on))))).layers).toEqual([
      "bold",
      "total",
    ]);
  });

  it("turns on a scenario's own layers however the scenario is opened", () => {
    const elsewhere = openTarget(logicalClocks as Lab, { lab: "clocks", scenario: "space-time" });
    const target = { lab: "clocks", scenario: "telephone", moment: "anomaly" };
    for (const state of [
      openTarget(logicalClocks as Lab, target),
      followLink(elsewhere, target),
      switchScenario(elsewhere, "telephone"),
    ]) {
      expect(enabledLayers(state).map(({ layer }) => layer.sign)).toEqual(["⇒"]);
    }
  });

  it("preserves the chosen time axis, and falls back to physical time for an unknown one", () => {
    const clocksLab = logicalClocks as Lab;
    const on: PlayerState = { ...openTarget(clocksLab, { lab: "clocks", scenario: "telephone" }), axis: "vector" };
    const kept = toSavedLab(on);
    const again = (saved: unknown): string =>
      fromSavedLab(clocksLab, savedLabSchema.parse(JSON.parse(JSON.stringify(saved)))).axis;
    expect([
      restartScenario(on, { seed: 5 }, "Seed 5.").axis,
      switchScenario(on, "three-ask").axis,
      again(kept),
    ]).toEqual(["vector", "vector", "vector"]);
    expect(again({ ...kept, axis: "sidereal" })).toBe("physical");
  });

  it("draws nothing for steps beyond a pending question", () => {
    const asking = openTarget(logicalClocks as Lab, { lab: "clocks", scenario: "telephone" });
    const shown = { ...asking, length: 4 };
    expect(
      enabledLayers(shown)
        .flatMap(({ pairs }) => pairs.flat())
        .every((event) => event < 4),
    ).toBe(true);
  });
});
