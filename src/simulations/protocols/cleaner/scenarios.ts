// One scenario for each of the cleaner's decisions, and one for the reader.
import { type Planned, request, type Scenario, type Step, type World } from "../lab-kit";
import { type Action, type CleanerTypes, system } from "./state";

const inTurn = (...actions: readonly Action[]): readonly Planned<CleanerTypes["request"]>[] =>
  actions.map((type, at) => request(at, system, { type }));
const does = (action: Action) => (step: Step<CleanerTypes>) => step.request?.type === action;
const isFreed = ({ stateOf }: World<CleanerTypes>, version: number): boolean =>
  stateOf(system).report[version]?.freed === true;

export const scenarios: Readonly<Record<string, Scenario<CleanerTypes>>> = {
  spoilt: {
    title: "You ruin an old report today",
    question: "Can you undo today's mistake in a month-old report?",
    premise: "You have just overwritten a good report. To free space, a cleaner deletes old versions after a week.",
    poster: "spoilt",
    spotlight: { on: "report 0 use", text: "Already 30 days old: will the cleaner delete it?" },
    watch: "You ruin a month-old report today. Can you get it back, although old versions are kept for only a week?",
    schedule: inTurn("month", "report", "clean", "month", "clean"),
    moments: {
      spoilt: {
        title: "You save a bad version",
        subjects: { shapes: ["report 1 use"] },
        when: (after) => after.stateOf(system).report.length === 2,
      },
      stays: { title: "You can still get the old report back", when: does("clean") },
      permanent: {
        title: "A month later it is gone",
        subjects: { shapes: ["report 0"] },
        when: (after) => isFreed(after, 0),
      },
    },
    claim:
      "You have a week to undo the mistake, however old the report was, because its retention period starts when it is replaced.",
    tryNext: { text: "Start the week when a version is saved", scenario: "your-turn" },
    shows: (run) => run.steps.slice(0, 3).every((step) => !isFreed(step, 0)) && isFreed(run, 0),
  },
  burst: {
    title: "Three versions within a minute",
    question: "Which of three quick versions is worth keeping?",
    premise: "A month ago you saved v2, v3 and v4 within a minute. Now a cleaner deletes versions to free space.",
    spotlight: { on: "report 2 use", text: "Three saves in one minute" },
    watch: "You save three versions within a minute. After a month, which of them should be kept?",
    settings: { policy: "landmarks" },
    schedule: inTurn("month", "report", "report", "report", "month", "clean"),
    moments: {
      third: {
        title: "The third version is saved",
        when: (after) => after.stateOf(system).report.length === 4,
      },
      landmark: { title: "The last of the three is kept", when: does("clean") },
    },
    predictions: {
      which: {
        ask: "A month ago you saved three versions within a minute. Which of them does the cleaner keep?",
        when: does("clean"),
        answers: [
          { text: "The first.", holds: (after) => !isFreed(after, 1) && isFreed(after, 3) },
          {
            text: "The last.",
            reason: "The last of the three is the version you were satisfied with.",
            holds: (after) => isFreed(after, 1) && !isFreed(after, 3),
          },
          { text: "All three.", holds: (after) => !isFreed(after, 1) && !isFreed(after, 3) },
        ],
      },
    },
    claim:
      "Of the three versions, only the last survives. It is the one you settled on, so it is the one you are likely to want back.",
    tryNext: { text: "Keep the first version instead", breakRule: "newest" },
    shows: (last) => isFreed(last, 1) && isFreed(last, 2) && !isFreed(last, 3),
  },
  group: {
    title: "A report and its budget",
    question: "Should files saved together be kept together?",
    premise:
      "A cleaner deletes short-lived versions. Report v1 lasted only seconds, but was saved with a budget that is still in use.",
    spotlight: { on: "report 0", text: "Deleting this would break the pair" },
    poster: 2,
    watch:
      "A report was replaced within a minute, but it was saved together with a budget that is still current. Can the cleaner remove it?",
    settings: { policy: "landmarks" },
    schedule: inTurn("report", "month", "clean"),
    moments: {
      newer: { title: "You save the report again", when: (after) => after.stateOf(system).report.length === 2 },
      both: { title: "The matching report and budget are both kept", when: does("clean") },
    },
    claim: "The short-lived report is kept because its budget is, so you can still restore a consistent pair.",
    tryNext: { text: "Clean each file independently", breakRule: "group" },
    shows: (last) => !isFreed(last, 0),
  },
  "your-turn": {
    title: "Can you lose what you had a minute ago?",
    watch: "Old versions are kept for a week. Here that week starts when a version is saved, not when it is replaced.",
    without: ["successor"],
    claim: "Whenever its week starts, a version is safe until it has been replaced.",
    tryNext: { text: "Start the week at replacement instead", scenario: "spoilt" },
    shows: (last) => !isFreed(last, last.stateOf(system).report.length - 1),
    goal: {
      title: "Make the cleaner remove a version that you have just replaced.",
      property: "undo",
      hint: "Here a version's week starts when it is saved, so let a version get old before you replace it.",
    },
  },
};
