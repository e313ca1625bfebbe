// `history`: checks one or more histories against a consistency model.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { runToEnd } from "#base/generators";
import { describeAssumptions, objectDescriptions, summarizeHistory } from "#simulator/histories/assumptions";
import type { ParsedHistory } from "#simulator/histories/formats/events";
import { parseExactJson } from "#simulator/histories/formats/exact-json";
import { checkWithoutGuessing, doubtInferredModel } from "#simulator/histories/guesses";
import { specificationFor } from "#simulator/histories/initial-values";
import {
  formatOperation,
  formatTime,
  type History,
  type Operation,
  type JsonValue,
} from "#simulator/histories/history";
import { parseHistory } from "#simulator/histories/formats/parse-history";
import { checkRecordedHistory, checkApplicableModels, applicableModels } from "#simulator/histories/check-recorded";
import {
  checkAlternativeSpecifications,
  type AlternativeVerdict,
} from "#simulator/histories/alternative-specifications";
import { type Specification, specifications } from "#simulator/histories/specification";
import { historyFiles } from "#simulator/histories/formats/store-folder";
import {
  collectionModels,
  consistencyModels,
  isolationLevels,
  type HistoryModel,
  type CheckProgress,
  type Verdict,
} from "#simulator/histories/verdict";
import { decodeText, encodingWarning } from "#reading/decode-text";
import { describeIsolationLevels } from "#simulator/views/history/history-text";
import { UsageError } from "./arguments";
import { commandUsage, commandHelp } from "./help";
import type { OptionValues } from "./options";
import { StatusLine } from "./status-line";
import { expandWildcards } from "./wildcards";

const models: readonly HistoryModel[] = [...consistencyModels, ...isolationLevels, ...collectionModels];

/** The length, in characters, above which parsing takes long enough to be announced. */
const longTextLength = 5_000_000;

interface CheckRequest {
  /** If undefined, the model is chosen from the history's operations. */
  readonly model: HistoryModel | "all" | undefined;
  readonly specification: Specification["id"] | undefined;
  readonly initial: JsonValue | undefined;
}

interface FileResult {
  readonly file: string;
  readonly parsed: ParsedHistory;
  readonly specification: Specification;
  /** One verdict per model checked. */
  readonly verdicts: readonly Verdict[];
  /** The verdicts under other object types that fit the same operations, where those verdicts differ. */
  readonly alternatives: readonly AlternativeVerdict[];
  readonly seconds: number;
}

/** Returns 0 if every history holds, 1 if one is violated, and 2 if one cannot be read or decided. */
export function historyCommand(values: OptionValues, patterns: readonly string[]): number {
  const files = patterns.flatMap(expandWildcards);
  if (files.length === 0) throw new UsageError(`Which file?\n${commandUsage("history")}`);
  const request = parseRequest(values);
  const exitCodes = files.map((file): number => {
    const result = checkFile(file, request);
    if (typeof result === "string") {
      console.error(`${file}: ${result}`);
      return 2;
    }
    const brief = files.length > 1 || result.verdicts.length > 1;
    for (const verdict of result.verdicts)
      console.log(values.json ? JSON.stringify(toJson(result, verdict)) : formatVerdict(result, verdict, brief));
    return Math.max(...result.verdicts.map(({ type }) => exitCodeByVerdict[type]));
  });
  return Math.max(...exitCodes);
}

function parseRequest({ model: requestedModel, initial }: OptionValues): CheckRequest {
  const specification = specifications.find(({ id }) => id === requestedModel);
  const model = specification
    ? "linearizable"
    : requestedModel === "all"
      ? requestedModel
      : models.find((candidate) => candidate === requestedModel);
  if (model === undefined && requestedModel !== undefined)
    throw new UsageError(`There is no model "${requestedModel}".\n\n${commandHelp("history")}`);
  return {
    model,
    specification: specification?.id,
    initial: initial === undefined ? undefined : (parseExactJson(initial, initial) as JsonValue),
  };
}

function readText(file: string | 0): string {
  const bytes = readFileSync(file);
  const warning = encodingWarning(bytes);
  if (warning !== undefined) console.error(`${file || "-"}: ${warning}`);
  return decodeText(bytes);
}

/** Reads a file. For a folder, reads the history that a test left there, or concatenates the logs of its clients. */
function readHistoryText(file: string): string | { readonly problem: string } {
  if (file === "-") return readText(0);
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats === undefined) return { problem: "There is no such file or folder." };
  if (!stats.isDirectory()) return readText(file);
  const names = readdirSync(file, { recursive: true }).map((name) => String(name).replaceAll("\\", "/"));
  const histories = historyFiles(names);
  if (histories.length === 0) {
    const nested = names.find((name) => /(^|\/)(history\.(edn|txt|json)|jepsen\.log)$/.test(name));
    return { problem: `There is no history in this folder.${nested ? ` Try ${join(file, dirname(nested))}.` : ""}` };
  }
  return histories.map((name) => readText(join(file, name))).join("\n");
}

function checkFile(file: string, request: CheckRequest): FileResult | string {
  let text: ReturnType<typeof readHistoryText>;
  try {
    text = readHistoryText(file);
  } catch {
    return "This file cannot be read.";
  }
  if (typeof text !== "string") return text.problem;
  const progress = new StatusLine();
  if (text.length > longTextLength) progress.announce(`Reading ${file}…`);
  const result = runToEnd(checkText(text, file, request), ({ statesChecked }) =>
    progress.update(() => `${statesChecked.toLocaleString("en")} searched`),
  );
  progress.end();
  return result;
}

/** Checks the text of a history and returns the verdict as text, for the MCP server. */
export function* checkHistoryText(
  text: string,
  options: Pick<OptionValues, "model" | "initial">,
): Generator<CheckProgress, string, void> {
  const result = yield* checkText(text, "", parseRequest(options));
  if (typeof result === "string") throw new UsageError(result);
  return result.verdicts.map((verdict) => formatVerdict(result, verdict, false)).join("\n");
}

function* checkText(
  text: string,
  file: string,
  { model: requestedModel, specification, initial }: CheckRequest,
): Generator<CheckProgress, FileResult | string, void> {
  const started = performance.now();
  const parsed = parseHistory(text);
  if ("problem" in parsed) return parsed.problem;
  const effectiveSpecification = specificationFor(parsed, specification, initial);
  const model = requestedModel ?? applicableModels(parsed.history)[0] ?? "linearizable";
  const found = yield* checkWithoutGuessing(parsed, effectiveSpecification, function* (history, each) {
    return model === "all"
      ? yield* checkApplicableModels(history, { specification: each })
      : [yield* checkRecordedHistory(history, model, { specification: each })];
  });
  const only = found.length === 1 ? found[0] : undefined;
  const verdict =
    only && requestedModel === undefined
      ? yield* doubtInferredModel(parsed.history, only, effectiveSpecification)
      : only;
  const verdicts = verdict ? [verdict] : found;
  const alternatives = verdict
    ? yield* checkAlternativeSpecifications(parsed.history, verdict, effectiveSpecification)
    : [];
  return {
    file,
    parsed,
    specification: effectiveSpecification,
    verdicts,
    alternatives,
    seconds: (performance.now() - started) / 1000,
  };
}

const exitCodeByVerdict = { holds: 0, violated: 1, undecided: 2 } as const;

function toJson({ file, parsed, specification, alternatives, seconds }: FileResult, verdict: Verdict): unknown {
  const { type, model, ...details } = verdict;
  const { history } = parsed;
  const linearizable = model === "linearizable" || model === "sequential" ? { specification: specification.id } : {};
  return {
    file,
    verdict: type,
    model,
    ...linearizable,
    initial: specification.initial,
    assumptions: describeAssumptions(parsed, specification, model),
    otherReadings: alternatives,
    operations: history.length,
    succeeded: history.filter(({ status }) => status === "ok").length,
    clients: new Set(history.map(({ process: client }) => client)).size,
    objects: new Set(history.map(({ object }) => object)).size,
    seconds,
    ...details,
  };
}

const decidingFlags: Readonly<Partial<Record<string, string>>> = { initial: "--initial", model: "--model" };

function formatVerdict(
  { file, parsed, specification, alternatives, seconds }: FileResult,
  verdict: Verdict,
  brief: boolean,
): string {
  const { history } = parsed;
  const model = verdict.model === "linearizable" ? `linearizable ${specification.id}` : verdict.model;
  const headline = `${brief ? `${file}: ` : ""}${verdict.type}: ${model} (${summarizeHistory(history)}; ${seconds.toFixed(3)} s)`;
  const flag = verdict.type === "undecided" ? decidingFlags[verdict.because] : undefined;
  if (brief) return flag === undefined ? headline : `${headline}; ${flag} decides it`;
  return [
    headline,
    ...formatEvidence(parsed, verdict),
    ...(flag === undefined ? [] : [`Run the check again with ${flag}.`]),
    ...describeIsolationLevels(verdict.levels),
    ...(verdict.type === "holds" && verdict.ruledOutBy ? [verdict.ruledOutBy.says] : []),
    ...describeAssumptions(parsed, specification, verdict.model),
    ...alternatives.map(({ id, type }) => `As ${objectDescriptions[id] ?? id}: ${type} (--model ${id}).`),
  ].join("\n");
}

function formatEvidence({ history, timesArePositions }: ParsedHistory, verdict: Verdict): readonly string[] {
  switch (verdict.type) {
    case "holds":
      return formatWitness(history, verdict);
    case "undecided":
      return [verdict.says];
    case "violated": {
      const { anomaly, prefix } = verdict;
      // Prefer the stale read, if there is one, because it is easier to follow than the full argument.
      const { says, operations } = anomaly.gap ?? anomaly;
      const formatEntry = (index: number): string => {
        const operation = history[index] as Operation;
        const end = operation.returned === undefined ? "" : ` to ${formatTime(operation.returned)}`;
        return `  ${index + 1}  ${formatOperation(operation)}  (from ${formatTime(operation.invoked)}${end})`;
      };
      const prefixNote =
        prefix === undefined
          ? []
          : [`The history is linearizable up to the response of operation ${prefix.blocked + 1}.`];
      return [
        says,
        ...operations.map(formatEntry),
        ...(timesArePositions ? ["Times count the calls and responses in the file."] : []),
        ...prefixNote,
      ];
    }
  }
}

/** Formats the evidence that a model holds: the first operations of a valid order, or the number of reads checked. */
function formatWitness(history: History, { witness }: Extract<Verdict, { type: "holds" }>): readonly string[] {
  const formatOrder = (order: readonly number[]): readonly string[] => [
    ...order.slice(0, 20).map((index) => `  ${index + 1}  ${formatOperation(history[index] as Operation)}`),
    ...(order.length > 20 ? [`  and ${order.length - 20} more`] : []),
  ];
  switch (witness.type) {
    case "order":
      return ["An order that explains it:", ...formatOrder(witness.order)];
    case "views":
      return witness.views.flatMap(({ process: client, order }) => [
        `What ${client} may have seen:`,
        ...formatOrder(order),
      ]);
    case "reads":
      return [
        witness.compared === 1
          ? "One read was checked."
          : `${witness.compared.toLocaleString("en")} reads were checked.`,
        ...(witness.order ? ["A serial order that explains them:", ...formatOrder(witness.order)] : []),
      ];
  }
}
