// Saves and restores the player: the setup, the steps of every branch, and the current position.
import { errorMessage } from "../../../base/errors";
import { clamp } from "../../../base/numbers";
import type { Lab } from "../../../lab-kit/lab";
import { timeAxes } from "../../../views/space-time/time-axis";
import type { SavedLab } from "../../../wire/run";
import { branchSteps, switchBranch } from "./branching";
import { compareWith } from "../compare/comparing";
import { openAtStart, openTab } from "./opening";
import { beginInventing, type PlayerState, plainStory, turnIn, isInventing, toolIn } from "./player-state";
import { defaultsField, scenarioInVersion } from "../../../lab-kit/runs/defaults";
import { openScenario, setupFor, findScenario } from "../../../lab-kit/settings";
import { resumeTurn } from "../turn/entering";
import { saveTurn } from "../../../lab-kit/play/saved-turn";

export function toSavedLab(state: PlayerState): SavedLab {
  const { setup, scenario, current, cursor, picture, vocabulary, layers, axis } = state;
  const turn = turnIn(state);
  const more = state.unknownFields;
  return {
    version: 1,
    scenario: scenario.id,
    ...defaultsField(state.lab, scenario),
    current,
    cursor,
    tab: toolIn(state) ?? "",
    ...(picture !== undefined && { picture }),
    ...(vocabulary !== undefined && { vocabulary }),
    ...(layers.length > 0 && { layers: [...layers] }),
    ...(axis !== "physical" && { axis }),
    ...(turn && { turn: saveTurn(turn) }),
    ...(more && { more }),
    ...(isInventing(state) && { isInventing: true }),
    ...(state.savedGame && { game: state.savedGame }),
    ...comparedOf(state),
    setup: { ...setup, off: [...setup.off] },
    branches: state.branches.map(({ steps: _, ...branch }) => ({
      ...branch,
      steps: branchSteps(state, branch.id)
        .slice(branch.at)
        .map(({ picks, ...step }) => ({
          ...step,
          ...(picks === undefined ? {} : { picks: [...picks] }),
        })),
    })),
  };
}

function comparedOf({ compared }: PlayerState): Pick<SavedLab, "compared"> {
  switch (compared?.kind) {
    case undefined:
      return {};
    case "branch":
      return { compared: { branch: compared.id } };
    case "before":
      return { compared: { before: toSavedLab(compared.run) } };
  }
}

/** Replays a saved run. Throws an error with a user-facing message if the run no longer fits the simulation. */
export function fromSavedLab(lab: Lab, saved: SavedLab): PlayerState {
  if (saved.setup.lab !== lab.id) throw new Error(`This run belongs to another simulation (“${saved.setup.lab}”).`);
  const current = findScenario(lab, saved.scenario);
  if (!current) throw new Error(`The scenario “${saved.scenario}” no longer exists.`);
  const scenario = scenarioInVersion(lab, current, saved.defaults ?? 0);
  // The simulation may have gained parameters since the run was saved.
  const setup = { ...saved.setup, parameters: { ...setupFor(lab, scenario).parameters, ...saved.setup.parameters } };
  const root = saved.branches.find(({ parent }) => parent === null);
  if (!root || !saved.branches.some(({ id }) => id === saved.current))
    throw new Error("A branch of the saved run is missing.");
  for (const { id, parent } of saved.branches) {
    if (parent !== null && (parent >= id || !saved.branches.some((other) => other.id === parent)))
      throw new Error("A branch of the saved run is missing.");
  }
  const recording = openScenario(lab, scenario, setup);
  const branches = saved.branches.map(({ steps, ...branch }) => ({
    ...branch,
    steps: steps.map(({ picks, ...step }) => (picks === undefined ? step : { ...step, picks })),
  }));
  for (const step of branches.find(({ id }) => id === root.id)?.steps ?? []) recording.append(step);
  const state: PlayerState = {
    ...openAtStart(lab, { ...scenario, steps: 0 }, {}),
    scenario,
    setup,
    picture: saved.picture === "history" ? "history" : undefined,
    vocabulary: saved.vocabulary,
    layers: saved.layers ?? [],
    axis: timeAxes.find(({ id }) => id === saved.axis)?.id ?? "physical",
    unknownFields: saved.more,
    savedGame: saved.game,
    branches,
    current: root.id,
    recordings: new Map([[root.id, recording]]),
    length: recording.length,
    notice: undefined,
    mode: { ...plainStory, poster: true },
  };
  const shown = switchBranch(state, saved.current);
  const placed = resumeTurn({ ...shown, cursor: clamp(saved.cursor, 0, shown.length) }, saved.turn);
  // Opening the rules would start a turn, which keeps neither the later steps nor the other branches.
  const restored = withCompared(saved.tab === "rules" ? placed : openTab(placed, saved.tab), saved);
  return saved.isInventing && lab.invention ? beginInventing(restored) : restored;
}

/** Restores the comparison. If the other run cannot be restored, keeps the main run and shows a notice. */
function withCompared(state: PlayerState, { compared }: SavedLab): PlayerState {
  if (!compared) return state;
  if ("branch" in compared) {
    const on = compareWith(state, compared.branch);
    return { ...on, notice: on.notice ?? state.notice };
  }
  try {
    return { ...state, compared: { kind: "before", run: fromSavedLab(state.lab, compared.before) } };
  } catch (error) {
    const why = errorMessage(error);
    return { ...state, notice: { text: `The other run of the comparison could not be restored. ${why}` } };
  }
}
