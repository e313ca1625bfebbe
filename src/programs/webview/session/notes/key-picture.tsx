// The diagram in printed and exported notes: the outcome of the reader's first prediction, or the session's picture.
import type { JSX } from "preact";
import type { Path } from "#reading/path/path";
import { castsFor, labOf } from "#reading/model/scene";
import { Cover } from "../../figures/cover";
import { loadLab } from "../../player/code/lab-code";
import { SceneStill } from "../../stage/scene-still";
import { useLoaded } from "../../ui/use-loaded";
import { useSize } from "../../ui/use-size";

export const PICTURE_HEIGHT = 380;

export function KeyPicture({ path, done }: { readonly path: Path; readonly done: readonly string[] }): JSX.Element {
  const { scenes, casts, picture } = path;
  const [ref, { width }] = useSize<HTMLDivElement>({ width: 400, height: PICTURE_HEIGHT });
  const { value, error } = useLoaded(async () => {
    const outcomes = scenes.filter((_, at) => {
      const prediction = scenes[at - 1]?.prediction;
      return prediction !== undefined && done.includes(prediction.id);
    });
    for (const scene of outcomes.filter(({ cue }) => cue.kind === "run")) {
      const lab = await loadLab(labOf(scene.cue) ?? "");
      if (lab.kind !== "study") return { outcome: { lab, scene, casts: castsFor(path, scene.reading) } };
    }
    return {};
  });
  return (
    <div class="still-place" ref={ref}>
      {value?.outcome ? (
        <SceneStill {...value.outcome} width={width} height={PICTURE_HEIGHT} />
      ) : (
        (error ?? (value && picture && <Cover target={picture} casts={casts} height={PICTURE_HEIGHT} />))
      )}
    </div>
  );
}
