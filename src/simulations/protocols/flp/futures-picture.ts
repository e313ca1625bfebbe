// A tree of futures. Each disc is a configuration, coloured by the decisions that it can still reach, and each fork is
// the adversary's choice of the message that a process hears first.
import {
  type Area,
  type Board,
  type BoardArrow,
  draw,
  ellipse,
  type IllustrationPart,
  type NodeId,
  type Pin,
  type Step,
  type Stroke,
  type View,
} from "../lab-kit";
import { idOf, standingOf, standsIn } from "./stands";
import {
  binaryValues,
  type FlpTypes,
  isStaleMessage,
  type Message,
  phaseIndex,
  phaseOf,
  type Value,
  valueName,
} from "./state";
import { type Future, futuresOf, nextChoices } from "./valency";

const { board, cell, column, label, pin, plot, row, server, sketch, stroke } = draw;

type Facts = View<FlpTypes>;

const DEPTH = 3;
const DISC = 40;
const page = { x: 0, y: 0, width: 450, height: 310 };
const { body, legend } = draw.bands(page, { body: 260, legend: DISC }, 10);
const { margin, tree } = draw.columns(body, { margin: 1, tree: 6 });
const keys = draw.columns(legend, { tea: 1, open: 1, coffee: 1 });

const levelY = (level: number): number => tree.y + DISC / 2 + (level * (tree.height - DISC)) / DEPTH;
const middleOf = ({ x, width }: Area): number => x + width / 2;
const discId = (senders: readonly NodeId[]): string => ["future", ...senders].join(" ");

const isIgnored = ({ node, message, previous }: Step<FlpTypes>): boolean =>
  node !== undefined && message !== undefined && isStaleMessage(previous.stateOf(node), message);

const endsPhase = ({ node = "", message, previous }: Step<FlpTypes>): boolean =>
  message !== undefined && message.type !== "Decision" && phaseIndex(message) === phaseOf(previous.stateOf(node));

/** Returns the latest forks that the run has taken. Any other change, such as a crash, starts a new tree. */
function forksTaken({ steps, live }: Facts): readonly Step<FlpTypes>[] {
  const changes = steps.filter((step) => !isIgnored(step));
  const forks = changes.slice(changes.findLastIndex((step) => !endsPhase(step)) + 1);
  // In play, the tree moves up to show what lies ahead.
  return forks.slice(live ? -1 : -DEPTH);
}

/** Lists the processes in the order of their next phases, with the furthest behind first. */
const nextReceivers = ({ nodes, down, stateOf }: Facts): readonly NodeId[] =>
  nodes
    .filter((node) => !down.includes(node))
    .flatMap((node) => [0, 1].map((ahead) => ({ node, phase: phaseOf(stateOf(node)) + ahead })))
    .toSorted((a, b) => a.phase - b.phase)
    .map(({ node }) => node);

const valencyText = (possible: readonly Value[]): string =>
  possible.length > 1 ? "Either can win" : (possible.map((value) => `Must end in ${valueName(value)}`)[0] ?? "Stuck");

const CENTRE = { x: DISC / 2, y: DISC / 2 };
const RADIUS = 15;

/** A bivalent disc is half of each colour. The drinks' initials repeat what the colours say. */
function discParts(possible: readonly Value[]): readonly IllustrationPart[] {
  const whole = ellipse(0, 0, RADIUS);
  if (possible.length === 0) return [{ ...CENTRE, d: whole, hue: "grey", share: 0.35 }];
  const isSplit = possible.length > 1;
  return possible.flatMap((value): readonly IllustrationPart[] => {
    const half = `M0 ${-RADIUS}A${RADIUS} ${RADIUS} 0 0 ${value} 0 ${RADIUS}z`;
    const x = CENTRE.x + (isSplit ? (value - 0.5) * RADIUS : 0);
    return [
      { ...CENTRE, d: isSplit ? half : whole, tint: `${value}` },
      { x, y: CENTRE.y, text: valueName(value).charAt(0).toUpperCase(), short: "", size: 13, hue: "paper" },
    ];
  });
}

/** A disc without `possible` is covered. */
function disc(id: string, x: number, y: number, possible: readonly Value[] | undefined, isCurrent: boolean): Pin {
  const ring = isCurrent && ({ ...CENTRE, key: "now", d: ellipse(0, 0, DISC / 2 - 1), hue: "ink", weight: 3 } as const);
  const concealed = [...discParts([]), { ...CENTRE, text: "?" }, ring];
  const mark = draw.illustration(id, {
    across: DISC,
    down: DISC,
    parts: possible ? [...discParts(possible), ring] : concealed,
    concealed,
    description: isCurrent ? "The current configuration." : "",
  });
  return draw.box(x - DISC / 2, y - DISC / 2, DISC, DISC, mark);
}

/** A configuration in the tree, named by the senders that were heard on the way to it. */
interface Place {
  readonly senders: readonly NodeId[];
  readonly possible: readonly Value[];
  readonly x: number;
  readonly parent: Place | undefined;
}

function placesOf(
  { possible, next }: Future,
  area: Area,
  senders: readonly NodeId[] = [],
  parent?: Place,
): readonly Place[] {
  const place = { senders, possible, x: middleOf(area), parent };
  const width = area.width / next.length;
  return [
    place,
    ...next.flatMap(({ from, future }, at) =>
      placesOf(future, { ...area, x: area.x + at * width, width }, [...senders, from], place),
    ),
  ];
}

/** Names a branch after its sender, on the outer side. */
function branchName({ senders, x }: Place, parent: Place): Pin {
  const isLeft = x < parent.x;
  const name = label(`${discId(senders)} sender`, senders.at(-1) ?? "", {
    tone: "strong",
    align: isLeft ? "end" : "start",
  });
  return pin((x + parent.x) / 2 + (isLeft ? -8 : 8), levelY(senders.length - 0.5) - 6, name);
}

function legendKey(id: string, area: Area, possible: readonly Value[]): Pin {
  const short = possible.map(valueName).join(" or ");
  const text = possible.length > 1 ? short : `only ${short}`;
  return sketch(id, area, "", [
    ...discParts(possible),
    { x: DISC, y: DISC / 2, text, short, size: 13, align: "start", light: true },
  ]);
}

function lateArrival({ step }: Facts): string | undefined {
  if (!step?.envelope || !isIgnored(step)) return undefined;
  return `Then ${step.envelope.from}'s message reaches ${step.node}, too late to matter`;
}

export function futuresPicture(view: Facts): Board<Message> {
  const taken = forksTaken(view);
  const path = taken.flatMap(({ envelope }) => envelope?.from ?? []);
  const receivers = [...taken.flatMap(({ node }) => node ?? []), ...nextReceivers(view)].slice(0, DEPTH);
  const places = placesOf(futuresOf(taken[0]?.previous ?? view, view, receivers), tree);
  const isOnPath = ({ senders }: Place): boolean => senders.every((sender, at) => sender === path[at]);
  const current = places.findLast(isOnPath);
  // In play, a choice uncovers only the discs between which it was made.
  const isRevealed = ({ senders }: Place): boolean => !view.live || senders.length <= path.length;
  const branches = places.flatMap((place) => (place.parent ? { place, parent: place.parent } : []));
  const choices = view.live ? nextChoices(view) : [];
  const items = [
    ...branches.map(({ place: { senders, x }, parent }): Stroke =>
      stroke(
        `${discId(senders)} branch`,
        [
          [parent.x, levelY(senders.length - 1)],
          [x, levelY(senders.length)],
        ],
        { style: "faint" },
      ),
    ),
    ...places.map((place) =>
      disc(
        discId(place.senders),
        place.x,
        levelY(place.senders.length),
        isRevealed(place) ? place.possible : undefined,
        place === current,
      ),
    ),
    ...branches
      .filter(({ parent }) => isOnPath(parent) && !(view.live && parent === current))
      .map(({ place, parent }) => branchName(place, parent)),
    ...receivers
      .filter((_, level) => places.some(({ senders }) => senders.length > level))
      .map((node, level) =>
        pin(margin.x, levelY(level + 0.5) - 6, label(`fork ${level}`, `${node} hears`, { align: "start" })),
      ),
    legendKey("risk 0", keys.tea, [0]),
    legendKey("open", keys.open, binaryValues),
    legendKey("risk 1", keys.coffee, [1]),
  ];
  const stands = standsIn(view);
  const processes = view.nodes.map((node) => {
    const { stage = 0, value = null, kind } = stands.findLast((one) => one.node === node) ?? {};
    const look =
      value === null
        ? ({ state: "empty" } as const)
        : ({ state: kind === "Decision" ? "final" : "context", tint: `${value}`, short: valueName(value) } as const);
    return server(node, {
      role: `input: ${valueName(view.initial.stateOf(node).preference)}`,
      holds: cell(idOf({ node, stage }), { text: standingOf(view.stateOf(node)), size: "small", width: 2, ...look }),
    });
  });
  const note = label("note", lateArrival(view) ?? `Now: ${valencyText(current?.possible ?? []).toLowerCase()}`, {
    tone: "strong",
    short: "",
  });
  const futures = plot("futures", items, { x: [0, page.width], y: [0, page.height], width: 560, height: 380 });
  return board(column([row(processes, { gap: "tight" }), futures, note], { gap: "tight" }), {
    description: `${view.nodes.map((id) => `${id} ${standingOf(view.stateOf(id))}`).join(", ")}. A tree shows the possible orders of delivery. ${valencyText(current?.possible ?? [])}.`,
    arrows: branches
      .filter(({ place }) => isOnPath(place))
      .map(({ place, parent }): BoardArrow => ({
        id: `${discId(place.senders)} taken`,
        from: discId(parent.senders),
        to: discId(place.senders),
        weight: "thick",
      })),
    // The user steers by clicking a message, which lies on the branch that it would take.
    message: (message, from, to, id) => {
      if (!choices.includes(id)) return { hidden: true };
      const target = discId([...path, from]);
      const isBranch =
        message.type !== "Decision" &&
        to === receivers[path.length] &&
        places.some(({ senders }) => discId(senders) === target);
      return isBranch ? { from: discId(path), to: target, ...(!view.live && { text: from }) } : undefined;
    },
  });
}
