// Names a paper's pages by their printed numbers, else by the file's page labels, else by counting.
import { linesByPage, type PaperLine } from "../text/lines";
import { pagesRead, type PaperText } from "../text/paper-text";

export interface PageLabels {
  /** `page` is 1-based. */
  readonly labelOf: (page: number) => string;
  /** Undefined if no page has this name. */
  readonly pageOf: (name: string) => number | undefined;
}

/** Empty strings in `labels` count as missing. */
export function inferPageLabels(
  { lines, pages, chapter }: Pick<PaperText, "lines" | "pages" | "chapter">,
  labels: readonly string[] | undefined,
): PageLabels {
  // Proceedings may print their own numbers beside the paper's.
  const [offset, ...otherOffsets] = printedPageOffsets(lines, pagesRead({ pages, chapter }).length);
  const nameOf = (page: number): string => {
    if (offset === undefined) return labels?.[page - 1]?.trim() || String(page);
    // Cover pages before page 1 get Roman numerals.
    return page + offset >= 1 ? String(page + offset) : toRoman(page);
  };
  const byName = new Map(pages.map((_, index) => [nameOf(index + 1), index + 1] as const).toReversed());
  const inRange = (page: number): number | undefined => (page >= 1 && page <= pages.length ? page : undefined);
  const labelled = (name: string): number | undefined => inRange((labels?.indexOf(name) ?? -1) + 1);
  return {
    labelOf: nameOf,
    // A note may cite the cover as "p. 0".
    pageOf: (name) =>
      byName.get(name) ??
      inRange(Number(name) - (offset ?? 0)) ??
      labelled(name) ??
      inRange(Number(name)) ??
      otherOffsets.map((other) => inRange(Number(name) - other)).find(Boolean),
  };
}

function toRoman(page: number): string {
  const digits = [
    [10, "x"],
    [9, "ix"],
    [5, "v"],
    [4, "iv"],
    [1, "i"],
  ] as const;
  let left = page;
  let name = "";
  for (const [value, numeral] of digits) for (; left >= value; left -= value) name += numeral;
  return name;
}

/** Returns the numbers in a page's top and bottom lines, one of which may be its page number. */
export function headerFooterNumbers(page: readonly PaperLine[]): readonly number[] {
  const lines = page.toSorted((one, other) => other.top - one.top);
  return [...lines.slice(0, 2), ...lines.slice(-2)].flatMap(({ text }) =>
    (text.match(/(?<![\d.])\d{1,4}(?![\d.])/g) ?? []).map(Number),
  );
}

/** Returns the printed page number minus the 1-based index, if at least half of the pages agree on it. */
export const printedPageOffset = (lines: readonly PaperLine[], pages: number): number | undefined =>
  printedPageOffsets(lines, pages)[0];

/** Returns every such offset, commonest first. */
function printedPageOffsets(lines: readonly PaperLine[], pages: number): readonly number[] {
  const votes = new Map<number, number>();
  for (const [number, page] of linesByPage(lines))
    for (const printed of new Set(headerFooterNumbers(page)))
      votes.set(printed - number, (votes.get(printed - number) ?? 0) + 1);
  return [...votes]
    .filter(([, count]) => count >= 2 && count >= pages * 0.5)
    .toSorted(([, one], [, other]) => other - one)
    .map(([offset]) => offset);
}
