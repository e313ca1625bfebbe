// What an answer asks of a simulation: to describe itself or a run, or to play a script. Requests and results are plain
// data, because the work is done in a worker.
import type { Lab } from "../lab";
import { saveTurn } from "../play/saved-turn";
import type { TurnStart } from "../play/start";
import type { Turn } from "../play/turn";
import { replayRun } from "../runs/replay";
import type { SavedRun } from "../runs/run";
import { shortRun } from "../runs/write-run";
import { withCast } from "../story/cast";
import { describeLab, requestsByNode } from "./describe-lab";
import { describeRun } from "./describe-run";
import { MoveError } from "./patterns";
import { Performance } from "./perform";
import { isSetupLine, type Line, parseScript, scriptRules, scriptStart } from "./script";

export type DirectorRequest = { readonly casts: Parameters<typeof withCast>[1] } & (
  | { readonly kind: "describe" }
  | { readonly kind: "tell"; readonly run: SavedRun }
  | { readonly kind: "play"; readonly script: string; readonly onScreen: SavedRun | undefined }
);

export interface DirectorResult {
  /** The simulation's title. */
  readonly title: string;
  /** For the model. If a script has no run, it says what went wrong. */
  readonly text: string;
  /** Comes with a description. */
  readonly rules?: string;
  /** The run that was told or played. Its `step` is the one on screen. */
  readonly run?: SavedRun;
  readonly stepCount?: number;
}

/** Replays a run, with the cursor at its `step`. */
function positionOf(lab: Lab, saved: SavedRun): TurnStart {
  const { scenario, setup, recording: run } = replayRun(lab, saved);
  return { lab, scenario, setup, run, cursor: Math.max(0, Math.min(saved.step ?? run.length, run.length)) };
}

function savedRunOf(turn: Turn): SavedRun {
  const { from, moves } = saveTurn(turn);
  // The script's deliveries would fill the run's history, and Undo would take them back one by one.
  const chosen = moves.filter(([before]) => turn.run.steps[before]?.action.type !== "deliver");
  const played = turn.cursor > from ? { from, moves: chosen } : undefined;
  return shortRun({ ...turn, recording: turn.run, step: turn.cursor, turn: played });
}

function play(
  lab: Lab,
  script: string,
  onScreen: SavedRun | undefined,
  tick: () => void,
): Omit<DirectorResult, "title"> {
  let performance: Performance | undefined;
  let current: Line | undefined;
  try {
    const lines = parseScript(script);
    performance = new Performance(scriptStart(lab, lines, onScreen && positionOf(lab, onScreen)), tick);
    tick();
    for (current of lines) if (!isSetupLine(current)) performance.follow(current);
    const { turn, idleOrders } = performance;
    current = idleOrders.find(({ isUnderstood }) => !isUnderstood)?.line;
    if (current) throw new MoveError("No message has that type and those details. Correct the line, or remove it.");
    if (turn.cursor === 0) throw new MoveError("The script makes nothing happen.");
    const warnings = idleOrders.flatMap(({ line: { number, text, verb } }) =>
      verb === "release" ? [] : `Line ${number}, “${text}”, matched no message.`,
    );
    const text = [describeRun(turn), ...requestsByNode(turn), ...warnings].join("\n");
    return { text, run: savedRunOf(turn), stepCount: turn.cursor };
  } catch (error) {
    if (!(error instanceof MoveError)) throw error;
    const place = current ? `Line ${current.number}, “${current.text}”: ` : "";
    const soFar = performance ? ["", describeRun(performance.turn), ...requestsByNode(performance.turn)] : [];
    return { text: [place + error.message, ...soFar].join("\n") };
  }
}

/** `tick` is called whenever a bounded stretch of work is done. */
export function direct(original: Lab, request: DirectorRequest, tick: () => void): DirectorResult {
  const lab = withCast(original, request.casts);
  const { title } = lab;
  switch (request.kind) {
    case "describe":
      return { title, text: describeLab(lab, tick), rules: scriptRules };
    case "tell": {
      const at = positionOf(lab, request.run);
      tick();
      const text = describeRun({ ...at, from: request.run.turn?.from ?? at.cursor });
      return { title, text, run: { ...request.run, step: at.cursor }, stepCount: at.run.length };
    }
    case "play":
      return { title, ...play(lab, request.script, request.onScreen, tick) };
  }
}
