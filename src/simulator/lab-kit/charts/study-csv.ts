// Exports the results of a numerical simulation (a *study*) as CSV, with stable column headers.
import { exhibitCsv } from "#simulator/views/exhibits/exhibit-table";
import type { Parameter } from "../lab";
import type { Study } from "./study";
import { curveChart, type CurveSamples } from "./study-curves";

export const studyCsv = (study: Study, samples: CurveSamples): string =>
  exhibitCsv(curveChart(withColumnHeaders(study), samples));

function withColumnHeaders(study: Study): Study {
  const headers = parseHeaders(study);
  const headed = <T extends { readonly id: string }>(one: T): T => {
    const head = headers.get(one.id);
    return head === undefined ? one : { ...one, title: head, unit: "" };
  };
  const optionsOf = (parameter: Parameter): Parameter =>
    parameter.kind === "choice"
      ? {
          ...parameter,
          options: parameter.options.map((option) => ({
            ...option,
            title: headers.get(`${parameter.id}=${option.value}`) ?? option.title,
          })),
        }
      : parameter;
  return {
    ...study,
    measures: study.measures.map(headed),
    parameters: study.parameters.map((parameter) => optionsOf(headed(parameter))),
  };
}

/** Parses the headers, keyed by measure id, parameter id or `parameter=choice`. */
const parseHeaders = ({ csvHeaders = "" }: Study): ReadonlyMap<string, string> =>
  new Map(
    csvHeaders
      .trim()
      .split("\n")
      .map((line) => {
        const at = line.indexOf(": ");
        return [line.slice(0, at), line.slice(at + 2)] as const;
      }),
  );
