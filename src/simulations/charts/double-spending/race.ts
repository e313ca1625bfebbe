// The probability that an attacker's secret branch catches up with the honest chain (Nakamoto, §11).

export const formulaOptions = {
  paper: "The paper's formula",
  exact: "Exact",
  overtake: "Exact, if a tie is not enough",
} as const;

/** `q` is the attacker's share of the CPU power, in per cent. */
export type Settings = Readonly<{ q: number; z: number; method: keyof typeof formulaOptions }>;

/**
 * Sums, over the number of blocks k that the attacker finds while the honest nodes find z, the probability of k times
 * that of making up the deficit. The paper takes k to be Poisson-distributed; the exact distribution is negative
 * binomial. Unlike the paper's code, this adds up the tail, because subtracting from 1 loses very small results.
 */
export function successProbability({ q: percent, z, method }: Settings): number {
  const q = percent / 100;
  const odds = q / (1 - q);
  const needed = method === "overtake" ? z + 1 : z;
  let density = method === "paper" ? Math.exp(-z * odds) : (1 - q) ** z;
  let sum = 0;
  for (let k = 0; k <= needed || density > sum * Number.EPSILON; k++) {
    sum += density * odds ** Math.max(0, needed - k);
    density *= (method === "paper" ? z * odds : q * (k + z)) / (k + 1);
  }
  return sum;
}

/** The smallest z for which the attacker succeeds with a probability below 0.1%. */
export function confirmationsNeeded(settings: Omit<Settings, "z">): number {
  let z = 0;
  while (successProbability({ ...settings, z }) >= 0.001) z++;
  return z;
}
