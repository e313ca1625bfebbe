// Types and formatting shared by the safety, liveness and rule checks. The terminal and the MCP server differ only in
// their `CheckEnvironment`.
import { plural } from "#base/text";
import type { SearchBounds } from "#simulator/checker/search/bounds";
import type { RunSetup } from "#simulator/kernel/model";
import type { Recording } from "#simulator/kernel/recording";
import type { SafetyRequest, SafetyResult } from "#simulator/lab-kit/checks/ablation";
import type { Lab, Scenario } from "#simulator/lab-kit/lab";
import type { LabLivenessResult } from "#simulator/lab-kit/checks/liveness";
import type { SearchScope } from "#simulator/lab-kit/check-results";
import { type ScopeSection, scopeSections } from "#simulator/lab-kit/checks/search-scope";
import type { PlainCheckResult } from "#simulator/lab-kit/checks/plain-check";
import { wrapWithHangingIndent } from "../hanging-indent";

export type Timed<T> = readonly [result: T, seconds: number];

export interface CheckEnvironment {
  safety(request: SafetyRequest): Promise<Timed<SafetyResult>>;
  liveness(request: { readonly setup: RunSetup; readonly bounds: SearchBounds }): Promise<Timed<LabLivenessResult>>;
  plain(bounds: SearchBounds): Promise<PlainCheckResult>;
  print(line: string): void;
}

export interface CheckReport {
  /**
   * 0 if everything holds, 1 if something does not, 2 if a limit or a bound made the result inconclusive. For a check
   * of all rules, "holds" means that every rule is needed.
   */
  readonly code: 0 | 1 | 2;
  readonly json: { readonly verdict?: string; readonly [field: string]: unknown };
  /** The counterexample that best explains the verdict. */
  readonly example?: CheckExample;
}

export interface CheckExample {
  readonly setup: RunSetup;
  readonly run: Recording;
  /** The scenario whose schedule the run follows. Defaults to the first. */
  readonly scenario?: Scenario;
  /** What failed, as a heading. */
  readonly title: string;
  /** The consequence and, if it is known, the cause. */
  readonly caption: readonly string[];
  /** For an endless run, the number of steps before its loop. */
  readonly repeatsFrom?: number | undefined;
}

const labelWidth = 17;

export const formatScope = (lab: Lab, scope: SearchScope): readonly string[] =>
  formatSections(scopeSections(lab, scope, "ids"));

export const formatSections = (sections: readonly ScopeSection[]): readonly string[] =>
  sections.flatMap(([label, items]) =>
    items.map((item, at) =>
      wrapWithHangingIndent((at === 0 ? `  ${label}:` : "").padEnd(labelWidth) + item, labelWidth),
    ),
  );

export const formatStepCount = (count: number): string => `${count} ${plural(count, "step")}`;
