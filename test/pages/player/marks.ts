// Checks that a picture points at a failure.
import { type Diagram, diagramShapes } from "#simulator/views/diagram/diagram";

/** Returns true unless the picture has a red ring or a red callout. */
export const lacksFailureMark = (keyframe: Diagram): boolean =>
  !diagramShapes(keyframe).some((shape) =>
    shape.kind === "text"
      ? shape.role === "callout" && shape.ink === "bad"
      : shape.kind === "box" && (shape.paint === "alarm" || (shape.paint === "failed" && shape.key.startsWith("ring"))),
  );
