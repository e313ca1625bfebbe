// "Simulate this paper": has a model draft a simulation, checks it, and adds it to the paper's commentary.
import { uniqueBy } from "#base/maps";
import type { Route } from "#reading/ask/conversation";
import type { SimulationChange, SimulationProgress } from "#reading/ask/simulation-task";
import type { Prepared } from "#reading/ask/task";
import type { TextSpan } from "#reading/anchors/searchable-text";
import { lineOfText } from "#reading/anchors/page-words";
import type { UnfinishedSimulation } from "#programs/wire/commentary";
import { importWithRetry } from "../../platform/import-with-retry";
import { createStore } from "../../platform/store";
import { isPrivateLab } from "../../player/code/lab-code";
import { announceFailure, announceUnseen } from "../../ui/status";
import { Conversation } from "./conversation";
import type { SimulationStatus, SimulationWork } from "./conversations";
import { drawCrops } from "./crops";
import { withoutPrivateLabs } from "./private-labs";
import { type PaperTaskProps, loadTaskPaper } from "./task-paper";

interface Options {
  readonly route?: Route;
  /** Without it, the model chooses what to simulate. */
  readonly passage?: TextSpan | undefined;
  /** A draft to continue. */
  readonly unfinished?: UnfinishedSimulation | undefined;
}

/** Returns undefined until there is code to keep. The check's result is not stored, so continuing repeats the check. */
function unfinishedOf({ drafting, consentKey, model }: SimulationProgress): UnfinishedSimulation | undefined {
  if (!drafting || consentKey === undefined || drafting.parts.source === "") return undefined;
  const { stage, parts, repairs, reviews, reviewedSource, findings, cosmetic, objections } = drafting;
  const kept = { parts, repairs, reviews, reviewedSource, findings, cosmetic, objections };
  return { consentKey, model, drafting: { ...kept, stage: stage === "repair" ? stage : "check" } };
}

/** Does nothing if a simulation of this paper is already being written. */
export function writeSimulation(props: PaperTaskProps, options: Options = {}): void {
  const { route = "usual", unfinished, passage = unfinished?.passage } = options;
  const reading = props.reading.id;
  const { editor, conversations } = props.host;
  const { simulations } = conversations;
  if (!editor || simulations.state.has(reading)) return;
  const status = createStore<SimulationStatus, SimulationStatus>({}, (_, next) => next);
  let paper: Awaited<ReturnType<typeof loadTaskPaper>>;
  const prepare = async (
    progress: SimulationProgress,
    signal: AbortSignal,
  ): Promise<Prepared<SimulationProgress, SimulationChange>> => {
    const draft = unfinishedOf(progress);
    const keeping = draft && editor("keepSimulationDraft", { reading, draft: { ...draft, passage } });
    announceFailure(keeping);
    paper = await loadTaskPaper(props);
    if (!paper) return { kind: "private" };
    const { prepareSimulation, checkDraftedLab } = await importWithRetry(() => import("./prepare-simulation"));
    const stored = paper.remarks.flatMap(({ remark }) => remark.simulation ?? []);
    const reports = await withoutPrivateLabs(isPrivateLab, stored, ({ lab }) => [lab]);
    const simulated = uniqueBy(reports, ({ lab }) => lab).map(({ summary }) => lineOfText(summary));
    const prepared = await prepareSimulation({ ...paper, passage, simulated }, progress, (job) => {
      status.dispatch({ check: { stage: "loading", states: 0 } });
      const checking = checkDraftedLab(job, { signal, onProgress: (check) => status.dispatch({ check }) });
      return checking.finally(() => status.dispatch({}));
    });
    // A slow save of the draft must not finish after its removal.
    await Promise.allSettled([keeping]);
    // A draft that has used up its repairs cannot be continued.
    if (draft && prepared.kind === "failed" && !signal.aborted)
      announceFailure(editor("keepSimulationDraft", { reading }));
    return prepared;
  };
  const save = async ([change]: readonly SimulationChange[]): Promise<void> => {
    if (change?.kind === "no protocol") {
      await editor("recordNoProtocol", { reading, reason: change.reason });
      announceUnseen(change.reason);
    } else if (change) {
      const { lab } = await editor("addSimulation", { reading, ...change.addition });
      status.dispatch({ arrival: { ...change.arrival, lab } });
      announceUnseen("The simulation is ready.");
    }
  };
  const conversation: SimulationWork["conversation"] = new Conversation(props.host, {
    start: unfinished
      ? { ...unfinished, stage: "repair", repairs: unfinished.drafting.repairs }
      : { model: "", stage: "write", repairs: 0 },
    prepare,
    save,
    draw: (crops) => drawCrops(crops, paper?.source),
  });
  const work = { conversation, status };
  const leaveIfDone = (): void => {
    const { phase, unsaved } = conversation.state;
    const isDone = phase.kind === "idle" && unsaved.length === 0 && !status.state.arrival;
    if (isDone && simulations.state.get(reading) === work) simulations.dispatch([reading]);
  };
  conversation.subscribe(leaveIfDone);
  status.subscribe(leaveIfDone);
  conversation.dispatch({ kind: "ask", route });
  simulations.dispatch([reading, work]);
}
