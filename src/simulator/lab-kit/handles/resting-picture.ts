// The picture of a scene with handles: the run's last state, and the places in it to which a setting can be dragged.
import type { ParameterValue } from "#simulator/kernel/model";
import { present } from "#simulator/views/diagram/board/draw";
import type { Diagram } from "#simulator/views/diagram/diagram";
import { layOutDiagram } from "#simulator/views/diagram/lay-out-diagram";
import type { Point, Size } from "#simulator/views/draw/geometry";
import { diagramSourceOf } from "../story/diagram-of-run";
import type { EndedRun } from "../story/ending";
import { withRingsOnly } from "../story/staged-keyframe";
import type { Track } from "./handle";

export interface GripPlace extends Point {
  readonly setting: string;
  readonly value: ParameterValue;
  readonly text: string | undefined;
}

/** Omits in-flight messages, since they do not affect the outcome. */
export function restingPicture(played: EndedRun, size: Size): Diagram & { readonly grips: readonly GripPlace[] } {
  const source = diagramSourceOf({ ...played, cursor: played.to });
  const diagram = layOutDiagram(withRingsOnly({ ...source, world: { ...source.world, packets: [] } }), size);
  const declared = typeof source.picture === "object" ? present(source.picture.grips) : [];
  const grips = declared.flatMap(({ setting, value, text, on, at: [across, down] = [0.5, 0.5] }) => {
    const rect = diagram.subjects.get(on)?.rect;
    return rect
      ? { setting, value, text, x: rect.x + (across - 0.5) * rect.width, y: rect.y + (down - 0.5) * rect.height }
      : [];
  });
  return { ...diagram, grips };
}

/** Returns the left and right ends of a track's places, if they lie from left to right on one level. */
export function extentOf({ handle, stops }: Track, grips: readonly GripPlace[]): readonly [number, number] | undefined {
  const places = stops.flatMap(
    (stop) => grips.find(({ setting, value }) => setting === handle.moves && value === stop) ?? [],
  );
  const [first] = places;
  const last = places.at(-1);
  if (!first || !last || first.x >= last.x || places.some(({ y }) => y !== first.y)) return undefined;
  const margin = (last.x - first.x) / (places.length - 1) / 2;
  return [first.x - margin, last.x + margin];
}

/** Returns the settings that a run's picture lets the reader drag. */
export function settingsInPicture(played: EndedRun): ReadonlySet<string> {
  const { picture } = diagramSourceOf({ ...played, cursor: played.to });
  return new Set(typeof picture === "object" ? present(picture.grips).map(({ setting }) => setting) : []);
}
