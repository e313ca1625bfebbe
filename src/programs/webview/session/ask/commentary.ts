// "Explain this paper": reads what the commentary's file has so far, adds to it, and may then ask for a simulation.
import { formatCount } from "#base/text";
import {
  combinedAdditions,
  type CommentaryChange,
  type CommentaryProgress,
  commentaryTask,
  noProgress,
} from "#reading/ask/commentary-task";
import type { Prepared } from "#reading/ask/task";
import { locatePassage } from "#reading/remarks/locate-remarks";
import { createStore } from "../../platform/store";
import { announce, announceUnseen } from "../../ui/status";
import type { AnswerSource } from "./answer-source";
import { Conversation } from "./conversation";
import type { CommentaryWork, SimulationChoice } from "./conversations";
import { drawCrops } from "./crops";
import { type PaperTaskProps, loadTaskPaper } from "./task-paper";
import { writeSimulation } from "./simulation";

/**
 * Starts or continues a paper's commentary, unless one is already being written. `simulates` is the initial state of
 * the checkbox that asks for a simulation.
 */
export function writeCommentary(props: PaperTaskProps, simulates: boolean): void {
  const { reading, host } = props;
  const { editor } = host;
  const { commentaries } = host.conversations;
  if (!editor || commentaries.state.has(reading.id)) return;
  let source: AnswerSource | undefined;
  const simulation = createStore<SimulationChoice, Partial<SimulationChoice>>(
    { isWanted: simulates, wasOnCard: false },
    (before, change) => ({ ...before, ...change }),
  );
  const prepare = async (progress: CommentaryProgress): Promise<Prepared<CommentaryProgress, CommentaryChange>> => {
    const paper = await loadTaskPaper(props);
    if (!paper) return { kind: "private" };
    ({ source } = paper);
    const { commentary, remarks, passages } = paper;
    const deleted = (commentary?.deleted ?? []).flatMap((passage) => {
      const fragments = passage.split(" … ").map((words) => ({ words }));
      return locatePassage(fragments, passages)?.span ?? [];
    });
    const hasBrief = commentary?.remarks.brief !== undefined;
    return commentaryTask({ ...paper, hasBrief, remarked: remarks.map(({ span }) => span), deleted }, progress);
  };
  const save = async (changes: readonly CommentaryChange[]): Promise<void> => {
    const addition = changes.reduce(combinedAdditions, { remarks: [], isFinished: false });
    await editor("addToCommentary", { reading: reading.id, model: changes[0]?.model ?? "", ...addition });
    if (!addition.isFinished) return;
    const { progress, route } = conversation.state;
    announceEnd(progress);
    if (simulation.state.isWanted) writeSimulation(props, { route });
  };
  const conversation: CommentaryWork["conversation"] = new Conversation(host, {
    start: noProgress,
    prepare,
    save,
    draw: (crops) => drawCrops(crops, source),
  });
  const work = { conversation, simulation };
  conversation.subscribe(() => {
    const { phase, unsaved } = conversation.state;
    if (phase.kind === "consent" || phase.kind === "copy") simulation.dispatch({ wasOnCard: true });
    if (phase.kind === "idle" && unsaved.length === 0 && commentaries.state.get(reading.id) === work)
      commentaries.dispatch([reading.id]);
  });
  conversation.dispatch({ kind: "ask" });
  commentaries.dispatch([reading.id, work]);
}

/** The pane's foot has the count, but does not say what was dropped. */
function announceEnd({ droppedCount }: CommentaryProgress): void {
  const finished = "The commentary is finished.";
  if (droppedCount === 0) announceUnseen(finished);
  else announce(`${finished} ${formatCount(droppedCount, "more remark")} could not be placed in the paper.`);
}
