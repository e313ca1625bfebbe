// The latest read, beside the call that showed the highest score before it.
import type { Ending, Face, Observation } from "../lab-kit";
import { type Call, impossibleReads, isWaiting, isWrite, type OneCopyTypes, score, store, type Who } from "./state";

const faces: Readonly<Record<Who, Face>> = { Ann: "long hair", Ben: "short hair", Cat: "curls" };

function observationOf(call: Call): Observation {
  const person = { who: call.who, face: faces[call.who] };
  if (isWaiting(call)) return { ...person, text: "is waiting for the score", isWaiting: true };
  return { ...person, text: isWrite(call) ? `is told: ${score(call.value)} is saved` : `sees ${score(call.value)}` };
}

export const ending: Ending<OneCopyTypes> = {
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
