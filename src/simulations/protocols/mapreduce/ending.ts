// The word counts in one output file, beside those of the input, and what a mishap has cost a job that takes time.
import { type Ending, type HandleOutcome, joinList, type PlayView } from "../lab-kit";
import { filesIn, sequentialOutputs } from "./properties";
import type { MapReduceTypes } from "./state";
import { barsOf, finishOf, isMap } from "./timeline";

const countsText = (file: string): string => file.replaceAll(" ", ", ").replaceAll(":", " ");

function costOfStraggler(view: PlayView<MapReduceTypes>): HandleOutcome {
  const bars = barsOf(view);
  const slow = bars.find((bar) => bar.worker === "W2" && !isMap(bar));
  const twin = bars.find(({ task, worker }) => task === slow?.task && worker !== "W2");
  if (finishOf(view)?.envelope?.from === "W2") {
    const rest = twin ? `Its backup on ${twin.worker} started too late to win.` : "The other workers can only wait.";
    return { name: "W2 is last", tone: "waiting", sentence: `The job ends when W2 finishes ${slow?.task}. ${rest}` };
  }
  if (twin?.fate !== "finished")
    return { name: "on time", tone: "plain", sentence: "W2 keeps up, so the job does not wait for it." };
  return {
    name: "the backup wins",
    sentence: `${twin.worker} runs ${twin.task} again and finishes first, so it no longer matters how slow W2 is.`,
  };
}

function costOfCrash(victim: string, view: PlayView<MapReduceTypes>): HandleOutcome {
  const bars = barsOf(view);
  const repeats = bars.filter(({ isRepeat }) => isRepeat);
  const saved = bars.find(
    (bar) => bar.worker === victim && !isMap(bar) && !repeats.some(({ task }) => task === bar.task),
  );
  const kept = saved ? ` Its result for ${saved.task} is safe in GFS.` : "";
  if (repeats.length === 0)
    return { name: "0 reassigned", tone: "plain", sentence: `The job ends before the master misses ${victim}.${kept}` };
  const workers = joinList([...new Set(repeats.map(({ worker }) => worker))].sort());
  const tasks = joinList(repeats.map(({ task }) => task).sort());
  const unneeded = repeats.every(({ fate }) => fate === "running") ? " The job ends without the repeats." : "";
  return {
    name: `${repeats.length} reassigned`,
    sentence: `The master gives ${victim}'s ${tasks} to ${workers}.${kept}${unneeded}`,
  };
}

export const ending: Ending<MapReduceTypes> = {
  outcome(view) {
    if (!view.settings.timed || !finishOf(view)) return undefined;
    const [victim] = view.down;
    if (victim) return costOfCrash(victim, view);
    return view.settings.straggler ? costOfStraggler(view) : undefined;
  },
  observe(view) {
    const [expected = []] = sequentialOutputs(view);
    const wrong = filesIn(view).find(([file, text]) => text !== expected[Number(file)]);
    const file = wrong ? Number(wrong[0]) : expected.length - 1;
    const output = view.stateOf("GFS").output[file];
    const user = { who: "You", face: "glasses" } as const;
    return [
      { who: "Input", text: `contains ${countsText(expected[file] ?? "")}` },
      output === undefined
        ? { ...user, text: "get no result", isWaiting: true }
        : { ...user, text: `get ${countsText(output)}`, isWrong: wrong !== undefined },
    ];
  },
};
