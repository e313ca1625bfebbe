// Free play: the user decides who calls next, and when each update arrives.
import { type FreePlay, type Move, type Outlook, type PlayView, requestMove } from "../lab-kit";
import { ben, cat, deliver, firstMoves, sliders, write } from "./lesson";
import { describeConsistency } from "./properties";
import { requestsOf } from "./protocol";
import { isWaiting, type OneCopyTypes, queueHistory, type Request, satisfies, score, type State, store } from "./state";

const move = (request: Request): Move<Request> => requestMove(store, request);

function queueSituation(steps: number): Outlook<Request> {
  const { name, order, isJudged } = queueHistory(steps);
  return { headline: isJudged ? `${name} is ${order ? "" : "not "}linearizable.` : `Is ${name} linearizable?` };
}

function scoreSituation(state: State): Outlook<Request> {
  const { london, sydney, calls, link } = state;
  const waiting = calls.find(isWaiting);
  if (waiting)
    return {
      headline: `${waiting.who} is waiting for an answer.`,
      detail: link === "cut" ? "Sydney cannot reach London." : "Sydney has not caught up with her session.",
      tone: "warning",
      offer: link === "cut" ? move({ type: "heal" }) : deliver,
    };
  const detail =
    london === sydney
      ? `Both replicas have ${score(london)}.`
      : `London has ${score(london)} and Sydney has ${score(sydney)}.`;
  if (calls.length === 0) return { headline: "Nobody has made a call yet.", detail };
  const headline = `The calls are ${describeConsistency(state)}.`;
  return { headline, detail, tone: satisfies(state, "linearizable") ? "good" : "warning" };
}

export function situation(view: PlayView<OneCopyTypes>): Outlook<Request> {
  const state = view.stateOf(store);
  const next = requestsOf(state, view).find(({ type }) => type !== "reorder");
  const outlook = view.settings.workload === "queues" ? queueSituation(state.now) : scoreSituation(state);
  const limit = view.settings.workload !== "queues" &&
    !next && { detail: `${outlook.detail} Everyone has made all the calls that this workload allows.` };
  return { offer: next && move(next), isOver: !next, ...outlook, ...limit };
}

const labels: Readonly<Partial<Record<Request["type"], string>>> = {
  write: "Ann writes",
  deliver: "Deliver update",
  move: "Move to Sydney",
};

function label(chosen: Move<Request>): string | undefined {
  if (chosen.kind !== "request") return undefined;
  return chosen.request.type === "read" ? `${chosen.request.who} reads` : labels[chosen.request.type];
}

/** The lesson's write waits for Sydney, so a goal whose write does not has to say so. */
const quickWrite = ({ played }: PlayView<OneCopyTypes>): string | false =>
  played.length === 0 && "This time London confirms Ann's write at once, without waiting for Sydney.";

export const play: FreePlay<OneCopyTypes> = {
  from: "linearizability#0",
  settings: ["workload", "reads"],
  faults: [],
  label,
  firstMoves,
  sliders,
  challenges: {
    "new-then-old": {
      title: "Show the old score after the new one",
      premise: "Until you deliver the update, only London has Ann's write. Order the reads so that no dots can fit.",
      hint: "Let Cat read in London, and Ben in Sydney, before you deliver the update.",
      opening: [ben, write],
      reached: ({ violated }) => violated.includes("linearizable"),
      showMe: [cat, ben],
    },
    backwards: {
      title: "Break even sequential consistency",
      premise:
        "*Sequential consistency* asks for less: the bars may slide in time, as long as each person's own calls stay in order.",
      hint: "A stale read is not enough. One reader must see the new score and then the old one.",
      from: "session#0",
      status: quickWrite,
      reached: ({ stateOf }) => !satisfies(stateOf(store), "sequential"),
      showMe: [write, ben, move({ type: "move" }), ben],
    },
    "no-partition": {
      title: "Get a stale read without a partition",
      premise: "A *partition* is a cut link. This link is healthy, and merely takes a moment.",
      hint: "Let Ann write, and let Ben read before you deliver the update.",
      from: "late#0",
      status: quickWrite,
      reached: ({ violated, played }) =>
        violated.includes("linearizable") && played.every(({ stateOf }) => stateOf(store).link === "up"),
      showMe: [write, ben],
    },
  },
};
