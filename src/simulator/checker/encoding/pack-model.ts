// Encodes the states of any `Model` as tuples of integer ids, deriving the fields from its initial state
// (`record-encoding.ts`). The checker cannot tell which fields an action reads, so it caches no transitions; network
// models (`pack-network.ts`) and parts models (`pack-parts.ts`) are searched several times faster.
import { canonicalJson } from "#simulator/kernel/canonical";
import type { Model } from "#simulator/kernel/model";
import { InternerRegistry } from "./interner";
import { enumerateChoices } from "./enumerate-choices";
import type { PackedModel } from "./packed";
import { RecordEncoding } from "./record-encoding";

export interface ModelAction<A> {
  readonly action: A;
  readonly picks: readonly number[];
}

export function packModel<S, A>(model: Model<S, A>): PackedModel<S, ModelAction<A>> {
  const encoding = new RecordEncoding(model.init);
  const stateOf = (ids: Int32Array): S => encoding.decode(ids) as S;
  const init = new Int32Array(encoding.size);
  encoding.encode(model.init, init);
  const next = new Int32Array(encoding.size);
  const outcomesOf = (state: S, action: A) => enumerateChoices((pick) => model.next(state, action, pick, 0));
  return {
    init,
    interners: new InternerRegistry(),
    sizes: () => encoding.sizes(),
    rules: [],
    append: () => {
      throw new Error("A plain model has no channels to append to.");
    },
    successors: (ids, visit) => {
      const state = stateOf(ids);
      let code = 0;
      for (const action of model.enabled(state))
        for (const { result, picks } of outcomesOf(state, action)) {
          next.set(ids);
          encoding.encode(result, next);
          visit(code++, next, { action, picks });
        }
    },
    properties: model.properties,
    propertyFields: Int32Array.from(init.keys()),
    verdicts: (ids) => {
      const state = stateOf(ids);
      return model.properties.reduce((bits, property, at) => (property.holds(state) ? bits | (1 << at) : bits), 0);
    },
    affectsVerdicts: () => true,
    bytes: () => encoding.bytes,
    alike: [],
    state: stateOf,
    action: () => {
      throw new Error("A plain model has no rules to look up actions in.");
    },
    fairnessKey: ({ action }) => canonicalJson(action),
  };
}
