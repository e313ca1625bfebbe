// A session's cover image.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { Casts } from "#reading/model/scene";
import type { LabTarget } from "#programs/wire/run";
import { useGuideLab } from "../player/guide-lab";
import { StaticFigureView } from "./figure-parts";

interface CoverProps {
  readonly target: LabTarget;
  readonly height: number;
  readonly casts?: Casts;
}

export function Cover({ target, height, casts = {} }: CoverProps): JSX.Element {
  const { lab, error } = useGuideLab(target.lab, casts);
  // The parent renders again at every step of the path, and laying out a scene is slow.
  const figure = useMemo(
    () => lab && <StaticFigureView lab={lab} target={target} view="picture" height={height} />,
    [lab, target, height],
  );
  return <>{error === undefined ? figure : <p role="alert">{error}</p>}</>;
}
