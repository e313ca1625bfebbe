// The user's wins in the page's browser storage, from which a render can read them at once.
import { ignoring } from "#programs/wire/failures";
import type { RpcCall } from "#programs/wire/rpc";
import { goalWinsSchema, inventionSchema, type winsContract } from "#programs/wire/wins";
import type { ValueName } from "#programs/wire/stored-keys";
import { createStore } from "./store";
import { type Stored, storedNames, storedValue } from "./stored";

const goalsPrefix = "goals ";
const inventionPrefix = "invention ";
const goalsOf = (lab: string) => storedValue(`${goalsPrefix}${lab}`, goalWinsSchema);
const inventionOf = (lab: string) => storedValue(`${inventionPrefix}${lab}`, inventionSchema);

/** Undefined on a website, whose pages share their storage. */
let editor: RpcCall<typeof winsContract> | undefined;

const exchanges = createStore<number, void>(0, (count) => count + 1);

/** Calls `listener` after the other pages' wins have been stored. Returns the function that stops. */
export const onWinsPooled = exchanges.subscribe;

function readAll<T>(prefix: ValueName, storeOf: (lab: string) => Stored<T>): Record<string, T> {
  const entries = storedNames(prefix).flatMap((lab) => {
    const value = storeOf(lab).get();
    return value === undefined ? [] : [[lab, value] as const];
  });
  return Object.fromEntries(entries);
}

function pool(): void {
  editor?.("poolWins", { goals: readAll(goalsPrefix, goalsOf), inventions: readAll(inventionPrefix, inventionOf) })
    .then(({ goals, inventions }) => {
      for (const [lab, wins] of Object.entries(goals)) goalsOf(lab).set(wins);
      for (const [lab, invention] of Object.entries(inventions)) inventionOf(lab).set(invention);
      exchanges.dispatch();
    })
    .catch(ignoring("the page keeps its own wins, and sends them again with the next"));
}

/** Exchanges wins with the editor's other pages: now, after each win, and whenever the user returns to this page. */
export function poolWinsThrough(host: typeof editor): void {
  editor = host;
  pool();
  addEventListener("focus", pool);
}

const pooled = <T>({ get, set }: Stored<T>): Stored<T> => ({
  get,
  set: (value) => {
    const isStored = set(value);
    pool();
    return isStored;
  },
});

export const storedGoals = (lab: string) => pooled(goalsOf(lab));

/** A finished lesson is pooled as a win, apart from its simulation's goals. */
export const storedLesson = (lab: string) => storedGoals(`${lab} lesson`);

/** The design with which the user finished “Invent it”, for the act's tick and the reader's brief. */
export const storedInvention = (lab: string) => pooled(inventionOf(lab));
