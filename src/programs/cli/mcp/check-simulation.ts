// Runs a check for an assistant. The report is the one that the terminal prints, followed by a link.
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import type { SearchProgress } from "#simulator/checker/search/exploration";
import type { ParameterValue } from "#simulator/kernel/model";
import { searchSafety } from "#simulator/lab-kit/checks/ablation";
import type { Scenario } from "#simulator/lab-kit/lab";
import { searchLabLiveness } from "#simulator/lab-kit/checks/liveness";
import { plainCheck } from "#simulator/lab-kit/checks/plain-check";
import { requireProtocolLab, UsageError } from "../arguments";
import { runCheck } from "../checks/run-check";
import { runTimedSearch } from "../timed-search";
import { keepWholeParagraphs } from "./run-tool";
import { runLinkLines } from "./simulate";
import { runInSlices, type ToolContext } from "./tool-context";

/** A low memory limit, because the server shares the user's computer with the editor and the assistant. */
const bounds = { ...defaultSearchBounds, bytesMax: 300 * 2 ** 20 };

export interface CheckArguments {
  readonly simulation: string;
  readonly settings?: Readonly<Record<string, ParameterValue>> | undefined;
  readonly rule?: string | undefined;
  readonly rulesOff?: readonly string[] | undefined;
  readonly eachRule?: boolean | undefined;
  readonly progress?: boolean | undefined;
}

export async function checkSimulation(args: CheckArguments, context: ToolContext): Promise<string> {
  const { simulation, settings = {}, rule, rulesOff = [], eachRule = false, progress = false } = args;
  const lab = requireProtocolLab(simulation);
  const off = [...new Set([...(rule === undefined ? [] : [rule]), ...rulesOff])];
  if (eachRule && (progress || off.length > 0 || Object.keys(settings).length > 0))
    throw new UsageError(
      "eachRule uses each rule's own settings, so it takes no settings, rule, rulesOff or progress.",
    );
  const search = <T>(work: Generator<SearchProgress, T, void>) =>
    runTimedSearch(() => runInSlices(work, context, ({ states }) => `${states.toLocaleString("en")} states`));
  const lines: string[] = [];
  const { example } = await runCheck(
    { lab, parameters: settings, off, rules: eachRule, progress, bounds },
    {
      safety: (request) => search(searchSafety(lab, request)),
      liveness: (request) => search(searchLabLiveness(lab, request)),
      plain: async (limits) => (await search(plainCheck(lab, limits, () => performance.now())))[0],
      print: (line) => lines.push(line),
    },
  );
  const link = example
    ? await runLinkLines(lab, example.scenario ?? (lab.scenarios[0] as Scenario), example.setup, example.run)
    : [];
  const report = [...lines, ...link].join("\n");
  return eachRule
    ? keepWholeParagraphs(report, "The other counterexamples are omitted. Ask for each with `rule`.")
    : report;
}
