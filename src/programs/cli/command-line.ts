// Dispatches a command. The exit code is 0 for "holds", 1 for "violated", and 2 for an invalid call or an inconclusive
// result.
import { parseArgs } from "node:util";
import { errorMessage } from "#base/errors";
import { parseCommandArguments, rejectUnknownArguments, UsageError } from "./arguments";
import { checkCommand } from "./check";
import { relayExample } from "./checks/example-files";
import { isCommandName, type CommandName } from "./commands";
import { gradeCommand, isBatchGrading } from "./grade";
import { generalHelp, commandHelp } from "./help";
import { huntCommand } from "./hunt";
import { listCommand } from "./list";
import { newCommand } from "./new";
import { cliOptions } from "./options";
import { withUserFileWarning, withUserPath, isLabFilePath, loadedUserFile } from "./user-lab";
import { writeOutput } from "./shards";
import { runScenarioCommand } from "./run";
import { relaySvg } from "./run-svg";
import { openSavedRun } from "./saved-run";
import { siteCommand } from "./site";
import { runIsolated } from "./run-isolated";
import { studyCommand } from "./study";
import { sweepCommand } from "./sweep";
import { trustOnly } from "./trusted-folders";
import { installedVersion } from "./version";
import { expandTilde } from "./wildcards";

/** The commands that take a simulation, by id or by path. */
const simulationCommands: ReadonlySet<CommandName> = new Set(["list", "run", "check", "hunt", "sweep", "study"]);

/** Runs a command and returns its exit code. Any error is printed to standard error, without a stack trace. */
export async function runCommandLine(args: readonly string[]): Promise<number> {
  try {
    return await dispatch(args.map(expandTilde));
  } catch (error) {
    const file = loadedUserFile();
    const located = file ? withUserPath(file.path, error) : error;
    console.error(errorMessage(located));
    return 2;
  }
}

async function dispatch(args: readonly string[]): Promise<number> {
  const {
    values,
    positionals: [command, ...rest],
  } = parseArgs({ args: [...args], allowPositionals: true, options: cliOptions });
  const helpTopic = [command, ...rest].find((word) => word !== undefined && isCommandName(word));
  if (values.help === true || command === "help") {
    console.log(helpTopic !== undefined && isCommandName(helpTopic) ? commandHelp(helpTopic) : generalHelp());
    return 0;
  }
  if (values.version === true) {
    console.log(installedVersion());
    return 0;
  }
  if (command === undefined) throw new UsageError(generalHelp());
  if (!isCommandName(command)) throw new UsageError(`There is no command "${command}".\n\n${generalHelp()}`);
  const saved = command === "run" ? openSavedRun(rest) : undefined;
  const operands = saved ? [saved.simulation] : rest;
  if (!loadedUserFile() && simulationCommands.has(command)) {
    const [path] = operands;
    if (command === "check" && isBatchGrading(rest)) {
      if ((values.svg ?? values.out) === undefined) return gradeCommand(args, rest);
      throw new UsageError("--svg and --out save one counterexample, so they take one simulation.");
    }
    if (path !== undefined && isLabFilePath(path)) {
      const { code, out } = await runIsolated(args, path, {
        out: (values.svg ?? values.out) !== undefined,
        savedRun: saved?.run,
      });
      if (command === "check") relayExample(out, values);
      else if (values.svg !== undefined) relaySvg(out, values.svg);
      else if (out !== "") writeOutput(out, values.out);
      return code;
    }
  }
  rejectUnknownArguments(command, values, rest);
  switch (command) {
    case "list":
      return listCommand(values, rest);
    case "run":
      return withUserFileWarning(() => runScenarioCommand(parseCommandArguments(values, operands), values, saved?.run));
    case "check":
      return withUserFileWarning(() => checkCommand(parseCommandArguments(values, rest), values));
    case "new":
      return newCommand(rest);
    case "hunt":
      return huntCommand(values, rest);
    case "sweep":
      return sweepCommand(values, rest);
    case "study":
      return studyCommand(values, rest);
    // These modules take a while to initialise, so the other commands do not import them.
    case "history":
      return (await import("./history")).historyCommand(values, rest);
    case "schedule": {
      const [{ withMembersOnly }, { scheduleCommand }] = await Promise.all([
        import("./members-only"),
        import("./schedule"),
      ]);
      return withMembersOnly(values.out ? [values.out] : [], true, () => scheduleCommand(values, rest));
    }
    case "site": {
      const { restoreCommand, withMembersOnly } = await import("./members-only");
      const isMove = (values["move-private"] || values["undo-move"]) === true && !values["dry-run"];
      return values.restore ? restoreCommand(rest) : withMembersOnly(rest, isMove, () => siteCommand(values, rest));
    }
    case "guide":
      return (await import("./papers/guide")).guideCommand(values, rest);
    case "ideas":
      return (await import("./papers/ideas")).ideasCommand(values, rest);
    case "share":
      return (await import("./papers/share")).shareCommand(values, rest);
    case "mcp":
      trustOnly(process.env["IDSRG_TRUSTED_FOLDERS"]);
      return (await import("./mcp/server")).mcpCommand();
  }
}
