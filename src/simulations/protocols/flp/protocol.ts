// Ben-Or's protocol (1983), on which this simulation plays the adversary of Fischer, Lynch and Paterson. Each round has
// two phases, in which the processes exchange preferences and then votes. A process waits for only one peer, because
// the other may have crashed.
import type { Handlers, NodeId } from "../lab-kit";
import {
  binaryValues,
  type FlpTypes,
  type Here,
  isStaleMessage,
  type Message,
  type Process,
  type Value,
  waitsForBothPeers,
} from "./state";

const timer = "answers";

/** The timeout exceeds the worst-case delay of a live peer's message. */
function armTimeout(here: Here): void {
  if (here.settings.assumptions === "timeouts") here.setTimer(timer, 200);
}

/** Returns a value that occurs at least `times` times. */
const valueWithCount = (by: readonly (Value | null)[], times: number): Value | undefined =>
  binaryValues.find((value) => by.filter((one) => one === value).length >= times);

/** Enters a phase by broadcasting its message, then processes any messages that arrived early. */
function enterPhase(process: Process, here: Here): Process {
  const { round, phase, preference, vote } = process;
  if (round > here.settings.rounds) return process;
  here.broadcast(
    phase === "Preference" ? { type: phase, round, value: preference } : { type: phase, round, value: vote },
  );
  armTimeout(here);
  return advance(process, here, false);
}

/** Ends the phase once one peer has been heard, or both if the assumptions allow waiting for them. */
function advance(process: Process, here: Here, hasTimedOut: boolean): Process {
  const { round, phase } = process;
  const received = process.heard.filter((one) => one.round === round && one.type === phase).map(({ value }) => value);
  const waitsForAll = !hasTimedOut && waitsForBothPeers(here.settings);
  if (received.length < (waitsForAll ? here.peers.length : 1)) return process;
  const heard = process.heard.filter((one) => one.round !== round || one.type !== phase);
  return (phase === "Preference" ? castVote : countVotes)({ ...process, heard }, received, here);
}

function castVote(process: Process, received: readonly (Value | null)[], here: Here): Process {
  const { preference } = process;
  // A process votes for a value only if two processes prefer it, and otherwise abstains. Without the rule, it votes for
  // its own preference.
  const preferences = [preference, ...received];
  const vote = here.rules.equal ? (valueWithCount(preferences, 2) ?? null) : preference;

  return enterPhase({ ...process, phase: "Vote", vote }, here);
}

function countVotes(process: Process, received: readonly (Value | null)[], here: Here): Process {
  const votes = [process.vote, ...received];
  // A process decides on a value only once it has counted two votes for it.
  const decision = valueWithCount(votes, here.rules.two ? 2 : 1);
  if (decision !== undefined) {
    here.broadcast({ type: "Decision", value: decision });
    return decide(process, decision, here);
  }

  const preference = valueWithCount(votes, 1) ?? (here.settings.assumptions === "coin" ? here.choose(binaryValues) : 0);
  return enterPhase({ ...process, preference, phase: "Preference", vote: null, round: process.round + 1 }, here);
}

function decide(process: Process, decision: Value, here: Here): Process {
  here.clearTimer(timer);
  return { ...process, preference: decision, heard: [], decision };
}

export function receive(process: Process, message: Message, from: NodeId, here: Here): Process {
  if (isStaleMessage(process, message)) return process;
  if (message.type === "Decision") return decide(process, message.value, here);
  return advance({ ...process, heard: [...process.heard, { ...message, from }] }, here, false);
}

export function timeOut(process: Process, here: Here): Process {
  const after = advance(process, here, true);
  if (after === process) armTimeout(here);
  return after;
}

export const handlers: Handlers<FlpTypes> = {
  init: (self, { nodes, settings }) => ({
    round: 0,
    phase: "Preference",
    preference: settings.start[nodes.indexOf(self)] === "1" ? 1 : 0,
    vote: null,
    heard: [],
    decision: null,
    decisions: [],
  }),
  onStart(process, here) {
    if (process.round === 0) return enterPhase({ ...process, round: 1 }, here);
    // A crash cancels timers, so a restarted process must rearm its timeout.
    if (process.decision === null) armTimeout(here);
    return process;
  },
  onMessage: { Preference: receive, Vote: receive, Decision: receive },
  onTimer: (process, _, here) => timeOut(process, here),
};
