// Implements `npm run model`: counts a user's model's states and prints the shortest counterexamples.
import { searchLiveness, type LassoRun } from "#simulator/checker/liveness/search-liveness";
import { type SearchBounds, defaultSearchBounds } from "#simulator/checker/search/bounds";
import { exploreAll } from "#simulator/checker/search/explore";
import { type ModelAction, packModel } from "#simulator/checker/encoding/pack-model";
import type { PackedModel } from "#simulator/checker/encoding/packed";
import { type PartsAction, packPartsModel } from "#simulator/checker/encoding/pack-parts";
import { formatSearchSummary } from "#programs/cli/timed-search";
import type { Model } from "#simulator/kernel/model";
import type { PartsModel, PartsRule } from "#simulator/kernel/parts";
import { goalTitle } from "#simulator/lab-kit/checks/liveness";
import { checkProperties, withErrorContext, partsWithErrorContext } from "./model-errors";

interface ModelOptions {
  readonly states?: string;
  readonly memory?: string;
  readonly json?: boolean;
  readonly progress?: boolean;
}

export function checkModel(
  exported: Readonly<Record<string, unknown>>,
  constants: readonly string[],
  { states, memory, json, progress }: ModelOptions,
): { readonly code: number; readonly said: string } {
  const model = modelOf(
    exported,
    constants.map((text) => number("A constant", text)),
  );
  const packed = packedOf(model);
  const bounds = {
    statesMax: states === undefined ? defaultSearchBounds.statesMax : number("--states", states),
    bytesMax: memory === undefined ? defaultSearchBounds.bytesMax : number("--memory", memory) * 2 ** 20,
  };
  if (progress) return progressOf(model, packed, bounds, json === true);
  const started = performance.now();
  const found = exploreAll(packed, { bounds });
  const seconds = (performance.now() - started) / 1000;
  const code = found.violations.length > 0 ? 1 : found.complete ? 0 : 2;
  const { depth, complete, bytes } = found;
  const violations = found.violations.map(({ property, path }) => ({ property, length: path.length, path }));
  const reached = found.witnesses.map(({ property, path }) => ({ property, length: path.length }));
  if (json)
    return {
      code,
      said: JSON.stringify({ states: found.states, depth, complete, seconds, bytes, violations, reached }),
    };
  return {
    code,
    said: [
      formatSearchSummary(found, seconds),
      ...violations.flatMap(({ property, path }) => [
        `violated in ${steps(path)}: ${property}`,
        ...linesOf(model, path),
      ]),
      ...reached.map(({ property, length }) => `reached in ${length} ${length === 1 ? "step" : "steps"}: ${property}`),
      ...(code === 0 ? ["every property holds in every state"] : code === 2 ? ["no violation so far"] : []),
    ].join("\n"),
  };
}

/** Checks liveness: whether every fair run reaches the goals, and whether the model can deadlock before doing so. */
function progressOf(model: unknown, packed: PackedModel<unknown, unknown>, bounds: SearchBounds, json: boolean) {
  const started = performance.now();
  const search = searchLiveness(packed, bounds);
  let step = search.next();
  while (!step.done) step = search.next();
  const { goals, deadlock, ...size } = step.value;
  const seconds = (performance.now() - started) / 1000;
  const isMissed = deadlock !== undefined || goals.some(({ noWayOut, endless }) => noWayOut ?? endless);
  const code = isMissed ? 1 : size.complete ? 0 : 2;
  if (json) return { code, said: JSON.stringify({ ...size, seconds, goals, deadlock }) };
  const titles = packed.properties;
  const said = [
    formatSearchSummary(size, seconds),
    ...goals.flatMap((goal) => {
      const title = goalTitle(titles, goal);
      const { noWayOut, endless } = goal;
      return [
        ...(noWayOut ? [`no longer reachable after ${steps(noWayOut)}: ${title}`, ...linesOf(model, noWayOut)] : []),
        ...(endless ? [`never reached in an endless run: ${title}`, ...linesOfEndless(model, endless)] : []),
        ...((noWayOut ?? endless ?? !size.complete) ? [] : [`always reached: ${title}`]),
      ];
    }),
    ...(deadlock ? [`deadlock after ${steps(deadlock)}: nothing can happen`, ...linesOf(model, deadlock)] : []),
    ...(code === 2 ? ["nothing found so far"] : []),
  ];
  return { code, said: said.join("\n") };
}

const steps = ({ length }: readonly unknown[]): string => `${length} ${length === 1 ? "step" : "steps"}`;

const linesOf = (model: unknown, path: readonly unknown[]): readonly string[] =>
  statesAlong(model, path).map(
    ({ did, state }, at) => `  ${at + 1}  ${JSON.stringify(did)} → ${JSON.stringify(state)}`,
  );

function linesOfEndless(model: unknown, { beginning, loop }: LassoRun<unknown>): readonly string[] {
  const lines = linesOf(model, [...beginning, ...loop]);
  return [
    ...lines.slice(0, beginning.length),
    "  the steps from here on repeat for ever:",
    ...lines.slice(beginning.length),
  ];
}

/** Replays a path and returns each action with the resulting state. */
function statesAlong(
  model: unknown,
  path: readonly unknown[],
): readonly { readonly did: unknown; readonly state: unknown }[] {
  if ("init" in (model as object)) {
    const { init, next } = model as Model<unknown, unknown>;
    let state = init;
    return (path as readonly ModelAction<unknown>[]).map(({ action, picks }) => {
      let at = 0;
      state = next(state, action, (from) => from[picks[at++] ?? 0] as (typeof from)[number], 0);
      return { did: action, state };
    });
  }
  const { parts, rules } = model as PartsModel<unknown>;
  let state = Object.fromEntries(parts.map(({ name, init }) => [name, init]));
  return (path as readonly PartsAction[]).map(({ rule, outcome }) => {
    const { parts: names, next } = rules.find(({ name }) => name === rule) as PartsRule<unknown>;
    const after = next(names.map((name) => state[name]))[outcome] ?? [];
    state = { ...state, ...Object.fromEntries(names.map((name, at) => [name, after[at]])) };
    return { did: rule, state };
  });
}

function modelOf(exported: Readonly<Record<string, unknown>>, constants: readonly number[]): unknown {
  const [only, ...others] = Object.values(exported);
  const given = exported["default"] ?? (others.length === 0 ? only : undefined);
  if (given === undefined) throw new Error("The file exports no model: one as its default, or nothing else.");
  return typeof given === "function" ? given(...constants) : given;
}

function packedOf(model: unknown): PackedModel<unknown, unknown> {
  const has = (...names: readonly string[]): boolean =>
    typeof model === "object" && model !== null && names.every((name) => name in model);
  if (has("properties")) checkProperties((model as { readonly properties: unknown }).properties);
  if (has("init", "enabled", "next", "properties"))
    return packModel(withErrorContext(model as Model<unknown, unknown>)) as PackedModel<unknown, unknown>;
  if (has("parts", "rules", "properties"))
    return packPartsModel(partsWithErrorContext(model as PartsModel<unknown>)) as PackedModel<unknown, unknown>;
  throw new Error("A model has init, enabled, next and properties; or parts, rules and properties.");
}

function number(name: string, text: string): number {
  const value = Number(text);
  if (text.trim() === "" || !Number.isSafeInteger(value)) throw new Error(`${name} is a whole number, not "${text}".`);
  return value;
}
