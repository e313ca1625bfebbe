// The rules at which the reader arrived in “Invent it”, for their notebook.
import { flawsOf, repairsIn } from "#simulator/lab-kit/invent/design";
import type { Lab, ProtocolRule } from "#simulator/lab-kit/lab";
import type { Scene } from "#reading/model/scene";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import { storedInvention } from "../../platform/wins";

export interface InventedRule {
  readonly key: string;
  readonly lab: string;
  /** Undefined for the remedy of an outage. */
  readonly rule: ProtocolRule | undefined;
  /** The repair that the reader kept. */
  readonly text: string;
  /** Relates it to the paper's rule, and names the repairs that failed first. */
  readonly detail: string;
}

/** Returns the ids of a guide's simulations whose act the reader has finished. */
export const inventedLabs = (scenes: readonly Scene[]): readonly string[] =>
  [...new Set(scenes.flatMap(({ cue }) => (cue.kind === "run" ? cue.target.lab : [])))].filter(
    (lab) => storedInvention(lab).get() !== undefined,
  );

export function inventedRules(lab: Lab, presenter: Presenter): readonly InventedRule[] {
  const { design = [], beaten = [], remedy } = storedInvention(lab.id).get() ?? {};
  const repairs = repairsIn(lab, design).map(({ rule, proposal, text }) => {
    const rivals = flawsOf(lab).find((flaw) => flaw.rule === rule)?.repairs ?? [];
    const failures = rivals
      .filter(({ id }) => beaten.includes(id))
      .map((failed) => `This failed first: ${failed.text}`);
    const relation = proposal ? `My own variant of “${rule.title}”.` : `This is the rule “${rule.title}”.`;
    return {
      key: `${lab.id}/${rule.id}`,
      lab: lab.id,
      rule,
      text: applyVocabulary(text, presenter),
      detail: applyVocabulary([relation, ...failures].join(" "), presenter),
    };
  });
  const outage = lab.invention?.outage;
  const kept = outage?.remedies.find(({ id }) => id === remedy);
  if (!outage || !kept) return repairs;
  const words = { text: applyVocabulary(kept.text, presenter), detail: applyVocabulary(outage.lesson, presenter) };
  return [...repairs, { key: `${lab.id} outage`, lab: lab.id, rule: undefined, ...words }];
}
