// The guide's stage, beside a step of the path.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { shadingIf } from "#reading/markdown/shading-plugin";
import type { Path } from "#reading/path/path";
import { relatedHeadline } from "#reading/path/guide-scenes";
import { castsFor, type GuideCasts, type Scene, sceneOfRun, standsAlone } from "#reading/model/scene";
import { SceneView } from "../stage/scene-view";
import type { Pacing, Showing } from "../stage/showing";
import type { PathHost } from "./step-props";

interface PathProps {
  readonly path: Path;
  readonly host: Pick<PathHost, "stills">;
}

interface SceneProps extends Pick<PathProps, "host">, Pick<Showing, "tellsEnding"> {
  readonly path: GuideCasts;
  readonly scene: Scene;
  /** Present if a remark moves the picture. */
  readonly pacing?: Pacing;
  /** Whether the scene waits, at rest, for the answer to its question. */
  readonly isAsking?: boolean;
  /** Whether the scene opens at its end. */
  readonly isStill?: boolean;
}

export function PathScene({
  path,
  host,
  scene,
  pacing,
  tellsEnding,
  isAsking = false,
  isStill = isAsking,
}: SceneProps): JSX.Element {
  const view = (
    <SceneView
      key={JSON.stringify([scene.id, scene.cue, isAsking])}
      scenes={[]}
      casts={castsFor(path, scene.reading)}
      showing={{ id: 0, scene, plays: !isStill, isAsking, pacing, tellsEnding }}
      stills={host.stills}
    />
  );
  return scene.isPrivate ? (
    <div class="private-scene" {...shadingIf(true)}>
      {view}
    </div>
  ) : (
    view
  );
}

export const openingSceneOf = (scenes: readonly Scene[], reading: string | undefined): Scene | undefined =>
  scenes.find((each) => standsAlone(each) && (each.reading ?? reading) === reading);

/** The picture with which the guide to a reading opens, for words that have none of their own. */
export function OpeningScene({
  reading,
  ...props
}: PathProps & { readonly reading: string | undefined }): JSX.Element | null {
  const { path } = props;
  const scene = useMemo(() => {
    const { picture } = path.readings.find(({ id }) => id === reading) ?? path;
    const headline = path.relatedIdea ? relatedHeadline(path.relatedIdea) : path.title;
    return openingSceneOf(path.scenes, reading) ?? (picture && sceneOfRun({ target: picture }, headline));
  }, [reading]);
  return scene ? <PathScene {...props} scene={scene} isStill /> : null;
}
