// Labels the remarks that show a drafted simulation with what was checked of it.
import { isMinorDeparture } from "../model/departures";
import type { LabRegistry } from "../model/session";
import type { Remark, SimulationReport } from "./remark";

/** A paragraph on how a run departs from the paper starts with a label, such as "Differs from the paper". */
const isDeparture = (paragraph: string): boolean => paragraph.startsWith("<strong>");

/** `texts` are the report's paragraphs, which vouch only for the code that was drafted. */
export const reportOn = (
  lab: string,
  [summary = "", ...details]: readonly string[],
  registry: LabRegistry,
): SimulationReport =>
  registry.lab(lab)?.isUneditedDraft
    ? { lab, summary, details }
    : {
        lab,
        summary: "Its code has been edited, and has not been checked since.",
        details: [`Before the edit: ${summary}`, ...details],
      };

/**
 * Several departures would crowd out a run's picture, so the minor ones are folded into the label. The others stay in
 * view, set apart from the answer.
 */
export function withReport(remark: Remark, simulation: SimulationReport): Remark {
  const departures = remark.paragraphs.slice(1).filter(isDeparture);
  const folded = departures.filter(isMinorDeparture);
  return {
    ...remark,
    simulation: { ...simulation, details: [...new Set([...simulation.details, ...folded])] },
    paragraphs: remark.paragraphs
      .filter((html) => !folded.includes(html))
      .map((html) => (departures.includes(html) ? `<small class="departure">About this run. ${html}</small>` : html)),
  };
}
