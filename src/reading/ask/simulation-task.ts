// The task of simulating a paper that has a commentary. It takes the recipe's steps one request at a time, and saves
// nothing until a draft has passed its checks, so no failure on the way can touch the commentary.
import { upperFirst, withFullStop } from "#base/text";
import type { PlacedRun, SimulationAddition } from "../remarks/commentary-simulation";
import type { LocatedRemark } from "../remarks/locate-remarks";
import { retryable } from "./failures";
import type { DraftedSimulation, SimulationOutcome } from "./simulation-draft";
import type { Drafting, DraftingStep } from "./simulation-recipe";
import { type Arrival, arrivalOf, reportMarkdown } from "./simulation-report";
import type { Exchange, Limits, Prepared } from "./task";

type Request = DraftingStep & { readonly kind: "ask" };

export interface SimulationProgress {
  /** Absent until there has been a reply. */
  readonly drafting?: Drafting;
  /** The paper on which the replies were written. */
  readonly consentKey?: string;
  /** The model that wrote the last reply. */
  readonly model: string;
  /** What the last request was for. */
  readonly stage: Request["stage"];
  readonly repairs: number;
}

export type SimulationChange =
  | { readonly kind: "simulated"; readonly addition: SimulationAddition; readonly arrival: Arrival }
  | { readonly kind: "no protocol"; readonly reason: string };

interface Paper {
  readonly title: string;
  readonly consentKey: string;
  /** The commentary's remarks, in the paper's order. */
  readonly remarks: readonly LocatedRemark[];
  /** Set if the reader asked for one passage. */
  readonly isPassage: boolean;
}

type Next = Prepared<SimulationProgress, SimulationChange>;

const notStarted: SimulationProgress = { model: "", stage: "write", repairs: 0 };

const chatHeadings: Readonly<Record<Request["stage"], string>> = {
  write: "Ask any chat for a simulation, and bring the reply back",
  repair: "The checker found a mistake in that draft",
  review: "The draft passed. Now ask a new chat to compare it with the paper",
};

/** Each run is a remark of its own, even if its passage has one, whose title may say something else. */
const placeRuns = ({ remarks: runs }: DraftedSimulation, remarks: readonly LocatedRemark[]): readonly PlacedRun[] =>
  runs.map(({ heading, markdown, span }) => ({
    heading,
    markdown,
    follows: remarks.findLast((each) => each.span.start <= span.start)?.remark.id,
  }));

function concluded(outcome: SimulationOutcome, { remarks, isPassage }: Paper, model: string): Next {
  switch (outcome.kind) {
    case "failed":
      return { kind: "failed", failure: retryable(outcome.message), progress: notStarted };
    case "no protocol": {
      const reason = `${upperFirst(model)} found no protocol to simulate: “${withFullStop(outcome.reason)}”`;
      // One passage says nothing about the rest of the paper, so that verdict is not remembered.
      return isPassage
        ? { kind: "failed", failure: retryable(reason), progress: notStarted }
        : { kind: "done", changes: [{ kind: "no protocol", reason }] };
    }
    case "simulated": {
      const { simulation } = outcome;
      const about = reportMarkdown(simulation, model);
      const addition = { code: simulation.source, about, remarks: placeRuns(simulation, remarks) };
      return { kind: "done", changes: [{ kind: "simulated", addition, arrival: arrivalOf(simulation) }] };
    }
  }
}

/** `step` is the recipe's next one once every pending check has been made. */
export function simulationTask(
  paper: Paper,
  step: Exclude<DraftingStep, { readonly kind: "check" }>,
  before: SimulationProgress,
): Next {
  if (step.kind === "done") return concluded(step.outcome, paper, before.model);
  const { title, consentKey } = paper;
  const { stage, repairs } = step;
  const exchange = (limits: Limits): Exchange<SimulationProgress, SimulationChange> | undefined => {
    const request = step.request(limits);
    return (
      request && {
        request,
        read: (reply, progress) => {
          const hasEnded = reply.ending === "whole" || reply.ending === "cutOff";
          const after = hasEnded ? { ...progress, model: reply.model, drafting: step.read(reply) } : progress;
          return { progress: after, changes: [], next: "more" };
        },
      }
    );
  };
  const extras = stage === "write" ? " and our instructions for a simulation" : " and the drafted simulation";
  return {
    kind: "task",
    consentKey,
    contents: { title, hasPaper: true, extras, neededCrops: [], chatHeading: chatHeadings[stage] },
    progress: { ...before, consentKey, stage, repairs },
    exchange,
  };
}
