// Reads a phrase beside a chart: a number of moves, or settings.
import type { ParameterValue } from "#simulator/kernel/model";
import { asDeclared, parseSettingValue } from "../settings";
import type { Study } from "./study";

/** Returns the number of moves that a phrase's step stands for, or undefined if it names none. */
export function movesOfStep(step: string): number | undefined {
  if (step === "start") return 0;
  if (step === "end") return Infinity;
  return /^\d+$/.test(step) ? Number(step) : undefined;
}

/**
 * Returns the settings that steps such as "figure=3,show=tie" name. Pass a scene's `from` and then a phrase's step: the
 * later one wins.
 */
export function settingsOfSteps(
  { parameters }: Pick<Study, "parameters">,
  ...steps: readonly (string | undefined)[]
): Readonly<Record<string, ParameterValue>> {
  return Object.fromEntries(
    [...steps.join().matchAll(/(\w+)=([^,]+)/g)].map(([, id = "", text = ""]) => {
      const parameter = parameters.find((each) => each.id === id);
      return [id, asDeclared(parameter, parseSettingValue(text.trim()))];
    }),
  );
}
