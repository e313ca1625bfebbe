// Free play as the adversary: the user delivers the messages, because a random schedule soon decides.
import {
  type Challenge,
  type FreePlay,
  joinList,
  type NodeId,
  type Nudge,
  type Outlook,
  type PlayView,
  repairOf,
  type Strategy,
} from "../lab-kit";
import { binaryValues, type FlpTypes, type Value, valueName } from "./state";
import { possibleDecisions, usefulMessages } from "./valency";

type FlpView = PlayView<FlpTypes>;

const deciders = ({ nodes, stateOf }: FlpView, value: Value | null): readonly NodeId[] =>
  nodes.filter((id) => stateOf(id).decision === value);

const isBlocked = (view: FlpView): boolean =>
  deciders(view, null).length === view.nodes.length && usefulMessages(view).length === 0 && view.timers.length === 0;
const roundOf = ({ nodes, stateOf, down }: FlpView): number =>
  Math.min(...nodes.filter((id) => !down.includes(id)).map((id) => stateOf(id).round));

function valency(view: FlpView): Outlook<never> {
  const [value, other] = binaryValues.filter((one) => deciders(view, one).length > 0);
  const decided = (one: Value): string => `${joinList(deciders(view, one))} decided on ${valueName(one)}`;
  if (other !== undefined) return { headline: `${decided(0)}, but ${decided(1)}.`, tone: "bad", isOver: true };
  if (value !== undefined) {
    const isOver = deciders(view, null).length === 0;
    const rest =
      view.rules.equal && view.rules.two
        ? "Nobody can decide otherwise now."
        : "With a rule off, that does not bind the rest.";
    return {
      headline: `${decided(value)}.`,
      detail: isOver ? "The adversary has lost." : rest,
      isOver,
      offer: isOver ? undefined : repairOf(view),
    };
  }
  const [only, second] = possibleDecisions(view, view);
  if (only === undefined || isBlocked(view))
    return {
      headline: "As things stand, nobody can decide.",
      detail: "A process cannot tell whether a silent peer has crashed or is merely slow.",
      tone: "warning",
      offer: repairOf(view),
    };
  if (second === undefined)
    return {
      headline: `Nobody has decided yet, but only ${valueName(only)} can ${view.rules.equal && view.rules.two ? "win" : "be decided first"} ${view.down.length > 0 ? "among the survivors" : "now"}.`,
    };
  return {
    headline: `In round ${roundOf(view)}, either value can still win.`,
    detail:
      roundOf(view) > 1
        ? `${roundOf(view) > 2 ? "Whole rounds have" : "A whole round has"} passed, and nothing is settled.`
        : "Click a message to deliver it next.",
  };
}

export const situation = (view: FlpView): Outlook<never> => ({
  ...valency(view),
  isUnfinished: deciders(view, null).some((id) => view.connected(id, id)),
  section: "§2",
});

/** The adversary of the proof: delivers the oldest message that leaves both decisions possible. */
const stayBivalent: Strategy<FlpTypes> = (view) => {
  const message = usefulMessages(view).find(({ id }) => possibleDecisions(view, view, id).length > 1);
  return message && { kind: "deliver", id: message.id };
};

/** Names what decides the next preference of a process that sees no vote. */
const fallbackOf = ({ settings }: FlpView): string => (settings.assumptions === "coin" ? "a coin toss" : "tea");

function nudgeToCoffee(view: FlpView): Nudge<never> {
  const voters = view.nodes.filter((id) => view.stateOf(id).vote === 1);
  if (voters.length > 1)
    return { text: "Two votes decide, but only for a process that has both. Who needs to hear from whom?" };
  if (voters.length > 0)
    return { text: `${voters[0]} votes for coffee, and a decision takes two votes. Who else could cast one?` };
  const first = view.inFlight.find(({ from, to }) => from === "P2" && to === "P1");
  return view.played.length === 0 && first
    ? {
        text: "Nothing arrives until you click it. What will P1 do when it hears from P2?",
        move: { kind: "deliver", id: first.id },
      }
    : {
        text: `A process that hears no vote falls back on ${fallbackOf(view)}. Can two that prefer coffee still hear each other first?`,
      };
}

/** Returns whether different preferences are on their way to a process, so that their order decides its vote. */
function hasChoice(id: NodeId, { inFlight, stateOf }: FlpView): boolean {
  const values = inFlight.flatMap(({ to, message }) =>
    to === id && message.type === "Preference" && message.round === stateOf(id).round ? [message.value] : [],
  );
  return new Set(values).size > 1;
}

function nudgeToStall(view: FlpView): Nudge<never> {
  const { nodes, stateOf } = view;
  const waiting = nodes.filter((id) => stateOf(id).round === roundOf(view) && stateOf(id).phase === "Preference");
  const voter = nodes.find((id) => stateOf(id).vote !== null);
  const first = view.inFlight.find(({ from, to }) => from === "P2" && to === "P1");
  if (view.played.length === 0 && first)
    return {
      text: "Nothing arrives until you click it. What will P1 do if it hears from P2 first?",
      move: { kind: "deliver", id: first.id },
    };
  if (view.down.length > 0)
    return { text: "This can be done without any crash. What could the order of arrival alone achieve?" };
  if (waiting.length === 0)
    return {
      text: `Whoever sees a vote adopts its drink, and the rest fall back on ${fallbackOf(view)}. Who should see it?`,
    };
  if (voter === undefined)
    return {
      text: `Two votes could decide it, and with none they all fall back on ${fallbackOf(view)}. What lies between?`,
    };
  const choosers = waiting.filter((id) => hasChoice(id, view));
  return choosers.length > 0
    ? { text: `${voter} has voted, and a second vote could settle it. What must ${joinList(choosers)} hear first?` }
    : {
        text: `It no longer matters which preference reaches ${joinList(waiting)} first. Who should see ${voter}'s vote?`,
      };
}

/** Keeps both decisions possible until every process has reached `round`. */
const stallUntil = (
  round: number,
): Pick<Challenge<FlpTypes>, "hint" | "nudge" | "reached" | "won" | "failed" | "showMe"> => ({
  hint: "In each round, let exactly one process vote for coffee, and let only one other hear that vote first.",
  nudge: nudgeToStall,
  reached: (view) => roundOf(view) >= round && possibleDecisions(view, view).length > 1,
  won: (view) => ({
    title: "Either drink can still win",
    text: `Every running process has reached round ${roundOf(view)}, and the order of the next deliveries can still lead to tea or to coffee.`,
  }),
  failed: (view) => {
    const [only, second] = possibleDecisions(view, view);
    const reason =
      only !== undefined && valueName(only) === fallbackOf(view)
        ? "because whoever sees no vote for coffee falls back on it"
        : "whatever you deliver next";
    return only !== undefined && second === undefined
      ? `Only ${valueName(only)} can still win, ${reason}. Undo, and try another order.`
      : undefined;
  },
  showMe: stayBivalent,
});

export const play: FreePlay<FlpTypes> = {
  from: "by-chance#0",
  manual: true,
  faults: ["crash", "isolate", "delay"],
  settings: ["assumptions", "start"],
  challenges: {
    coffee: {
      title: "Make them decide on coffee",
      hint: "Whatever P1 hears, deliver P3's preference to P2, and P2's to P3, so that both vote for coffee. Then let P2 hear P3's vote.",
      nudge: nudgeToCoffee,
      settings: { start: "011", assumptions: "paper" },
      reached: (view) => deciders(view, 1).length > 0,
      won: (view) => ({
        title: "Coffee is decided",
        text: `${joinList(deciders(view, 1))} decided on coffee, after hearing enough votes for it.`,
      }),
      failed: (view) =>
        deciders(view, 0).length > 0 ? "Tea has won, because P1's preference for it was heard too early." : undefined,
      showMe: [{ kind: "isolate", node: "P1" }],
    },
    "one-round": {
      title: "Keep both drinks possible for a round",
      settings: { start: "110", assumptions: "paper" },
      ...stallUntil(2),
    },
    undecided: {
      title: "Keep both drinks possible until round 3",
      settings: { assumptions: "paper" },
      ...stallUntil(3),
    },
    blocked: {
      title: "Stop processes that wait for everyone",
      hint: "Crash one process before it votes, and deliver the remaining messages.",
      nudge: () => ({
        text: "These processes wait for both peers, so the order no longer matters. What else can go wrong?",
      }),
      settings: { assumptions: "no-crash" },
      // A partition only delays messages, so it does not count if they could still lead to a decision.
      reached: (view) => view.down.length === 1 && isBlocked(view) && possibleDecisions(view, view).length === 0,
      won: ({ down }) => ({
        title: `Everyone waits for ${down[0]}`,
        text: `Each process waits to hear from both peers. With ${down[0]} down, no delivery can lead to a decision.`,
        on: down,
      }),
      failed: (view) =>
        deciders(view, null).length < view.nodes.length
          ? "A process heard from everyone and decided. Crash one before it has sent its vote."
          : undefined,
      showMe: [{ kind: "crash", node: "P2" }],
    },
  },
};
