// The table of commands, with their usage, options and help.
import { specifications } from "#simulator/histories/specification";
import { collectionModels, consistencyModels, isolationLevels } from "#simulator/histories/verdict";
import type { OptionName } from "./options";

interface Command {
  readonly usages: readonly string[];
  /** A one-line summary for the list of commands. */
  readonly summary: string;
  readonly description: string;
  readonly options: readonly OptionName[];
  /** The value name and help of options that mean something different for this command. */
  readonly optionOverrides?: Partial<Readonly<Record<OptionName, readonly [value: string, help: string]>>>;
  /** The maximum number of positional arguments, and the words that complete the error for more. Default: no limit. */
  readonly positionalLimit?: { readonly max: number; readonly hint: string };
  readonly epilogue?: string;
}

export const commands = {
  list: {
    usages: ["list [SIMULATION]"],
    summary: "names the simulations, or what one has",
    description: "Names the simulations. Of one it names the scenarios, settings, rules and measures.",
    options: ["json"],
    positionalLimit: { max: 1, hint: "it describes one simulation" },
  },
  run: {
    usages: [
      "run SIMULATION [SCENARIO]",
      "run SIMULATION [SCENARIO] --step N --svg FILE",
      "run SIMULATION --poster --svg FILE",
      "run [FILE.lab.ts] FILE.labrun.json",
    ],
    summary: "prints a run, a sentence for each step",
    description: `Prints a run, one sentence for each step, and what became of the properties. With --svg it writes the
picture of one step, or the poster, to a file instead. With --after you take over: the scenario's plan stops, and
the run plays on to its outcome.`,
    options: ["seed", "steps", "set", "off", "after", "json", "step", "svg", "poster", "size", "theme"],
    positionalLimit: { max: 2, hint: "it runs one scenario" },
    epilogue: `An ACTION is crash, restart, pause, resume, isolate or reconnect with a node; cut or heal with two; block
with a sender and a receiver, which cuts one direction only; deliver, hold, drop, duplicate or delay with a sender,
a receiver and the message's type; timeout with a node and its timer; skew or drift with a node and an amount; or
request with a node, the request's type and its fields, as in "request S1 write command=1". Fields, and words of
a timer's name, may be left out. "split A B | C" partitions the network, and "heal" alone restores it. The commands
in the panel's menus work too. After the last, the situation and the possible actions are printed ("situation" and
"next" in JSON).

The simulation of a saved run is looked for under the run's folder and the current one.`,
  },
  check: {
    usages: [
      "check SIMULATION",
      "check SIMULATION --rules",
      "check SIMULATION --progress",
      "check SIMULATION --proposals",
      "check FOLDER",
    ],
    summary: "searches for violations of the properties",
    description: `Searches all states of the smallest configuration, then tries the scenarios, the settings of each rule,
the goals and some random runs. It stops at the first violation. With --set or --off it searches only that
configuration. With --rules it switches off each rule in turn and prints the shortest run that fails. With
--progress it looks for runs that never reach a goal: they end in a state with no way out, or repeat for ever.
With --proposals it checks the verdict of each change that “Would this work?” asks about.`,
    options: ["rules", "proposals", "progress", "set", "off", "states", "memory", "workers", "json", "svg", "out"],
    optionOverrides: {
      svg: ["FILE", "Draws the counterexample as a sequence diagram"],
      out: ["FILE", "Saves the counterexample for the editor, as NAME.labrun.json"],
    },
    positionalLimit: { max: 1, hint: "it checks a whole simulation" },
    epilogue: `A simulation can also be a file of your own, such as labs/mine.lab.ts. Of a folder each such file is
checked, with a line for each.

In JSON, "setup", "states", "depth", "complete", "seconds" and "searched" describe the smallest configuration.
"covered" describes the rest of a plain check, "found" its violation, and "lemma" a lemma that failed before that.
A violated invariant also appears in "violations", with its own "setup".`,
  },
  new: {
    usages: ["new [EXAMPLE]"],
    summary: "copies a short protocol or a guide to change",
    description: `Copies an example, such as short-raft or short-paxos, into the current folder, together with the type
declarations that it imports. The example percolator is a whole guide, and goes in sessions/percolator. Without
a name it lists the examples and exercises.`,
    options: [],
    positionalLimit: { max: 1, hint: "it copies one example" },
  },
  hunt: {
    usages: ["hunt SIMULATION [SCENARIO]", "hunt --merge FILE…"],
    summary: "plays random runs until one fails",
    description: `Plays random runs until one fails, and shortens it. It starts with the smallest cluster and varies the
settings between seeds. A scenario, --set or --off fixes the settings instead. Without a scenario, --set and --off
apply to the one with the most faults.`,
    options: ["seeds", "steps", "set", "off", "workers", "shard", "merge", "out", "json"],
    optionOverrides: { seeds: ["FIRST..LAST", "Default 1..10000"], steps: ["N", "The longest run. Default 100"] },
    positionalLimit: { max: 2, hint: "it hunts in one scenario" },
  },
  sweep: {
    usages: ["sweep SIMULATION [SCENARIO] --measure MEASURE --axis SETTING=VALUES", "sweep --merge FILE…"],
    summary: "computes a measure over a setting",
    description: "Computes a measure over a setting, with 95 % intervals.",
    options: [
      ...(["measure", "axis", "seeds", "seed", "steps", "until", "set", "off"] as const),
      ...(["workers", "shard", "merge", "out", "json", "csv"] as const),
    ],
    optionOverrides: { steps: ["N", "The longest run. Default 1000"] },
    positionalLimit: { max: 2, hint: "it sweeps one scenario" },
  },
  study: {
    usages: ["study SIMULATION [FINDING]", "study SIMULATION [FINDING] --svg FILE"],
    summary: "computes the numbers behind a chart",
    description: `Computes the numbers of a simulation that has charts instead of nodes. With --svg it draws the
finding's picture or chart under its headline.`,
    options: ["measure", "over", "by", "set", "seeds", "json", "csv", "svg", "seed", "size", "theme"],
    optionOverrides: {
      seed: ["N", "The run that a picture shows"],
      size: ["WxH", "The size of the picture in pixels. Default 832x680"],
    },
    positionalLimit: { max: 2, hint: "it looks at one finding" },
  },
  history: {
    usages: ["history FILE…"],
    summary: "checks recorded histories for consistency",
    description: `Checks what clients of a store recorded against a consistency model. - reads standard input; a folder is
searched for the history that a test left there.`,
    options: ["model", "initial", "json"],
    epilogue: `Models
  objects       ${consistencyModels.join(", ")}
  linearizable  ${specifications.map(({ id }) => id).join(", ")}
  transactions  ${isolationLevels.join(", ")}
  collections   ${collectionModels.slice(0, 5).join(", ")},
                ${collectionModels.slice(5).join(", ")}
  all           every model that applies`,
  },
  schedule: {
    usages: ["schedule FILE", "schedule FILE --out FOLDER"],
    summary: "reads or imports the schedule of a reading group",
    description: `Prints the sessions on a group's page. With --out it also writes them to a season's folder, and lists the
edits made there that differ from the page. - reads standard input. Ends with 2 if there are no sessions.`,
    options: ["out", "dates", "use-sheet", "publish-column", "json"],
    optionOverrides: { out: ["FOLDER", "The season's folder, sessions/NAME, which is created or updated"] },
    positionalLimit: { max: 1, hint: "it reads one file" },
  },
  site: {
    usages: ["site [SEASON-FOLDER…] --out FOLDER"],
    summary: "publishes seasons as a website",
    description: `Writes a static website with the schedule, a calendar, the sessions and their simulations. Without a
season's folder, it publishes the shipped seasons. Notes, exercise answers, call links and PDFs stay
off it unless season.md lists them under "publish". So do minutes and members' names, if the site is
public. It lists what becomes public. At a terminal, new text then waits for a yes.`,
    options: [
      "out",
      "audience",
      "dry-run",
      "serve",
      "workflow",
      "run-simulations",
      "move-private",
      "undo-move",
      "restore",
    ],
    optionOverrides: { out: ["FOLDER", "A new or empty folder, or one that holds an earlier version of the site"] },
  },
  guide: {
    usages: [
      "guide SESSION.md",
      "guide SESSION.md --pdf FILE",
      "guide SESSION.md --proofs FOLDER",
      "guide SESSION.md --article",
    ],
    summary: "checks a guide against its paper and its own runs",
    description: `Looks up a guide's sections, figures, quotations, numbers, plan and remarks in the paper. Plays its scenes,
remarks, switches, turns, questions and proposals, and tests its claims about them. This executes the group's own
simulations, and does not prove the explanations right. Without --pdf it uses the reading's "file", or else a
shared paper. Ends with 1 if there are errors, and with 2 if there is no paper and no --proofs.

With --proofs it sets each passage beside the picture that a reader gets there. --only proofreads some parts, and
draws every step of them. With --article it prints the text with its captions instead.`,
    options: ["pdf", "proofs", "only", "article", "json"],
    positionalLimit: { max: 1, hint: "it checks one guide" },
  },
  ideas: {
    usages: ["ideas PAPER.pdf"],
    summary: "lists the ideas that a paper mentions",
    description: `Lists the ideas that a paper mentions, most important first, with their ids, pages and clips. They are found
by matching words, so some may be missed. A sessions/ideas.yaml in the current folder adds your group's own.`,
    options: ["json"],
    positionalLimit: { max: 1, hint: "it reads one paper" },
  },
  share: {
    usages: ["share [FILE.pdf…]", "share --stop PAPER…"],
    summary: "lets your assistant read a paper",
    description: `Lets assistants read the text of these papers through "idsrg mcp". They may send it to their provider.
Notes and annotations are not shared, and only the editor can share figures. Drafts are saved under the current
folder. Without a file it lists the shared papers.`,
    options: ["stop"],
  },
  mcp: {
    usages: ["mcp"],
    summary: "answers the questions of an assistant",
    description: `Serves the Model Context Protocol on standard input and output. Assistants start it by themselves. It
writes and sends nothing, and runs *.lab.ts files in a sandbox. A "labs" folder runs directly, which is faster, only
if the variable IDSRG_TRUSTED_FOLDERS lists it or a folder above it.`,
    options: [],
    positionalLimit: { max: 0, hint: "its questions come on standard input" },
  },
} as const satisfies Readonly<Record<string, Command>>;
export type CommandName = keyof typeof commands;

export const isCommandName = (word: string): word is CommandName => Object.hasOwn(commands, word);
export const commandByName = (name: CommandName): Command => commands[name];
