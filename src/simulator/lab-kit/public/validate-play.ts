// Validates what `situation` and the functions in `play` return. Users' files run without type-checking.
import { isObject } from "#base/json";
import { rejectRemovedFields } from "./removed-fields";
import { faces } from "./check-prop";
import type {
  HandleOutcome,
  Move,
  NodePhase,
  Observation,
  OutageVerdict,
  Outlook,
  Prompt,
  PromptOption,
  WinReport,
} from "../contract/contract";

const isText = (value: unknown): boolean => typeof value === "string";
const fieldTests = {
  node: isText,
  timer: isText,
  request: isObject,
  links: (value: unknown) => Array.isArray(value) && value.every((link) => Array.isArray(link) && link.length === 2),
  id: Number.isInteger,
  by: Number.isFinite,
  rate: Number.isFinite,
};

// prettier-ignore
const moveFields: Readonly<Record<Move["kind"], readonly (keyof typeof fieldTests)[]>> = {
  request: ["node", "request"], crash: ["node"], restart: ["node"], isolate: ["node"], reconnect: ["node"],
  pause: ["node"], resume: ["node"], cut: ["links"], heal: ["links"], deliver: ["id"], drop: ["id"], duplicate: ["id"],
  hold: ["id"], delay: ["id", "by"], timer: ["node", "timer"], clock: ["node", "by"], drift: ["node", "rate"],
};

/** Throws if the move is malformed. Any falsy value stands for no move. */
export function validMove(move: Move | undefined): Move | undefined {
  if (!move) return undefined;
  if (!Object.hasOwn(moveFields, move.kind))
    throw new Error(`There is no move of the kind “${move.kind}”. Use one of: ${Object.keys(moveFields).join(", ")}.`);
  const invalid = moveFields[move.kind].find((field) => !fieldTests[field](Reflect.get(move, field)));
  if (invalid !== undefined) throw new Error(`A move of the kind “${move.kind}” needs a valid “${invalid}”.`);
  return move;
}

export function validOutlook(outlook: Outlook | undefined): Outlook {
  if (!outlook || !isText(outlook.headline) || !isText(outlook.detail ?? ""))
    throw new Error("“situation” must return { headline }, with the headline and any detail as text.");
  rejectRemovedFields("situation", outlook);
  if (![undefined, "good", "warning", "bad"].includes(outlook.tone))
    throw new Error(`There is no tone “${outlook.tone}”. Use one of: good, warning, bad.`);
  if (!isText(outlook.section ?? "") || !isObject(outlook.settings ?? {}))
    throw new Error("In a situation, “section” must be text and “settings” an object.");
  return { ...outlook, offer: validMove(outlook.offer) };
}

function validOption(option: string | PromptOption): string | PromptOption {
  if (typeof option === "string") return option;
  const without: unknown = option?.without ?? [];
  if (!isText(option?.label) || !Array.isArray(without) || !without.every(isText))
    throw new Error("Each of a prompt's “options” must be a text or { label }, with any “without” as a list of rules.");
  if (!isText(option.reply ?? "")) throw new Error("An option's “reply” must be a text.");
  return { ...option, move: validMove(option.move) };
}

/** `sliders` has the ids of the play's sliders. */
export function validPrompt(prompt: Prompt | false | undefined, sliders: readonly string[]): Prompt | undefined {
  if (!prompt) return undefined;
  if (![prompt.title, prompt.text, prompt.label ?? ""].every(isText))
    throw new Error("A step of “firstMoves” must return { title, text } or undefined.");
  const { options = [], answer = "" } = prompt;
  if (!Array.isArray(options) || !isText(answer))
    throw new Error("In a step of “firstMoves”, “options” must be a list, and “answer” a text.");
  if (prompt.slider && !sliders.includes(prompt.slider))
    throw new Error(`There is no slider “${prompt.slider}” in “play.sliders”.`);
  return { ...prompt, move: validMove(prompt.move), ...(prompt.options && { options: options.map(validOption) }) };
}

export function validOutageVerdict(verdict: OutageVerdict | false | undefined): OutageVerdict | undefined {
  if (!verdict) return undefined;
  if (!isText(verdict.text) || typeof verdict.isHarmful !== "boolean")
    throw new Error("An outage's “verdict” must return { text, isHarmful } or undefined.");
  return verdict;
}

export function validObservation(observation: Observation, malformed: string): Observation {
  const { who, text, face } = observation;
  if (typeof who !== "string" || typeof text !== "string") throw new Error(malformed);
  if (face !== undefined && !faces.includes(face)) throw new Error(`A face must be one of: ${faces.join(", ")}.`);
  return observation;
}

export function validPhase<Phase extends NodePhase>(phase: Phase | undefined): Phase | undefined {
  if (!phase) return undefined;
  if (!isText(phase.name)) throw new Error("A phase or an outcome needs a “name”.");
  if (![undefined, "good", "plain", "waiting"].includes(phase.tone))
    throw new Error(`A phase or an outcome has no tone “${phase.tone}”. Use one of: good, plain, waiting.`);
  return phase;
}

export function validHandleOutcome(outcome: HandleOutcome | undefined): HandleOutcome | undefined {
  if (outcome && !isText(outcome.sentence)) throw new Error("“ending.outcome” must return { name, sentence }.");
  return validPhase(outcome);
}

export function validWinReport(report: WinReport | undefined): WinReport | undefined {
  if (!report) return undefined;
  const { title, text, on = [], told = [] } = report;
  if (!isText(title) || !isText(text) || !Array.isArray(on) || !on.every(isText) || !Array.isArray(told))
    throw new Error("“won” must return { title, text } or undefined, with “on” and “told” as lists.");
  for (const one of told) validObservation(one, "A win's “told” must be a list of { who, text }.");
  return report;
}
