// Three abuse detectors: a word list, and naive Bayes over words or over words and word pairs.
import { memoizeRecent } from "../chart-kit";
import { generateComments, type LabelledComment } from "./comments";

export type Scorer = "list" | "words" | "pairs";

const blocklist = new Set(["gull", "fool", "rat", "toad"]);

const featuresOf = ({ words }: LabelledComment, pairs: boolean): ReadonlySet<string> =>
  new Set(pairs ? [...words, ...words.slice(1).map((word, at) => `${words[at]} ${word}`)] : words);

const trainingExamples = 2000;

/** Returns each feature's log-likelihood ratio for the label "abuse". */
const trainWeights = memoizeRecent((pairs: boolean, confusion: number): ReadonlyMap<string, number> => {
  const all = (["hill", "shore"] as const).flatMap((group) => [
    ...generateComments(group, false, trainingExamples, 1),
    ...generateComments(group, true, trainingExamples, 1),
  ]);
  const labelCounts = new Map<string, [harmless: number, abuse: number]>();
  const totals: [harmless: number, abuse: number] = [0, 0];
  let friendly = 0;
  for (const comment of all) {
    // Annotators mislabel `confusion` per cent of the friendly uses of "gull" as abuse.
    const confused = !comment.abuse && comment.words.includes("gull") && (37 * friendly++) % 100 < confusion;
    const label = comment.abuse || confused ? 1 : 0;
    totals[label]++;
    for (const feature of featuresOf(comment, pairs)) {
      const counts = labelCounts.get(feature) ?? [0, 0];
      counts[label]++;
      labelCounts.set(feature, counts);
    }
  }
  const shares = ([harmless, abuse]: typeof totals) =>
    [(harmless + 1) / (totals[0] + 2), (abuse + 1) / (totals[1] + 2)] as const;
  return new Map(
    [...labelCounts].map(([feature, counts]) => {
      const [inHarmless, inAbuse] = shares(counts);
      return [feature, Math.log(inAbuse / inHarmless)];
    }),
  );
});

/** Returns the detector's confidence that a comment is abusive, from 0 to 100. */
export function abuseScore(scorer: Scorer, confusion: number, comment: LabelledComment): number {
  if (scorer === "list") return comment.words.some((word) => blocklist.has(word)) ? 100 : 0;
  const weights = trainWeights(scorer === "pairs", confusion);
  const sum = [...featuresOf(comment, scorer === "pairs")].reduce(
    (all, feature) => all + (weights.get(feature) ?? 0),
    0,
  );
  return 100 / (1 + Math.exp(-sum));
}

/** Returns the index of the word that counts most against a comment, or −1 if none does. */
export function mostSuspiciousWord(scorer: Scorer, confusion: number, { words }: LabelledComment): number {
  if (scorer === "list") return words.findIndex((word) => blocklist.has(word));
  const weights = trainWeights(scorer === "pairs", confusion);
  const evidence = words.map((word) => (/\w/.test(word) ? (weights.get(word) ?? 0) : 0));
  const strongest = Math.max(...evidence);
  return strongest > 0 ? evidence.indexOf(strongest) : -1;
}
