// The rules of “Invent it”. The checker and the user take turns: it attacks the design, and they repair it.
import type { Lab } from "../lab";
import { type Attack, rematch } from "./attack";
import {
  type Design,
  type Flaw,
  flawsOf,
  knownFaults,
  missingRules,
  type Repair,
  repairsIn,
  withRepair,
} from "./design";
import type { LabOutage, LabRemedy } from "../lab-invention";
import { playOutage } from "./outage";
import { type AttackResult, type AttackSearch, statesIn } from "./search-attack";

/** An attack, and the user's attempts to stop it. */
export interface Round {
  readonly kind: "round";
  readonly attack: Attack;
  /** The number of states that were searched to find the attack. */
  readonly states: number;
  /** The flaw that the attack exploits, whose repairs are on offer. */
  readonly flaw: Flaw;
  /** The adopted repair that the attack defeats, if it does not exploit a missing rule. */
  readonly defeated: Repair | undefined;
  /** The repair against which the attack has last been replayed, and whether it joins the design. */
  readonly trial?: { readonly repair: Repair; readonly isKept: boolean };
}

/** The last round, in which a design with no known fault meets an outage. */
export interface OutageRound {
  readonly kind: "outage";
  readonly outage: LabOutage;
  /** The ids of the remedies that have not helped. */
  readonly failed: readonly string[];
  /** The remedy with which the outage has last been replayed. */
  readonly trial?: { readonly remedy: LabRemedy; readonly isKept: boolean };
}

type Phase =
  | { readonly kind: "naive" }
  | { readonly kind: "searching" }
  | Round
  | OutageRound
  | { readonly kind: "survived"; readonly searches: readonly AttackSearch[] };

export interface Game {
  readonly phase: Phase;
  readonly design: Design;
  /** The ids of the repairs that an attack has got past. */
  readonly beaten: readonly string[];
  /** The number of the checker's attacks, which the outage is not among. */
  readonly attacks: number;
  /** Set once the outage is over. It has the id of the remedy that was kept, if any. */
  readonly pastOutage?: { readonly remedy?: string | undefined } | undefined;
}

export const newGame: Game = { phase: { kind: "naive" }, design: [], beaten: [], attacks: 0 };

/** Returns the design together with the repair that has just stopped an attack, if any. */
export const designOf = (lab: Lab, { phase, design }: Game): Design =>
  phase.kind === "round" && phase.trial?.isKept ? withRepair(lab, design, phase.trial.repair) : design;

/** Starts the next attack. A design with no known fault meets the outage first, because its last search is long. */
export function challenge(lab: Lab, game: Game): Game {
  const design = designOf(lab, game);
  const outage = game.pastOutage || knownFaults(lab, design).length > 0 ? undefined : lab.invention?.outage;
  const isDue = outage !== undefined && playOutage(lab, outage, design).verdict?.isHarmful === true;
  return { ...game, design, phase: isDue ? { kind: "outage", outage, failed: [] } : { kind: "searching" } };
}

export type SavedGame = Omit<Game, "phase">;

/** An attack that no repair has stopped is not counted, because the resumed game finds it again. */
export function saveGame(lab: Lab, game: Game): SavedGame | undefined {
  const { phase, beaten, attacks } = game;
  const { pastOutage } = phase.kind === "outage" && phase.trial?.isKept ? endOutage(game) : game;
  if (phase.kind === "naive") return undefined;
  const isUnanswered = phase.kind === "round" && !phase.trial?.isKept;
  return {
    design: designOf(lab, game),
    beaten,
    attacks: isUnanswered ? attacks - 1 : attacks,
    ...(pastOutage && { pastOutage }),
  };
}

/** Resumes by attacking the saved design, without any repair that the simulation no longer offers. */
export function resumeGame(lab: Lab, saved: SavedGame | undefined): Game {
  if (!saved) return newGame;
  return challenge(lab, {
    phase: { kind: "searching" },
    design: repairsIn(lab, saved.design).reduce<Design>((design, repair) => withRepair(lab, design, repair), []),
    beaten: repairsIn(lab, saved.beaten).map(({ id }) => id),
    attacks: saved.attacks,
    pastOutage: saved.pastOutage,
  });
}

const stops = (lab: Lab, attack: Attack, design: Design, repair: Repair): boolean =>
  rematch(lab, attack, design, repair).isStopped;

/** The shortest attack in one rule's configuration may exploit another, so this asks which rule would stop it. */
function exploitedFlaw(lab: Lab, design: Design, attack: Attack): Flaw | undefined {
  const flaws = flawsOf(lab);
  const targeted = flaws.find(({ repairs }) => repairs.some(({ id }) => id === attack.target));
  if (attack.isStored) return targeted;
  const missing = missingRules(lab, design);
  const suspects = [targeted, ...flaws.filter(({ rule }) => missing.includes(rule)), ...flaws];
  const isCure = (repair: Repair): boolean => !repair.proposal && stops(lab, attack, design, repair);
  return suspects.find((flaw) => flaw?.repairs.some(isCure)) ?? targeted;
}

export function withResult(lab: Lab, game: Game, { attack, searches }: AttackResult): Game {
  const flaw = attack && exploitedFlaw(lab, game.design, attack);
  if (!attack || !flaw) return { ...game, phase: { kind: "survived", searches } };
  const defeated = flaw.repairs.find(({ id, proposal }) => proposal && game.design.includes(id));
  return {
    ...game,
    phase: { kind: "round", attack, states: statesIn(searches), flaw, defeated },
    beaten: defeated ? [...new Set([...game.beaten, defeated.id])] : game.beaten,
    attacks: game.attacks + 1,
  };
}

/** Replays the attack against a repair. If no single repair can stop the attack, the choice is kept regardless. */
export function tryRepair(lab: Lab, game: Game, repair: Repair): Game {
  const { phase, design, beaten } = game;
  if (phase.kind !== "round") return game;
  const isCure = (each: Repair): boolean => !beaten.includes(each.id) && stops(lab, phase.attack, design, each);
  const isKept = isCure(repair) || (!beaten.includes(repair.id) && !phase.flaw.repairs.some(isCure));
  return {
    ...game,
    phase: { ...phase, trial: { repair, isKept } },
    beaten: isKept ? beaten : [...new Set([...beaten, repair.id])],
  };
}

/** Replays the outage with a remedy, which is kept if the run then ends without harm. */
export function tryRemedy(lab: Lab, game: Game, remedy: LabRemedy): Game {
  const { phase, design } = game;
  if (phase.kind !== "outage") return game;
  const isKept = playOutage(lab, phase.outage, design, remedy).verdict?.isHarmful === false;
  const failed = isKept ? phase.failed : [...phase.failed, remedy.id];
  return { ...game, phase: { ...phase, failed, trial: { remedy, isKept } } };
}

/** Keeps the remedy that has just helped, if any, and hands the turn to the checker. */
export function endOutage(game: Game): Game {
  const { phase } = game;
  if (phase.kind !== "outage") return game;
  const pastOutage = phase.trial?.isKept ? { remedy: phase.trial.remedy.id } : {};
  return { ...game, pastOutage, phase: { kind: "searching" } };
}

export const keptRemedy = (lab: Lab, { pastOutage }: Game): LabRemedy | undefined =>
  lab.invention?.outage?.remedies.find(({ id }) => id === pastOutage?.remedy);

/** Returns whether the user has won: the checker has found no attack, and none is known. */
export const isInvented = (lab: Lab, { phase, design }: Game): boolean =>
  phase.kind === "survived" && knownFaults(lab, design).length === 0;
