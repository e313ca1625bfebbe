// The inputs shared by the tools.
import type { RunSetup } from "#simulator/kernel/model";
import type { SafetyResult } from "#simulator/lab-kit/checks/ablation";
import type { PlainCheckResult } from "#simulator/lab-kit/checks/plain-check";
import type { RenderContext } from "#simulator/views/phrase-view.tsx";
import type { PlayerAccess } from "../search/break-rule";
import type { LivenessCheckResult } from "../search/liveness";
import type { SharePort } from "../share/share";
import type { SweepController } from "./use-sweep";

/** The result of the last safety check. It is shown while the run's settings are unchanged. */
export type SafetyCheckResult = {
  /** The settings, in canonical form, of the run that was shown when the check started. */
  readonly shown: string;
} & ({ readonly plain: PlainCheckResult } | OneConfiguration);

export interface OneConfiguration {
  /** The setup that was searched. */
  readonly setup: RunSetup;
  /** Whether that was a small configuration in which a disabled rule matters, rather than the run's own. */
  readonly small: boolean;
  readonly result: SafetyResult;
  readonly seconds: number;
}

export type AnyCheckResult = SafetyCheckResult | LivenessCheckResult;

export interface ToolProps extends PlayerAccess {
  readonly context: RenderContext;
  readonly port: SharePort | undefined;
  /** The last sweep and the last check, which outlive their tools. */
  readonly sweeping: SweepController;
  readonly checked: AnyCheckResult | undefined;
  readonly setChecked: (checked: AnyCheckResult) => void;
}
