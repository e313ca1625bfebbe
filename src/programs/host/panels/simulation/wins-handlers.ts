// Keeps the wins of all pages with the rest of the reader's progress.
import { isObject, type JsonObject } from "#base/json";
import { uniqueBy } from "#base/maps";
import type { RpcHandlers } from "#programs/wire/rpc";
import {
  goalPrefix,
  goalWinsSchema,
  inventionSchema,
  winRecords,
  type Wins,
  type winsContract,
  winsPrefix,
} from "#programs/wire/wins";
import type { ListableStore } from "../../library/progress";
import { isSameJson } from "../../library/progress-document";

type GoalWin = Wins["goals"][string][number];

/** Sorts the shortest first and, among equals, those that say what their moves were. */
const compareWins = ([, moves, price]: GoalWin, [, otherMoves, otherPrice]: GoalWin): number =>
  moves - otherMoves || Number(!price) - Number(!otherPrice);

/** Keeps the shortest win of each goal, and the latest design for each simulation. */
function mergeWins(pooled: Wins, page: Wins): Wins {
  const known = new Map(Object.entries(pooled.goals));
  const goals = Object.entries(page.goals).map(([lab, wins]) => {
    const shortestFirst = [...(known.get(lab) ?? []), ...wins].toSorted(compareWins);
    return [lab, uniqueBy(shortestFirst, ([goal]) => goal)] as const;
  });
  const inventions = Object.entries(page.inventions).filter(
    ([lab, { finishedAt = 0 }]) => finishedAt >= (pooled.inventions[lab]?.finishedAt ?? 0),
  );
  return {
    goals: { ...pooled.goals, ...Object.fromEntries(goals) },
    inventions: { ...pooled.inventions, ...Object.fromEntries(inventions) },
  };
}

function recordOf(store: ListableStore, lab: string): JsonObject {
  const record = store.get(`${winsPrefix}${lab}`);
  return isObject(record) ? record : {};
}

/** Skips the entries that this version cannot read. */
function storedWins(store: ListableStore): Wins {
  const labs = store.keys().flatMap((key) => (key.startsWith(winsPrefix) ? key.slice(winsPrefix.length) : []));
  const goalsOf = (lab: string): GoalWin[] =>
    Object.entries(recordOf(store, lab))
      .filter(([name]) => name.startsWith(goalPrefix))
      .flatMap(([name, win]) => goalWinsSchema.safeParse([[name.slice(goalPrefix.length), win].flat()]).data ?? []);
  const inventions = labs.flatMap((lab) => {
    const invention = inventionSchema.safeParse(recordOf(store, lab)["invention"]).data;
    return invention ? [[lab, invention] as const] : [];
  });
  return {
    goals: Object.fromEntries(labs.map((lab) => [lab, goalsOf(lab)])),
    inventions: Object.fromEntries(inventions),
  };
}

export const winsHandlers = (store: ListableStore): RpcHandlers<typeof winsContract> => ({
  poolWins: async (wins) => {
    const merged = mergeWins(storedWins(store), wins);
    const writes = winRecords(merged).map(async ([key, entries]) => {
      const before = recordOf(store, key.slice(winsPrefix.length));
      const after = { ...before, ...entries };
      if (!isSameJson(after, before)) await store.update(key, after);
    });
    await Promise.all(writes);
    return merged;
  },
});
