// Lays out one state of a run as a *diagram*: a picture made of positioned shapes. The panel, figures, exports and the
// CLI all start here.
import { readClock } from "#simulator/kernel/clocks";
import type { RunSetup } from "#simulator/kernel/model";
import type { NodeId } from "#simulator/kernel/protocol";
import type { Recording } from "#simulator/kernel/recording";
import type { Size } from "#simulator/views/draw/geometry";
import type { Board } from "#simulator/views/diagram/board/contract";
import { mapMarks } from "#simulator/views/diagram/board/tree";
import { layOutDiagram } from "#simulator/views/diagram/lay-out-diagram";
import type { Diagram, DiagramSource } from "#simulator/views/diagram/diagram";
import type { Lab } from "../lab";
import { hasAdoptedProposal } from "../settings";
import { isUserLab } from "../user-lab";
import { violationCallout } from "./violations";

export interface RunPosition {
  readonly lab: Lab;
  readonly setup: RunSetup;
  readonly run: Recording;
  /** The number of steps taken; 0 is the initial state. */
  readonly cursor: number;
  /** The rule that a switch compares, if the run is one of its sides. */
  readonly switched?: string | undefined;
  /** For a switch's side: the state just after its decision, and the state in which it rests. */
  readonly decidedAt?: number | undefined;
  readonly to?: number | undefined;
}

export interface SceneOptions extends Partial<Pick<DiagramSource, "presenter" | "asking" | "asked">> {
  /** The node that the user is pointing at. Defaults to the node that an unanswered prediction question is about. */
  readonly focus?: NodeId | undefined;
  /** Whether the diagram is drawn for free play. */
  readonly live?: boolean;
}

/** A red × over “Paid” would read as a refusal, so a success that is wrong keeps its ✓, and its phone turns red. */
const withSuccessesKept = (board: Board): Board => ({
  ...board,
  root: mapMarks(board.root, (mark) =>
    mark.kind === "phone" && "text" in mark.screen && mark.screen.wrong && mark.screen.sign === "success"
      ? { ...mark, wrong: true, screen: { ...mark.screen, wrong: false } }
      : mark,
  ),
});

/** Returns what to draw after `cursor` steps. Throws if the run is shorter than that. */
export function diagramSourceOf(position: RunPosition, options: SceneOptions = {}): DiagramSource {
  const { lab, setup, run, cursor, switched, decidedAt, to } = position;
  const world = run.worlds[cursor];
  const schedule = run.schedules[cursor];
  if (!world || !schedule) throw new Error(`There is no state ${cursor}.`);
  const { focus = options.asked, presenter = lab.presenter, live = false, ...question } = options;
  const { now } = schedule;
  const clocks = Object.fromEntries(
    Object.entries(schedule.clocks).map(([node, clock]) => [node, readClock(clock, now)]),
  );
  const violation = violationCallout(position);
  const resting = decidedAt !== undefined && cursor === to ? { decidedAt } : undefined;
  const context = { run, cursor, now, clocks, focus, live, switched, resting, violation };
  const picture = lab.picture?.(world, context, setup);
  return {
    ...question,
    nodes: run.model.nodes,
    world,
    schedule,
    presenter,
    live,
    picture: picture && isUserLab(lab) ? withSuccessesKept(picture) : picture,
    // The built-in pictures are spaced by hand.
    favoursMessages: isUserLab(lab),
    connected: lab.links?.(setup, world),
    violation,
    // A picture's callouts explain the paper's protocol.
    hidesCallout: hasAdoptedProposal(lab, setup),
  };
}

export const diagramOfRun = (position: RunPosition, size: Size, options: SceneOptions = {}): Diagram =>
  layOutDiagram(diagramSourceOf(position, options), size);
