// Draws a run for a guide's stage. The headline and the text say what matters, so the picture has rings but no
// callouts. It keeps the evidence: the last message to arrive, the messages that are delayed, and the timers.
// The frame on which a passage rests keeps only the messages that the passage names (`figure.ts`).
import { escapeRegExp } from "#base/text";
import type { Packet } from "#simulator/kernel/world";
import { inflateRect, type Size } from "#simulator/views/draw/geometry";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import { type Beat, isIdle } from "#simulator/views/diagram/beats";
import { type Mask, masked, withoutCallout } from "#simulator/views/diagram/board/masking";
import { breakLines } from "#simulator/views/diagram/board/line-gaps";
import { defaultBoard } from "#simulator/views/diagram/default-board";
import { layOutDiagram } from "#simulator/views/diagram/lay-out-diagram";
import type { Diagram, DiagramSource } from "#simulator/views/diagram/diagram";
import type { MessageDot } from "#simulator/views/diagram/pose";
import { lettersIn, type Shape } from "#simulator/views/diagram/shapes";
import { composeKeyframe, isLoss, isStuck, isVisibleValue, type Keyframe } from "#simulator/views/diagram/keyframe";
import type { Focus } from "#simulator/views/diagram/staging";
import { withTimers } from "#simulator/views/diagram/timers";
import { isUserLab } from "../user-lab";
import { withBystandersDimmed } from "./bystanders";
import { diagramSourceOf } from "./diagram-of-run";
import { captionOf } from "./caption";
import { valuesAt } from "./divergence";
import { type Figure, figureAt, namesMessage, withEarlierValues } from "./figure";
import type { Story } from "./story";
import { deadEndFocus, violationFocus } from "./subjects";

interface View {
  readonly presenter: Presenter;
  readonly size: Size;
}

/** A hidden name may be a mark's id, or the guide's name for a node. Returns undefined if nothing is hidden. */
export function maskOf({ lab: { presenter }, staging }: Story): Mask | undefined {
  const names = staging?.hidden ?? [];
  if (names.length === 0) return undefined;
  const words = names.map((name) => escapeRegExp(presenter.word(name))).join("|");
  const mention = new RegExp(`(?<![\\p{L}\\p{N}])(?:${words})(?![\\p{L}\\p{N}])`, "u");
  return {
    hidesId: (id) => names.includes(id) || names.includes(presenter.word(id)),
    hidesText: (text) => mention.test(applyVocabulary(text, presenter)),
  };
}

const marksFailure = ({ staging }: Story, cursor: number): boolean =>
  !staging?.hidden && cursor >= (staging?.harm?.at ?? 0);

/** Removes a picture's callouts and their room. A violation keeps its rings. */
export const withRingsOnly = (source: DiagramSource): DiagramSource => ({
  ...source,
  picture: withoutCallout(source.picture ?? defaultBoard(source)),
  violation: source.violation && { ...source.violation, title: "", text: undefined },
});

/** Whether one of the passage's phrases names a message, by its type or its label. */
const isNamed = ({ staging, lab }: Story, packet: Packet<unknown>): boolean =>
  namesMessage(staging?.phrases?.flatMap(({ marks }) => marks) ?? [], packet, lab.presenter);

/**
 * Lays out a state. Of the messages sent before state `since`, it omits those that the run never handles, unless the
 * text names them or the reader can click them.
 */
function layOut(story: Story, cursor: number, since: number, figure: Figure | undefined, view: View): Diagram {
  const { run } = story;
  const mask = maskOf(story);
  const source = diagramSourceOf(
    { ...story, cursor },
    { presenter: view.presenter, live: story.staging?.live === true },
  );
  const handled = new Set(run.events.slice(cursor).map(({ packet }) => packet?.id));
  const firstNew = run.worlds[since]?.nextPacket ?? 0;
  const packets = source.world.packets.filter(
    (packet) =>
      source.live === true ||
      handled.has(packet.id) ||
      packet.id >= firstNew ||
      (figure ? figure.named.has(packet.id) : isNamed(story, packet)),
  );
  const own = source.picture ?? defaultBoard(source);
  // Anyone may yet take part in a turn, and dimming might answer an open question.
  const board = isUserLab(story.lab) && !source.live && !story.staging?.hidden ? withBystandersDimmed(own, story) : own;
  const shown = figure ? withEarlierValues(board, story) : board;
  const picture = mask ? masked(shown, mask) : shown;
  const violation = marksFailure(story, cursor) ? source.violation : undefined;
  const world = { ...source.world, packets };
  const diagram = layOutDiagram(withRingsOnly({ ...source, world, picture, violation }), view.size);
  return { ...diagram, description: diagram.description.replace(/ \.$/, "") };
}

/** Whether the text stops at this state of a user's simulation, whose picture then labels all the messages it can. */
const isDwelledOn = ({ lab, staging: { phrases = [], evidence, restsAt } = {} }: Story, cursor: number): boolean =>
  isUserLab(lab) && (phrases.some(({ state }) => state === cursor) || (evidence !== undefined && cursor === restsAt));

/** More delayed messages than this are routine traffic, and labelling them would hide the picture. */
const DELAYED_MAX = 2;

/**
 * Labels the messages that the text names. It also labels one that will change something when it arrives, if a later
 * message has overtaken it or the picture is at rest. In a turn, any message may yet matter.
 *
 * A figure drops the messages that its passage does not mention. Those that are stuck, overtaken or drawn as objects
 * are part of the state, so they stay. Any message may bear on a question, so all stay unless its cue keeps nothing.
 */
function withDelayedMessages(story: Story, cursor: number, figure: Figure | undefined, diagram: Diagram): Diagram {
  const { events } = story.run;
  const latest = Math.max(...events.slice(0, cursor).map(({ packet }) => packet?.id ?? -1));
  const sentWith = (id: number): readonly Packet<unknown>[] =>
    events.find(({ sent }) => sent.some((packet) => packet.id === id))?.sent ?? [];
  const { askedAt, restsAt, kept, live = false } = story.staging ?? {};
  const isLate = ({ id }: Packet<unknown>): boolean => cursor === askedAt || latest > (sentWith(id).at(-1)?.id ?? id);
  const isAwaited = ({ id }: Packet<unknown>): boolean =>
    events.slice(cursor).some((event) => event.packet?.id === id && !isIdle(story.run, event));
  const pending = diagram.dots.filter(({ packet, isQuiet }) => !isQuiet && (live || isAwaited(packet)));
  const late = pending.filter(({ packet }) => isLate(packet));
  const paused = cursor === restsAt || isDwelledOn(story, cursor) ? pending.filter(({ hasCard }) => !hasCard) : [];
  const labelled = [late, paused].filter(({ length }) => length <= DELAYED_MAX).flat();
  const isShown = (dot: MessageDot): boolean =>
    (figure ? figure.named.has(dot.packet.id) : isNamed(story, dot.packet)) || labelled.includes(dot);
  const isState = (dot: MessageDot): boolean =>
    dot.hasIcon || isStuck(dot, diagram) || (!kept && late.length <= DELAYED_MAX && late.includes(dot));
  // The cut link of a crashed node is not drawn, so an unlabelled message on it would float in mid-air.
  const isAdrift = ({ held, inInbox, carriesValue, packet }: MessageDot): boolean =>
    !live && held && !inInbox && !carriesValue && diagram.nodes.some(({ node, up }) => node === packet.to && !up);
  const showsAll = cursor === askedAt && kept?.length !== 0;
  const dots = diagram.dots
    .filter((dot) => isShown(dot) || !isAdrift(dot))
    .filter((dot) => !figure || showsAll || figure.mentioned.has(dot.packet.id) || isState(dot))
    .map((dot) => (isShown(dot) ? { ...dot, inInbox: false, carriesValue: true } : dot));
  return { ...diagram, dots };
}

/** Adds the messages that a keyframe draws to the description of its state. */
function describeKeyframe({ description, past, wave, dots, cast }: Keyframe, presenter: Presenter): string {
  const describe = ({ label, packet, held }: MessageDot, verb: string): string => {
    const ends = `from ${presenter.word(packet.from)} to ${presenter.word(packet.to)}`;
    return `${label ? `“${label}”` : "A message"} ${held ? "is held up on its way" : verb} ${ends}.`;
  };
  const verb = isLoss(cast) ? "is lost on its way" : wave.hasArrived ? "went" : "is on its way";
  // A card stands for its message, and may say less than the message's label would.
  const isLabelled = ({ hasCard, opacity }: MessageDot): boolean => !hasCard && opacity !== 0;
  const sentences = [
    ...past.map((arrow) => arrow.description),
    ...wave.travellers.filter(isLabelled).map((dot) => describe(dot, verb)),
    ...dots.filter((dot) => isLabelled(dot) && isVisibleValue(dot)).map((dot) => describe(dot, "is on its way")),
  ];
  return [description, ...new Set(sentences)].join(" ");
}

/** Returns the keyframe at the end of a beat, or that of the initial state if there is no beat. */
export function stagedKeyframe(story: Story, beat: Beat | undefined, view: View): Keyframe {
  const { run, staging = {} } = story;
  const { presenter } = view;
  const cursor = beat?.to ?? 0;
  const isLast = cursor === run.length && cursor !== staging.decision?.at;
  const figure = figureAt(story, cursor);
  const diagram = layOut(story, cursor, isLast ? cursor : (beat?.from ?? 0), figure, view);
  const violated = staging.harm ? Math.max(...story.violations.filter((at) => at <= cursor)) : cursor;
  const failure = staging.harm?.isStuck
    ? deadEndFocus(story, cursor)
    : violationFocus(story, violated, diagram, presenter, cursor);
  const next = run.events[cursor];
  const awaited = cursor === staging.askedAt && next?.action.type === "deliver" ? [next.action.packet] : [];
  const cast = beat && captionOf(story, beat, presenter).cast;
  // A beat draws its own losses.
  const lost = isLoss(cast) ? cast?.events.map(({ packet }) => packet?.id) : [];
  const direction = {
    cast,
    past: figure?.past.map((group) => group.filter(({ packet }) => !lost?.includes(packet.id))),
    labelled: awaited,
    showsAllSent: isDwelledOn(story, cursor),
    focus: failure && marksFailure(story, cursor) ? { ...failure, callout: "" } : undefined,
    showsStrays: false,
    showsLegend: false,
  } as const;
  const shown = withDelayedMessages(story, cursor, figure, diagram);
  const keyframe = composeKeyframe(withTimers(shown, run, cursor, false), direction, presenter);
  const whole = decisionRing(story, cursor, diagram);
  const ring = staging.evidence ? breakLines(whole, lettersIn(keyframe.past.flatMap(({ label }) => label))) : whole;
  return {
    ...keyframe,
    description: describeKeyframe(keyframe, presenter),
    label: [...ring, ...(keyframe.label ?? [])],
    marks: [...ring, ...keyframe.marks],
  };
}

/**
 * Rings the mark that shows the decision for as long as it reads the same, or else the node that decides. A resting
 * frame has the ring only beside the evidence that explains it.
 */
function decisionRing(story: Story, cursor: number, diagram: Diagram): readonly Shape[] {
  const { at, mark, idle } = story.staging?.decision ?? {};
  const { restsAt = Infinity, evidence, harm } = story.staging ?? {};
  if (at === undefined || cursor < at || (evidence ? cursor > restsAt : cursor === restsAt)) return [];
  const then = valuesAt(story, at).get(mark ?? "");
  const now = valuesAt(story, cursor).get(mark ?? "");
  // Long after the decision, a ring around an empty cell would explain nothing.
  const isShown = then && then.text === now?.text && (cursor === at || cursor !== restsAt || then.text !== "");
  // The frame that shows the harm has a red ring already, often around the same node.
  const id = isShown
    ? mark
    : cursor === at && !(evidence && cursor === harm?.at)
      ? (idle ?? story.run.events[at - 1]?.node)
      : undefined;
  if (id === undefined) return [];
  const focus: Focus = { tone: "key", shapes: [id], nodes: [], actor: undefined, callout: "", before: diagram };
  const [ring] = diagram.stage({ wave: [], strays: [], hasArrived: false, showsOwnCallout: false, focus }).callout;
  if (ring?.kind !== "box") return [];
  // The ring hugs its mark, because a heading often stands just above it.
  return [{ ...ring, ...inflateRect(ring, -2.5), key: "decision", paint: "decision", weight: 3, opacity: 1 }];
}
