// The paper's own words beside today's.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { wordFinder } from "#reading/markdown/word-finder";
import type { Path } from "#reading/path/path";

/** A session's glossary may cover several papers, so only the terms in this one's `text` are listed, if it has any. */
export function Glossary({
  words,
  text = "",
}: Pick<Path, "words"> & { readonly text: string | undefined }): JSX.Element {
  const used = useMemo(() => {
    const prose = text.replaceAll("\n", " ");
    return words.filter(({ terms }) => wordFinder(terms.split(", "))(prose).length > 0);
  }, [words, text]);
  return (
    <dl class="read-words">
      {(used.length > 0 ? used : words).map(({ terms, meaning }) => (
        <div key={terms}>
          <dt>{terms}</dt>
          <dd>{meaning}</dd>
        </div>
      ))}
    </dl>
  );
}
