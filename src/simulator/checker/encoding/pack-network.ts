// Encodes a network model's states as tuples of integer ids, which is the form that the search works on (`packed.ts`).
import type { NetworkModel } from "#simulator/kernel/network";
import type { World } from "#simulator/kernel/world";
import { InternerRegistry } from "./interner";
import { propertyEvaluators } from "./property-evaluators";
import type { SearchAction } from "./node-states";
import { NetworkEncoding } from "./network-encoding";
import { networkRules } from "./network-rules";
import type { PackedModel } from "./packed";
import { ordinalReduction } from "./renumbering";
import { symmetryReduction } from "./symmetry";
import { classifyTiming } from "./step-timing";
import { fairnessKey } from "./fairness";

export function packNetwork<S, M, I>(model: NetworkModel<S, M, I>): PackedModel<World<S, M>, SearchAction<M, I>> {
  const interners = new InternerRegistry();
  const encoding = new NetworkEncoding(model, interners);
  const evaluators = propertyEvaluators(encoding);
  // Histories mention clients and values, so symmetry applies only if the model can rename their events.
  const symmetry = encoding.history && !model.symmetry?.renameEvent ? undefined : model.symmetry;
  return {
    init: encoding.encode(),
    interners,
    sizes: () => encoding.sizes(),
    rules: networkRules(encoding),
    append: (field, id, item) =>
      field === encoding.history?.field
        ? encoding.history.histories.add(id, item)
        : encoding.channel(field).add(id, item),
    properties: model.properties,
    propertyFields: Int32Array.from(new Set(evaluators.flatMap(({ fields }) => fields))),
    verdicts: (ids) => {
      let bits = 0;
      for (const evaluator of evaluators) bits |= evaluator.verdicts(ids);
      return bits;
    },
    affectsVerdicts: (field, id, nextId) => evaluators.some((evaluator) => evaluator.affectsVerdict(field, id, nextId)),
    bytes: () => evaluators.reduce((sum, { bytes }) => sum + bytes, 0),
    alike: symmetry?.nodes ?? [],
    ...(symmetry && { canonicalize: symmetryReduction(encoding, symmetry) }),
    state: (ids) => encoding.decode(ids),
    action: (code) => encoding.locals.action(code),
    fairnessKey: (action) => (model.lastingCuts && action.action.type === "heal" ? undefined : fairnessKey(action)),
    isRequest: ({ action }) => action.type === "input",
    postponed: (step) => encoding.locals.postponed.get(step),
    timing: (ids, { action }) => classifyTiming(encoding, ids, action),
    ...(encoding.history && { hasOperations: () => (encoding.history?.histories.events.size ?? 0) > 0 }),
    ...(model.progress?.compared && { renumber: ordinalReduction(encoding, model.progress.compared) }),
  };
}
