// `list`: prints the ids of all simulations, or the scenarios, rules, settings and measures of one.
import type { LabMetadata, Lab, Parameter } from "#simulator/lab-kit/lab";
import { formatParameterValue } from "#simulator/lab-kit/charts/measure-chart";
import type { Study } from "#simulator/lab-kit/charts/study";
import { allFindings, withoutParts } from "#simulator/lab-kit/charts/study-parts";
import { labs, studies } from "#simulations/index";
import { requireSimulation } from "./arguments";
import { formatTable } from "./help";
import type { OptionValues } from "./options";
import { offeredParameters } from "#simulator/lab-kit/settings";

type Row = readonly [name: string, title: string];

export function listCommand({ json }: OptionValues, [id]: readonly string[]): number {
  if (json !== true)
    console.log(
      id === undefined
        ? formatSimulationList(terminalHints)
        : formatSimulationDetails(requireSimulation(id), terminalHints),
    );
  else
    console.log(
      JSON.stringify(id === undefined ? [...labs, ...studies].map(summaryJson) : detailsJson(requireSimulation(id))),
    );
  return 0;
}

/** The commands or tools, and their options, that the headings point to. */
export type UsageHints = Readonly<Record<"protocols" | "studies" | "rules" | "settings" | "measures", string>>;

const terminalHints: UsageHints = {
  protocols: "run, check, hunt and sweep",
  studies: "study",
  rules: "--off",
  settings: "--set",
  measures: "--measure",
};

export const formatSimulationList = (hints: UsageHints): string => `Protocols, for ${hints.protocols}
${formatTable(labs.map(toRow))}

Numbers, for ${hints.studies}
${formatTable(withoutParts(studies).map(toRow))}`;

export const formatSimulationDetails = (simulation: Lab | Study, hints: UsageHints): string =>
  [
    `${simulation.title}\n${simulation.summary}`,
    ...sectionsOf(simulation, hints)
      .filter(([, rows]) => rows.length > 0)
      .map(([title, rows]) => `${title}\n${formatTable(rows)}`),
  ].join("\n\n");

const detailsJson = (simulation: Lab | Study): object => ({
  ...summaryJson(simulation),
  ...Object.fromEntries(
    sectionsOf(simulation, terminalHints).map(([title, rows]) => [
      title.toLowerCase().split(" ")[0],
      rows.map(([name]) => name),
    ]),
  ),
});

const toRow = ({ id, title }: Pick<LabMetadata, "id" | "title">): Row => [id, title];
const summaryJson = ({ id, title, session, paper, summary }: LabMetadata): object => ({
  id,
  title,
  session,
  paper,
  summary,
});

const sectionsOf = (
  simulation: Lab | Study,
  hints: UsageHints,
): readonly (readonly [title: string, rows: readonly Row[]])[] => [
  ...(simulation.kind === "study"
    ? ([["Findings", allFindings(simulation).map(toRow)]] as const)
    : ([
        ["Scenarios", simulation.scenarios.map(toRow)],
        [`Rules (${hints.rules})`, simulation.rules.map(toRow)],
        [`Proposals (${hints.rules})`, simulation.proposals.map(({ id, text }): Row => [id, text])],
      ] as const)),
  [
    `Settings (${hints.settings})`,
    offeredParameters(simulation).map((parameter): Row => [parameter.id, describeSetting(parameter)]),
  ],
  [`Measures (${hints.measures})`, simulation.measures.map(({ id, title, unit }): Row => [id, `${title} (${unit})`])],
];

/** Describes a setting with its range and default. */
function describeSetting(parameter: Parameter): string {
  switch (parameter.kind) {
    case "choice": {
      const typed = parameter.typed ? `, or text such as “${parameter.typed.example}”` : "";
      return `${parameter.title}: ${parameter.options.map(({ value }) => value).join(", ")}${typed}. Default ${parameter.initial}`;
    }
    case "switch":
      return `${parameter.title}: true or false. Default ${parameter.initial}`;
    case "integer":
    case "number": {
      const initial = formatParameterValue(parameter, parameter.initial);
      return `${parameter.title}: ${parameter.min} to ${parameter.max}. Default ${initial}`;
    }
  }
}
