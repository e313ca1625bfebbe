// A *keyframe* is the diagram of a state (a `Diagram`), adapted to illustrate one *beat*: a group of steps under one
// caption. It labels the beat's messages (the *wave*), dims the others (*strays*), hides the diagram's own captions,
// and highlights a key step or a violation. A keyframe is still a `Diagram`, so any view can draw it.
import type { Packet } from "#simulator/kernel/world";
import type { Presenter } from "../presenter";
import type { BeatRoles } from "./beats";
import { joinWaveShapes, type MessageDot, restingPose, travellerShapes } from "./pose";
import type { Diagram } from "./diagram";
import { crossMark, disc, lettersIn, type Shape } from "./shapes";
import type { Cues, Focus, PastArrow, Wave } from "./staging";
import { breakLines } from "./board/line-gaps";

interface Direction {
  /** The beat's events. Omitted at the start and at the end of a run, where no step is being narrated. */
  readonly cast?: BeatRoles | undefined;
  readonly focus?: Focus | undefined;
  /** The ids of messages to label instead of the beat's own, such as the one that a question is about. */
  readonly labelled?: readonly number[];
  /** Whether the wave has every message that the beat sends, rather than only those of its first type. */
  readonly showsAllSent?: boolean;
  /** Whether messages outside the beat are drawn, as small dots. */
  readonly showsStrays: boolean;
  readonly showsLegend: boolean;
  /** Whether the picture may show the callout that it declares. Defaults to true. */
  readonly showsOwnCallout?: boolean;
  /** Which of the beat's messages to hide, for an uncluttered diagram. They stay if any of them carries a value. */
  readonly omits?: "arrived" | "all" | undefined;
  /** The earlier messages to draw, in place of those that the beat delivered. */
  readonly past?: Cues["past"];
}

export interface Keyframe extends Diagram {
  readonly cast: BeatRoles | undefined;
  readonly wave: Wave;
  readonly past: readonly PastArrow[];
  /** The shapes of `label` that do not belong to the wave: rings, the callout, and the crosses on lost messages. */
  readonly marks: readonly Shape[];
}

export function composeKeyframe(diagram: Diagram, direction: Direction, presenter: Presenter): Keyframe {
  const { cast, focus, showsStrays, showsLegend, showsOwnCallout = true } = direction;
  const isShown = { summary: false, legend: showsLegend, callout: showsOwnCallout };
  const ground = diagram.ground.filter((shape) => shape.kind !== "text" || !shape.role || isShown[shape.role]);
  const labelled = diagram.dots.filter(({ packet }) => direction.labelled?.includes(packet.id)).map(released);
  const told =
    labelled.length > 0
      ? { wave: labelled, hasArrived: false }
      : withoutOmitted(waveOf(direction, diagram, presenter), direction);
  const others = diagram.dots
    .filter((dot) => showsStrays || isStuck(dot, diagram) || isVisibleValue(dot))
    .filter(({ packet }) => !told.wave.some((dot) => dot.packet.id === packet.id));
  const cues = { ...told, strays: others, past: direction.past, focus, showsOwnCallout };
  const { wave, strays, past, callout } = diagram.stage(cues);
  const { paths, bodies, names } = joinWaveShapes(
    wave.travellers.map((dot) => travellerShapes(dot, restingPose(dot, wave.hasArrived))),
  );
  const emptyInboxes = diagram.inboxes.filter(
    ({ node }) => !strays.some((dot) => dot.inInbox && dot.packet.to === node),
  );
  const nodeBodies = diagram.bodies.filter(
    ({ key }) => !emptyInboxes.some(({ node }) => key.startsWith(`${node} inbox`)),
  );
  const crosses = isLoss(cast) ? wave.travellers.flatMap(lossShapes) : [];
  const labels = past.flatMap(({ label }) => label);
  const letters = lettersIn([...ground, ...nodeBodies, ...labels]);
  const marks = [...crosses, ...breakLines(callout, letters)];
  const inFlight = wave.hasArrived || isLoss(cast) ? [] : wave.travellers;
  return {
    ...diagram,
    ground: [
      ...ground,
      ...breakLines(
        past.flatMap(({ lines }) => lines),
        letters,
      ),
    ],
    bodies: [...nodeBodies, ...labels],
    // The wave draws its own messages. They stay in `dots`, invisibly, so that they can be clicked.
    dots: [...strays, ...inFlight.map((dot) => ({ ...dot, opacity: 0 }))],
    trail: breakLines(paths, letters),
    label: [...bodies, ...names, ...marks],
    cast,
    wave,
    past,
    marks,
  };
}

export const isLoss = (cast: BeatRoles | undefined): boolean => cast?.lead.action.type === "drop";

/**
 * Returns the messages that the beat's caption is about. Usually those are the ones that it sends. If it sends none, or
 * if a delivery is highlighted, they are the ones that it received. A violation is about a state, so it has none.
 */
function waveOf(
  { cast, focus, showsAllSent = false }: Direction,
  diagram: Diagram,
  presenter: Presenter,
): Pick<Cues, "wave" | "hasArrived"> {
  if (!cast || focus?.tone === "violation") return { wave: [], hasArrived: false };
  const termOf = ({ message }: Packet<unknown>): string => presenter.message(message).term;
  const [first] = cast.lead.sent;
  const sent = cast.events
    .flatMap((event) => event.sent)
    .filter((one) => first && (showsAllSent || termOf(one) === termOf(first)));
  // Show a blocked message leaving its sender, with its label, before it is shown as waiting.
  const leaving = diagram.dots.filter(({ packet }) => sent.some(({ id }) => id === packet.id)).map(released);
  if (leaving.length > 0 && !(focus && cast.lead.action.type === "deliver"))
    return { wave: leaving, hasArrived: false };
  return { wave: endingDots(cast, diagram), hasArrived: !isLoss(cast) };
}

/**
 * Applies `omits`. An empty wave never counts as arrived, so that the animation still draws the deliveries and fades
 * them.
 */
function withoutOmitted(told: Pick<Cues, "wave" | "hasArrived">, { omits, past }: Direction): typeof told {
  if (past && told.hasArrived) return { wave: [], hasArrived: false };
  const isOmitted = omits === "all" || (omits === "arrived" && told.hasArrived);
  return isOmitted && !told.wave.some(({ carriesValue }) => carriesValue) ? { wave: [], hasArrived: false } : told;
}

/** Draws a blocked message on its path, as if it were not blocked. */
const released = (dot: MessageDot): MessageDot => ({ ...dot, held: false, inInbox: false });

/** Returns a dot for each message that the beat delivered or lost. */
export const endingDots = ({ events }: BeatRoles, { dotOf }: Diagram): readonly MessageDot[] =>
  events.flatMap(({ action: { type }, packet }) =>
    (type === "deliver" || type === "drop") && packet ? (dotOf(packet) ?? []) : [],
  );

/** Puts a cross on the corner of a lost message. */
function lossShapes({ packet, rect: { x, y, width, height } }: MessageDot): readonly Shape[] {
  const key = `lost ${packet.id}`;
  const at = { x: x + width / 2 + 2, y: y - height / 2 - 2 };
  return [disc(key, at, 10, { paint: "paper" }), ...crossMark(key, at, 5.5)];
}

/**
 * Whether a message is waiting at a cut link or a paused node. Such a message explains the run, so it is never hidden.
 */
export const isStuck = ({ packet, held, inInbox }: MessageDot, { nodes }: Diagram): boolean =>
  held && (!inInbox || nodes.some(({ node, paused }) => node === packet.to && paused === true));

/** Whether a message carries a value, such as a slow write, and is still travelling. It is never hidden either. */
export const isVisibleValue = ({ carriesValue, inInbox }: MessageDot): boolean => carriesValue && !inInbox;

/** Returns the diagram's own one-sentence summary of the state, or "" if it has none. A keyframe does not draw it. */
export const summaryOf = ({ ground }: Diagram): string =>
  ground
    .flatMap((shape) => (shape.kind === "text" && shape.bold && shape.role === "summary" ? [shape.text] : []))
    .join(" ");
