// Converts the `invention` section of a simulation's definition to the form that `Lab` uses.
import type { LabInvention, LabOutage } from "../lab-invention";
import type { AnyTypes, ConfigOf, Settings } from "./any-types";
import { type CallGuard, callWithFallback } from "./call-guard";
import type { Invention, Outage } from "../contract/contract";
import { adaptMoves } from "./definition-play";
import { playViewAt } from "./play-view";
import { validMove, validOutageVerdict } from "./validate-play";

function adaptOutage(outage: Outage<AnyTypes>, configOf: ConfigOf, calls: CallGuard): LabOutage {
  const { premise, title, lesson, settings = {}, moves, remedies = {} } = outage;
  return {
    premise,
    title,
    lesson,
    parameters: settings as Settings,
    moves: adaptMoves(moves, configOf, calls),
    verdict: (at, isAtRest) =>
      callWithFallback(calls, () => validOutageVerdict(outage.verdict(playViewAt(at, configOf, isAtRest))), undefined),
    remedies: Object.entries(remedies).map(([id, remedy]) => ({
      id,
      title: remedy.title,
      text: remedy.text,
      reason: remedy.reason,
      off: remedy.without ?? [],
      parameters: (remedy.settings ?? {}) as Settings,
      followUp: (at) =>
        callWithFallback(calls, () => validMove(remedy.followUp?.(playViewAt(at, configOf))), undefined),
    })),
  };
}

export function adaptInvention(invention: Invention<AnyTypes>, configOf: ConfigOf, calls: CallGuard): LabInvention {
  const { name, naive, flaws, effects = {}, settings = {}, outage } = invention;
  return {
    name,
    naive,
    flaws,
    effects,
    parameters: settings as Settings,
    outage: outage && adaptOutage(outage, configOf, calls),
  };
}
