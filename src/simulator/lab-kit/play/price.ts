// Names what it took to reach a goal: the faults, the settings, the missing rules and any broken assumption.
import { formatCount, joinList } from "#base/text";
import { brokenAssumptions } from "#simulator/kernel/assumptions";
import type { Presenter } from "#simulator/views/presenter";
import type { Move } from "../contract/contract";
import { unmetRules, valuesText } from "../settings";
import { violationsUpTo } from "../story/violations";
import { playSettings } from "../moves/offers";
import { movesOf, type Turn } from "./turn";
import { changedValues } from "./turn-settings";

/** The singular, with its article, and the plural. */
const faultNouns: Partial<Record<Move["kind"], readonly [string, string]>> = {
  crash: ["a crash", "crashes"],
  isolate: ["an isolation", "isolations"],
  pause: ["a pause", "pauses"],
  cut: ["a cut", "cuts"],
  hold: ["a held message", "held messages"],
  delay: ["a delay", "delays"],
  drop: ["a lost message", "lost messages"],
  duplicate: ["a duplicate", "duplicates"],
  timer: ["a timeout", "timeouts"],
  clock: ["a clock jump", "clock jumps"],
  drift: ["a drifting clock", "drifting clocks"],
};

function faultsIn(turn: Turn): readonly string[] {
  const moves = movesOf(turn);
  return Object.entries(faultNouns).flatMap(([kind, [singular, plural]]) => {
    const count = moves.filter(({ move }) => move.kind === kind).length;
    if (count === 0) return [];
    return count === 1 ? singular : `${count} ${plural}`;
  });
}

function settingsIn(turn: Turn): readonly string[] {
  const changed = changedValues(turn, playSettings(turn.lab));
  return Object.keys(changed).length > 0 ? [`the setting “${valuesText(turn.lab, changed, "titles")}”`] : [];
}

function rulesClause(turn: Turn, needed: readonly string[], presenter: Presenter): string {
  const unmet = unmetRules(turn.lab, turn.setup);
  const violated = violationsUpTo(turn).map(({ property }) => property.id);
  const missing = [...needed, ...unmet.filter(({ protects }) => violated.includes(protects)).map(({ id }) => id)];
  if (missing.length > 0) return `, without ${joinList(missing.map((id) => `“${presenter.rule(id)}”`))}`;
  return turn.lab.rules.length > 0 && turn.setup.off.length + unmet.length === 0 ? ", with every rule on" : "";
}

/** Returns a sentence or two on the run that reaches a goal at the cursor, and `needed` these rules off to do so. */
export function priceOf(turn: Turn, needed: readonly string[], presenter: Presenter): string {
  const means = joinList([...faultsIn(turn), ...settingsIn(turn)]) || formatCount(movesOf(turn).length, "move");
  const [broken] = brokenAssumptions(turn.run, turn.cursor);
  const caveat = broken ? ` It also broke the assumption that ${broken.assumption.text}.` : "";
  return `It took ${means}${rulesClause(turn, needed, presenter)}.${caveat}`;
}
