// Decides which of a study's settings are offered below its chart.
import type { Parameter } from "../lab";
import { clampParameters, narrowRange } from "../settings";
import type { Study, StudyFinding, StudySettings } from "./study";

/** The maximum number of controls shown on the card, including a text field and a chart's own slider. */
const controlsMax = 2;

interface Shown {
  readonly study: Study;
  readonly finding: StudyFinding;
  readonly settings: StudySettings;
  /** Names the setting that is plotted, if there is one. */
  readonly view: { readonly parameter: string } | undefined;
}

interface Arrangement {
  readonly below: readonly Parameter[];
  /** The settings that appear only in the side panel. */
  readonly others: readonly Parameter[];
}

/** Decides where each setting goes. `taken` counts the other visible controls, such as a text field. */
export function arrangeControls({ study, finding, settings, view }: Shown, taken: number): Arrangement {
  if (finding.picture?.ignoresSettings) return { below: [], others: [] };
  const counted = clampParameters(study.parameters, settings);
  const plotted = study.parameters.find(({ id }) => id === view?.parameter && !finding.picture);
  const axis = plotted?.kind === "integer" || plotted?.kind === "number" ? plotted : undefined;
  const compared = study.parameters.filter(
    (parameter) => parameter !== axis && (parameter === plotted || (plotted && parameter.id === finding.over?.by)),
  );
  const preferred = finding.controls ?? Object.keys(finding.at);
  const rankOf = ({ id }: Parameter): number => (preferred.includes(id) ? preferred.indexOf(id) : preferred.length);
  const free = study.parameters
    .filter((parameter) => parameter !== axis && !compared.includes(parameter))
    .toSorted((a, b) => rankOf(a) - rankOf(b));
  const below = free
    .filter(({ id }) => finding.controls?.includes(id) ?? true)
    .slice(0, controlsMax - taken - (axis ? 1 : 0));
  // Keep a control for each setting that the chart compares, because its value still affects the headline and the
  // tables.
  const others = [...free.filter((parameter) => !below.includes(parameter)), ...compared];
  const bounded = (parameter: Parameter): Parameter => narrowRange(parameter, counted);
  return {
    below: below.map(bounded),
    others: others.map(bounded),
  };
}
