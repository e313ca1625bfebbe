// Turns events and possible actions into sentences. The simulation's `Presenter` supplies the protocol-specific
// wording.
import {
  nodeList,
  nodeRef,
  type Phrase,
  phrase,
  phraseToText,
  termRef,
  valueRef,
  type Explanation,
} from "#simulator/kernel/phrase";
import { blockedDirection, type NetAction, type Packet, type World } from "#simulator/kernel/world";
import type { NodeId } from "#simulator/kernel/protocol";
import { HOLD } from "#simulator/kernel/timing";
import type { TraceEvent } from "#simulator/kernel/trace";
import type { ActionText, Presenter } from "./presenter";

interface Narration {
  /** The sentence that describes the step. */
  readonly what: Phrase;
  /** One sentence for each distinct message that the step sent. */
  readonly sent: readonly Phrase[];
  /** The handlers' explanations, each with its rule and its section of the paper. */
  readonly why: readonly Explanation[];
}

type Worlds = readonly World[];

/** Narrates one event of a run. Event `i` leads from `worlds[i]` to `worlds[i + 1]`. */
export function narrate(event: TraceEvent, worlds: Worlds, presenter: Presenter): Narration {
  const [first, ...others] = event.explanations;
  if (first?.replacesNarration) return { what: first.phrase, sent: [], why: others };
  return {
    what: protocolSentence(event, worlds, presenter) ?? withOutcome(event, worlds, presenter),
    sent: describeSends(narratedSends(event, presenter), presenter),
    why: event.explanations,
  };
}

/** Returns the sentence that describes a step, as plain text. */
export const stepText = (event: TraceEvent, worlds: Worlds, presenter: Presenter): string =>
  phraseToText(narrate(event, worlds, presenter).what, (term) => presenter.word(term));

function withOutcome(event: TraceEvent, worlds: Worlds, presenter: Presenter): Phrase {
  const { node: self = "", index, sent } = event;
  const before = worlds[index]?.nodes[self];
  const after = worlds[index + 1]?.nodes[self];
  const sentence = genericSentence(event, worlds[index], presenter);
  if (!before || !after) return sentence;
  // A protocol that narrates its own steps also explains its own recovery.
  if (!before.up && presenter.delivered) return sentence;
  const outcome = after.up
    ? presenter.outcome?.({ self, before: before.state, after: after.state, sent })
    : presenter.lost?.(before.state, after.state);
  return outcome?.length ? phrase`${sentence} ${outcome}` : sentence;
}

function narratedSends({ action, packet, sent }: TraceEvent, presenter: Presenter): readonly Packet<unknown>[] {
  // The packets of a duplication or a crash notification come from the network, not from the node.
  if (action.type === "duplicate" || action.type === "crash") return [];
  const isCoveredReply = presenter.delivered !== undefined && sent.every(({ to }) => to === packet?.from);
  return isCoveredReply ? [] : sent;
}

/** Returns the protocol's own sentence for a node's step, if its presenter has one. */
function protocolSentence(event: TraceEvent, worlds: Worlds, presenter: Presenter): Phrase | undefined {
  const { action, packet, node: self, index, sent } = event;
  if (self === undefined) return undefined;
  const before = worlds[index]?.nodes[self];
  const after = worlds[index + 1]?.nodes[self];
  if (!before?.up || !after) return undefined;
  const step = { self, before: before.state, after: after.state, sent };
  if (action.type === "deliver" && packet)
    return presenter.delivered?.({ ...step, message: packet.message, from: packet.from });
  if (action.type === "input") return presenter.requested?.(action.input, step);
  const timer = action.type === "fire" ? worlds[index]?.timers.find(({ id }) => id === action.timer) : undefined;
  return timer && presenter.expired?.(timer.timer, step);
}

/** Joins all parts of a narration into one phrase. */
export function joinNarration({ what, sent, why }: Narration): Phrase {
  return [what, ...sent, ...why.map((reason) => reason.phrase)].flatMap((part, index): Phrase =>
    index === 0 ? part : phrase` ${part}`,
  );
}

/** Returns the message's name followed by its contents. */
export function messagePhrase(message: unknown, presenter: Presenter): Phrase {
  const { term: name, detail, tint } = presenter.message(message);
  return detail === "" ? phrase`${termRef(name)}` : phrase`${termRef(name)} ${valueRef(detail, tint)}`;
}

/** Names a message within a sentence. Its contents are included only if the protocol has no narration of its own. */
const messageMention = (message: unknown, presenter: Presenter): Phrase =>
  presenter.delivered ? phrase`${termRef(presenter.message(message).term)}` : messagePhrase(message, presenter);

function genericSentence(event: TraceEvent, before: World | undefined, presenter: Presenter): Phrase {
  const { action, packet } = event;
  const message = packet ? messageMention(packet.message, presenter) : phrase`a message`;
  const named = presenter.delivered ? phrase`The ${message} message` : phrase`The message ${message}`;
  const subject = packet ? phrase`${named} from ${nodeRef(packet.from)} to ${nodeRef(packet.to)}` : phrase`A message`;
  switch (action.type) {
    case "deliver":
      return packet
        ? phrase`${nodeRef(packet.to)} receives ${message} from ${nodeRef(packet.from)}.`
        : phrase`A message arrives.`;
    case "drop":
      return phrase`${subject} is lost.`;
    case "duplicate":
      return phrase`${subject} is duplicated.`;
    case "delay":
      if (action.by >= HOLD) return phrase`${subject} is held.`;
      return phrase`${subject} is delayed by ${presenter.time(action.by)}.`;
    case "fire":
      return event.node === undefined || !before
        ? phrase`A timeout expires.`
        : timeoutText(before, action.timer, presenter).event;
    case "crash":
      return phrase`${nodeRef(action.node)} crashes.`;
    case "restart":
      return phrase`${nodeRef(action.node)} restarts.`;
    case "pause":
      return phrase`${nodeRef(action.node)} pauses, as in a long garbage collection. It handles nothing, but the clocks run on.`;
    case "resume":
      return phrase`${nodeRef(action.node)} resumes where it left off, unaware that it was paused.`;
    case "suspect":
      return phrase`${nodeRef(action.node)} has heard nothing from ${nodeRef(action.suspect)}, and suspects that it has crashed.`;
    case "cut": {
      const [from, to] = blockedDirection(action) ?? action.link;
      return action.oneWayFrom === undefined
        ? phrase`The link between ${nodeRef(from)} and ${nodeRef(to)} is cut.`
        : phrase`Messages from ${nodeRef(from)} no longer reach ${nodeRef(to)}, but the other direction still works.`;
    }
    case "heal":
      return phrase`The link between ${nodeRef(action.link[0])} and ${nodeRef(action.link[1])} is restored.`;
    case "input":
      return presenter.request(action.input, action.node).event;
    case "skew":
      return phrase`${nodeRef(action.node)}'s clock is set ${clockJump(action.by, presenter)}.`;
    case "drift":
      return phrase`${nodeRef(action.node)}'s clock now runs ${clockPace(action.rate)}.`;
  }
}

function timeoutText(world: World, id: number, presenter: Presenter): ActionText {
  const timer = world.timers.find((other) => other.id === id);
  return timer
    ? presenter.timeout(timer.timer, timer.node)
    : { event: phrase`A timeout expires.`, command: phrase`Let a timeout expire` };
}

const clockJump = (by: number, presenter: Presenter): string =>
  `${presenter.time(Math.abs(by))} ${by < 0 ? "back" : "forward"}`;

function clockPace(rate: number): string {
  if (rate === 1) return "at normal speed";
  if (rate === 0.5) return "at half speed";
  return rate === 2 ? "at double speed" : `at ${rate} times normal speed`;
}

/** Returns one sentence for each group of messages that are described alike. */
function describeSends(sent: readonly Packet<unknown>[], presenter: Presenter): readonly Phrase[] {
  const groups = new Map<string, { readonly from: NodeId; readonly message: unknown; readonly to: NodeId[] }>();
  for (const { from, to, message } of sent) {
    const key = phraseToText(presenter.sending?.(message, from, []) ?? messageMention(message, presenter));
    const group = groups.get(key);
    if (group) group.to.push(to);
    else groups.set(key, { from, message, to: [to] });
  }
  return [...groups.values()]
    .map(
      ({ from, message, to }) =>
        presenter.sending?.(message, from, to) ??
        phrase`${nodeRef(from)} sends ${messageMention(message, presenter)} to ${nodeList([...new Set(to)])}.`,
    )
    .filter((sentence) => sentence.length > 0);
}

/** Phrases an action as a command that names its target: "Crash B". */
export function commandPhrase(action: NetAction<unknown>, world: World, presenter: Presenter): Phrase {
  const message = (id: number): Phrase => {
    const packet = world.packets.find((other) => other.id === id);
    return packet
      ? phrase`${messagePhrase(packet.message, presenter)} to ${nodeRef(packet.to)}`
      : phrase`message ${id}`;
  };
  switch (action.type) {
    case "deliver":
      return phrase`Deliver ${message(action.packet)}`;
    case "drop":
      return phrase`Drop ${message(action.packet)}`;
    case "duplicate":
      return phrase`Duplicate ${message(action.packet)}`;
    case "delay":
      if (action.by >= HOLD) return phrase`Hold ${message(action.packet)}`;
      return phrase`Delay ${message(action.packet)} by ${presenter.time(action.by)}`;
    case "fire":
      return timeoutText(world, action.timer, presenter).command;
    case "crash":
      return phrase`Crash ${nodeRef(action.node)}`;
    case "restart":
      return phrase`Restart ${nodeRef(action.node)}`;
    case "pause":
      return phrase`Pause ${nodeRef(action.node)}`;
    case "resume":
      return phrase`Resume ${nodeRef(action.node)}`;
    case "suspect":
      return phrase`Let ${nodeRef(action.node)} suspect ${nodeRef(action.suspect)}`;
    case "cut": {
      const [from, to] = blockedDirection(action) ?? action.link;
      return action.oneWayFrom === undefined
        ? phrase`Cut the link ${nodeRef(from)}–${nodeRef(to)}`
        : phrase`Block messages from ${nodeRef(from)} to ${nodeRef(to)}`;
    }
    case "heal":
      return phrase`Restore the link ${nodeRef(action.link[0])}–${nodeRef(action.link[1])}`;
    case "input":
      return presenter.request(action.input, action.node).command;
    case "skew":
      return phrase`Set ${nodeRef(action.node)}'s clock ${clockJump(action.by, presenter)}`;
    case "drift":
      return phrase`Run ${nodeRef(action.node)}'s clock ${clockPace(action.rate)}`;
  }
}

/** Names a message and its two ends: "RequestVote term 4, S1 to S4". */
export function packetTitle({ from, to, message }: Packet<unknown>, presenter: Presenter): string {
  const { term, detail } = presenter.message(message);
  return `${presenter.word(term)}${detail === "" ? "" : ` ${detail}`}, ${from} to ${to}`;
}
