// Rejects unknown keys and dangling names in a simulation's definition. Users' files run without type-checking, and a
// misspelt key would otherwise silently disable a check.
import { isObject } from "#base/json";
import type { PlanEntry } from "#simulator/kernel/timing";
import { faultParameters } from "../fault-parameters";
import { playFaults } from "../moves/offers";
import type { AnyDefinition, AnyTypes } from "./any-types";
import type {
  Assumption,
  Challenge,
  FreePlay,
  HistoryInvariant,
  Invariant,
  Layer,
  LessonSlider,
  LivenessGoal,
  Measure,
  NodeChoice,
  NumberSetting,
  Moment,
  Narration,
  Prediction,
  Proposal,
  Rule,
  RuleSentence,
  Scenario,
  Step,
} from "../contract/contract";
import { rejectRemovedFields } from "./removed-fields";
import { validMove } from "./validate-play";
import { noErrorsPropertyId } from "../user-lab";

/** Lists every key of a type, so that the compiler notices when the contract gains one. */
const keysOf = <T>(keys: Readonly<Record<keyof T, 1>>): readonly string[] => Object.keys(keys);

// prettier-ignore
const allowedKeys = {
  definition: keysOf<AnyDefinition>({
    title: 1, summary: 1, paper: 1, session: 1, simplifications: 1, nodes: 1, settings: 1, rules: 1, faults: 1,
    crashable: 1, volatile: 1, channels: 1, lastingCuts: 1, copies: 1, latency: 1, smallest: 1, assumes: 1, bounds: 1, times: 1,
    timerDrift: 1, symmetric: 1, sets: 1, init: 1, requests: 1, onStart: 1, onRequest: 1, onMessage: 1, onTimer: 1,
    invariants: 1, reachable: 1, eventually: 1, liveness: 1, scenarios: 1, picture: 1, tints: 1, legend: 1, status: 1, inspect: 1,
    label: 1, narration: 1, guide: 1, exercise: 1, formerDefaults: 1, budget: 1, faultRates: 1, onCrash: 1,
    clockErrors: 1, readsClocks: 1, rename: 1, project: 1, links: 1, stamp: 1, layers: 1, exhibits: 1, measures: 1,
    historyVariables: 1, assumptions: 1,
    vocabularies: 1, play: 1, featured: 1, displayNames: 1, situation: 1, ending: 1, invention: 1,
  }),
  assumption: keysOf<Assumption<AnyTypes>>({ that: 1, section: 1, excludes: 1, when: 1, invariants: 1 }),
  rule: keysOf<Rule<AnyTypes>>({ title: 1, statement: 1, withoutIt: 1, section: 1, inPaper: 1, inOtherPapers: 1, notInPaper: 1, protects: 1, settings: 1, applies: 1, isMetBy: 1, overrides: 1, cause: 1, proposal: 1 }),
  sentence: keysOf<RuleSentence>({ phrase: 1, clause: 1, after: 1, before: 1, restated: 1, fit: 1, caveat: 1, title: 1, vocabulary: 1 }),
  proposal: keysOf<Proposal<AnyTypes>>({ text: 1, instead: 1, verdict: 1, reason: 1, changes: 1, unlike: 1, play: 1, script: 1 }),
  invariant: keysOf<Invariant<AnyTypes>>({
    title: 1, holds: 1, whenQuiet: 1, violated: 1, exercised: 1, lemma: 1, caveat: 1, applies: 1,
    exemption: 1, stall: 1,
  }),
  history: keysOf<HistoryInvariant>({
    title: 1, history: 1, violated: 1, exercised: 1, lemma: 1, caveat: 1, applies: 1, exemption: 1,
    also: 1,
    stall: 1,
  }),
  nodes: keysOf<NodeChoice<AnyTypes>>({ title: 1, names: 1, initial: 1, min: 1, setting: 1, extra: 1, select: 1 }),
  setting: keysOf<NumberSetting<AnyTypes> & { options: 1; cosmetic: 1; typed: 1; retired: 1 }>({
    title: 1, initial: 1, help: 1, applies: 1, options: 1, cosmetic: 1, typed: 1, min: 1, max: 1, step: 1, unit: 1, most: 1,
    retired: 1,
  }),
  measure: keysOf<Measure<AnyTypes>>({ title: 1, unit: 1, yes: 1, paper: 1, track: 1 }),
  layer: keysOf<Layer<AnyTypes>>({ title: 1, sign: 1, help: 1, line: 1, pairs: 1 }),
  goal: keysOf<LivenessGoal<AnyTypes>>({ title: 1, holds: 1, recurrence: 1 }),
  liveness: keysOf<NonNullable<AnyDefinition["liveness"]>>({
    settings: 1, compared: 1, consecutive: 1, round: 1, ignored: 1,
  }),
  narration: keysOf<Narration<AnyTypes>>({
    delivered: 1, sending: 1, request: 1, requested: 1, timer: 1, timeout: 1, expired: 1,
    time: 1, summary: 1,
  }),
  scenario: keysOf<Scenario<AnyTypes>>({
    title: 1, watch: 1, settings: 1, without: 1, seed: 1, schedule: 1, steps: 1, moments: 1, predictions: 1, goal: 1,
    claim: 1, shows: 1, tryNext: 1, question: 1, opens: 1, poster: 1, script: 1, repeatsFrom: 1, layers: 1,
    premise: 1, spotlight: 1,
  }),
  play: keysOf<FreePlay<AnyTypes>>({
    challenges: 1, sliders: 1, from: 1, values: 1, settings: 1, faults: 1, alwaysConnected: 1, losesMessages: 1,
    suspectsAfter: 1, manual: 1, requests: 1, moves: 1, label: 1, remark: 1, gesture: 1, countdown: 1,
    requestTime: 1,
    isMinor: 1, firstMoves: 1, client: 1, button: 1, describeFault: 1,
  }),
  challenge: keysOf<Challenge<AnyTypes>>({
    title: 1, hint: 1, premise: 1, from: 1, settings: 1, without: 1, reached: 1, showMe: 1, manual: 1,
    waives: 1, applies: 1, guards: 1, opening: 1, pausesAt: 1, status: 1, won: 1, unlisted: 1, allowed: 1,
  }),
  slider: keysOf<LessonSlider<AnyTypes>>({ label: 1, min: 1, max: 1, step: 1, settings: 1, moves: 1, tell: 1 }),
  moment: keysOf<Moment<AnyTypes>>({ title: 1, when: 1, subjects: 1, meanwhile: 1 }),
  prediction: keysOf<Prediction<AnyTypes>>({ ask: 1, when: 1, answers: 1 }),
};
const faultNames = Object.values(faultParameters).map(([name]) => name);

/** Throws unless every one of `names` is known. `noun` says what they should be, as in “has no key”. */
function allowOnly(
  path: string,
  noun: string,
  names: readonly (string | undefined)[],
  allowed: readonly string[],
): void {
  const unknown = names.find((name) => name !== undefined && !allowed.includes(name));
  if (unknown === undefined) return;
  const stem = `${unknown}`.toLowerCase().slice(0, 4);
  const similar = allowed.filter((name) => name.toLowerCase().startsWith(stem));
  const hint =
    similar.length > 0
      ? ` Did you mean ${similar.map((name) => `“${name}”`).join(" or ")}?`
      : allowed.length > 0
        ? ` Use one of: ${allowed.join(", ")}.`
        : "";
  throw new Error(`${path}: there is no ${noun} “${unknown}”.${hint}`);
}

function checkKeys(
  path: string,
  value: object | undefined,
  allowed: readonly string[],
  required: readonly string[] = [],
): void {
  if (value === undefined) return;
  allowOnly(path, "key", Object.keys(value), allowed);
  const missing = required.find((key) => (value as Readonly<Record<string, unknown>>)[key] === undefined);
  if (missing !== undefined) throw new Error(`${path} needs “${missing}”.`);
}

function assert(isValid: boolean, problem: string): void {
  if (!isValid) throw new Error(problem);
}

/** Throws an error that names the first problem. */
export function validateDefinition(definition: AnyDefinition): void {
  rejectRemovedFields("definition", definition, "protocol({ … })");
  checkKeys("protocol({ … })", definition, allowedKeys.definition, [
    "title",
    "nodes",
    "init",
    "onMessage",
    "invariants",
  ]);
  if ("names" in definition.nodes) checkKeys("nodes", definition.nodes, allowedKeys.nodes, ["initial"]);
  checkKeys("rename", definition.rename, ["state", "message"], ["state"]);
  checkKeys("ending", definition.ending, ["observe", "followUp", "outcome", "phase"], ["observe"]);
  checkKeys("stamp", definition.stamp, ["title", "text"], ["title", "text"]);
  for (const [id, measure] of Object.entries(definition.measures ?? {}))
    checkKeys(`measures.${id}`, measure, allowedKeys.measure, ["title", "unit", "track"]);
  for (const [id, layer] of Object.entries(definition.layers ?? {}))
    checkKeys(`layers.${id}`, layer, allowedKeys.layer, allowedKeys.layer);
  for (const [id, vocabulary] of Object.entries(definition.vocabularies ?? {}))
    checkKeys(`vocabularies.${id}`, vocabulary, ["title", "words", "prose"], ["title", "words"]);
  checkKeys("exercise", definition.exercise, ["task", "hints", "explanation"]);
  rejectRemovedFields("narration", definition.narration);
  checkKeys("narration", definition.narration, allowedKeys.narration);
  checkKeys("narration.delivered", definition.narration?.delivered, Object.keys(definition.onMessage));
  checkSettings(definition);
  checkFailureModel(definition);
  checkAssumptions(definition);
  checkProperties(definition);
  for (const [id, scenario] of Object.entries(definition.scenarios ?? {}))
    checkScenario(definition, `scenarios.${id}`, scenario);
  allowOnly("featured", "scenario", definition.featured ?? [], Object.keys(definition.scenarios ?? {}));
  checkPlay(definition);
  checkInvention(definition);
}

function checkTexts(path: string, value: unknown, required: readonly string[], others: readonly string[] = []): void {
  if (!isObject(value)) throw new Error(`${path} must be an object: { ${[...required, ...others].join(", ")} }.`);
  checkKeys(path, value, [...required, ...others], required);
  for (const key of required) assert(typeof value[key] === "string", `${path}.${key} must be a string.`);
}

function checkOutage(definition: AnyDefinition): void {
  const outage = definition.invention?.outage;
  if (outage === undefined) return;
  const path = "invention.outage";
  checkTexts(path, outage, ["premise", "title", "lesson"], ["settings", "moves", "verdict", "remedies"]);
  checkKeys(`${path}.settings`, outage.settings, valueNames(definition));
  checkMoves(`${path}.moves`, outage.moves);
  assert(typeof outage.verdict === "function", `${path}.verdict must be a function.`);
  for (const [id, remedy] of Object.entries(outage.remedies ?? {})) {
    checkTexts(`${path}.remedies.${id}`, remedy, ["title", "text", "reason"], ["without", "settings", "followUp"]);
    checkKeys(`${path}.remedies.${id}.settings`, remedy.settings, valueNames(definition));
    checkList(`${path}.remedies.${id}.without`, "rule", Object.keys(definition.rules ?? {}), remedy.without);
  }
}

function checkList(path: string, noun: string, allowed: readonly string[], names: readonly string[] = []): void {
  assert(Array.isArray(names), `${path} must be a list.`);
  allowOnly(path, noun, names, allowed);
}

function checkMoves(path: string, moves: unknown): void {
  assert(typeof moves === "function" || Array.isArray(moves), `${path} must be a function or a list of moves.`);
}

function checkInvention(definition: AnyDefinition): void {
  const { invention, rules = {}, invariants } = definition;
  if (invention === undefined) return;
  checkTexts("invention", invention, ["name", "naive"], ["flaws", "effects", "settings", "outage"]);
  checkKeys("invention.settings", invention.settings, valueNames(definition));
  checkOutage(definition);
  const flaws = Object.entries(isObject(invention.flaws) ? invention.flaws : {});
  assert(flaws.length > 0, "invention needs “flaws”, with at least one rule that the naive design lacks.");
  const ids = Object.keys(rules);
  checkKeys("invention.effects", invention.effects, ids);
  for (const [id, effect] of Object.entries(invention.effects ?? {}))
    assert(typeof effect === "string", `invention.effects.${id} must be a string.`);
  const plainRules = ids.filter((id) => !rules[id]?.proposal);
  for (const [id, flaw] of flaws) {
    const path = `invention.flaws.${id}`;
    allowOnly("invention.flaws", "rule", [id], plainRules);
    assert(
      Object.hasOwn(invariants, rules[id]?.protects ?? ""),
      `${path}: the rule must protect an invariant, because the checker does not attack liveness.`,
    );
    checkTexts(path, flaw, ["question"], ["premise", "scenario", "cards"]);
    checkStartingPoint(definition, `${path}.scenario`, flaw?.scenario);
    const cards = Object.entries(isObject(flaw?.cards) ? flaw.cards : {});
    const rivals = ids.filter((other) => {
      const proposal = rules[other]?.proposal;
      return proposal?.changes === id && proposal.verdict !== "stuck";
    });
    for (const [name, card] of cards) {
      allowOnly(`${path}.cards`, "rule or rival that works or breaks", [name], [id, ...rivals]);
      checkTexts(`${path}.cards.${name}`, card, ["title", "text"]);
    }
    assert(
      cards.length > 1 && cards.some(([name]) => name === id),
      `${path}.cards needs a card for “${id}”, and one for a proposal that changes it.`,
    );
  }
}

const nodeNames = ({ nodes }: AnyDefinition): readonly string[] => ("names" in nodes ? nodes.names : nodes);

const valueNames = ({ settings = {}, nodes }: AnyDefinition): readonly string[] => [
  ...Object.keys(settings),
  ("names" in nodes && nodes.setting) || "nodes",
  ...faultNames,
];

function checkSettings(definition: AnyDefinition): void {
  const settings = Object.keys(definition.settings ?? {});
  for (const [name, setting] of Object.entries<object>(definition.settings ?? {}))
    if (!Array.isArray(setting)) {
      const range = "initial" in setting && typeof setting.initial === "number" && !("options" in setting);
      checkKeys(`settings.${name}`, setting, allowedKeys.setting, [
        "title",
        "initial",
        ...(range ? ["min", "max"] : []),
      ]);
    }
  const values = valueNames(definition);
  checkKeys("faults", definition.faults, faultNames);
  checkKeys("smallest", definition.smallest, values);
  checkKeys("liveness.settings", definition.liveness?.settings, values);
  for (const [name, rule] of Object.entries(definition.rules ?? {})) {
    checkKeys(`rules.${name}.settings`, rule.settings, values);
    checkKeys(`rules.${name}.proposal.play`, rule.proposal?.play, values);
  }
  for (const former of definition.formerDefaults ?? []) {
    checkKeys("formerDefaults", former, ["settings", "scenarios"]);
    checkKeys("formerDefaults.settings", former.settings, values);
    allowOnly(
      "formerDefaults",
      "scenario",
      Object.keys(former.scenarios ?? {}),
      Object.keys(definition.scenarios ?? {}),
    );
    for (const [id, scenario] of Object.entries(former.scenarios ?? {}))
      checkKeys(`formerDefaults.scenarios.${id}`, scenario, [
        "settings",
        "without",
        "seed",
        "schedule",
        "script",
        "steps",
      ]);
  }
  allowOnly("bounds", "setting", definition.bounds ?? [], settings);
}

function checkFailureModel(definition: AnyDefinition): void {
  const { copies = 1, timerDrift, times, channels, nodes, crashable } = definition;
  // A function's result is known only once a run has been configured.
  const symmetric = typeof definition.symmetric === "function" ? [] : (definition.symmetric ?? []);
  if (typeof channels !== "function") allowOnly("channels", "kind", [channels], ["any", "fifo", "connections"]);
  if (!("extra" in nodes)) allowOnly("crashable", "node", crashable ?? [], nodeNames(definition));
  allowOnly("symmetric", "node", symmetric, nodeNames(definition));
  assert(
    new Set(symmetric.map((node) => crashable?.includes(node))).size <= 1,
    "“crashable” must include all of the symmetric nodes or none of them.",
  );
  assert(
    typeof copies === "string"
      ? ["resend", "unlimited"].includes(copies)
      : Number.isInteger(copies) && copies >= 1 && copies <= 15,
    '“copies” must be a whole number from 1 to 15, "resend" or "unlimited".',
  );
  if (timerDrift === undefined) return;
  assert(timerDrift >= 0 && timerDrift < 1, "“timerDrift” must be at least 0 and less than 1.");
  assert(times !== undefined, "“timerDrift” needs “times”, the times at which the checker lets things happen.");
}

// prettier-ignore
const stepKinds = Object.keys({
  crash: 1, restart: 1, pause: 1, resume: 1, suspect: 1, cut: 1, heal: 1, drop: 1, delay: 1, duplicate: 1, clock: 1,
  deliver: 1, timer: 1, request: 1,
} satisfies Record<Step<AnyTypes>["kind"], 1>);

function checkAssumptions({ assumptions, invariants }: AnyDefinition): void {
  // A function's result is known only once a run has been configured.
  for (const [id, one] of Object.entries(typeof assumptions === "function" ? {} : (assumptions ?? {}))) {
    if (!one) continue;
    checkKeys(`assumptions.${id}`, one, allowedKeys.assumption, ["that", "excludes"]);
    allowOnly(`assumptions.${id}.excludes`, "kind of step", one.excludes, stepKinds);
    allowOnly(`assumptions.${id}.invariants`, "invariant", one.invariants ?? [], Object.keys(invariants));
  }
}

function checkProperties(definition: AnyDefinition): void {
  for (const [name, update] of Object.entries(definition.historyVariables ?? {}))
    assert(typeof update === "function", `historyVariables.${name} must be a function.`);
  for (const [name, one] of Object.entries(definition.invariants)) {
    rejectRemovedFields("invariant", one, `invariants.${name}`);
    if ("history" in one) checkKeys(`invariants.${name}`, one, allowedKeys.history);
    else checkKeys(`invariants.${name}`, one, allowedKeys.invariant, ["holds"]);
  }
  for (const [name, goal] of Object.entries(definition.reachable ?? {}))
    if ("history" in goal) checkKeys(`reachable.${name}`, goal, ["title", "history"]);
    else checkKeys(`reachable.${name}`, goal, ["title", "holds", "whenQuiet"], ["holds"]);
  for (const [name, goal] of Object.entries(definition.eventually ?? {})) {
    checkKeys(`eventually.${name}`, goal, allowedKeys.goal, ["holds"]);
    allowOnly(`eventually.${name}`, "recurrence", [goal.recurrence], ["infinitely often", "eventually always"]);
  }
  checkKeys("liveness", definition.liveness, allowedKeys.liveness);
  const properties = Object.keys({
    ...definition.invariants,
    ...definition.eventually,
    ...definition.reachable,
    [noErrorsPropertyId]: 1,
  });
  for (const [name, rule] of Object.entries(definition.rules ?? {})) {
    checkKeys(`rules.${name}`, rule, allowedKeys.rule, ["protects"]);
    for (const sentence of [rule.inPaper, ...Object.values(rule.inOtherPapers ?? {})]) {
      assert(sentence === undefined || isObject(sentence), `rules.${name} must name its sentence as { phrase: "…" }.`);
      if (sentence) checkKeys(`The sentence of rules.${name}`, sentence, allowedKeys.sentence, ["phrase"]);
    }
    assert(
      properties.includes(rule.protects),
      `“${rule.title}” protects “${rule.protects}”, which is neither an invariant nor a goal.`,
    );
    if (rule.proposal !== undefined) checkProposal(definition, `rules.${name}.proposal`, rule.proposal, rule.protects);
  }
}

function checkProposal(definition: AnyDefinition, path: string, proposal: Proposal<AnyTypes>, protects: string): void {
  const { rules = {}, invariants, eventually = {} } = definition;
  assert(isObject(proposal), `${path} must be an object: { text, verdict, reason }.`);
  checkKeys(path, proposal, allowedKeys.proposal, ["text", "verdict", "reason"]);
  const { text, instead = "", reason, verdict, changes, unlike = [], script } = proposal;
  assert(
    [text, instead, reason].every((one) => typeof one === "string"),
    `${path} needs strings for “text”, “instead” and “reason”.`,
  );
  allowOnly(path, "verdict", [verdict], ["works", "breaks", "stuck"]);
  const isStall = Object.hasOwn(eventually, protects) || invariants[protects]?.stall === true;
  assert(
    verdict !== "stuck" || isStall,
    `${path} gets stuck, so its rule must protect a goal in “eventually”, or an invariant with “stall”.`,
  );
  assert(verdict !== "breaks" || !isStall, `${path} breaks, so its rule must protect an invariant without “stall”.`);
  assert(Array.isArray(unlike), `${path}.unlike must be a list of rules.`);
  assert(
    verdict !== "works" || unlike.length > 0,
    `${path} has the verdict "works", so “unlike” must list a similar rule that fails, which shows that the search can find a fault. If the proposal itself fails, change its verdict.`,
  );
  assert(
    verdict === "works" || unlike.length === 0,
    `${path} has the verdict "${verdict}", but only a proposal that works has “unlike”. Change its verdict, or remove “unlike”.`,
  );
  assert(
    !script ||
      (verdict === "breaks" && Array.isArray(script) && script.every((cue) => typeof cue?.matches === "function")),
    `${path}.script needs the verdict "breaks", and may contain only cues.`,
  );
  const idsWhere = (test: (other: Proposal<AnyTypes> | undefined) => boolean): readonly string[] =>
    Object.keys(rules).filter((id) => test(rules[id]?.proposal));
  allowOnly(
    `${path}.changes`,
    "rule",
    [changes],
    idsWhere((other) => !other),
  );
  allowOnly(
    `${path}.unlike`,
    "rule",
    unlike,
    idsWhere((other) => other?.verdict !== "works"),
  );
}

function checkScenario(definition: AnyDefinition, path: string, scenario: Scenario<AnyTypes>): void {
  const { moments = {}, predictions = {}, goal, tryNext, schedule = [] } = scenario;
  checkKeys(path, scenario, allowedKeys.scenario, scenario.claim === undefined ? [] : ["shows"]);
  for (const [id, moment] of Object.entries(moments)) {
    checkKeys(`${path}.moments.${id}`, moment, allowedKeys.moment, ["title", "when"]);
    rejectRemovedFields("subjects", moment.subjects, `${path}.moments.${id}.subjects`);
    checkKeys(`${path}.moments.${id}.subjects`, moment.subjects, ["nodes", "shapes"]);
  }
  for (const [id, prediction] of Object.entries(predictions)) {
    checkKeys(`${path}.predictions.${id}`, prediction, allowedKeys.prediction, allowedKeys.prediction);
    for (const answer of prediction.answers)
      checkKeys(`${path}.predictions.${id}.answers`, answer, ["text", "reason", "holds"], ["text"]);
    assert(
      prediction.answers.filter((answer) => answer.holds === undefined).length <= 1,
      `${path}.predictions.${id}: only one answer may omit “holds”.`,
    );
  }
  checkKeys(`${path}.goal`, goal, ["title", "hint", "property", "waives"], ["title", "hint", "property"]);
  allowOnly(
    `${path}.goal`,
    "property",
    [goal?.property],
    Object.keys({ ...definition.invariants, ...definition.reachable }),
  );
  checkKeys(`${path}.tryNext`, tryNext, ["text", "scenario", "breakRule"], ["text"]);
  if (tryNext && "scenario" in tryNext)
    allowOnly(`${path}.tryNext`, "scenario", [tryNext.scenario], Object.keys(definition.scenarios ?? {}));
  else if (tryNext) allowOnly(`${path}.tryNext`, "rule", [tryNext.breakRule], Object.keys(definition.rules ?? {}));
  assert(
    (scenario.script ?? []).every((line) => typeof line?.matches === "function"),
    `${path}.script may contain only cues, such as cue.deliver(…). Spread any list of them.`,
  );
  allowOnly(`${path}.layers`, "layer", scenario.layers ?? [], [...Object.keys(definition.layers ?? {}), "anomaly"]);
  assert(!schedule.some(Array.isArray), `${path}.schedule contains a list. Spread it, as in ...partition(…).`);
  for (const { action } of schedule as readonly PlanEntry<object>[]) {
    if ("matching" in action)
      allowOnly(`${path}.schedule`, "message type", [action.matching.type], Object.keys(definition.onMessage));
    if (action.type === "crash")
      assert(
        definition.crashable?.includes(action.node) ?? true,
        `${path} crashes ${action.node}, which is not in “crashable”.`,
      );
  }
}

function checkStartingPoint({ scenarios = {} }: AnyDefinition, path: string, reference: string | undefined): void {
  if (reference === undefined) return;
  const [id = "", step = "0"] = `${reference}`.split("#");
  allowOnly(path, "scenario", [id], Object.keys(scenarios));
  if (!/^\d+$/.test(step)) allowOnly(path, "moment", [step], Object.keys(scenarios[id]?.moments ?? {}));
}

function checkSlider(path: string, slider: LessonSlider<AnyTypes>, values: readonly string[]): void {
  checkTexts(
    path,
    slider,
    ["label"],
    allowedKeys.slider.filter((key) => key !== "label"),
  );
  const { min, max, step = 1, settings, moves = [] } = slider;
  assert(
    [min, max, step].every(Number.isFinite) && min < max && step > 0,
    `${path} needs a “min” below its “max”, and any “step” must be above 0.`,
  );
  assert(typeof slider.tell === "function", `${path}.tell must be a function.`);
  checkKeys(`${path}.settings`, settings, values);
  assert(Array.isArray(moves) && moves.every(validMove), `${path}.moves must be a list of moves.`);
}

function checkPlay(definition: AnyDefinition): void {
  const { play = {}, nodes, rules = {}, onCrash } = definition;
  const values = valueNames(definition);
  rejectRemovedFields("play", play);
  checkKeys("play", play, allowedKeys.play);
  checkStartingPoint(definition, "play.from", play.from);
  checkList("play.settings", "setting", values, play.settings);
  if (typeof play.values !== "function") checkKeys("play.values", play.values, values);
  if (typeof play.faults !== "function") checkList("play.faults", "fault", playFaults, play.faults);
  if (!("extra" in nodes)) checkList("play.alwaysConnected", "node", nodeNames(definition), play.alwaysConnected);
  assert(play.suspectsAfter === undefined || onCrash !== undefined, "“play.suspectsAfter” needs “onCrash”.");
  const { firstMoves } = play;
  assert(
    firstMoves === undefined ||
      (Array.isArray(firstMoves) && firstMoves.length > 0 && firstMoves.every((step) => typeof step === "function")),
    "play.firstMoves must be a list of one or more functions.",
  );
  checkKeys("play.sliders", play.sliders, values);
  for (const [id, slider] of Object.entries(play.sliders ?? {})) checkSlider(`play.sliders.${id}`, slider, values);
  for (const [id, challenge] of Object.entries(play.challenges ?? {})) {
    const path = `play.challenges.${id}`;
    rejectRemovedFields("challenge", challenge, path);
    checkKeys(path, challenge, allowedKeys.challenge, ["title", "hint", "reached", "showMe"]);
    checkStartingPoint(definition, `${path}.from`, challenge.from);
    checkKeys(`${path}.settings`, challenge.settings, values);
    checkList(`${path}.without`, "rule", Object.keys(rules), challenge.without);
    checkList(`${path}.guards`, "rule", Object.keys(rules), challenge.guards);
    checkMoves(`${path}.showMe`, challenge.showMe);
    checkMoves(`${path}.opening`, challenge.opening ?? []);
  }
}
