// What the clients are told, and whether one copy could have told them that.
import { type Ending, type HandleOutcome, joinList, type Observation } from "../lab-kit";
import { contradictedDots, type Dot, dotsOf, isByHand } from "./dots";
import { faces } from "./props";
import { type Call, impossibleReads, isWaiting, isWrite, type OneCopyTypes, score, type State, store } from "./state";

function observationOf(call: Call): Observation {
  const person = { who: call.who, face: faces[call.who] };
  if (isWaiting(call)) return { ...person, text: "is waiting for the score", isWaiting: true };
  return { ...person, text: isWrite(call) ? `is told: ${score(call.value)} is saved` : `sees ${score(call.value)}` };
}

function outcomeOfDots(dots: readonly Dot[]): HandleOutcome {
  const wrong = contradictedDots(dots);
  if (wrong.length === 0)
    return {
      name: "fits",
      sentence: "One copy, serving the dots from left to right, gives every answer that was given.",
    };
  const readers = [...new Set(wrong.map(({ call }) => call.who))];
  const clauses = new Set(wrong.map(({ call, held }) => `${call.who} ${score(held)}`));
  const side = wrong.every(({ held }) => held > 0) ? "this early" : "this late";
  return {
    name: `fails ${readers.length > 1 ? "both" : readers[0]}`,
    tone: "waiting",
    sentence: `With Ann's dot ${readers.length > 1 ? "between theirs" : side}, one copy would have told ${joinList([...clauses])} instead.`,
  };
}

/** Judges Sydney's two policies while it is cut off: answering Ben at once, and keeping Cat waiting. */
function outcomeOfPartition({ calls }: State): HandleOutcome | undefined {
  const goal = calls.find(isWrite);
  const waiting = calls.find(isWaiting);
  const [stale] = impossibleReads(calls, "linearizable");
  if (stale)
    return {
      name: `${stale.who} is misled`,
      sentence: `The goal came before ${stale.who} asked, but Sydney has heard nothing, so its ${score(stale.value)} is stale.`,
    };
  if (!goal || !waiting) return undefined;
  return goal.from < waiting.from
    ? {
        name: "Cat must wait",
        tone: "waiting",
        sentence: "Ben's 0–0 was right. The same answer would mislead Cat, who waits.",
      }
    : {
        name: "needless wait",
        tone: "waiting",
        sentence: "Cat asked before the goal, so 0–0 was right for her too. Sydney could not know.",
      };
}

export const ending: Ending<OneCopyTypes> = {
  outcome(view) {
    const state = view.stateOf(store);
    if (isByHand(view)) return outcomeOfDots(dotsOf(state, view));
    return state.link === "cut" ? outcomeOfPartition(state) : undefined;
  },
  observe({ stateOf }) {
    const { calls } = stateOf(store);
    const [impossible] = impossibleReads(calls, "linearizable");
    const read = impossible ?? calls.findLast((call) => !isWrite(call));
    if (!read) return calls.map(observationOf);
    const before = calls.slice(0, calls.indexOf(read));
    const highest = before.toSorted((a, b) => (a.value ?? 0) - (b.value ?? 0)).at(-1);
    return [highest && observationOf(highest), { ...observationOf(read), isWrong: impossible !== undefined }];
  },
};
