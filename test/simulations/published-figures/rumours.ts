import { seededChoose } from "#simulator/kernel/choice-source";
import { type Settings, spreadRumour } from "#simulations/charts/rumours/epidemic";
import { publishedTables } from "#simulations/charts/rumours/published";
import type { Figure } from "./figure";

const columns = [
  ["residue", "share of sites that never hear"],
  ["traffic", "updates sent, a site"],
  ["last", "cycle in which the last site hears"],
] as const;
const means = new Map<string, Readonly<Record<"residue" | "traffic" | "last", number>>>();

/**
 * Averages enough runs to keep the sampling error several times smaller than the tolerance. A residue that must be
 * within 5% needs many runs. One under 0.005 needs few, because its tolerance of 0.0015 is nine standard errors of 150
 * runs. For the smallest residues, 2,500 runs contain about ten sites that miss the update.
 */
function mean(settings: Settings, rarity: number): Readonly<Record<"residue" | "traffic" | "last", number>> {
  const key = JSON.stringify(settings);
  const known = means.get(key);
  if (known) return known;
  const runs = rarity < 0.0001 ? 2500 : rarity >= 0.005 && rarity < 0.05 ? 1000 : 150;
  const chance = seededChoose(settings.k);
  const sum = { residue: 0, traffic: 0, last: 0 };
  for (let run = 0; run < runs; run++) {
    const found = spreadRumour(settings, chance);
    for (const [column] of columns) sum[column] += found[column] / runs;
  }
  means.set(key, sum);
  return sum;
}

const ways = [
  ["push", "counter"],
  ["push", "coin"],
  ["pull", "counter"],
] as const;

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const rumours: readonly Figure[] = ways.flatMap(([way, tires]) => {
  const { table, rows } = publishedTables[`${way} ${tires}`] ?? { table: "", rows: [] };
  return rows.flatMap((row, index) =>
    columns.map(([column, title], place): Figure => {
      const value = row[place] ?? NaN;
      // The residue is the fraction of sites that miss the update. Very small ones were published with one or two
      // digits and rest on few cases.
      const few = column === "residue" && value < 0.01;
      const share = column === "last" ? 0.08 : 0.05;
      const within =
        value < 0.0001
          ? { amount: value }
          : few
            ? { amount: 0.0015 }
            : column === "traffic"
              ? { amount: 0.1 }
              : { share };
      return {
        what: `${title}, ${way}, ${tires}, k = ${index + 1}`,
        source: `Demers and others, 1987, ${table}`,
        published: value,
        within,
        ours: () => mean({ way, tires, k: index + 1, sites: 1000 }, row[0])[column],
        differs: "By chance, and by the two digits of the table.",
      };
    }),
  );
});
