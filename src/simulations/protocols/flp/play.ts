// Free play as the adversary: the user delivers the messages, because a random schedule soon decides.
import {
  type Challenge,
  type FreePlay,
  joinList,
  type NodeId,
  type Outlook,
  type PlayView,
  repairOf,
  type Strategy,
} from "../lab-kit";
import { binaryValues, type FlpTypes, type Value, valueName } from "./state";
import { nextChoices, possibleDecisions, usefulMessages } from "./valency";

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
  const [id] = nextChoices(view);
  const offer = id === undefined ? undefined : ({ kind: "deliver", id } as const);
  if (second === undefined)
    return {
      headline: `Nobody has decided yet, but only ${valueName(only)} can ${view.rules.equal && view.rules.two ? "win" : "be decided first"} ${view.down.length > 0 ? "among the survivors" : "now"}.`,
      offer,
    };
  return {
    headline: `In round ${roundOf(view)}, either value can still win.`,
    detail:
      roundOf(view) > 1
        ? `${roundOf(view) > 2 ? "Whole rounds have" : "A whole round has"} passed, and nothing is settled.`
        : "You choose the order of delivery.",
    offer,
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

/** Keeps both decisions possible until every process has reached `round`. */
const stallUntil = (round: number): Pick<Challenge<FlpTypes>, "hint" | "reached" | "won" | "showMe"> => ({
  hint: "In each round, let exactly one process vote for coffee, and let only one other hear that vote first.",
  reached: (view) => roundOf(view) >= round && possibleDecisions(view, view).length > 1,
  won: (view) => ({
    title: "Either drink can still win",
    text: `Every running process has reached round ${roundOf(view)}, and the order of the next deliveries can still lead to tea or to coffee.`,
  }),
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
      settings: { start: "011", assumptions: "paper" },
      reached: (view) => deciders(view, 1).length > 0,
      won: (view) => ({
        title: "Coffee is decided",
        text: `${joinList(deciders(view, 1))} decided on coffee, after hearing enough votes for it.`,
      }),
      showMe: [{ kind: "isolate", node: "P1" }],
    },
    "one-round": {
      title: "Keep both drinks possible for a round",
      settings: { start: "110", assumptions: "paper", shows: "futures" },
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
      settings: { assumptions: "no-crash" },
      // A partition only delays messages, so it does not count if they could still lead to a decision.
      reached: (view) => view.down.length === 1 && isBlocked(view) && possibleDecisions(view, view).length === 0,
      won: ({ down }) => ({
        title: `Everyone waits for ${down[0]}`,
        text: `Each process waits to hear from both peers. With ${down[0]} down, no delivery can lead to a decision.`,
        on: down,
      }),
      showMe: [{ kind: "crash", node: "P2" }],
    },
  },
};
