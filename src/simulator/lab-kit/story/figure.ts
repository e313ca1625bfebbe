// A scene rests on its last frame for as long as its passage is read, so that frame has to work as a *figure*. It keeps
// what the passage names, however early that happened, and drops other traffic. This module chooses what is kept.
import { uniqueBy } from "#base/maps";
import type { Packet } from "#simulator/kernel/world";
import type { Board, CellMark, LabelMark } from "#simulator/views/diagram/board/contract";
import { mapMarks } from "#simulator/views/diagram/board/tree";
import { messageLabel } from "#simulator/views/diagram/message-label";
import type { PastMessage } from "#simulator/views/diagram/staging";
import type { Presenter } from "#simulator/views/presenter";
import { isUserLab } from "../user-lab";
import { valuesAt } from "./divergence";
import { isSameName } from "./phrases";
import type { PlacedPhrase, Story } from "./story";

export interface Figure {
  /** The ids of the messages that the cue keeps or a phrase lights, whether or not they are still in flight. */
  readonly named: ReadonlySet<number>;
  /** The ids of those, and of the messages of the steps that the phrases name. */
  readonly mentioned: ReadonlySet<number>;
  /** Those that have been delivered or lost, grouped by the phrase that names them, earliest first. */
  readonly past: readonly (readonly PastMessage[])[];
}

/** Returns whether one of the names is a message's type or label. */
export function namesMessage(names: readonly string[], packet: Packet<unknown>, presenter: Presenter): boolean {
  const own = [presenter.word(presenter.message(packet.message).term), messageLabel(packet, presenter)];
  return names.some((name) => own.some((each) => isSameName(name, each)));
}

/**
 * A phrase with marks names the latest message of each such name on each link. One without marks names the messages
 * that its step sends, or else the one that it handles. “start” and “end” are states, and so name nothing that is sent.
 */
function messagesOf({ run, lab }: Story, { step, marks, state = 0 }: PlacedPhrase): readonly Packet<unknown>[] {
  const { presenter } = lab;
  const termOf = ({ message }: Packet<unknown>): string => presenter.message(message).term;
  if (marks.length > 0) {
    const sent = run.events.slice(0, state).flatMap((event) => event.sent);
    const named = sent.filter((packet) => namesMessage(marks, packet, presenter));
    return uniqueBy(named.toReversed(), (packet) => [packet.from, packet.to, termOf(packet)].join()).toReversed();
  }
  const event = run.events[state - 1];
  if (!event || step === "start") return [];
  const [first] = event.sent;
  if (!first) return event.packet ? [event.packet] : [];
  const sent = step === "end" ? [] : event.sent.filter((one) => isUserLab(lab) || termOf(one) === termOf(first));
  // A scenario often leaves part of a broadcast in flight for ever, because it plays no part in the story.
  const handled = sent.filter(({ id }) => run.events.some(({ packet }) => packet?.id === id));
  return handled.length > 0 ? handled : sent;
}

/** Returns undefined unless the story rests in this state, and its passage names something. */
export function figureAt(story: Story, cursor: number): Figure | undefined {
  const { restsAt, phrases, kept, decision, evidence } = story.staging ?? {};
  if (cursor !== restsAt || !(evidence ?? kept ?? phrases)) return undefined;
  // Whatever the cue keeps, a phrase must find the message that it lights in this frame.
  const lit = phrases?.filter(({ state, marks }) => state === cursor && marks.length > 0) ?? [];
  const idsOf = (phrase: PlacedPhrase): readonly number[] => messagesOf(story, phrase).map(({ id }) => id);
  const all = [...(evidence ? [] : (kept ?? phrases ?? [])), ...lit];
  const required = all.filter(({ marks }) => kept !== undefined || marks.length > 0);
  const named = new Set([...(evidence ?? []), ...required.map(idsOf)].flat());
  // A pair that rests at its decision keeps the message that prompted it.
  const prompt = cursor === decision?.at && decision.idle === undefined && story.run.events[cursor - 1]?.packet;
  const groups = [...(evidence ?? []), ...all.map(idsOf), prompt ? [prompt.id] : []];
  const handled = story.run.events.slice(0, cursor).flatMap(({ action: { type }, packet }) => {
    const group = groups.findIndex((ids) => packet !== undefined && ids.includes(packet.id));
    return packet && group >= 0 && (type === "deliver" || type === "drop")
      ? { packet, isLost: type === "drop", isOptional: !named.has(packet.id), group }
      : [];
  });
  const order = [...new Set(handled.map(({ group }) => group))];
  return {
    named,
    mentioned: new Set(groups.flat()),
    past: order.map((at) => handled.filter(({ group }) => group === at)),
  };
}

const earlierValuesOf = (story: Story, { marks, state = 0 }: PlacedPhrase): readonly (CellMark | LabelMark)[] =>
  [...valuesAt(story, state).values()].filter(({ id }) => marks.some((mark) => isSameName(mark, id)));

/** Returns whether an item of a cue's “keep:” names a message or a value of the run. */
export const keepsSomething = (story: Story, item: PlacedPhrase): boolean =>
  item.state !== undefined && messagesOf(story, item).length + earlierValuesOf(story, item).length > 0;

/** Tags each cell that the cue keeps with the value that it had at the named step, if that has since changed. */
export function withEarlierValues(board: Board, story: Story): Board {
  const earlier = (story.staging?.kept ?? []).flatMap((item) => earlierValuesOf(story, item));
  const root = mapMarks(board.root, (mark) => {
    if (mark.kind !== "cell") return mark;
    const { text, tint } = earlier.find((old) => old.id === mark.id && old.text !== mark.text) ?? {};
    return text ? { ...mark, replaced: { text, tint } } : mark;
  });
  return { ...board, root };
}
