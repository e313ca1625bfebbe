// Plays a protocol with every rule on, under the worst faults that its assumptions allow, and then heals them all.
import { getOrInsert } from "#base/maps";
import { brokenAssumptions } from "#simulator/kernel/assumptions";
import { Dice } from "#simulator/kernel/dice";
import type { RunSetup } from "#simulator/kernel/model";
import { allLinks, type Link, mayCrash } from "#simulator/kernel/world";
import type { Lab, Scenario } from "../../lab";
import { worldAt } from "../../lab-play";
import { nextStep } from "../../moves/next-step";
import { allMoves, clockMoves, oneWayMoves, toleratedFaults } from "../../moves/offers";
import { takeOver } from "../../play/start";
import { act, extendTo, isAtRest, outlookOf, truncate, type Turn, upcomingStep, wake } from "../../play/turn";
import type { Move } from "../../contract/contract";
import { ScriptRunner } from "../../runs/script-runner";
import { openScenario, setupFor } from "../../settings";

/** Larger networks are slow, and show no other mistakes. */
const NODES_MAX = 16;
const OPENING_STEPS_MAX = 80;
const ATTACKS = 6;
const BATCH_STEPS = 10;
/** A healed run gets longer than this only if it has unfinished work. */
const RECOVERY_STEPS = 60;
/** The number of times that a healed run is woken, or given the move that its situation offers. */
const NUDGES = 8;

/** Returns the featured scenarios whose settings promise the invariants, or else any that do. */
function findStartingScenarios(lab: Lab): readonly Scenario[] {
  const usable = lab.scenarios.filter((scenario) => {
    const { nodes, isWeakened } = lab.build(setupFor(lab, scenario, { off: [] }));
    return !isWeakened && nodes.length <= NODES_MAX;
  });
  const featured = usable.filter(({ id }) => lab.featured?.includes(id) ?? true);
  return featured.length > 0 ? featured : usable;
}

const scenarioCache = new WeakMap<Lab, readonly Scenario[]>();

export const startingScenarios = (lab: Lab): readonly Scenario[] =>
  getOrInsert(scenarioCache, lab, () => findStartingScenarios(lab));

export class HostileRun {
  turn: Turn;
  /** The number of steps after which no further fault was injected. */
  healedAt = 0;
  readonly #dice: Dice;
  /** Every other run may break the assumptions that only some invariants, or only progress, depend on. */
  readonly #isStrict: boolean;

  /** Starts part of the way through a scenario or, given `parameters`, from the initial state with those settings. */
  constructor(lab: Lab, seed: number, parameters?: RunSetup["parameters"]) {
    this.#dice = new Dice(seed);
    this.#isStrict = this.#dice.below(2) === 0 || parameters !== undefined;
    const scenarios = startingScenarios(lab);
    const usual = scenarios[seed % scenarios.length];
    const scenario = usual && parameters ? { ...usual, parameters, seed, schedule: [], script: [], steps: 0 } : usual;
    if (!scenario) throw new Error("Every scenario has settings that `assumes` excludes.");
    const setup = setupFor(lab, scenario, { off: [] });
    const run = openScenario(lab, scenario, setup);
    new ScriptRunner(scenario).prepare(run, this.#dice.below(Math.min(scenario.steps, OPENING_STEPS_MAX) + 1));
    const cursor = (brokenAssumptions(run, run.length)[0]?.step ?? run.length + 1) - 1;
    this.turn = takeOver({ lab, scenario, setup, run, cursor });
  }

  attack(): void {
    for (let made = 0; made < ATTACKS; made++) {
      const kind = this.#dice.below(10);
      if (kind < 3) this.#request();
      else if (kind < 5) this.#holdAcrossRestart();
      else this.#anyMove();
      this.#wait(this.#dice.pick([0, 1, 3, 10, 30]));
    }
  }

  /** Lets one node miss a stretch of the run. */
  outage(): void {
    this.#wait(this.#dice.pick([0, 0, 10]));
    this.#crashAny();
    this.#request();
    this.#wait(this.#dice.pick([20, 40]));
  }

  /**
   * Repairs everything that may be repaired, and follows the situation's advice while work is unfinished. With
   * `losesNode`, one node crashes for good instead.
   */
  heal(losesNode = false): void {
    const { nodes } = this.turn.run.model;
    const lost = losesNode ? this.#crashAny() : undefined;
    // Its last messages must not bring a returning node up to date.
    if (losesNode) this.#wait(BATCH_STEPS);
    for (const node of nodes.filter((one) => one !== lost)) {
      if (this.turn.run.schedules[this.turn.cursor]?.clocks[node]?.rate !== 1)
        this.#try({ kind: "drift", node, rate: 1 });
      this.#try({ kind: "resume", node });
      this.#try({ kind: "restart", node });
    }
    this.#try({ kind: "heal", links: allLinks(nodes) });
    this.healedAt = this.turn.cursor;
    this.#wait(RECOVERY_STEPS);
    // New work shows what the faults have left behind, but its outcome would hide a wait for the survivors to regroup.
    if (!losesNode || !unfinishedWork(this.turn)) this.#request();
    this.#wait(RECOVERY_STEPS);
    if (unfinishedWork(this.turn)) this.#wait(Infinity);
    for (let nudges = 0; nudges < NUDGES && unfinishedWork(this.turn); nudges++) {
      const { offer } = outlookOf(this.turn);
      if ((losesNode && offer?.kind === "restart") || !this.#try(offer)) this.turn = wake(this.turn);
      this.#wait(Infinity);
    }
    this.turn = truncate(this.turn);
  }

  /** Makes a move, unless it is impossible or breaks an assumption. */
  #try(move: Move | undefined): boolean {
    const next = move && act(this.turn, move);
    if (!next || next === this.turn) return false;
    const broken = brokenAssumptions(next.run, next.cursor).filter(({ step }) => step > this.turn.cursor);
    if (broken.some(({ assumption }) => this.#isStrict || !assumption.invariants)) return false;
    this.turn = next;
    return true;
  }

  /** Takes the steps in batches, because describing the situation after each one would double the cost of a run. */
  #wait(steps: number): void {
    const end = this.turn.cursor + steps;
    while (this.turn.cursor < end && !isAtRest(this.turn)) {
      const turn = truncate(this.turn);
      const { run, cursor } = turn;
      // A lesson's route can go on with a step that the schedule would never choose.
      for (let step = nextStep(turn) ?? upcomingStep(turn); step && run.length < end; step = nextStep(turn)) {
        // A run can come to rest only before a timeout.
        if (step.action.type === "fire" && run.length >= cursor + BATCH_STEPS) break;
        run.append(step);
        if (run.length >= cursor + RECOVERY_STEPS) break;
      }
      this.turn = extendTo(turn, run.length);
    }
  }

  #moves(): readonly Move[] {
    const { lab, setup, run } = this.turn;
    const waived = this.#isStrict ? [] : run.model.assumptions?.flatMap(({ id, invariants }) => (invariants ? id : []));
    const at = { ...this.turn, faults: toleratedFaults(this.turn, waived) };
    const links = lab.links?.(setup, worldAt(at)) ?? allLinks(run.model.nodes);
    return [
      ...allMoves(at),
      ...(links.length > 0 ? oneWayMoves(at, this.#dice.pick(links)) : []),
      ...clockMoves(at, this.#dice.pick(run.model.nodes)),
    ];
  }

  /** Crashes a running node, and returns it. */
  #crashAny(): string | undefined {
    const { model, last } = this.turn.run;
    const node = this.#dice.pick(model.nodes.filter((one) => mayCrash(model, one) && last.nodes[one]?.up));
    return this.#try({ kind: "crash", node }) ? node : undefined;
  }

  #request(): void {
    this.#try(this.#dice.pick(this.#moves().filter(({ kind }) => kind === "request")));
  }

  /** Picks the kind of move first, so that the many links and messages do not crowd out the rest. */
  #anyMove(): void {
    const moves = this.#moves();
    const kind = this.#dice.pick([...new Set(moves.map((move) => move.kind))]);
    this.#try(this.#dice.pick(moves.filter((move) => move.kind === kind)));
  }

  /** Holds a message back while its sender, its receiver or both crash and return. */
  #holdAcrossRestart(): void {
    if (worldAt(this.turn).packets.length === 0) this.#request();
    this.#wait(this.#dice.below(3));
    const packet = this.#dice.pick(worldAt(this.turn).packets);
    if (!packet || this.turn.lab.presenter.alone) return;
    const link: Link = [packet.from, packet.to];
    const { lab, setup } = this.turn;
    const isHeld = !lab.play.losesMessages(setup) && this.#try({ kind: "cut", links: [link], oneWay: true });
    if (!isHeld) this.#try({ kind: "delay", id: packet.id, by: this.#dice.pick([100, 1000, 10_000]) });
    for (const node of this.#dice.pick([[packet.from], [packet.to], link])) {
      if (!this.#try({ kind: "crash", node })) continue;
      this.#wait(this.#dice.pick([0, 10, 30]));
      this.#try({ kind: "restart", node });
      this.#request();
      this.#wait(this.#dice.pick([0, 10, 30]));
    }
  }
}

/**
 * Describes the work that a run has left unfinished. A wait does not count if the settings switch off the recovery that
 * would end it, or if the situation declares the run over or asks for a lost node.
 */
export function unfinishedWork(turn: Turn): string | undefined {
  const outlook = turn.lab.situation(turn, true);
  if (!outlook?.isUnfinished) return undefined;
  const { isOver, offer, tone, settings, headline, detail = "" } = outlook;
  const isExpected = tone === "good" || settings !== undefined || isOver || offer?.kind === "restart";
  return isExpected ? undefined : `${headline} ${detail}`.trim();
}
