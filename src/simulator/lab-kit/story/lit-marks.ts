// Lights the marks that a guide's text names.
import { diagramShapes } from "#simulator/views/diagram/diagram";
import type { Keyframe } from "#simulator/views/diagram/keyframe";
import { box, lettersIn, type Shape, textBounds } from "#simulator/views/diagram/shapes";
import { distanceToRect, inflateRect, type Rect } from "#simulator/views/draw/geometry";
import type { Presenter } from "#simulator/views/presenter";
import { isSameName } from "./phrases";
import { breakLines } from "#simulator/views/diagram/board/line-gaps";

/** Returns the marks or nodes with this id, or else the messages of this type, or else the labels with this text. */
export function findMarks(keyframe: Keyframe, name: string, presenter: Presenter): readonly Rect[] {
  const subjects = [...keyframe.subjects];
  const byId = subjects.filter(([id]) => isSameName(id, name) || isSameName(presenter.word(id), name));
  if (byId.length > 0) return byId.map(([, { outline, rect }]) => outline ?? rect);
  const dots = [...keyframe.wave.travellers, ...keyframe.dots.filter(({ opacity }) => opacity !== 0)];
  const messages = [...dots.filter(({ inInbox }) => !inInbox), ...keyframe.past]
    .filter(({ packet }) => isSameName(presenter.word(presenter.message(packet.message).term), name))
    .map(({ rect }) => rect);
  if (messages.length > 0) return messages;
  const cells = subjects.flatMap(([, { isValue, rect }]) => (isValue ? [rect] : []));
  const labels = diagramShapes(keyframe).flatMap((shape) =>
    shape.kind === "text" && shape.opacity !== 0 && isSameName(shape.text, name) ? [shape] : [],
  );
  return labels.map((label) => {
    const holders = cells.filter((rect) => distanceToRect(rect, label) === 0);
    return holders.toSorted((a, b) => a.width - b.width)[0] ?? textBounds(label);
  });
}

function haloShapes(keyframe: Keyframe, names: readonly string[], presenter: Presenter): readonly Shape[] {
  const discs = new Set([...keyframe.subjects.values()].flatMap(({ rect, isRound }) => (isRound ? [rect] : [])));
  const look = { paint: "line", style: { stroke: "#ffc21a" }, weight: 4.5, opacity: 0.85 } as const;
  return [...new Set(names.flatMap((name) => findMarks(keyframe, name, presenter)))].map((rect, at) =>
    // A disc has its words close beside it, so its halo is tight.
    discs.has(rect)
      ? box(`halo ${at}`, inflateRect(rect, 1), rect.height / 2 + 1, { ...look, weight: 3 })
      : box(`halo ${at}`, inflateRect(rect, 4), 9, look),
  );
}

/** Returns a keyframe's shapes, with a halo around each of the named marks. */
export function litShapes(keyframe: Keyframe, names: readonly string[], presenter: Presenter): readonly Shape[] {
  const shapes = diagramShapes(keyframe);
  if (names.length === 0) return shapes;
  return [
    ...shapes.filter(({ isOnEdge }) => !isOnEdge),
    ...breakLines(haloShapes(keyframe, names, presenter), lettersIn(shapes)),
    ...shapes.filter(({ isOnEdge }) => isOnEdge),
  ];
}
