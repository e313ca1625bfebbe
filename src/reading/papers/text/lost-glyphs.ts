// Some PDFs do not say which characters their glyphs stand for. A ligature is then extracted as a gap, as in
// "e cient", and some of ACM's PDFs yield accented letters for quotation marks and dashes.
import { escapeRegExp } from "#base/text";

/**
 * The starts of common words that have a ligature. A full stop marks the end of a word, where the remaining letters
 * would otherwise begin another one.
 */
const stems = `affect affin afford buffer coefficien cutoff. cutoffs. differ difficult diffus effect
  efficac efficien effort handoff. backoff. ineffect inefficien insufficien offer office officia offline
  offload offset reshuffle reshuffling shuffle shuffling suffer suffic suffix trade-off. trade-offs.
  tradeoff. tradeoffs. traffic unaffect amplific artifici benefit beneficia certific classific classifie
  confiden configur confirm define defini field. fields. fifth figur file. files. filesystem filter
  final. finally. finding finish finite first. five. fixed. identific identifie infinit justific justifie
  modific modifie notific notifie profil reconfigur refine satisfie significan simplific simplifie
  specific specifie undefin unifie verific verifie briefly conflict dataflow flash flexib float flow.
  flows. flush influenc overflow reflect workflow`.split(/\s+/);
const ligaturePattern = /ff[il]?|f[il]/;
/** What an unmapped glyph is extracted as: a control character, a stray symbol, or a private code. */
const unmapped = "\\0-\\x1f\\ufffd\\u21b5\\ue000-\\uf8ff";
/** Some control characters count as white space, and become a space. */
const gap = `(?!\\n)[ ${unmapped}]`;
/** A ligature counts as lost once this many different words lack it. */
const damagedWordsMin = 2;

const words = stems.map((stem) => {
  const { 0: ligature = "", index = 0 } = ligaturePattern.exec(stem) ?? {};
  const head = stem.slice(0, index);
  const tail = stem.slice(index + ligature.length).replace(".", "");
  const end = stem.endsWith(".") ? "\\b" : "";
  // At either end of a word, the gap merges with the space beside it.
  const lost = head !== "" && tail !== "" ? gap : "[\\ufffd\\u21b5]?";
  const before = `(?<![\\w\\u00c0-\\u024f\\ufb00-\\ufb06’'])${escapeRegExp(head)}`;
  return { ligature, head, tail, pattern: tail === "" ? `${before}${end}${lost}` : `${before}${lost}${tail}${end}` };
});

/** Only a gap inside a word is evidence. */
const telltales = words.filter(({ head, tail }) => head !== "" && tail !== "" && head.length + tail.length >= 3);
const telltalePattern = new RegExp(`\\b(?:${telltales.map(({ head, tail }) => head + gap + tail).join("|")})`, "gi");

const acmPunctuation: Readonly<Record<string, string>> = { ł: "“", ž: "”", ś: "–", Ð: "—" };

const hasAcmPunctuation = (paper: string): boolean =>
  /(?<!\p{L})ł[a-zA-Z][^łž]{0,200}ž(?!\p{L})|[a-z]Ð[a-z]/u.test(paper);

/** Whether a repaired text still has a letter that, in this paper, may stand for punctuation. */
export const hasDoubtfulLetter = (repaired: string, paper: string): boolean =>
  Object.keys(acmPunctuation).some((letter) => repaired.includes(letter)) && hasAcmPunctuation(paper);

/** Returns a function that repairs a text from this paper. It changes nothing if the paper's glyphs are intact. */
export function lostGlyphRepair(paper: string): (text: string) => string {
  const damaged = new Set(
    (paper.match(telltalePattern) ?? []).map((word) => word.toLowerCase().replace(new RegExp(gap), " ")),
  );
  const evidence = telltales.filter(({ head, tail }) => damaged.has(`${head} ${tail}`));
  const lost = new Set(evidence.length < damagedWordsMin ? [] : evidence.map(({ ligature }) => ligature.slice(0, 2)));
  const repairs = words.filter(({ ligature }) => lost.has(ligature.slice(0, 2)));
  const pattern = new RegExp(repairs.map((word) => `(${word.pattern})`).join("|"), "gi");
  const withLigatures = (text: string): string =>
    text.replaceAll(pattern, (match: string, ...groups: readonly unknown[]) => {
      const { head = "", ligature = "", tail = "" } = repairs[groups.indexOf(match)] ?? {};
      return match.slice(0, head.length) + ligature + match.slice(match.length - tail.length);
    });
  const isMismapped = hasAcmPunctuation(paper);
  const withPunctuation = (text: string): string =>
    text.replaceAll(/(?<!\p{L})ł|ž(?!\p{L})|(?<=[\d ])ś(?!\p{L})|Ð/gu, (glyph) => acmPunctuation[glyph] ?? glyph);
  return (text) => {
    const whole = repairs.length === 0 ? text : withLigatures(text);
    return isMismapped ? withPunctuation(whole) : whole;
  };
}

/** Finds a query where the text lacks its ligatures. A space stands for one only within a word that we know. */
export function findWithLostLigatures(
  query: string,
  text: string,
): readonly { readonly index: number; readonly length: number }[] {
  const parts = query.toLowerCase().split(ligaturePattern);
  if (parts.length === 1 || parts.join("").length < 2) return [];
  const known = new Set([...text.matchAll(telltalePattern)].map(({ 0: word, index }) => index + word.search(gap)));
  return [...text.matchAll(new RegExp(parts.map(escapeRegExp).join(`(${gap})`), "gid"))]
    .filter(({ indices = [] }) => indices.slice(1).every(([at] = [0, 0]) => text[at] !== " " || known.has(at)))
    .map(({ 0: { length }, index }) => ({ index, length }));
}
