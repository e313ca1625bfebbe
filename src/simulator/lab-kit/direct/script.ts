// The language in which a model directs a run, and where such a run starts. A script is data: it only chooses among the
// moves that are possible, so every step is the protocol's own.
import { deepEqual } from "#simulator/kernel/canonical";
import type { ParameterValue, RunSetup } from "#simulator/kernel/model";
import { type Recording, RunError } from "#simulator/kernel/recording";
import type { Lab, Scenario } from "../lab";
import { startTurn, takeOver, type TurnStart } from "../play/start";
import { startingPoint } from "../play/starting-point";
import type { Turn } from "../play/turn";
import { ScriptRunner } from "../runs/script-runner";
import { openScenario, parseSettingValue, setupFor, validateSetup, withParameters } from "../settings";
import { MoveError } from "./patterns";

export const scriptRules = `A script has one command to a line. Nothing happens between lines, so two requests in a row race, and no message arrives until you say "deliver" or "play".

First, and only if needed:
set NAME=VALUE …      off RULE      on RULE
from SCENARIO      from SCENARIO step N      starts at a listed scenario's end, or after its step N, and not afresh

Moves:
request NODE WORDS      as listed; fields may be left out
crash NODE, and likewise restart, pause, resume, isolate, reconnect
split A B | C D      cut A B      block A B (one direction)      heal A B      heal (every link)
timeout NODE TIMER      that timer expires now, ahead of all else
skew NODE TIME      drift NODE RATE      if the protocol reads clocks
duplicate MESSAGES      the first such message in flight

Standing orders, for those in flight and all later ones, until "release" or "release MESSAGES":
hold MESSAGES      drop MESSAGES

Going on:
deliver MESSAGES      just those, even if held. If none has been sent yet, others are delivered until one has
deliver      everything that is not held, and all that follows from it; no timer expires
play      the same with timers, until nothing changes any more
deliver until CONDITION      play until CONDITION      play for TIME

MESSAGES is FROM > TO TYPE, with * for any node, commas for several, and the type optional: A > B,C Ping or * > C. To choose among messages of one type, add a phrase from their contents (A > B Vote granted), or #2 for the second in flight.
TIME is a number, with or without ms, s, min or h.
CONDITION is one of:
  NODE: STATUS      its status begins with these words. With commas, all of those nodes; with *, one node at least
  NODE: FIELD = VALUE      the whole value, as in A: term = 2. Also !=, <, <=, >, >= and, for a part of it, FIELD has WORDS
  MESSAGES      such a message is sent
  told WORDS      a step's first sentence has this phrase, in which … stands for any words
  violated      some property is violated

Keep the run short, and go on until its outcome is visible. A message to a crashed node or over a cut link does not arrive.`;

export interface Line {
  /** Counted from 1. */
  readonly number: number;
  readonly text: string;
  readonly verb: string;
  readonly rest: string;
}

const LINES_MAX = 80;
const LINE_LENGTH_MAX = 200;

/** Forgives comments, numbering and bullets. */
export function parseScript(script: string): readonly Line[] {
  const lines = script.split("\n").flatMap((written, index) => {
    const [code = ""] = written.split(/(?:^|\s)(?:#|\/\/)(?=\s|$)/, 1);
    if (code.length > LINE_LENGTH_MAX) throw new MoveError(`Line ${index + 1} is too long.`);
    const text = code.trim().replace(/^(?:\d+[.)]\s*|- )/, "");
    const [, verb, rest = ""] = /^(\S+)\s*(.*)$/.exec(text) ?? [];
    return verb === undefined ? [] : [{ number: index + 1, text, verb: verb.toLowerCase(), rest }];
  });
  if (lines.length > LINES_MAX) throw new MoveError(`A script has at most ${LINES_MAX} lines.`);
  return lines;
}

export const isSetupLine = ({ verb }: Line): boolean => ["set", "off", "on", "from"].includes(verb);

const rulesNotInPaper = ({ rules }: Lab): readonly string[] =>
  rules.filter(({ notInPaper }) => notInPaper).map(({ id }) => id);

/** Starts free play before the first step, with the paper's rules unless `off` says otherwise. */
export const openingTurn = (lab: Lab, parameters: RunSetup["parameters"] = {}, off = rulesNotInPaper(lab)): Turn =>
  startTurn(lab, { parameters, off }, `${startingPoint(lab).scenario.id}#0`);

/** A longer scenario is not one that a reader would watch step by step. */
export const SCENARIO_STEPS_MAX = 150;

/** Plays a scenario with its own settings. It stops one step after `SCENARIO_STEPS_MAX`. */
export function playedScenario(lab: Lab, scenario: Scenario): TurnStart {
  const setup = setupFor(lab, scenario);
  const run = openScenario(lab, scenario, setup);
  new ScriptRunner(scenario).prepare(run, SCENARIO_STEPS_MAX + 1);
  return { lab, scenario, setup, run, cursor: run.length };
}

/** Returns the position that a `from` line names. */
function originOf(lab: Lab, text: string, onScreen: TurnStart | undefined): TurnStart {
  const [, id, step] =
    /^(?:scenario )?(?!step )(\S+)? ?(?:step (\d+))?$/.exec(text.replace(/^step/, "screen step")) ?? [];
  const scenario = lab.scenarios.find((one) => one.id === id);
  const origin = id === "screen" ? onScreen : scenario && playedScenario(lab, scenario);
  if (!origin) throw new MoveError(`“from ${text}” names no listed scenario, nor a run that is on screen.`);
  if (Number(step) > origin.run.length) throw new MoveError(`That run has only ${origin.run.length} steps.`);
  return { ...origin, cursor: step === undefined ? origin.cursor : Number(step) };
}

/** Takes the same steps under another setup, provided that each has the same effect. */
function withSetup(origin: TurnStart, setup: RunSetup): TurnStart {
  if (deepEqual(setup, origin.setup)) return origin;
  const run = openScenario(origin.lab, origin.scenario, setup);
  const effectOf = ({ events }: Recording, index: number) => [events[index]?.node, events[index]?.sent];
  for (const [index, step] of origin.run.steps.slice(0, origin.cursor).entries()) {
    try {
      run.append(step);
    } catch (error) {
      if (!(error instanceof RunError)) throw error;
    }
    if (!deepEqual(effectOf(run, index), effectOf(origin.run, index)))
      throw new MoveError(
        `With those settings and rules, step ${index + 1} goes differently. Start after step ${index}.`,
      );
  }
  return { ...origin, setup, run };
}

/** Returns the turn with which a script's moves begin. */
export function scriptStart(lab: Lab, lines: readonly Line[], onScreen: TurnStart | undefined): Turn {
  const late = lines.find((line, at) => isSetupLine(line) && !lines.slice(0, at).every(isSetupLine));
  if (late)
    throw new MoveError(
      `Line ${late.number}, “${late.text}”, must come before the moves: it applies to the whole run.`,
    );
  const textsAfter = (verb: string): readonly string[] =>
    lines.flatMap((line) => (line.verb === verb ? line.rest : []));
  const switches = lines.flatMap(({ verb, rest }) =>
    verb === "off" || verb === "on" ? rest.split(/[\s,]+/).map((id) => [id, verb] as const) : [],
  );
  const parameters = Object.fromEntries(textsAfter("set").flatMap(readSettings));
  const [from, secondFrom] = textsAfter("from");
  if (secondFrom !== undefined) throw new MoveError("A script has at most one “from” line.");
  const origin = from === undefined ? undefined : originOf(lab, from, onScreen);
  const usual = origin?.setup ?? setupFor(lab, startingPoint(lab).scenario, { off: rulesNotInPaper(lab) });
  // A rule's last switch decides.
  const rules = new Map([...usual.off.map((id) => [id, "off"] as const), ...switches]);
  const off = [...rules.keys()].filter((id) => rules.get(id) === "off");
  const setup = withParameters(lab, { ...usual, off }, parameters);
  const problems = validateSetup(lab, { ...setup, off: [...rules.keys()] });
  if (problems.length > 0) throw new MoveError(problems.join(" "));
  return origin ? takeOver(withSetup(origin, setup), Object.keys(parameters)) : openingTurn(lab, parameters, off);
}

function readSettings(text: string): readonly (readonly [string, ParameterValue])[] {
  const pairs = [...text.matchAll(/([\w-]+) ?= ?("[^"]*"|.+?(?=,? +[\w-]+ ?=|$))/g)];
  const leftOver = pairs.reduce((rest, [pair]) => rest.replace(pair, ""), text);
  if (pairs.length === 0 || /[^\s,]/.test(leftOver))
    throw new MoveError(`“set ${text}” is not of the form “set NAME=VALUE”.`);
  return pairs.map(([, id = "", value = ""]) => [id, parseSettingValue(value.replaceAll('"', "").trim())]);
}
