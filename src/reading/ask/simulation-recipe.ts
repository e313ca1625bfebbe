// The steps by which a model drafts a paper's simulation. It writes one, the draft is checked, and the findings go back
// for repair. A second request then compares the draft with the paper, and its mends are checked in the same way.
import type { DraftedLabJob, DraftedLabReport } from "../model/drafted-lab-report";
import type { SimulationOutcome, SimulationSubject } from "./simulation-draft";
import {
  type DraftedParts,
  noParts,
  readSimulationReply,
  replyText,
  type SimulationReply,
  withReply,
} from "./simulation-reply";
import { type Feedback, repairRequest, reviewRequest, writingRequest } from "./simulation-request";
import { plainLine, prepareCheck, type Verdict } from "./simulation-verdict";
import type { Limits, ModelRequest, Received } from "./task";

export const repairsMax = 3;
/** A repair that follows a review might undo it, so its code is reviewed once more. */
const reviewsMax = 2;
const reasonLengthMax = 240;

/** Plain data. */
export interface Drafting extends Feedback {
  readonly stage: "write" | "check" | "repair" | "review";
  readonly parts: DraftedParts;
  readonly repairs: number;
  readonly reviews: number;
  /** The code as the latest review left it. */
  readonly reviewedSource?: string | undefined;
  /** The latest draft that passed its check, unless a review has objected to it. */
  readonly passed?: Verdict["passed"];
  readonly outcome?: SimulationOutcome;
}

export const noDrafting: Drafting = {
  stage: "write",
  parts: noParts,
  repairs: 0,
  reviews: 0,
  findings: [],
  cosmetic: [],
  objections: [],
};

export type DraftingStep =
  | {
      readonly kind: "ask";
      readonly stage: "write" | "repair" | "review";
      /** The number of repairs so far, including this one. */
      readonly repairs: number;
      /** Returns undefined if too little of the paper would fit. */
      readonly request: (limits: Limits) => ModelRequest | undefined;
      /** Takes a reply that has ended. */
      readonly read: (reply: Received) => Drafting;
    }
  | { readonly kind: "check"; readonly job: DraftedLabJob; readonly read: (report: DraftedLabReport) => Drafting }
  | { readonly kind: "done"; readonly outcome: SimulationOutcome };

export function nextDraftingStep(subject: SimulationSubject, drafting: Drafting): DraftingStep {
  const { stage, parts, repairs, passed, outcome } = drafting;
  if (outcome) return { kind: "done", outcome };
  if (stage === "check") {
    const { job, judge } = prepareCheck(subject, parts);
    return { kind: "check", job, read: (report) => afterCheck(drafting, judge(report)) };
  }
  if (stage === "review" && passed)
    return {
      kind: "ask",
      stage,
      repairs,
      request: (limits) => reviewRequest(subject, { ...passed, draft: replyText(parts), feedback: drafting }, limits),
      read: (reply) => afterReview(drafting, readSimulationReply(reply)),
    };
  return {
    kind: "ask",
    stage: stage === "write" ? stage : "repair",
    repairs,
    request: (limits) =>
      stage === "write" ? writingRequest(subject, limits) : repairRequest(subject, replyText(parts), drafting, limits),
    read: (reply) => afterDraft(drafting, readSimulationReply(reply)),
  };
}

const ended = (drafting: Drafting, outcome: SimulationOutcome): Drafting => ({ ...drafting, outcome });

/** Spends a repair on another request, or else gives up. `reason` completes a sentence on the model's draft. */
function retried(
  drafting: Drafting,
  stage: "repair" | "review",
  findings: readonly string[],
  reason: string,
): Drafting {
  if (drafting.repairs < repairsMax) return { ...drafting, stage, findings, repairs: drafting.repairs + 1 };
  const message = `The model’s simulation ${reason}, so it is not shown. That is a fault of the draft, and says nothing about the paper.`;
  return ended(drafting, { kind: "failed", message, findings: [...drafting.objections, ...findings] });
}

const unmended = "differed from the paper, and could not be mended";
const isSame = (one: DraftedParts, other: DraftedParts): boolean => replyText(one) === replyText(other);

function afterDraft(before: Drafting, reply: SimulationReply): Drafting {
  const { refusal, isCutOff } = reply;
  if (refusal !== undefined && before.parts.source === "")
    return ended(before, { kind: "no protocol", reason: plainLine(refusal, reasonLengthMax) });
  const drafting = { ...before, parts: withReply(before.parts, reply) };
  if (isCutOff) {
    const finding = "Your reply was cut off, and only what is above arrived whole. Send the rest, and keep it short.";
    return retried(drafting, "repair", [finding, ...before.findings.filter((each) => each !== finding)], "was cut off");
  }
  if (drafting.parts.source === "") {
    const finding = `Your reply had no simulation. Send the whole file in one fenced block, starting with its import from "./lab-kit".`;
    return retried(drafting, "repair", [finding], "was not in a form that could be read");
  }
  // A draft to which a review has objected would pass its check unchanged.
  if (before.objections.length > 0 && isSame(before.parts, drafting.parts))
    return retried(drafting, "repair", before.findings, unmended);
  return { ...drafting, stage: "check" };
}

function afterCheck(before: Drafting, { findings, cosmetic, passed }: Verdict): Drafting {
  const { reviews, reviewedSource, parts, objections } = before;
  const drafting = { ...before, cosmetic, findings };
  if (passed) {
    const isReviewed = reviews >= reviewsMax || reviewedSource === parts.source;
    const outcome = { kind: "simulated", simulation: passed.simulation } as const;
    return isReviewed ? ended(drafting, outcome) : { ...drafting, stage: "review", passed };
  }
  // The review found nothing false, so only its cosmetic changes are lost.
  if (before.passed) return ended(drafting, { kind: "simulated", simulation: before.passed.simulation });
  const reason = objections.length > 0 ? unmended : `still failed its checks after ${repairsMax} repairs`;
  return retried(drafting, "repair", findings, reason);
}

function afterReview(before: Drafting, reply: SimulationReply): Drafting {
  const { problems, isCutOff } = reply;
  const parts = isCutOff ? before.parts : withReply(before.parts, reply);
  const isUnchanged = isSame(before.parts, parts);
  if (isUnchanged && (problems === undefined || (isCutOff && problems.length === 0)))
    return retried(before, "review", [], "could not be compared with the paper");
  const isSound = problems?.length === 0;
  const objections = (problems ?? []).map((problem) => plainLine(problem, 1000));
  const passed = isSound ? before.passed : undefined;
  const drafting = { ...before, parts, objections, passed, reviews: before.reviews + 1, reviewedSource: parts.source };
  if (!isUnchanged) return { ...drafting, stage: "check" };
  if (passed) return ended(drafting, { kind: "simulated", simulation: passed.simulation });
  return retried(drafting, "repair", ["The objections below have not been mended."], unmended);
}
