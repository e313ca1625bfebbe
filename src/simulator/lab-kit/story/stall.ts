// Detects that a run cannot finish by itself, and reports which node is waiting and what the user can do next. Both
// the diagnosis and the suggested action come from simulating the rest of the run.
import { joinList } from "#base/text";
import type { RunSetup } from "#simulator/kernel/model";
import { type Recording, replay } from "#simulator/kernel/recording";
import { zeroFaultRates } from "#simulator/kernel/timing";
import type { NetAction, World } from "#simulator/kernel/world";
import { commandPhrase } from "#simulator/views/narration";
import { formatPhrase } from "#simulator/views/presenter";
import type { Lab } from "../lab";
import type { Outlook } from "../contract/contract";
import { explainWait } from "./describe-state";
import { genericWait, isFault } from "./generic-situation";

type Action = NetAction<unknown>;
type Parameters = RunSetup["parameters"];

/** What to do about a stall. `label` is a command, for a button. */
type NextAction = { readonly label: string } &
  /** Repairs and requests, to be taken in order at the current time. The run then finishes. */
  (
    | { readonly kind: "act"; readonly actions: readonly Action[] }
    /** Settings under which the protocol recovers. */
    | { readonly kind: "set"; readonly parameters: Parameters }
    /** Nothing helps, so return to the state after this many steps. */
    | { readonly kind: "rewind"; readonly step: number }
  );

export interface Stall {
  /** Who is waiting for what. */
  readonly waiting: string;
  /** Whether no request or setting ends the wait without a repair. Undefined if the simulation marks no work. */
  readonly blocks: boolean | undefined;
  /** Why, citing the paper's section. */
  readonly explanation: string;
  /** The run goes on, but only with retries and heartbeats. */
  readonly isEndless: boolean;
  readonly next: NextAction;
}

/** Describes the work that is unfinished at the end of a run, as if nothing more could happen. */
type Diagnose = (run: Recording) => Outlook | undefined;

/** A run that is still waiting after this many further steps is taken to wait for ever. */
const horizon = 600;
/** A run that waits for this many steps and then stops is assumed to have used up its retries. */
const retrySteps = 30;
/** A simulated future is diagnosed once in this many steps. A wait that lifts for a step or two should not count. */
const stride = 25;
/** The maximum number of client requests to try when looking for a way to finish the run. */
const requestsTried = 12;

/**
 * Returns the stall in the run's last state, or undefined if the run has finished or will make progress by itself. A
 * run that soon stops counts as stalled only at its last step. A run that retries for ever counts as stalled as soon as
 * it is waiting for the same reason as it will be `horizon` steps later.
 */
export function stallOf(lab: Lab, setup: RunSetup, run: Recording): Stall | undefined {
  // The run may have grown by the time that the advice is computed.
  const { length } = run;
  const hasFault = run.steps.some(({ action }) => isFault(action));
  const isEndless = run.choose() !== undefined;
  const cannotStart = run.length === 0 && !isEndless;
  const diagnose: Diagnose = (future) => {
    const end = { lab, setup, run: future, from: length, cursor: future.length };
    const own = lab.situation(end, true);
    if (own?.isUnfinished) return own;
    return genericWait(end) ?? (hasFault || cannotStart ? unsentRequest(future) : undefined);
  };
  const wait = diagnose(run);
  if (!wait) return hasFault && !isEndless ? beforeFirstRequest(lab, run) : undefined;
  if (isEndless && !waitsForEver(run, diagnose, wait)) return undefined;
  // Finding the way out simulates up to a dozen futures, so it is computed on first use.
  let found: NextAction | undefined;
  const next = (): NextAction => (found ??= nextAction(lab, run.fork(length), diagnose, wait));
  const needsRepair = (action: NextAction): boolean =>
    action.kind === "act" ? action.actions.some(isRepair) : action.kind === "rewind";
  return {
    waiting: wait.headline,
    get blocks() {
      return wait.isUnfinished ? needsRepair(next()) : undefined;
    },
    explanation: explainWait(wait),
    isEndless,
    get next() {
      return next();
    },
  };
}

/** Like `stallOf`, for a run in which only the user makes requests, causes faults and repairs them. */
export const stallAfterTakeover = (
  lab: Lab,
  setup: RunSetup,
  { model, timing, seed, steps }: Recording,
): Stall | undefined =>
  stallOf(lab, setup, replay(model, { ...timing, plan: [], faults: zeroFaultRates, lastingPauses: true }, seed, steps));

/**
 * Diagnoses a run in which no request was ever made, because a fault in the first step cancelled the scenario's script.
 */
function beforeFirstRequest(lab: Lab, { model, steps, last }: Recording): Stall | undefined {
  const request = model.enabled(last).find(({ type }) => type === "input");
  if (!request || !steps.every(({ action }) => isFault(action))) return undefined;
  return {
    waiting: "No client has made a request yet.",
    blocks: undefined,
    explanation: "The protocol has nothing to do until one does.",
    isEndless: false,
    next: { kind: "act", actions: [request], label: actionsLabel(lab, last, [request]) },
  };
}

/** Returns a copy of a run that continues with these actions. */
function continuation(run: Recording, actions: readonly Action[] = []): Recording {
  const future = run.fork(run.length);
  for (const action of actions) future.append({ action, at: future.schedule.now });
  return future;
}

/** Diagnoses a scenario whose next request cannot be made, because of a fault or a changed setting. */
function unsentRequest(run: Recording): Outlook | undefined {
  const { nodes } = run.last;
  const { now, pending } = run.schedule;
  const due = run.choose() ? pending.filter(({ at }) => at <= now) : pending;
  const [node] = due.flatMap(({ action }) => (action.type === "input" && nodes[action.node] ? [action.node] : []));
  if (node === undefined) return undefined;
  return {
    headline: `The scenario's next request is for ${node}, which ${nodes[node]?.up ? "cannot accept it" : "is down"}.`,
    detail: "The scenario never redirects a request, but you can make another one yourself.",
  };
}

/** Extends a run until it stops or reaches the horizon. Returns its last wait, or undefined if it finishes. */
function lastWait(future: Recording, diagnose: Diagnose, steps = horizon): Outlook | undefined {
  const end = future.length + steps;
  for (;;) {
    const goal = future.length + stride;
    future.run(goal);
    const wait = diagnose(future);
    if (!wait || future.length < goal || goal >= end) return wait;
  }
}

function waitsForEver(run: Recording, diagnose: Diagnose, { headline, detail, section }: Outlook): boolean {
  const future = continuation(run);
  const last = lastWait(future, diagnose);
  if (!last || future.length < run.length + retrySteps) return false;
  return last.headline === headline || last.detail === detail || (section !== undefined && last.section === section);
}

const isRepair = ({ type }: Action): boolean => type === "restart" || type === "heal" || type === "resume";

function nextAction(lab: Lab, run: Recording, diagnose: Diagnose, { settings }: Outlook): NextAction {
  if (settings) return { kind: "set", parameters: settings, label: settingsLabel(lab, settings) };
  const actions = wayOut(run, diagnose);
  if (actions) return { kind: "act", actions, label: actionsLabel(lab, run.last, actions) };
  const step = run.steps.findLastIndex(({ action }) => isFault(action));
  return step < 0
    ? { kind: "rewind", step: 0, label: "Go back to the start" }
    : { kind: "rewind", step, label: `Go back to step ${step}, before the last fault` };
}

/** Finds repairs, followed by at most one request, after which the run finishes. None of the repairs is superfluous. */
function wayOut(run: Recording, diagnose: Diagnose): readonly Action[] | undefined {
  // A repair releases a backlog of messages, each of which may be answered before any progress is made.
  const steps = horizon + 2 * run.last.packets.length;
  const finishes = (actions: readonly Action[]): boolean =>
    actions.length > 0 && !lastWait(continuation(run, actions), diagnose, steps);
  const repairs = run.model.enabled(run.last).filter(isRepair);
  const requests = run.model
    .enabled(continuation(run, repairs).last)
    .filter(({ type }) => type === "input")
    .slice(0, requestsTried);
  const found = [repairs, ...requests.map((request) => [...repairs, request])].find(finishes);
  // A request needs its own node to be running.
  const request = found?.find(({ type }) => type === "input");
  const isNeeded = (repair: Action): boolean =>
    "node" in repair && request?.type === "input" && repair.node === request.node;
  return (
    found &&
    repairs.reduceRight<readonly Action[]>((kept, repair) => {
      const fewer = kept.filter((action) => action !== repair);
      return !isNeeded(repair) && finishes(fewer) ? fewer : kept;
    }, found)
  );
}

function actionsLabel({ presenter }: Lab, world: World, actions: readonly Action[]): string {
  const command = (action: Action): string => formatPhrase(commandPhrase(action, world, presenter), presenter);
  const heals = actions.filter(({ type }) => type === "heal");
  const commands =
    heals.length > 1
      ? [`Restore ${heals.length} links`, ...actions.filter(({ type }) => type !== "heal").map(command)]
      : actions.map(command);
  const lowerVerb = (text: string): string => text.replace(/^\p{Lu}(?=\p{Ll})/u, (letter) => letter.toLowerCase());
  return joinList(commands.map((text, index) => (index === 0 ? text : lowerVerb(text))));
}

/** Names the button that reruns a simulation with other settings. */
export function settingsLabel({ parameters }: Lab, settings: Parameters): string {
  const changes = Object.entries(settings).map(([id, value]) => {
    const parameter = parameters.find((each) => each.id === id);
    const option = parameter?.kind === "choice" ? parameter.options.find((each) => each.value === value) : undefined;
    const state = typeof value === "boolean" ? (value ? "on" : "off") : `set to ${option?.title ?? value}`;
    return `“${parameter?.title ?? id}” ${state}`;
  });
  return `Run it again with ${joinList(changes)}`;
}
