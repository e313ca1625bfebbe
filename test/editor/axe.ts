// Runs axe-core inside a frame by evaluating its source. A webview's content security policy would block a script tag,
// and disabling the policy would leave it untested.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type * as Axe from "axe-core";
import type { Frame, Page } from "playwright-core";

export interface Violation {
  readonly rule: string;
  readonly impact: string;
  readonly help: string;
  /** One line per element, with its selector and the problem. */
  readonly elements: readonly string[];
}

export interface AxeOptions {
  /** A selector that limits the check, for example to our part of the workbench. */
  readonly within?: string;
  readonly disabledRules?: readonly string[];
  /** Check only these rules. */
  readonly rules?: readonly string[];
}

const source = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Returns the accessibility violations in a frame or part of a page. */
export async function runAxe(frame: Frame | Page, options: AxeOptions = {}): Promise<Violation[]> {
  if (!(await frame.evaluate(() => "axe" in window))) await frame.evaluate(source);
  const violations = await frame.evaluate(
    async ({ within, disabledRules = [], rules: only }): Promise<Axe.Result[]> => {
      const { axe } = window as unknown as { axe: typeof Axe };
      const rules = Object.fromEntries(disabledRules.map((rule) => [rule, { enabled: false }]));
      // Child frames are separate webviews, which are checked separately.
      const asked = only === undefined ? {} : { runOnly: [...only] };
      const results = await axe.run(within ?? document, {
        ...asked,
        rules,
        iframes: false,
        resultTypes: ["violations"],
      });
      return results.violations;
    },
    options,
  );
  return violations.map(({ id, impact, help, nodes }) => ({
    rule: id,
    impact: impact ?? "unknown",
    help,
    elements: nodes.map((node) => `${node.target.join(" ")}: ${node.failureSummary ?? ""}`.replaceAll(/\s+/g, " ")),
  }));
}

/** Formats violations as one line per element. */
export const complaints = (violations: readonly Violation[]): readonly string[] =>
  violations.flatMap(({ rule, elements }) => elements.map((element) => `${rule} | ${element}`));
