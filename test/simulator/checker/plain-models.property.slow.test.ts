// Differential tests of `Model` and `PartsModel` exploration against a naive search on random models.
import { describe, expect, it } from "vitest";
import type { ExplorationResult } from "#simulator/checker/search/exploration";
import { exploreAll } from "#simulator/checker/search/explore";
import { packModel } from "#simulator/checker/encoding/pack-model";
import { packPartsModel } from "#simulator/checker/encoding/pack-parts";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { Model } from "#simulator/kernel/model";
import type { PartsModel } from "#simulator/kernel/parts";
import { keyedRandom, randomPurpose } from "#simulator/kernel/random";

const runs = Number(process.env["FUZZ_RUNS"] ?? 30);

const bounds = { statesMax: 2_000, bytesMax: 2 ** 26 };

type Held = number | readonly number[] | { readonly [key: string]: number };
type State = Readonly<Record<string, Held>>;
interface Change {
  readonly name: string;
  readonly reads: readonly string[];
  readonly writes: string;
}

const dice = (seed: number) => {
  let drawn = 0;
  return (size: number): number => Math.floor(keyedRandom(seed, randomPurpose.pick, 0, drawn++) * size);
};

/** The values that a part can take: numbers, lists of varying length and records with varying keys. */
const shapes: readonly Held[] = [0, 1, 2, [], [1], [1, 2], [2, 1], {}, { x: 1 }, { y: 1, x: 1 }, { y: 2 }];

/** Generates a random system: its parts, and changes that each write one part based on the values of several. */
function system(seed: number) {
  const below = dice(seed);
  const names = ["a", "b", "c"].slice(0, 1 + below(3));
  const nameOf = (): string => names[below(names.length)] ?? "a";
  const init: State = Object.fromEntries(names.map((name) => [name, shapes[below(shapes.length)] ?? 0]));
  const changes: readonly Change[] = Array.from({ length: 1 + below(6) }, (_, at) => ({
    name: `${at}`,
    reads: [...new Set([nameOf(), nameOf()])],
    writes: nameOf(),
  }));
  /** The possible next values of the written part: a pseudo-random but deterministic function of the values read. */
  const after = ({ name, reads, writes }: Change, state: State): readonly Held[] => {
    const seen = canonicalJson([...reads, writes].map((read) => state[read]));
    const number = [...`${name}${seen}`].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 1_000_003, seed);
    return Array.from({ length: number % 3 }, (_, at) => shapes[(number + at * 7) % shapes.length] ?? 0);
  };
  const one = nameOf();
  const other = nameOf();
  const never = canonicalJson([shapes[below(shapes.length)], shapes[below(shapes.length)]]);
  return { names, init, changes, after, claim: [one, other] as const, never };
}

const property = (kind: "always" | "reachable") => ({ id: kind, title: kind, kind });

function plain(seed: number): Model<State, readonly [change: number, outcome: number]> {
  const { init, changes, after, claim, never } = system(seed);
  const meets = (state: State): boolean => canonicalJson(claim.map((name) => state[name])) === never;
  return {
    init,
    enabled: (state) =>
      changes.flatMap((change, at) => after(change, state).map((_, outcome) => [at, outcome] as const)),
    next: (state, [at, outcome]) => {
      const change = changes[at] as Change;
      return { ...state, [change.writes]: after(change, state)[outcome] as Held };
    },
    properties: [
      { ...property("always"), holds: (state) => !meets(state) },
      { ...property("reachable"), holds: meets },
    ],
  };
}

function inParts(seed: number): PartsModel<Held> {
  const { names, init, changes, after, claim, never } = system(seed);
  const meets = (values: readonly Held[]): boolean => canonicalJson(values) === never;
  return {
    parts: names.map((name) => ({ name, init: init[name] as Held })),
    rules: changes.map((change) => {
      const parts = [...new Set([...change.reads, change.writes])];
      return {
        name: change.name,
        parts,
        next: (values) => {
          const state = Object.fromEntries(parts.map((part, at) => [part, values[at] as Held]));
          return after(change, state).map((held) =>
            parts.map((part, at) => (part === change.writes ? held : (values[at] as Held))),
          );
        },
      };
    }),
    properties: [
      { ...property("always"), parts: claim, holds: (values) => !meets(values) },
      { ...property("reachable"), parts: claim, holds: meets },
    ],
  };
}

/** Composes two symmetric copies of a system. */
function twins({ parts, rules, properties }: PartsModel<Held>): PartsModel<Held> {
  const both = ["one", "other"];
  const of = (which: string, names: readonly string[]): readonly string[] => names.map((name) => `${which} ${name}`);
  return {
    parts: both.flatMap((which) => parts.map((part) => ({ ...part, name: `${which} ${part.name}` }))),
    rules: both.flatMap((which) =>
      rules.map((rule) => ({ ...rule, name: `${which} ${rule.name}`, parts: of(which, rule.parts) })),
    ),
    properties: properties.map((claim) => ({
      ...claim,
      parts: both.flatMap((which) => of(which, claim.parts)),
      holds: (values) =>
        claim.holds(values.slice(0, claim.parts.length)) && claim.holds(values.slice(claim.parts.length)),
    })),
    alike: Object.fromEntries(
      both.map((which) => [
        which,
        of(
          which,
          parts.map(({ name }) => name),
        ),
      ]),
    ),
  };
}

/** A naive breadth-first search that stores the states as JSON in a set. */
function slowly(model: ReturnType<typeof plain>) {
  const seen = new Set([canonicalJson(model.init)]);
  const decided: Record<string, number> = {};
  let level: readonly State[] = [model.init];
  let depth: number = 0;
  for (; level.length > 0; depth++) {
    const next: State[] = [];
    for (const state of level) {
      for (const { id, kind, holds } of model.properties)
        if (holds(state) === (kind === "reachable")) decided[id] ??= depth;
      for (const action of model.enabled(state)) {
        const result = model.next(
          state,
          action,
          () => {
            throw new Error("No choice.");
          },
          0,
        );
        if (seen.size < seen.add(canonicalJson(result)).size) next.push(result);
      }
    }
    level = next;
  }
  return { states: seen.size, depth, decided };
}

const told = ({ states, depth, violations, witnesses }: ExplorationResult<unknown>) => ({
  states,
  depth,
  decided: Object.fromEntries([...violations, ...witnesses].map(({ property: id, path }) => [id, path.length])),
});

describe("exploration of plain models and parts models", () => {
  it("finds the same state counts, depths, verdicts and shortest lengths as a naive search, with valid paths", () => {
    let violated = 0;
    let large = 0;
    for (let seed = 1; seed <= runs; seed++) {
      const model = plain(seed);
      const truth = slowly(model);
      const found = exploreAll(packModel(model), { bounds });
      expect({ seed, ...told(found) }).toEqual({ seed, ...truth });
      expect({ seed, ...told(exploreAll(packPartsModel(inParts(seed)), { bounds })) }).toEqual({ seed, ...truth });
      for (const { property: id, path } of [...found.violations, ...found.witnesses]) {
        const last = path.reduce(
          (state, { action }) =>
            model.next(
              state,
              action,
              () => {
                throw new Error("No choice.");
              },
              0,
            ),
          model.init,
        );
        const claim = model.properties.find((one) => one.id === id);
        expect([seed, claim?.holds(last)]).toEqual([seed, claim?.kind === "reachable"]);
      }
      if (found.violations.length > 0) violated++;
      if (truth.states > 20) large++;
    }
    expect(violated).toBeGreaterThan(runs / 50);
    expect(large).toBeGreaterThan(runs / 30);
  });

  it("merges states that differ only by a permutation of symmetric parts", () => {
    let large = 0;
    for (let seed = 1; seed <= runs / 10; seed++) {
      const { states, complete } = exploreAll(packPartsModel(inParts(seed)), { bounds });
      if (!complete || states ** 2 > bounds.statesMax) continue;
      const { alike = {}, ...model } = twins(inParts(seed));
      const whole = told(exploreAll(packPartsModel(model), { bounds }));
      const reduced = exploreAll(packPartsModel({ ...model, alike }), { bounds });
      expect({ seed, states: whole.states }).toEqual({ seed, states: states ** 2 });
      expect({ seed, ...told(reduced) }).toEqual({ seed, ...whole, states: (states * (states + 1)) / 2 });
      if (states > 5) large++;
    }
    expect(large).toBeGreaterThan(0);
  });
});
