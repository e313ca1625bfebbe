// A simulation's “Invent it”, as the engine sees it. The fields are documented in `contract/contract-invention.ts`.
import type { RunSetup } from "#simulator/kernel/model";
import type { MoveChooser, PlayPosition } from "./lab-play";
import type { Invention, Move, OutageVerdict, RepairCard, Types } from "./contract/contract";

export interface LabRemedy extends RepairCard {
  readonly id: string;
  readonly reason: string;
  readonly off: readonly string[];
  readonly parameters: RunSetup["parameters"];
  followUp(at: PlayPosition): Move | undefined;
}

export interface LabOutage {
  readonly premise: string;
  readonly title: string;
  readonly lesson: string;
  readonly parameters: RunSetup["parameters"];
  readonly moves: MoveChooser;
  readonly remedies: readonly LabRemedy[];
  verdict(at: PlayPosition, isAtRest: boolean): OutageVerdict | undefined;
}

export interface LabInvention extends Pick<
  Invention<Types & { readonly rule: string }>,
  "name" | "naive" | "flaws" | "effects"
> {
  readonly parameters: RunSetup["parameters"];
  readonly outage: LabOutage | undefined;
}
