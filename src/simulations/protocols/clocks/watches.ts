// The values that stand beside the paper's rules: how IR1 and IR2 first applied, what rules 1 to 4 did last, and
// how rule 5 stands.
import type { Watch, Watches } from "../lab-kit";
import { type ClocksView, nameOf, type PlottedEvent } from "./plotted-events";
import { totalOrderOf } from "./protocol";
import { findProcess, type Message, type Process } from "./state";
import { precedes, type Stamp, stampText } from "./total-order";

const verdict = (text: string, holds: boolean): Watch => ({ text, tone: holds ? "good" : "bad" });
const signOf = (a: number, b: number): string => (a < b ? "<" : a > b ? ">" : "=");

export const sends = (event: PlottedEvent, type: Message["type"], { steps }: ClocksView): boolean =>
  steps[event.step]?.sent.some(({ message }) => message.type === type) === true;

/** Evaluates rule 5 for a request: the one that is ahead of it, if any, and the processes not heard from since. */
export function rule5(own: Stamp, { queue, heard }: Process, view: ClocksView) {
  const order = totalOrderOf(view);
  const others = view.nodes.flatMap((_, process) => (process === own.process ? [] : process));
  return {
    ahead: queue.find((other) => other.process !== own.process && !precedes(order, own, other)),
    silent: others.filter((process) => !precedes(order, own, { clock: heard[process] ?? -1, process })),
    latest: others.map((process) => heard[process] ?? -1),
  };
}

function clockWatches(events: readonly PlottedEvent[], view: ClocksView): Watches {
  const tick = events.find(({ previous, received }) => previous && !received);
  const send = events.find((event) => sends(event, "message", view));
  const receipt = events.find(({ cause }) => cause);
  const now = receipt?.stamp.clock ?? 0;
  const sent = receipt?.cause?.stamp.clock ?? 0;
  const [tie] = events.flatMap((a, at) =>
    events.slice(at + 1).flatMap((b) => (a.stamp.clock === b.stamp.clock ? { a, b } : [])),
  );
  const order = totalOrderOf(view);
  const [first, second] = tie ? [tie.a.stamp, tie.b.stamp].toSorted((a, b) => (precedes(order, b, a) ? 1 : -1)) : [];
  return {
    IR1:
      tick?.previous &&
      verdict(
        `${nameOf(tick)}’s clock:\n${tick.previous.stamp.clock} to ${tick.stamp.clock}`,
        tick.previous.stamp.clock < tick.stamp.clock,
      ),
    IR2a: send && { text: `Tₘ = ${send.stamp.clock}` },
    IR2b: receipt && verdict(`${nameOf(receipt)}’s clock:\n${now} ${signOf(now, sent)} ${sent}`, now > sent),
    tie:
      first &&
      second &&
      (precedes(order, first, second)
        ? verdict(`tie: ${stampText(first)}\n⇒ ${stampText(second)}`, true)
        : verdict("tie: no\norder", false)),
  };
}

/** Lists the timestamps that have arrived from P0, unless a message has been lost or overtaken. */
function channelWatch(receiver: string, { steps }: ClocksView): Watch | undefined {
  const channel = steps
    .flatMap(({ sent }) => sent)
    .flatMap(({ id, from, to, message }) => {
      if (from !== "P0" || to !== receiver || message.type === "call") return [];
      const fate = steps.find(({ envelope }) => envelope?.id === id);
      return { clock: message.clock, isLost: fate?.kind === "drop", at: fate?.index ?? Infinity };
    });
  const lost = channel.find(({ isLost }) => isLost);
  if (lost) return verdict(`stamp ${lost.clock}\nis lost`, false);
  const overtaken = channel.find(({ at }, nth) => channel.slice(nth + 1).some((later) => later.at < at));
  if (overtaken) return verdict(`stamp ${overtaken.clock} is\novertaken`, false);
  const arrived = channel.filter(({ at }) => at < Infinity).map(({ clock }) => clock);
  return arrived.length > 0 ? verdict(`${receiver} receives\n${arrived.join(", ")}`, true) : undefined;
}

/** Waiting is what rule 5 asks for, so only a process that holds the resource against the rule is red. */
function rule5Watches(name: string, view: ClocksView): Watches {
  const process = findProcess(view, name);
  if (!process?.own) return {};
  const { ahead, silent, latest } = rule5(process.own, process, view);
  const toneOf = (holds: boolean): Watch["tone"] => (holds ? "good" : process.granted ? "bad" : undefined);
  const { clock } = process.own;
  const unheard = silent.map((other) => view.nodes[other]).join(", ");
  return {
    rule5i: { text: `${name} is\n${ahead ? "not first" : "first"}`, tone: toneOf(!ahead) },
    rule5ii: {
      text: unheard ? `nothing > ${clock}\nfrom ${unheard}` : `heard stamp\n${latest.join(", ")} > ${clock}`,
      tone: toneOf(silent.length === 0),
    },
  };
}

/** Names the request that a release has removed from its receiver's queue. */
function removalWatch(removal: PlottedEvent, { steps }: ClocksView): Watch | undefined {
  const step = steps[removal.step];
  const before = step && findProcess(step.previous, nameOf(removal));
  const removed = before?.queue.find(({ process }) => process === removal.cause?.stamp.process);
  return removed && { text: `${nameOf(removal)} drops\n${stampText(removed)}` };
}

function lockWatches(events: readonly PlottedEvent[], view: ClocksView): Watches {
  const [earliest, ...later] = events.filter(({ asks }) => asks);
  const request = later.at(-1) ?? earliest;
  const acknowledgment = events.findLast((event) => sends(event, "acknowledgment", view));
  const release = events.findLast((event) => sends(event, "release", view));
  const removal = events.findLast(({ received }) => received?.message.type === "release");
  const isInOrder = earliest && request && precedes(totalOrderOf(view), earliest.stamp, request.stamp);
  return {
    arrivals: channelWatch("P1", view),
    rule1: request && { text: `${nameOf(request)} sends\n${stampText(request.stamp)}` },
    rule2: acknowledgment && { text: `${nameOf(acknowledgment)} sends\nack ${acknowledgment.stamp.clock}` },
    rule3: release && { text: `${nameOf(release)} sends\na release` },
    rule4: removal && removalWatch(removal, view),
    ...(request && rule5Watches(nameOf(request), view)),
    A: earliest && { text: `A’s stamp: ${earliest.stamp.clock}` },
    B: later[0] && verdict(`B’s stamp: ${later[0].stamp.clock}`, isInOrder === true),
  };
}

export const watchesOf = (events: readonly PlottedEvent[], view: ClocksView): Watches =>
  view.settings.requests > 0 ? lockWatches(events, view) : clockWatches(events, view);
