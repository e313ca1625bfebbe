// The word counts in one output file, beside those of the input.
import type { Ending } from "../lab-kit";
import { filesIn, sequentialOutputs } from "./properties";
import type { MapReduceTypes } from "./state";

const countsText = (file: string): string => file.replaceAll(" ", ", ").replaceAll(":", " ");

export const ending: Ending<MapReduceTypes> = {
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
