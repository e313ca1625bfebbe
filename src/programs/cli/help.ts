// The help: all commands on one screen, or the options of one command.
import { commandByName, commands, type CommandName } from "./commands";
import { type OptionName, cliOptions } from "./options";

/** The name under which npm installs the program. */
const program = "idsrg";

export const listCommandHint = `"${program} list" names them all.`;

export function generalHelp(): string {
  const names = Object.keys(commands) as readonly CommandName[];
  const usages = names.map((command) => commandByName(command).usages[0]?.replace(/ --.*/, "") ?? "");
  return `Runs and checks the simulations of IDSRG Reader.

${formatTable(names.map((command, at) => [usages[at] ?? "", commandByName(command).summary]))}

${program} COMMAND --help shows a command's options, and --version the version.

Examples
  ${program} run paxos b3-bites
  ${program} check paxos --rules
  ${program} sweep paxos --measure passed --axis priests=3..7`;
}

export function commandHelp(command: CommandName): string {
  const { usages, description, options, epilogue, optionOverrides = {} } = commandByName(command);
  const rows = options.map((name): readonly [string, string] => {
    const [value, help] = optionOverrides[name] ?? [valuePlaceholder(name), cliOptions[name].help];
    return [`--${name}${value === "" ? "" : ` ${value}`}`, help];
  });
  return [
    formatUsage(usages),
    description,
    ...(rows.length > 0 ? [`Options\n${formatTable(rows)}`] : []),
    ...(epilogue === undefined ? [] : [epilogue]),
  ].join("\n\n");
}

/** Returns a command's usage, to be printed below an error. */
export const commandUsage = (command: CommandName): string => formatUsage(commandByName(command).usages);

const formatUsage = (usages: readonly string[]): string => usages.map((call) => `${program} ${call}`).join("\n");

function valuePlaceholder(name: OptionName): string {
  const option = cliOptions[name];
  return "value" in option ? option.value : "";
}

export function formatTable(rows: readonly (readonly [string, string])[]): string {
  const width = Math.max(...rows.map(([left]) => left.length));
  return rows.map(([left, right]) => `  ${left.padEnd(width)}  ${right}`.trimEnd()).join("\n");
}
