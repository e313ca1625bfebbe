// Replaces a paper's terms with alternative names. It matches whole words, and preserves plurals and capitals.
import { escapeRegExp, upperFirst } from "#base/text";

/** The words that can follow a node's name, but not the article “A”. Verbs in -s and -ed are recognised by those. */
const afterName =
  /^(?:and|or|had|did|can|cannot|could|will|would|may|must|never|still|now|also|alone|already|only|then|to|in|at|with|for|took|sent|won|got|held|kept|knew|saw|wrote|left|(?!yes$)\p{Ll}+[^s]s|is|\p{Ll}+ed)$/u;

/** In “A crashed node may…”, the word in -ed is an adjective, because a noun and then a verb follow it. */
const withParticiple =
  /^A \p{Ll}+ed (?!(?:the|its|an?|both|all|two|three) )\p{Ll}+ (?:is|may|can|cannot|must|never|still|that|\p{Ll}+[^s]s)\b/u;

/** Returns whether the “A” at this offset is the indefinite article. */
function isArticle(text: string, offset: number): boolean {
  const [, next] = /^A (\p{Ll}+)/u.exec(text.slice(offset)) ?? [];
  if (next === undefined || !/(?:^|[.?!:] |“)$/.test(text.slice(0, offset))) return false;
  if (text.startsWith("A no longer ", offset)) return false;
  return !afterName.test(next) || withParticiple.test(text.slice(offset));
}

/**
 * Returns a function that replaces the keys of `replacements` with their values. A key with a capital letter is a name,
 * and matches only as it is written.
 */
export function wordReplacer(replacements: Readonly<Record<string, string>>): (text: string) => string {
  const all = Object.keys(replacements).sort((a, b) => b.length - a.length);
  if (all.length === 0) return (text) => text;
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}])(${all.map(escapeRegExp).join("|")})(s?)(?![\\p{L}\\p{N}])`, "giu");
  const lookUp = (word: string): string | undefined =>
    Object.hasOwn(replacements, word) ? replacements[word] : undefined;
  return (text) =>
    text.replaceAll(pattern, (found: string, word: string, plural: string, offset: number) => {
      const name = lookUp(word);
      const term = lookUp(word.toLowerCase());
      if (term === undefined || (name !== undefined && word !== word.toLowerCase()))
        return name === undefined || plural !== "" || isArticle(text, offset) ? found : name;
      const isCapital = found.charAt(0) !== found.charAt(0).toLowerCase();
      return `${isCapital ? upperFirst(term) : term}${plural}`;
    });
}
