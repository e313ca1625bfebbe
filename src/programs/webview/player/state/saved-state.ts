// Saves and restores the player: the setup, the steps, and the current position.
import { errorMessage } from "#base/errors";
import { clamp } from "#base/numbers";
import type { Lab } from "#simulator/lab-kit/lab";
import { timeAxes } from "#simulator/views/space-time/time-axis.tsx";
import type { SavedLab } from "#programs/wire/run";
import { openAtStart, openTab } from "./opening";
import { beginInventing, type PlayerState, plainStory, turnIn, isInventing, toolIn } from "./player-state";
import { defaultsField, scenarioInVersion } from "#simulator/lab-kit/runs/defaults";
import { openScenario, setupFor, findScenario } from "#simulator/lab-kit/settings";
import { resumeTurn } from "../turn/entering";
import { saveTurn } from "#simulator/lab-kit/play/saved-turn";

export function toSavedLab(state: PlayerState): SavedLab {
  const { setup, scenario, title, recording, compared, cursor, picture, vocabulary, layers, axis } = state;
  const turn = turnIn(state);
  const more = state.unknownFields;
  return {
    version: 1,
    scenario: scenario.id,
    ...defaultsField(state.lab, scenario),
    title,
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
    ...(compared && { compared: { before: toSavedLab(compared) } }),
    setup: { ...setup, off: [...setup.off] },
    steps: recording.steps.map(({ picks, ...step }) => (picks === undefined ? step : { ...step, picks: [...picks] })),
  };
}

/** Replays a saved run. Throws an error with a user-facing message if the run no longer fits the simulation. */
export function fromSavedLab(lab: Lab, saved: SavedLab): PlayerState {
  if (saved.setup.lab !== lab.id) throw new Error(`This run belongs to another simulation (“${saved.setup.lab}”).`);
  const current = findScenario(lab, saved.scenario);
  if (!current) throw new Error(`The scenario “${saved.scenario}” no longer exists.`);
  const scenario = scenarioInVersion(lab, current, saved.defaults ?? 0);
  // The simulation may have gained parameters since the run was saved.
  const setup = { ...saved.setup, parameters: { ...setupFor(lab, scenario).parameters, ...saved.setup.parameters } };
  const recording = openScenario(lab, scenario, setup);
  for (const { picks, ...step } of saved.steps) recording.append(picks === undefined ? step : { ...step, picks });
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
    recording,
    title: saved.title,
    repeats: undefined,
    length: recording.length,
    notice: undefined,
    mode: { ...plainStory, poster: true },
  };
  const placed = resumeTurn({ ...state, cursor: clamp(saved.cursor, 0, state.length) }, saved.turn);
  // Opening the rules would start a turn, which does not keep the later steps.
  const restored = withCompared(saved.tab === "rules" ? placed : openTab(placed, saved.tab), saved);
  return saved.isInventing && lab.invention ? beginInventing(restored) : restored;
}

/** Restores the comparison. If the other run cannot be restored, keeps the main run and shows a notice. */
function withCompared(state: PlayerState, { compared }: SavedLab): PlayerState {
  if (!compared) return state;
  try {
    return { ...state, compared: fromSavedLab(state.lab, compared.before) };
  } catch (error) {
    const why = errorMessage(error);
    return { ...state, notice: { text: `The other run of the comparison could not be restored. ${why}` } };
  }
}
