// What the picture of a turn must satisfy at any size: nothing covers anything, and every message has a label,
// unless an identical one is shown or it is routine traffic among other messages.
import type { Turn } from "#simulator/lab-kit/play/turn";
import { inflateRect, type Rect, type Size } from "#simulator/views/draw/geometry";
import { boundsOf, overlap } from "#simulator/views/draw/rects";
import { isPlate } from "#simulator/views/diagram/live/free-space";
import { labelRectAt } from "#simulator/views/diagram/live/label-track";
import { messageLabel } from "#simulator/views/diagram/message-label";
import { fitDiagram } from "#simulator/views/diagram/scale";
import { type Shape, textBounds } from "#simulator/views/diagram/shapes";
import { turnSource } from "#programs/webview/player/clicks";
import { layOutTurn, type LiveLayout, type LiveMessage } from "#programs/webview/player/turn/live-layout";

/** The picture's pane in windows of three sizes. `your-turn.test.ts` checks these against the real page. */
export const panes = {
  "1440×900": { width: 990, height: 590 },
  "1000×700": { width: 670, height: 410 },
  "an editor of 1280×720": { width: 605, height: 340 },
} as const;

/** Lays out consecutive states as the player does, each from the one before. */
export function layoutsOf(turns: readonly Turn[], pane: Size): readonly LiveLayout[] {
  const { size } = fitDiagram(pane);
  const layouts: LiveLayout[] = [];
  for (const turn of turns) {
    const source = turnSource(turn);
    const { presenter } = turn.lab;
    const options = { size, presenter, showsLegend: false };
    layouts.push(layOutTurn(turn, source, options, layouts.at(-1)));
  }
  return layouts;
}

interface Thing {
  readonly name: string;
  /** Everywhere that it can be. */
  readonly rects: readonly Rect[];
}

const SHARES = Array.from({ length: 21 }, (_, at) => at / 20);

const shapesOf = ({ diagram }: LiveLayout): readonly Shape[] => [
  ...diagram.ground,
  ...diagram.bodies,
  ...(diagram.label ?? []),
];

const thingOf = (shape: Shape): Thing | [] =>
  shape.kind === "text" && shape.opacity !== 0 && shape.text !== ""
    ? { name: `“${shape.text}”`, rects: [textBounds(shape)] }
    : [];

const needsLabel = ({ label, isHeld, isQuiet }: LiveMessage, all: readonly LiveMessage[]): boolean =>
  isHeld ||
  (!all.some((one) => one.label === label && one.track) && (!isQuiet || all.every((one) => one.isQuiet && !one.track)));

export function coveringProblems(layout: LiveLayout): readonly string[] {
  const { buttons, switches, messages } = layout;
  const added: readonly Thing[] = [
    ...switches.flatMap(({ move, rect }) => (move.kind === "crash" ? { name: "a power switch", rects: [rect] } : [])),
    ...buttons.map(({ text, rect }) => ({ name: `the button “${text}”`, rects: [rect] })),
    ...messages
      .filter((message) => message.track !== undefined || needsLabel(message, messages))
      .map(({ label, track }) => ({
        name: `the message “${label}”`,
        rects: track ? SHARES.map((share) => labelRectAt(track, share)) : [],
      })),
  ];
  const texts = shapesOf(layout).flatMap(thingOf);
  const covers = (a: Thing, b: Thing): boolean =>
    a.rects.some((one) => b.rects.some((other) => overlap(inflateRect(one, -0.5), other) > 0));
  const own = [...layout.diagram.ground, ...layout.diagram.bodies].flatMap(thingOf);
  // A text's bounds include its line spacing, which neighbouring lines share.
  const inked = own.map(({ name, rects }) => ({
    name,
    rects: rects.map((rect) => ({ ...rect, width: rect.width - 2, height: rect.height * 0.6 })),
  }));
  const callouts = (layout.diagram.label ?? []).flatMap((shape) =>
    isPlate(shape) && shape.key.startsWith("callout") ? { name: "the callout", rects: [shape] } : [],
  );
  const overprints = [...inked, ...callouts].flatMap((one, at) =>
    inked
      .slice(0, at)
      .filter((other) => covers(one, other))
      .map((other) => `${one.name} covers ${other.name}.`),
  );
  return added
    .flatMap((one, at) => [
      ...(one.rects.length === 0 ? [`There is no room for ${one.name}.`] : []),
      ...[...added.slice(0, at), ...texts, ...callouts]
        .filter((other) => covers(one, other))
        .map((other) => `${one.name} covers ${other.name}.`),
    ])
    .concat(overprints);
}

/** A message's menu, hints and journal use its `says`, so the picture may add only its sender to that name. */
export const namingProblems = ({ messages }: LiveLayout, { lab: { presenter } }: Turn): readonly string[] =>
  messages.flatMap(({ label, packet }) => {
    const name = messageLabel(packet, presenter);
    return [name, `${presenter.word(packet.from)}: ${name}`].includes(label)
      ? []
      : `The picture says “${label}” for the message “${name}”.`;
  });

/** Returns where an illustration's strokes begin, which is within its bounds. */
const strokeStartsOf = (shape: Shape): readonly Rect[] =>
  shape.kind === "path" && shape.scale !== 1
    ? [...shape.d.matchAll(/M(-?[\d.]+) (-?[\d.]+)/g)].map(([, x, y]) => ({
        x: shape.x + Number(x) * shape.scale,
        y: shape.y + Number(y) * shape.scale,
        width: 0,
        height: 0,
      }))
    : [];

/** Returns the shares of the stage's width and height that the picture spans. */
export function fillOf(layouts: readonly LiveLayout[]): readonly [number, number] {
  const rects = layouts.flatMap((layout) => [
    ...shapesOf(layout).flatMap((shape) =>
      shape.kind === "box" || shape.kind === "image" ? shape : shape.kind === "text" ? textBounds(shape) : [],
    ),
    ...layout.buttons.map(({ rect }) => rect),
    ...shapesOf(layout).flatMap(strokeStartsOf),
  ]);
  const { width, height } = boundsOf(rects);
  const { size } = layouts[0]!.diagram;
  return [width / size.width, height / size.height];
}
