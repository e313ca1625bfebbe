// `check`: runs the model checker in the terminal, with a progress line.
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { searchSafety } from "#simulator/lab-kit/checks/ablation";
import { searchLabLiveness } from "#simulator/lab-kit/checks/liveness";
import { plainCheck } from "#simulator/lab-kit/checks/plain-check";
import { type CommandArguments, UsageError } from "./arguments";
import { type ExamplePaths, saveExample } from "./checks/example-files";
import { checkProposals } from "./checks/proposals";
import { runCheck } from "./checks/run-check";
import { runTimedSearch } from "./timed-search";

/** Runs the check and returns the exit code described at `CheckReport.code`. */
export async function checkCommand(args: CommandArguments, paths: ExamplePaths): Promise<number> {
  const { lab, parameters, off = [], rules, progress, states, memory, json } = args;
  if (rules && (paths.svg ?? paths.out) !== undefined)
    throw new UsageError("--svg and --out save one counterexample. Choose it with --off RULE instead of --rules.");
  const bounds = {
    statesMax: states ?? defaultSearchBounds.statesMax,
    bytesMax: memory === undefined ? defaultSearchBounds.bytesMax : memory * 2 ** 20,
  };
  if (args.proposals) {
    if (rules || progress || Object.keys(parameters).length > 0 || (paths.svg ?? paths.out) !== undefined)
      throw new UsageError("--proposals has its own settings: it takes only --off, --states, --memory and --json.");
    return checkProposals(lab, off, bounds, json);
  }
  const report = await runCheck(
    { lab, parameters, off, rules, progress, bounds },
    {
      safety: (request) => runTimedSearch((onProgress) => runToEnd(searchSafety(lab, request), onProgress)),
      liveness: (request) =>
        runTimedSearch((onProgress) =>
          runToEnd(
            searchLabLiveness(lab, { ...request, ...(states !== undefined && { prematureStates: states }) }),
            onProgress,
          ),
        ),
      plain: async (limits) => {
        const check = plainCheck(lab, limits, () => performance.now());
        return (await runTimedSearch((onProgress) => runToEnd(check, onProgress)))[0];
      },
      print: json ? () => {} : console.log,
    },
  );
  if (json) console.log(JSON.stringify({ lab: lab.id, ...report.json }));
  saveExample(lab, report.example, paths);
  return report.code;
}
