// A page that contains only a player, configured by the URL fragment:
// #lab=paxos&scenario=b3-bites&moment=…&step=…&tab=…. Add &set={"nodes":13}&prepare=100000 for other settings and a
// longer run, or use #steps=100000 for an endless run. Add &poster to start on the title screen, or &goal to open as
// the palette does. Changing the fragment replaces the player without a reload.
import { render } from "preact";
import { findLab } from "#simulations/index";
import { openTarget } from "#programs/webview/player/state/opening";
import type { SharePort } from "#programs/webview/player/share/share";
import { Player } from "#programs/webview/player/player.tsx";
import type { LabTarget } from "#programs/wire/run";
import { endlessLab } from "./endless";
import { withStory } from "#programs/webview/player/state/player-state";

/** Stores the last export in `window.exported`. */
const port: SharePort = {
  share: () => Promise.resolve({ said: "Given away." }),
  exportAs: (given) => {
    Object.assign(window, { exported: given });
    return Promise.resolve({ said: `Saved ${given.name}.` });
  },
};

const around = document.querySelector("#page") ?? document.body;

function show(): void {
  const asked = new URLSearchParams(location.hash.slice(1));
  const steps = Number(asked.get("steps") ?? 0);
  const found = steps > 0 ? endlessLab(steps) : findLab(asked.get("lab") ?? "paxos");
  if (!found) throw new Error("There is no such lab.");
  const prepare = Number(asked.get("prepare") ?? 0);
  const lab =
    prepare > 0 ? { ...found, scenarios: found.scenarios.map((scenario) => ({ ...scenario, steps: prepare })) } : found;
  const parameters = (asked.has("goal") ? undefined : JSON.parse(asked.get("set") ?? "{}")) as LabTarget["parameters"];
  const target = {
    lab: lab.id,
    parameters,
    scenario: asked.get("scenario") ?? undefined,
    tab: asked.get("tab") ?? undefined,
    moment: asked.get("moment") ?? undefined,
    step: asked.has("step") ? Number(asked.get("step")) : undefined,
  };
  const restored = asked.has("goal") ? undefined : withStory(openTarget(lab, target), { poster: asked.has("poster") });
  render(
    <Player key={location.hash} lab={lab} target={target} restored={restored} port={port} onRead={() => {}} />,
    around,
  );
}

addEventListener("hashchange", show);
show();
