// Merges sentences that differ only in their subject: “S2 and S3 grant their votes to S1.”
import { deepEqual } from "#simulator/kernel/canonical";
import { nodeList, type Phrase, type PhraseFragment, phrase } from "#simulator/kernel/phrase";

/** Returns whether two sentences say the same thing about their subjects, which must be nodes. */
export const sharePredicate = ([a, ...aRest]: Phrase, [b, ...bRest]: Phrase): boolean =>
  a?.kind === "node" && b?.kind === "node" && deepEqual(aRest, bRest);

/** Returns `lead` with the subjects of all the `sentences` that share its predicate, listed in the given `order`. */
export function withSharedSubject(lead: Phrase, sentences: readonly Phrase[], order: readonly string[]): Phrase {
  const predicate = lead.slice(1);
  const subjects = sentences.filter((sentence) => sharePredicate(sentence, lead)).map(([subject]) => subject);
  const nodes = order.filter((node) => subjects.some((subject) => subject?.kind === "node" && subject.node === node));
  if (nodes.length < 2 || !/^ [a-z]/.test(textOf(predicate[0]))) return lead;
  const plural = pluralOf(withTextJoined(predicate));
  // “Each of” takes a singular verb, so it is correct for any sentence.
  return plural ? phrase`${nodeList(nodes)}${plural}` : phrase`Each of ${nodeList(nodes)}${predicate}`;
}

const textOf = (fragment: PhraseFragment | undefined): string => (fragment?.kind === "text" ? fragment.text : "");

/** Joins adjacent text fragments, so that a pattern can match across them. */
const withTextJoined = (fragments: Phrase): Phrase =>
  fragments.reduce<Phrase>((joined, part) => {
    const last = joined.at(-1);
    return last?.kind === "text" && part.kind === "text"
      ? [...joined.slice(0, -1), { ...last, text: last.text + part.text }]
      : [...joined, part];
  }, []);

const FIRST_VERB = /^ ([a-z]+s)\b/;
/** A second verb, recognised by the word that follows it: “and fetches again”. */
const SECOND_VERB = /( and )([a-z]+s)(?= (?:it|them|again|an?|the|to)\b| “| $)/g;
/** “its” with a short noun phrase: “its vote to”, “its high watermark.” */
const POSSESSION = /\bits (?!own\b)((?:[a-z]+ )??[a-z]*[a-rt-wz])(?=[.,]| (?:to|in|for|with|from)\b)/g;
/** Words that may introduce another verb or pronoun that agrees with the subject. */
const UNSAFE = /\b(?:and|but|so|then|its|itself|because|which|when|until)\b|\bit (?!to\b)[a-z]|[;:]|, /;

/** Puts a predicate into the plural. Returns undefined unless it has one of a few forms that are known to be safe. */
function pluralOf(predicate: Phrase): Phrase | undefined {
  const rest = predicate.map((part) => textOf(part).replaceAll(SECOND_VERB, "").replaceAll(POSSESSION, ""));
  if (!FIRST_VERB.test(textOf(predicate[0])) || rest.some((words) => UNSAFE.test(words))) return undefined;
  return predicate.map((part, at) => {
    if (part.kind !== "text") return part;
    const text = part.text
      .replaceAll(SECOND_VERB, (_, and: string, verb: string) => and + pluralVerb(verb))
      .replaceAll(POSSESSION, (_, noun: string) => `their ${noun}${/[cs]h$/.test(noun) ? "es" : "s"}`);
    return { ...part, text: at === 0 ? text.replace(FIRST_VERB, (_, verb: string) => ` ${pluralVerb(verb)}`) : text };
  });
}

const IRREGULAR: Readonly<Record<string, string>> = { is: "are", was: "were", has: "have", caches: "cache" };

const pluralVerb = (verb: string): string =>
  IRREGULAR[verb] ?? verb.replace(/(?<=..)ies$/, "ys").replace(/(?<=ch|sh|ss|x|o)es$|s$/, "");
