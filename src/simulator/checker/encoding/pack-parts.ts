// Encodes the states of a `PartsModel` (`kernel/parts.ts`) as tuples of integer ids, with one field per part.
import type { PartsModel } from "#simulator/kernel/parts";
import { StructuralInterner } from "./structural-interner";
import { type Interner, InternerRegistry } from "./interner";
import type { PackedModel } from "./packed";
import type { RuleOutcome } from "../search/outcome-pool";
import type { Canonicalizer } from "./symmetry";
import type { TransitionRule } from "./transition-rule";
import { TupleMemo, cacheMiss } from "./tuple-memo";

export interface PartsAction {
  readonly rule: string;
  /** The index among the rule's outcomes. */
  readonly outcome: number;
}

export function packPartsModel<V>(
  model: PartsModel<V>,
): Omit<PackedModel<Readonly<Record<string, V>>, PartsAction>, "successors" | "timing" | "postponed" | "isRequest"> {
  const interners = new InternerRegistry();
  const structures = new StructuralInterner();
  const names = model.parts.map(({ name }) => name);
  const fieldOf = (name: string): number => {
    const at = names.indexOf(name);
    if (at < 0) throw new Error(`There is no part "${name}".`);
    return at;
  };
  const symmetricGroups = Object.values(model.alike ?? {}).map((parts) => parts.map(fieldOf));
  /** Interchangeable parts share the interner of the first, so that their ids are comparable. */
  const internerIndices = names.map(
    (_, field) =>
      symmetricGroups[0]?.[symmetricGroups.find((fields) => fields.includes(field))?.indexOf(field) ?? -1] ?? field,
  );
  const ownInterners = names.map(() => interners.create<V>((value) => String(structures.id(value))));
  const fieldInterners = internerIndices.map((field) => ownInterners[field] as Interner<V>);
  const internerOf = (field: number): Interner<V> => fieldInterners[field] as Interner<V>;
  const valueOf = (field: number, ids: Int32Array): V => internerOf(field).value(ids[field] as number);

  const actions: PartsAction[] = [];
  const rules = model.rules.map(({ name, parts, changes: writableParts = parts, next }): TransitionRule => {
    const fields = parts.map(fieldOf);
    const changes = writableParts.map(fieldOf);
    return {
      fields,
      changes,
      outcomes: (ids) => {
        const before = fields.map((field) => valueOf(field, ids));
        return next(before).flatMap((after, outcome): readonly RuleOutcome[] => {
          const changed = fields.flatMap((field, at) =>
            after[at] === before[at] ? [] : [[field, after[at] as V] as const],
          );
          if (changed.some(([field, value]) => model.parts[field]?.within?.(value) === false)) return [];
          const changedIds = changed
            .map(([field, value]) => [field, internerOf(field).id(value)] as const)
            .filter(([field, id]) => id !== ids[field]);
          const [undeclared] = changedIds.find(([field]) => !changes.includes(field)) ?? [];
          if (undeclared !== undefined)
            throw new Error(`The rule "${name}" changes "${names[undeclared]}" without declaring it.`);
          // Self-loops are omitted, because they reach no new state.
          return changedIds.length === 0
            ? []
            : [{ action: actions.push({ rule: name, outcome }) - 1, changes: changedIds, sends: [] }];
        });
      },
    };
  });

  const evaluator = propertyEvaluator(model, fieldOf, valueOf);

  return {
    init: Int32Array.from(model.parts, ({ init }, field) => internerOf(field).id(init)),
    interners,
    rules: mergeRules(rules),
    append: () => {
      throw new Error("A PartsModel has no channels to append to.");
    },
    sizes: () => fieldInterners.map(({ size }) => size),
    properties: model.properties,
    propertyFields: evaluator.fields,
    verdicts: evaluator.verdicts,
    affectsVerdicts: (field) => evaluator.fields.includes(field),
    bytes: () => evaluator.bytes() + structures.bytes,
    alike: Object.keys(model.alike ?? {}),
    ...(symmetricGroups.length > 1 && { canonicalize: sortGroups(symmetricGroups) }),
    state: (ids) => Object.fromEntries(names.map((name, field) => [name, valueOf(field, ids)])),
    action: (code) => actions[code] as PartsAction,
    fairnessKey: ({ rule }) => rule,
  };
}

/** Returns an evaluator that caches each property's verdict by the ids of the parts that the property reads. */
function propertyEvaluator<V>(
  { properties }: PartsModel<V>,
  fieldOf: (name: string) => number,
  valueOf: (field: number, ids: Int32Array) => V,
) {
  const cached = properties.map((property) => ({
    property,
    fields: Int32Array.from(property.parts, fieldOf),
    memo: new TupleMemo(property.parts.length),
  }));
  return {
    fields: Int32Array.from(new Set(cached.flatMap(({ fields }) => [...fields]))),
    verdicts: (ids: Int32Array): number => {
      let bits = 0;
      for (let at = 0; at < cached.length; at++) {
        const { property, fields, memo } = cached[at] as (typeof cached)[number];
        let holds = memo.get(ids, fields);
        if (holds === cacheMiss) {
          holds = memo.set(ids, fields, property.holds(Array.from(fields, (field) => valueOf(field, ids))) ? 1 : 0);
        }
        bits |= holds << at;
      }
      return bits;
    },
    bytes: (): number => cached.reduce((sum, { memo }) => sum + memo.bytes, 0),
  };
}

/** Symmetry reduction: sorts the interchangeable groups of fields by their ids. */
const sortGroups =
  (groups: readonly (readonly number[])[]): Canonicalizer =>
  (ids) => {
    const isLess = (one: readonly number[], other: readonly number[]): boolean => {
      const at = one.findIndex((field, position) => ids[field] !== ids[other[position] as number]);
      return at >= 0 && (ids[one[at] as number] as number) < (ids[other[at] as number] as number);
    };
    for (let end = 1; end < groups.length; end++) {
      for (let at = end; at > 0 && isLess(groups[at] as readonly number[], groups[at - 1] as readonly number[]); at--) {
        (groups[at] as readonly number[]).forEach((field, position) => {
          const other = (groups[at - 1] as readonly number[])[position] as number;
          [ids[field], ids[other]] = [ids[other] as number, ids[field] as number];
        });
      }
    }
  };

/** Merges each rule into one that reads a superset of its fields, so that one cache lookup serves both. */
function mergeRules(rules: readonly TransitionRule[]): readonly TransitionRule[] {
  const groups: TransitionRule[][] = [];
  for (const rule of rules.toSorted((a, b) => b.fields.length - a.fields.length)) {
    const wider = groups.find(([widest]) => rule.fields.every((field) => widest?.fields.includes(field)));
    if (wider) wider.push(rule);
    else groups.push([rule]);
  }
  return groups.map((group) => ({
    fields: group[0]?.fields ?? [],
    changes: group.flatMap(({ changes = [] }) => changes),
    outcomes: (ids) => group.flatMap(({ outcomes }) => outcomes(ids)),
  }));
}
