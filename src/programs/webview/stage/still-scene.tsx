// A scene that shows an image from the guide's folder, or a figure of the paper.
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { isDrawingPath } from "#reading/scenes/drawing-steps";
import type { Scene } from "#reading/model/scene";
import type { Stills } from "./showing";

export function StillView({ scene, stills }: { readonly scene: Scene; readonly stills: Stills }): JSX.Element | null {
  const [still, setStill] = useState(stills.loaded(scene));
  useEffect(() => void stills.load(scene).then(setStill), []);
  const { cue, alt, headline } = scene;
  // A figure takes a while, because the PDF has to be read first.
  if (!still && cue.kind !== "paper") return null;
  if (!still || "absence" in still)
    return (
      <div class="stage-absent">
        {alt && <p>{alt}</p>}
        <p class="stage-detail">{still?.absence ?? "Loading the figure…"}</p>
      </div>
    );
  const isDrawing = cue.kind === "image" && isDrawingPath(cue.path);
  return <img class={isDrawing ? "stage-still is-drawing" : "stage-still"} src={still.url} alt={alt ?? headline} />;
}
