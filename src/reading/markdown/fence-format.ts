// The fields of the `lab` and `figure` code fences.
import { figureNames, ownFigureAdvice } from "#simulations/figures/names";
import { figureViews } from "../model/session";
import type { Format } from "./yaml/field-spec";

/** The fields of a `lab` fence. */
export const embedFieldSpecs = [
  { name: "lab", need: "required", form: "id", sample: "paxos", documentation: "The simulation." },
  {
    name: "scenario",
    form: "id",
    documentation: "The scenario. Default: the first one.",
  },
  {
    name: "at",
    form: "id",
    documentation: "A key step of the scenario or the number of a step.",
  },
  {
    name: "parameters",
    form: "fields",
    documentation: "Parameters that differ from the scenario.",
  },
  {
    name: "off",
    form: "texts",
    documentation: "Rules that are turned off in this run.",
  },
  { name: "seed", form: "integer", documentation: "The seed for random events." },
  {
    name: "steps",
    form: "texts",
    documentation: "The steps of the run, as “Open Run as Text” writes them.",
  },
  {
    name: "defaults",
    form: "integer",
    isGenerated: true,
    documentation: "The revision of the simulation's defaults under which the run was saved.",
  },
  {
    name: "turn",
    form: "fields",
    isGenerated: true,
    documentation: "Where the reader took over the run, and which steps were their moves.",
  },
  {
    name: "check",
    form: "text",
    isGenerated: true,
    documentation: "A hash of the run, which detects that the simulation has changed since.",
  },
  {
    name: "view",
    form: "choice",
    options: figureViews,
    documentation: "Whether the figure shows the simulation's picture or the space-time diagram. Default: the picture.",
  },
  { name: "caption", form: "text", documentation: "What to look for in the picture." },
] as const satisfies Format;

/** The fields of a `figure` fence. */
export const figureFieldSpecs = [
  {
    name: "name",
    need: "required",
    form: "choice",
    options: figureNames,
    advice: ownFigureAdvice,
    sample: figureNames[0],
    documentation: "Which figure.",
  },
  { name: "caption", form: "text", documentation: "What to see in it." },
] as const satisfies Format;
