// Renders the pictures that a panel's first HTML contains, with the pages' own components (see first-paint.mjs).
import { readFileSync } from "node:fs";
import { h } from "preact";
import { renderToString } from "preact-render-to-string";
import { uniqueBy } from "../../src/base/maps";
import { builtInSeasons } from "../../src/host/library/built-in-sessions";
import { knownLabs } from "../../src/host/library/simulations/known-labs";
import type { Lab } from "../../src/lab-kit/lab";
import { labs, studies } from "../../src/labs";
import { coverKey } from "../../src/overview/prerender";
import { outlineOf } from "../../src/reading/path/outline";
import type { LabPlace } from "../../src/reading/route/route";
import { readSeason } from "../../src/reading/typesetting";
import { ExportedFigure } from "../../src/webview/figures/figure-parts";
import { FirstLayoutContext } from "../../src/webview/player/first-layout";
import { breakpoints } from "../../src/webview/ui/breakpoints";
import { Player } from "../../src/webview/player/player";
import { openFirstView } from "../../src/webview/player/state/opening";

/** The host does not know a panel's size, so lab.css chooses among these. They fit a 1440×900 screen. */
const layouts = [
  { name: "half tall", playerWidth: 0, scene: { width: 520, height: 540 } },
  { name: "half", playerWidth: 0, scene: { width: 640, height: 520 } },
  { name: "full", playerWidth: breakpoints.wide, scene: { width: 640, height: 520 } },
  { name: "full tall", playerWidth: breakpoints.wide, scene: { width: 640, height: 720 } },
];

function renderPoster(lab: Lab): string {
  const target = { lab: lab.id };
  const restored = openFirstView(lab, target);
  const players = layouts.map(({ name, ...layout }) =>
    h(
      "div",
      { "data-layout": name },
      h(
        FirstLayoutContext.Provider,
        { value: { ...layout, pane: layout.scene } },
        h(Player, { lab, target, restored }),
      ),
    ),
  );
  // The Content Security Policy forbids style attributes. They position only what a poster does not show.
  return players.map((player) => renderToString(player).replaceAll(/ style="[^"]*"/g, "")).join("");
}

function renderCover(target: LabPlace): string {
  const lab = [...labs, ...studies].find(({ id }) => id === target.lab);
  if (!lab) throw new Error(`A guide's picture names the unknown simulation “${target.lab}”.`);
  return renderToString(
    h("div", { class: "cover" }, h(ExportedFigure, { lab, target, view: "picture", width: 480, height: 320 })),
  );
}

const coverTargets = builtInSeasons.flatMap(({ folder, sessions }) => {
  const read = (name: string): string => readFileSync(`sessions/${folder}/${name}`, "utf8");
  const files = sessions.map((fileName) => ({ fileName, source: read(fileName) }));
  return readSeason(read("season.md"), folder, files, knownLabs)
    .season.sessions.map(outlineOf)
    .flatMap((path) => [path, ...path.readings].flatMap(({ picture }) => picture ?? []));
});

export const posters = (): ReadonlyMap<string, string> => new Map(labs.map((lab) => [lab.id, renderPoster(lab)]));

export const covers = (): ReadonlyMap<string, string> =>
  new Map(uniqueBy(coverTargets, coverKey).map((target) => [coverKey(target), renderCover(target)]));
