// A simulation's support for free play, as the engine sees it. `contract/contract-play.ts` documents the fields.
import type { RunSetup } from "#simulator/kernel/model";
import type { NodeId } from "#simulator/kernel/protocol";
import type { NetStep, Recording } from "#simulator/kernel/recording";
import type { Packet, World } from "#simulator/kernel/world";
import type { Move, PlayFault, Prompt, WinReport } from "./contract/contract";

/** The state of a run after `cursor` steps, of which the first `from` were taken before the user took over. */
export interface PlayPosition {
  readonly run: Recording;
  readonly setup: RunSetup;
  readonly from: number;
  readonly cursor: number;
}

export const worldAt = ({ run, cursor }: Pick<PlayPosition, "run" | "cursor">): World => run.worlds[cursor] ?? run.last;

export interface RouteStep {
  readonly step: NetStep<unknown>;
  /** The hint: the move that takes this step. Undefined if the step happens by itself. */
  readonly move: Move | undefined;
  /** A message that must not reach its node before the move does. */
  readonly before: Packet<unknown> | undefined;
}

/** The steps of a run from its first state (see `play/route.ts`). */
export type Route = readonly RouteStep[];

/** Returns the move to make now. `made` counts the moves so far. */
export type MoveChooser = (at: PlayPosition, made: number, isAtRest: boolean) => Move | undefined;

export interface LabChallenge {
  readonly id: string;
  readonly title: string;
  readonly hint: string;
  readonly from: string | undefined;
  readonly parameters: RunSetup["parameters"];
  readonly off: readonly string[] | undefined;
  /** The user takes every step, and may inject any fault that the protocol tolerates. */
  readonly manual: boolean;
  /** The ids of the assumptions that a manual challenge offers the faults to break. */
  readonly waives: readonly string[];
  readonly isUnlisted?: boolean | undefined;
  /** The property to violate or reach. If it is set, the checker finds the solution and `showMe` offers none. */
  readonly property?: string;
  /** A run that reaches the goal. Such a challenge belongs to the turn that holds it, not to the simulation. */
  readonly route?: Route;
  /** Returns whether the challenge is about the design that the parameters select. Defaults to true. */
  applies?(parameters: RunSetup["parameters"]): boolean;
  readonly guards?: readonly string[] | undefined;
  readonly opening?: MoveChooser | undefined;
  readonly premise?: string | undefined;
  pausesAt?(at: PlayPosition): boolean;
  status?(at: PlayPosition, isAtRest: boolean): string | undefined;
  allowed?(at: PlayPosition): string | undefined;
  reached(at: PlayPosition): boolean;
  won?(at: PlayPosition): WinReport | undefined;
  readonly showMe: MoveChooser;
}

export interface LabSlider {
  readonly setting: string;
  readonly label: string;
  readonly min: number;
  readonly max: number;
  readonly step?: number | undefined;
  readonly parameters: RunSetup["parameters"];
  readonly moves?: readonly Move[] | undefined;
  tell(at: PlayPosition): string;
}

export interface LabPlay {
  readonly sliders?: readonly LabSlider[];
  readonly firstMoves?:
    | readonly ((at: PlayPosition, isAtRest: boolean, tried: readonly string[]) => Prompt | undefined)[]
    | undefined;
  readonly challenges: readonly LabChallenge[];
  readonly from?: string | undefined;
  readonly settings?: readonly string[] | undefined;
  readonly alwaysConnected?: readonly NodeId[] | undefined;
  readonly manual?: boolean | undefined;
  readonly gesture?: { readonly thing: string; readonly verb: string } | undefined;
  remark?(setup: RunSetup): string | undefined;
  values(setup: RunSetup): RunSetup["parameters"];
  faults(node: NodeId, setup: RunSetup): readonly PlayFault[] | undefined;
  losesMessages(setup: RunSetup): boolean;
  suspectsAfter(setup: RunSetup): number | undefined;
  requests(at: PlayPosition, node: NodeId): readonly object[] | undefined;
  moves(at: PlayPosition): readonly Move[];
  button?(request: object): { readonly under: NodeId; readonly text: string } | undefined;
  client?(node: NodeId): string | undefined;
  requestTime(at: PlayPosition): number | undefined;
  countdown(at: PlayPosition, node: NodeId, timer: string): string | undefined;
  describeFault?(at: PlayPosition, node: NodeId, request: object): string | undefined;
  isMinor(packet: Packet<unknown>): boolean;
  label(move: Move): string | undefined;
}
