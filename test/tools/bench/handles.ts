// `npm run bench handles` moves every handle of the built-in guides across its strip, and measures the CPU time of each
// move: the run, its outcome and caption, its picture and tints, its lanes, the runs that the page makes for the other
// handles' strips, and the strips' marks. The time is that of the whole process, so it includes the threads that
// compile code and collect garbage. It does not include the DOM, the browser's painting, or the worker.
import { handleMarks } from "#simulator/lab-kit/handles/handle-marks";
import { type Position, startingPosition } from "#simulator/lab-kit/handles/handle";
import { runAt } from "#simulator/lab-kit/handles/handled-run";
import { KnownOutcomes, MOVE_BUDGET_MS, type StripRequest } from "#simulator/lab-kit/handles/known-outcomes";
import { laneNodesOf, lanesOf } from "#simulator/lab-kit/handles/lanes";
import { describeOutcome, outcomeOf, positionsAlong, stripOf } from "#simulator/lab-kit/handles/outcomes";
import { restingPicture } from "#simulator/lab-kit/handles/resting-picture";
import { placeMarks } from "#simulator/views/chart/placed-marks";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { RunIndex } from "#simulator/views/run-index";
import { handleScenes } from "#test/simulations/handles";

const ROUNDS = 3;
/** A short strip is crossed several times in a round, so that every scene is measured over as many moves. */
const MOVES_MIN = 30;

function cpuNow(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function cpuMs(work: () => void): number {
  const before = cpuNow();
  work();
  return cpuNow() - before;
}

/** Each function drags one scene's handles for a round, and returns the time per move. */
const drags = handleScenes.map(({ handled }) => {
  const { tracks } = handled;
  const start = startingPosition(handled);
  const strips = tracks.map((_, handle) => stripOf(handled, start, handle));
  const event = tracks.find((track) => track.kind === "event");
  const nodes = event && !event.handle.hidesLanes ? laneNodesOf(handled, event) : undefined;
  const stops = tracks.flatMap((_, handle) => positionsAlong(handled, start, handle));
  const crossings = Math.ceil(MOVES_MIN / stops.length);
  const requestsAt = (position: Position): readonly StripRequest[] =>
    tracks.map((_, handle) => ({ position, handle, flipped: undefined }));
  const dragAcross = (): void => {
    // Every crossing is the reader's first, so only the starting strips are known.
    const known = new KnownOutcomes(handled);
    for (const [at, outcome] of strips.flat().entries())
      known.add({ position: stops[at]!, flipped: undefined }, outcome);
    for (const position of stops) {
      const played = runAt(handled, position);
      const requests = requestsAt(position);
      const until = cpuNow() + MOVE_BUDGET_MS;
      known.runMissing(requests, () => cpuNow() <= until);
      const rows = tracks.map((track, at) => ({
        track,
        value: position[at]!,
        strip: known.stripOf(requests[at]!) ?? strips[at],
        isInPicture: false,
      }));
      const lanes = event && nodes && lanesOf(played, event, nodes);
      diagramShapes(restingPicture(played, { width: 600, height: 300 }));
      new RunIndex(played.lab.presenter).extend(played.run);
      outcomeOf(played);
      placeMarks(handleMarks({ played, rows, lanes, caption: describeOutcome(played) }, 600, 140).marks);
    }
  };
  const round = (): void => {
    for (let nth = 0; nth < crossings; nth++) dragAcross();
  };
  return (): number => cpuMs(round) / (crossings * stops.length);
});
// The scenes take turns, so that the first do not pay in every round for compiling the code that all of them share.
const rounds = Array.from({ length: ROUNDS }, () => drags.map((drag) => drag()));
const times = handleScenes.map(({ title }, at) => {
  const own = rounds.map((round) => round[at]!);
  const ms = Math.min(...own);
  console.log(`${ms.toFixed(1).padStart(5)} ms  (first round ${own[0]!.toFixed(1).padStart(4)})  ${title}`);
  return ms;
});
const sorted = times.toSorted((a, b) => a - b);
const median = sorted[Math.floor(sorted.length / 2)]!;
console.log(
  `${times.length} scenes: median ${median.toFixed(1)} ms a move, slowest ${sorted.at(-1)!.toFixed(1)} ms (target: 16)`,
);
