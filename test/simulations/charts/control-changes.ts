// The single changes that a reader can make with the controls of a chart.
import type { ParameterValue } from "#simulator/kernel/model";
import { arrangeControls } from "#simulator/lab-kit/charts/arrange-controls";
import type { Parameter } from "#simulator/lab-kit/lab";
import { changeSetting, type StudyState } from "#programs/webview/chart/study-state";

/** A slider with very many stops is tried at forty of them. */
function valuesOf(parameter: Parameter): readonly ParameterValue[] {
  if (parameter.kind === "choice") return parameter.options.map(({ value }) => value);
  if (parameter.kind === "switch") return [false, true];
  const { min, max } = parameter;
  const step = parameter.kind === "integer" ? 1 : parameter.step;
  const stops = Math.round((max - min) / step);
  const tried = Math.min(stops, 40);
  return Array.from({ length: tried + 1 }, (_, at) => min + step * Math.round((stops * at) / Math.max(tried, 1)));
}

/** Returns the state after each single change of a control: those on the card, and the chart's own slider. */
export function changesOf(opened: StudyState): readonly StudyState[] {
  const slider = opened.study.parameters.filter(({ id, kind }) => id === opened.view?.parameter && kind !== "choice");
  return [...arrangeControls(opened, 0).below, ...slider].flatMap((parameter) =>
    valuesOf(parameter)
      .filter((value) => value !== opened.settings[parameter.id])
      .map((value) => changeSetting(opened, parameter.id, value)),
  );
}
