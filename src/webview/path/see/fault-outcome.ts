// Summarises the outcome of a fault or a disabled rule, for a lesson whose author has written no result text.
import { formatCount, joinList, upperFirst } from "../../../base/text";
import { eventCount, historyEvents, emptyHistory } from "../../../kernel/client-history";
import type { Presenter } from "../../../views/presenter";
import type { PropertyReport } from "../../../views/properties-view";
import { knownVerdicts } from "../../player/search/worker-verdicts";
import { rootBranchRecording } from "../../player/state/branching";
import { isRunOver } from "../../player/state/moves";
import { type PlayerState, recordingOf } from "../../player/state/player-state";
import { snapshotAtCursor, presenterWithVocabulary } from "../../player/state/selectors";

/** Describes what has happened between the step with index `fault` and the current step. */
export function describeOutcome(state: PlayerState, fault: number): string {
  const { actionContext, reports } = snapshotAtCursor(state, presenterWithVocabulary(state.lab, state.vocabulary));
  const down = Object.entries(actionContext.world.nodes).flatMap(([id, { up }]) => (up ? [] : [id]));
  const opening = [
    isRunOver(state)
      ? "the run ended"
      : `the run is still going ${formatCount(state.cursor - fault - 1, "step")} later`,
    down.length > 0 && `with ${joinList(down.map((id) => actionContext.presenter.word(id)))} down`,
  ];
  return [
    opening.filter(Boolean).join(" "),
    describeSafety(reports),
    ...describeGoals(state, reports, fault),
    describeRequests(state, fault),
  ]
    .filter((sentence) => sentence !== "")
    .map((sentence) => `${upperFirst(sentence)}.`)
    .join(" ");
}

const quoteTitles = (reports: readonly PropertyReport[]): string => joinList(reports.map(({ title }) => `“${title}”`));

function describeSafety(reports: readonly PropertyReport[]): string {
  const invariants = reports.filter(({ kind }) => kind === "always");
  const violated = invariants.filter(({ status }) => status === "violated");
  if (violated.length > 0) return `Violated: ${quoteTitles(violated)}`;
  const lapsed = invariants.filter(({ status, step }) => status === "unchecked" && step !== undefined);
  if (lapsed.length > 0) return `No longer checked: ${quoteTitles(lapsed)}`;
  return invariants.some(({ status }) => status === "holds") ? "No safety property was violated" : "";
}

/** Lists the goals reached since the fault, and the missed ones that the scenario sets or reaches without the fault. */
function describeGoals(state: PlayerState, reports: readonly PropertyReport[], fault: number): readonly string[] {
  const expected = knownVerdicts(rootBranchRecording(state)).filter(({ decidedAt }) => decidedAt !== undefined);
  const isExpected = (id: string): boolean =>
    id === state.scenario.goal?.property || expected.some(({ property }) => property === id);
  const reached = reports.filter(({ status, step = 0 }) => status === "reached" && step > fault);
  const missed = reports.filter(({ status, id }) => status === "unreached" && isExpected(id));
  return [
    reached.length > 0 ? `Reached: ${quoteTitles(reached)}` : "",
    missed.length > 0 ? `Not reached: ${quoteTitles(missed)}` : "",
  ];
}

/** Counts the client requests that were pending at the fault or sent after it, if the simulation records any. */
function describeRequests(state: PlayerState, fault: number): string {
  const { worlds } = recordingOf(state);
  const events = historyEvents(worlds[state.cursor]?.history ?? emptyHistory);
  const answers = (from: number): number => events.slice(from).filter(({ type }) => type === "answer").length;
  const answered = answers(eventCount(worlds[fault]?.history ?? emptyHistory));
  const calls = events.length - answers(0);
  const total = answered + calls - answers(0);
  if (total === 0) return "";
  if (total === 1) return `The client's request was ${answered === 1 ? "" : "not "}answered`;
  return `Client requests answered: ${answered} of ${total}`;
}

/** Describes the safety violations in the current state. If there are none, reports that the run makes no progress. */
export function describeViolation(state: PlayerState, presenter: Presenter): string {
  const violated = snapshotAtCursor(state, presenter).reports.filter(({ status }) => status === "violated");
  return violated.length > 0 ? `This run violates ${quoteTitles(violated)}.` : "This run never makes progress.";
}
