// `mcp`: serves the simulations, checks and guides over standard input and output, using the Model Context Protocol. It
// writes no files, uses no network and does not read notes, but some tools execute a user's file.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { McpServer } from "@modelcontextprotocol/server";
import { serveStdio } from "@modelcontextprotocol/server/stdio";
import * as z from "zod";
import { decodeUnicode } from "#base/unicode";
import { checkSchedule } from "../schedule";
import { sampleCurves } from "#simulator/lab-kit/charts/study-curves";
import { studyOfFinding } from "#simulator/lab-kit/charts/study-parts";
import { guideExamplePath } from "#simulations/examples";
import { remarksFolder } from "#reading/session/remarks-file";
import { requireStudy } from "../arguments";
import { checkHistoryText } from "../history";
import { isLabFilePath } from "../user-lab";
import { parseCurveRequest, formatCurves } from "../study";
import { SharedPapers } from "../papers/shared-papers";
import {
  exampleGuide,
  exampleRemarks,
  exampleSimulation,
  findManuals,
  isManual,
  kitReference,
  readExample,
  readKitReference,
  readManual,
  sessionManual,
  simulationManual,
} from "./manuals";
import { findInPapers } from "./paper-text";
import { addPaperTools } from "./paper-tools";
import { addTool } from "./run-tool";
import { checkSimulation } from "./check-simulation";
import { describeSimulation } from "./describe";
import { runToolIsolated } from "./isolated-tool";
import { SessionLibrary } from "./sessions";
import { runScenario } from "./simulate";
import { runInSlices } from "./tool-context";
import { executesFile, readOnly, shortString } from "./tool-input";

const simulation = shortString("The id of a simulation, such as paxos. The tool find names them.");

export function createMcpServer(sessionsFolder: string): McpServer {
  const server = new McpServer(
    { name: "idsrg", title: "IDSRG Reader", version: "1" },
    {
      instructions:
        "Simulations of distributed protocols, and guides to the papers that describe them. Run a simulation rather than guess what a protocol does, and give the reader the link at the end of an answer: it opens exactly that run or place. You can also read the papers that the user has shared (read_paper), annotate one (start_remarks), and draft a whole guide to one (start_guide).",
    },
  );
  const shared = new SharedPapers();
  let sessions: SessionLibrary | undefined;
  const library = (): SessionLibrary => (sessions ??= new SessionLibrary(sessionsFolder));
  addReadingTools(server, sessionsFolder, library, shared);
  addSimulationTools(server);
  addCheckTools(server);
  addScheduleTools(server);
  addPaperTools(server, shared, library);
  return server;
}

function addReadingTools(server: McpServer, folder: string, library: () => SessionLibrary, shared: SharedPapers): void {
  addTool(server, {
    name: "find",
    title: "Find sessions and simulations",
    description:
      "Finds the passages of shared papers, guide sections, discussion points, simulations, scenarios and rules that answer a question.",
    input: {
      words: shortString("A question or keywords, such as: why does Spanner wait before commit"),
    },
    annotations: readOnly,
    run: ({ words }) => library().find(words, [...findManuals(words), ...findInPapers(shared.all(), words)]),
  });
  addTool(server, {
    name: "read",
    title: "Read a section",
    description: `Reads a section of a guide or a discussion point, with its sources. Without part it lists the parts. The session ${sessionManual} is the format of guides, ${simulationManual} the tutorial on simulations, and ${kitReference} their reference, lab-kit.d.ts. ${exampleGuide}, ${exampleRemarks} and ${exampleSimulation} are a complete example.`,
    input: {
      session: shortString("As find names it, such as summer-2021/s2"),
      part: shortString("The id of a section or point").optional(),
    },
    annotations: readOnly,
    run: ({ session, part }) => {
      const shipped = (extension: string): string =>
        decodeUnicode(readFileSync(join(folder, "../dist", session + extension)));
      if ([exampleGuide, exampleRemarks, exampleSimulation].includes(session)) {
        const example = join(folder, "..", guideExamplePath);
        const names =
          session === exampleRemarks
            ? readdirSync(join(example, remarksFolder)).map((name) => `${remarksFolder}/${name}`)
            : readdirSync(example).filter(
                (name) => name !== remarksFolder && isLabFilePath(name) === (session === exampleSimulation),
              );
        return readExample(
          names.toSorted().map((name) => ({ name, text: decodeUnicode(readFileSync(join(example, name))) })),
          part,
        );
      }
      if (session === kitReference) return readKitReference(shipped(".d.ts"), part);
      return isManual(session) ? readManual(shipped(".md"), part) : library().read(session, part);
    },
  });
}

const file = z.string().min(1).max(4096).describe("The absolute path of a *.lab.ts file");
const settings = z
  .record(z.string().max(100), z.union([z.number(), z.boolean(), z.string().max(100)]))
  .optional()
  .describe("Values by setting id, as describe_simulation lists them");
const rulesOff = z.array(shortString("The id of a rule")).max(20).optional().describe("Rules to switch off");

const runArguments = {
  scenario: shortString("The id of a scenario. Default: the first").optional(),
  settings,
  rulesOff,
  changes: z
    .array(
      z.strictObject({
        afterStep: z.int().min(0).max(1000),
        action: shortString("Such as: crash B, cut A B, drop A B TYPE, timeout A TIMER, request A TYPE FIELD=VALUE"),
      }),
    )
    .max(20)
    .optional()
    .describe("Actions to inject. If one is not possible, the error lists those that are."),
  seed: z.int().min(0).optional(),
  steps: z.int().min(1).max(1000).optional().describe("The step limit"),
  firstStep: z.int().min(1).max(1000).optional().describe("The first step to show. 40 are shown at a time"),
};

const checkArguments = {
  rule: shortString("A rule to switch off. The check then uses settings under which that rule matters").optional(),
  rulesOff,
  settings,
  progress: z.boolean().optional().describe("Check liveness instead of safety: does every fair run reach the goals?"),
  eachRule: z.boolean().optional().describe("Switch off each rule in turn, to see whether all are needed"),
};

function addSimulationTools(server: McpServer): void {
  addTool(server, {
    name: "describe_simulation",
    title: "Describe a simulation",
    description:
      "Lists the scenarios, settings, rules and measures of a simulation, given its id or the absolute path of a *.lab.ts file, which it executes. Without an argument, lists all simulations.",
    input: { simulation: z.string().min(1).max(4096).optional() },
    annotations: executesFile,
    run: ({ simulation: id }, context) =>
      id !== undefined && isLabFilePath(id)
        ? runToolIsolated(id, { tool: "describe" }, context)
        : describeSimulation(id),
  });
  addTool(server, {
    name: "run_simulation",
    title: "Run a simulation",
    description:
      "Runs a scenario of a protocol and describes each step in a sentence. You can change settings, rules and the seed, and act on messages, nodes and links after any step, for example to see what happens if a node crashes there.",
    input: { simulation, ...runArguments },
    annotations: readOnly,
    run: (args) => runScenario(args),
  });
  addTool(server, {
    name: "run_file",
    title: "Run a simulation file",
    description: "Like run_simulation, for a simulation that the user wrote. Executes the file.",
    input: { file, ...runArguments },
    annotations: executesFile,
    run: ({ file: path, ...args }, context) => runToolIsolated(path, { tool: "run", ...args }, context),
  });
  addTool(server, {
    name: "run_study",
    title: "Compute a chart",
    description:
      "Computes the numbers behind a chart, such as durability or tail latency: one measure over the values of one setting.",
    input: {
      simulation,
      finding: shortString("The id of a finding, which supplies the defaults. Default: the first").optional(),
      measure: shortString("The id of a measure").optional(),
      over: shortString(
        "The setting to vary, optionally with values, such as replicas=1..5 or load=10,50,90",
      ).optional(),
      by: shortString("A second setting, with one series for each of its values").optional(),
      settings,
      seeds: z.int().min(1).max(10_000).optional().describe("Random runs per value. Default 100"),
    },
    annotations: readOnly,
    run: async ({ simulation: id, ...request }, context) => {
      const study = studyOfFinding(requireStudy(id), request.finding);
      const work = sampleCurves(study, parseCurveRequest(study, request));
      return formatCurves(study, await runInSlices(work, context, ({ done, all }) => `${done} of ${all}`));
    },
  });
}

function addScheduleTools(server: McpServer): void {
  addTool(server, {
    name: "check_schedule",
    title: "Check a schedule",
    description:
      "Validates a reading group's schedule that you converted from a page, so that the user can save it as a .json file and import it. Format: {title, sessions: [{title, meeting (ISO date, or instant with offset), presenter, where, cancelled, points: [text], readings: [{title, link, authors: [name], year, venue, role: primary or related}]}]}. Only sessions and a reading's title are required.",
    input: { schedule: z.string().min(1).max(1_000_000).describe("The schedule as JSON text") },
    annotations: readOnly,
    run: ({ schedule }) => checkSchedule(schedule),
  });
}

function addCheckTools(server: McpServer): void {
  addTool(server, {
    name: "check_simulation",
    title: "Check a simulation",
    description:
      "Model-checks the smallest configuration, then tries whichever of these apply: the scenarios, the settings of each rule, the goals and some random runs. With settings or progress, checks only that configuration. With a rule, returns the shortest run that fails without it, which shows what the rule is for. The answer lists the settings, faults, bounds and assumptions of the search: pass these on with the verdict.",
    input: { simulation, ...checkArguments },
    annotations: readOnly,
    run: (args, context) => checkSimulation(args, context),
  });
  addTool(server, {
    name: "check_file",
    title: "Check a simulation file",
    description: `Like check_simulation, for a simulation that the user wrote. Executes the file. Errors come with their line number. To learn how to write one, call read with the session ${simulationManual}.`,
    input: { file, ...checkArguments },
    annotations: executesFile,
    run: ({ file: path, ...args }, context) => runToolIsolated(path, { tool: "check", ...args }, context),
  });
  addTool(server, {
    name: "check_history",
    title: "Check a recorded history",
    description:
      "Says whether a consistency model explains what clients of a store recorded, and the smallest contradiction if none does. Reads EDN of Jepsen, and JSON: a list of {process, object, kind: read or write, input, output, invoked, returned}.",
    input: {
      history: z.string().min(1).max(1_000_000).describe("The text of the history"),
      model: shortString(
        "Such as linearizable, causal or serializable; without it the history suggests one",
      ).optional(),
      initial: shortString("The value before the first write, as JSON, or unknown").optional(),
    },
    annotations: readOnly,
    run: ({ history, ...options }, context) =>
      runInSlices(checkHistoryText(history, options), context, ({ statesChecked }) => `${statesChecked} states`),
  });
}

/** Starts the server, and resolves when the assistant closes standard input. */
export function mcpCommand(): Promise<number> {
  serveStdio(() => createMcpServer(join(__dirname, "../sessions")));
  return new Promise((resolve) => {
    process.stdin.once("close", () => resolve(0));
  });
}
