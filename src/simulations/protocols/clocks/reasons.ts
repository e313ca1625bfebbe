// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import {
  listPhrase,
  type NodeId,
  nodeList,
  phrase,
  type Phrase,
  type PhraseFragment,
  ruleRef,
  valueRef,
} from "../lab-kit";
import {
  type Here,
  paperSections,
  type PhoneCall,
  type Process,
  type ProcessMessage,
  requestPhrase,
  type Stamped,
} from "./state";
import type { Stamp } from "./total-order";

/** Explains the clock's new value. `received` is the timestamp of the message received, if any. */
function explainClock(here: Here, before: number, received: number | undefined, after: number): void {
  const { rules } = here;
  const first = `${paperSections.clocks}, IR1`;
  const second = `${paperSections.clocks}, IR2(b)`;
  if (received === undefined) {
    return here.explain(
      () =>
        after > before + 1
          ? phrase`The clock jumps from ${valueRef(before)} to ${valueRef(after)}.`
          : rules.IR1
            ? phrase`The clock advances from ${valueRef(before)} to ${valueRef(after)}.`
            : phrase`${ruleRef("IR1")} is off, so the clock stays at ${valueRef(after)}.`,
      { section: first, rule: "IR1" },
    );
  }
  const isAhead = (): Phrase => phrase`The clock is already past the message's timestamp`;
  if (!rules.IR2)
    return here.explain(
      () =>
        phrase`${ruleRef("IR2")} is off, so the clock ignores the message's timestamp and goes from ${valueRef(before)} to ${valueRef(after)}.`,
      { section: second, rule: "IR2" },
    );
  if (received === after)
    return here.explain(() => phrase`The clock catches up with the message's timestamp, ${valueRef(after)}.`, {
      rule: "passTimestamp",
    });
  if (received >= before)
    return here.explain(
      () => phrase`The clock moves from ${valueRef(before)} to ${valueRef(after)}, past the message's timestamp.`,
      { section: second, rule: "IR2" },
    );
  return here.explain(
    () =>
      rules.IR1
        ? phrase`${isAhead()}, so it simply advances to ${valueRef(after)}.`
        : phrase`${isAhead()}, and stays at ${valueRef(after)} because ${ruleRef("IR1")} is off.`,
    { section: first, rule: "IR1" },
  );
}

/** Lists the requests that are ahead or unordered, and the processes that have sent nothing later. */
function explainWait(
  own: Stamp,
  ahead: readonly Stamp[],
  unordered: readonly Stamp[],
  silent: readonly NodeId[],
): Phrase {
  const reasons = [
    ...(ahead.length > 0
      ? [phrase`${listPhrase(ahead.map(requestPhrase))} ${ahead.length > 1 ? "are" : "is"} ahead of it`]
      : []),
    ...(unordered.length > 0
      ? [phrase`it is not ahead of ${listPhrase(unordered.map(requestPhrase))}, because ${ruleRef("tie-break")} is off`]
      : []),
    ...(silent.length > 0 ? [phrase`no later message has come from ${nodeList(silent)}`] : []),
  ];
  return phrase`Request ${requestPhrase(own)} must wait, because ${reasons.flatMap((reason, at) => [...(at > 0 ? phrase`, and ` : []), ...reason])}.`;
}

export const why = {
  ticks(process: Process, message: ProcessMessage | undefined, { clock, vector }: Stamped, here: Here) {
    const { rules } = here;
    explainClock(here, process.clock, message?.clock, clock);
    if (message && !rules.merge) {
      const text = (of: readonly number[]): PhraseFragment => valueRef(`(${of.join(", ")})`);
      here.explain(
        () =>
          phrase`The message carries the vector ${text(message.vector)}, but ${ruleRef("merge")} is off, so the receiver's vector becomes ${text(vector)}.`,
        { section: `later than the paper, beside ${paperSections.clocks}`, rule: "merge" },
      );
    }
  },
  dequeues({ queue }: Process, from: number, here: Here) {
    const senderRequests = queue.filter((stamp) => stamp.process === from);
    here.explain(
      () =>
        senderRequests.length === 0
          ? phrase`The queue holds no request from that process.`
          : phrase`The release cancels request ${listPhrase(senderRequests.map(requestPhrase))}.`,
      { section: `${paperSections.order}, rule 4` },
    );
  },
  requests: (own: Stamp, here: Here) =>
    here.explain(() => phrase`Request ${requestPhrase(own)} joins the local queue.`, {
      section: `${paperSections.order}, rule 1`,
    }),
  acknowledges(process: Process, needed: boolean, lastSent: number, here: Here) {
    const { rules } = here;
    here.explain(
      () =>
        phrase`${!rules.acknowledge ? phrase`No acknowledgment is sent, because ${ruleRef("acknowledge")} is off` : needed ? phrase`The acknowledgment carries the timestamp ${valueRef(process.clock)}` : phrase`No acknowledgment is needed, because a message with timestamp ${valueRef(lastSent)} has already been sent`}.`,
      { section: `${paperSections.order}, rule 2`, rule: "acknowledge" },
    );
  },
  releases: (own: Stamp, next: NodeId | undefined, here: Here) =>
    here.explain(
      () => phrase`${next ?? "Every process"} must now remove request ${requestPhrase(own)} from its queue.`,
      {
        section: `${paperSections.order}, rule 3`,
      },
    ),
  compares(own: Stamp, queue: readonly Stamp[], self: number, here: Here) {
    if (queue.some((other) => other.process !== self && other.clock === own.clock)) here.cite("tie-break");
  },
  waits(own: Stamp, ahead: readonly Stamp[], unordered: readonly Stamp[], silent: readonly NodeId[], here: Here) {
    // The wait for a silent process ends only because no message is lost.
    if (silent.length > 0) here.cite("arrival");
    here.explain(() => explainWait(own, ahead, unordered, silent), { section: `${paperSections.order}, rule 5` });
  },
  takes(own: Stamp, here: Here) {
    here.explain(
      () =>
        phrase`Request ${requestPhrase(own)} is first in the queue, and ${here.rules["rule-5ii"] ? phrase`every other process has sent a later message` : phrase`${ruleRef("rule-5ii")} is off, so nothing else is required`}.`,
      { section: `${paperSections.order}, rule 5`, rule: "rule-5ii" },
    );
    // A later message shows that no earlier request is in flight only because channels are FIFO.
    if (here.rules["rule-5ii"]) here.cite("fifo");
  },
  calls: (own: Stamp, named: boolean, here: Here) =>
    here.explain(
      () =>
        phrase`The caller mentions request ${requestPhrase(own)}${named ? " and its timestamp" : ""}. The call happens outside the system, so no clock advances.`,
      { rule: "by-hand" },
    ),
  ignoresCall: (here: Here) =>
    here.explain(() => phrase`The friend already has a request pending, or has none left to make.`, {
      section: paperSections.anomaly,
    }),
  answersCall: (peerRequest: Stamp, named: boolean, here: Here) =>
    here.explain(
      () =>
        named
          ? phrase`The caller passed on the timestamp of ${requestPhrase(peerRequest)}, so the friend's request gets a later one.`
          : phrase`${ruleRef("by-hand")} is off, so the friend's request is timestamped by the local clock alone.`,
      { rule: "by-hand" },
    ),
  relays: (message: PhoneCall, here: Here) =>
    here.explain(() => `The call to ${message.friend} bypasses the system, so no clock advances.`, {
      section: paperSections.anomaly,
    }),
};
