// The public contract's types with their parameters erased, for the code that runs any simulation.
import type { RunSetup } from "#simulator/kernel/model";
import type { NodeEnv, NodeId } from "#simulator/kernel/protocol";
import type { Presenter } from "#simulator/views/presenter";
import type { Lab } from "../lab";
import type { Definition, PerRun, Run, Types } from "../contract/contract";

export type Settings = RunSetup["parameters"];

export interface AnyTypes extends Types {
  readonly request: object;
  readonly rule: string;
  readonly settings: Settings;
  readonly nodeSetting: string;
}
export type AnyDefinition = Definition<AnyTypes>;
export type AnyMessage = AnyTypes["message"];
export type AnyConfig = Run<AnyTypes>;
export type AnyNodeContext = NodeEnv & AnyConfig;
export type AnyLab = Lab<object, AnyMessage, object>;
export type AnyPresenter = Presenter<object, AnyMessage, object>;
/** Returns the configuration of the run that a setup describes. */
export type ConfigOf = (setup: RunSetup) => AnyConfig;

/** Returns a definition's field for one run, calling it if it is a function. */
export const resolve = <V extends string | number | boolean | object | undefined>(
  field: PerRun<AnyTypes, V>,
  run: AnyConfig,
): V => (typeof field === "function" ? field(run) : field);

/** What properties see of one node. */
export interface NodeView {
  readonly self: NodeId;
  readonly state: object;
  readonly up: boolean;
  /** False if the node has not started yet, or was stopped by an error. Its state is then not projected. */
  readonly isRegular: boolean;
}
