// Validates a user's model and wraps its functions, so that errors name the action and state in the model's own terms.
import type { Model, Property } from "#simulator/kernel/model";
import type { PartsModel } from "#simulator/kernel/parts";

const kinds = ["always", "reachable"];

/** Throws a descriptive error for the first invalid property. */
export function checkProperties(properties: unknown): void {
  if (!Array.isArray(properties)) throw new Error("The properties of a model are a list.");
  for (const [at, property] of (properties as readonly Partial<Property<unknown>>[]).entries()) {
    const name = property.id ?? property.title ?? `number ${at + 1}`;
    const kind: unknown = property.kind;
    if (!kinds.includes(String(kind))) {
      const given = kind === undefined ? "has no kind" : `has the kind ${JSON.stringify(kind)}`;
      throw new Error(`The property ${name} ${given}. It is "always" or "reachable".`);
    }
    if (typeof property.holds !== "function") throw new Error(`The property ${name} has no function "holds".`);
  }
}

const shown = (value: unknown): string => {
  const text = JSON.stringify(value) ?? String(value);
  return text.length > 400 ? `${text.slice(0, 400)}…` : text;
};

/** Recognises the TypeError caused by mutating a frozen state. */
const isChange = (message: string): boolean =>
  /read only|not extensible|cannot (?:add|delete|define|assign|redefine)/i.test(message);

function guarded<T>(work: () => T, where: string): T {
  try {
    return work();
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    const why = isChange(message)
      ? "changes the state that it is given. It has to return a new one"
      : `throws an error: ${message}`;
    throw new Error(`${where} ${why}.`, { cause: error });
  }
}

/** Wraps a model so that its exceptions report the action and state that caused them. */
export function withErrorContext<S, A>(model: Model<S, A>): Model<S, A> {
  return {
    init: model.init,
    enabled: (state) => guarded(() => model.enabled(state), `enabled, in state ${shown(state)},`),
    next: (state, action, pick, now) =>
      guarded(
        () => model.next(state, action, pick, now),
        `next, for action ${shown(action)} in state ${shown(state)},`,
      ),
    properties: model.properties.map((property) => ({
      ...property,
      holds: (state) => guarded(() => property.holds(state), `The property ${property.id}, in state ${shown(state)},`),
    })),
  };
}

export function partsWithErrorContext<V>(model: PartsModel<V>): PartsModel<V> {
  return {
    ...model,
    rules: model.rules.map((rule) => ({
      ...rule,
      next: (values) => guarded(() => rule.next(values), `The rule ${rule.name}, for ${shown(values)},`),
    })),
  };
}
