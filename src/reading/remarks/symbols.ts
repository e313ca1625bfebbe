// Finds where a paper and its remarks use the symbols that the remarks define.
import { escapeRegExp } from "#base/text";
import type { TextSpan } from "../anchors/searchable-text";
import type { KeyRow, PaperSymbol, Remark } from "./remark";

/**
 * Matches a name such as "PC1" even as a scan spells it ("PC I"), but neither "PC1′" nor the function "C1(t)". A
 * function is matched by its name, whatever its arguments.
 */
function patternOf(term: string): RegExp {
  const spelt = escapeRegExp(term.replace(/(?<=.)\(.*\)$/, ""))
    .replace(/(?<=[A-Z])\d$|(?<=[A-Z])\d(?=′)/, (digit) => (digit === "1" ? "(?: ?[1I]| l)" : ` ?${digit}`))
    .replace("′", " ?['′’]");
  const notAFunction = /^[A-Z]+\d$/.test(term) ? String.raw`(?!\(t\))` : "";
  const isWord = /^\p{L}/u.test(term);
  return new RegExp(isWord ? String.raw`(?<![\p{L}\d])${spelt}(?![\p{L}\d]| ?['′’](?!s))${notAFunction}` : spelt, "gu");
}

/** Returns a remark's own table or, if it has none, the symbols of earlier remarks that its text uses. */
export function keyOf(remark: Remark, remarks: readonly Remark[]): readonly KeyRow[] {
  if (remark.symbols.length > 0) return remark.symbols;
  const earlier = remarks.slice(0, Math.max(remarks.indexOf(remark), 0)).flatMap(({ symbols }) => symbols);
  const latest = new Map(earlier.map((symbol) => [symbol.term, symbol]));
  const words = `${remark.scene.headline} ${remark.text}`;
  return [...latest.values()].filter(({ term }) => isDistinctive(term) && patternOf(term).test(words));
}

/** A lone Latin letter is too often something else, such as an article or a name. */
const isDistinctive = (term: string): boolean => !/^[a-z](\(.*\))?$/i.test(term);

/** `start` is the offset of the passage whose remark has the definition. */
export interface PlacedDefinition extends PaperSymbol {
  readonly start: number;
}

/** Returns each use of a symbol in a paper's text, with the definition in force there, or else the first to come. */
export function findSymbols(
  text: string,
  definitions: readonly PlacedDefinition[],
): readonly (TextSpan & { readonly symbol: PaperSymbol })[] {
  const terms = new Set(definitions.map(({ term }) => term).filter(isDistinctive));
  return [...terms].flatMap((term) => {
    const own = definitions.filter((each) => each.term === term);
    return [...text.matchAll(patternOf(term))].flatMap(({ 0: found, index: start }) => {
      const symbol = own.findLast((each) => each.start <= start) ?? own[0];
      return symbol ? [{ start, end: start + found.length, symbol }] : [];
    });
  });
}
