// Adds a run to a remark that was written without one. The run is a remark too, whose cue names the remark above it:
//
//   > [Why seal the old log?](lab:delos/late#bought "joins: to-seal-the-current-chain; keep: rejected")
//
// Neither text is rewritten, so each can be corrected, and the run stands alone if the other has gone.
import { formatCount } from "#base/text";
import { escapeHtml } from "../markdown/escape";
import type { LabRegistry } from "../model/session";
import type { Remark, SimulationReport, WalkthroughStep } from "./remark";

const joinsOption = /^\s*joins:\s*([^\s;]+)\s*(?:;|$)/;

/** Splits a cue's title into the id of the remark that it joins, and the scene's options. */
export const splitJoins = (title: string): readonly [id: string | undefined, options: string] => [
  joinsOption.exec(title)?.[1],
  title.replace(joinsOption, ""),
];

export const takesRun = ({ scene }: Remark): boolean => scene.cue.kind !== "run" && !scene.phrases;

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

const isHarmless = (departure: string): boolean => departure.endsWith("Safety does not depend on it.");

/**
 * Labels a remark that shows a drafted simulation. Several departures would crowd out a run's picture, so the label
 * counts the harmless ones and unfolds to them. The others stay in view, set apart from the answer.
 */
export function withReport(remark: Remark, simulation: SimulationReport): Remark {
  const departures = remark.paragraphs.slice(1).filter(isDeparture);
  const folded = departures.filter(isHarmless);
  const count = folded.length > 0 ? ` This run has ${formatCount(folded.length, "simplification")}.` : "";
  return {
    ...remark,
    simulation: {
      ...simulation,
      summary: simulation.summary + count,
      details: [...new Set([...folded, ...simulation.details])],
    },
    paragraphs: remark.paragraphs
      .filter((html) => !folded.includes(html))
      .map((html) => (departures.includes(html) ? `<small class="departure">About this run. ${html}</small>` : html)),
  };
}

const headed = ({ scene }: Remark, html: string): string => `<strong>${escapeHtml(scene.headline)}</strong> ${html}`;

/**
 * The remark keeps its title, its passage and its answer, to which the run adds only its departures from the paper. The
 * walkthrough has the run's answer and steps, and then the remark's own steps.
 */
export function withRun(remark: Remark, run: Remark): Remark {
  // The simulation's file may have been deleted.
  if (run.scene.cue.kind !== "run") return remark;
  const { id, headline, cue } = remark.scene;
  const answer = run.paragraphs.filter((each) => !isDeparture(each)).join(" ");
  const ownSteps = remark.walkthrough.map(({ html }, at): WalkthroughStep => ({
    html: at === 0 ? headed(remark, html) : html,
  }));
  return {
    ...remark,
    scene: { ...run.scene, id, headline, switches: [...remark.scene.switches, ...run.scene.switches] },
    ...(cue.kind === "paper" && { figure: cue.name }),
    paragraphs: [...remark.paragraphs, ...run.paragraphs.filter(isDeparture)],
    walkthrough: [{ html: headed(run, answer) }, ...run.walkthrough, ...ownSteps],
    text: `${remark.text} ${run.text}`,
    symbols: [...remark.symbols, ...run.symbols],
  };
}
