// A quotation's words, in which the formulas that the reader has typed are typeset.
import type { JSX } from "preact";
import { splitAtFormulas, texOf, typedFormulas } from "#reading/markdown/quoted-formulas";
import type { Citation } from "#reading/model/note";
import { importWithRetry } from "../platform/import-with-retry";
import { useLoaded } from "../ui/use-loaded";

interface Props {
  /** The citation's quotation, which may have been shortened. */
  readonly words: string;
  readonly citation: Citation | undefined;
}

export const QuotedWords = ({ words, citation }: Props): JSX.Element => (
  <>
    “
    {splitAtFormulas(words, typedFormulas(citation)).map((part, at) =>
      at % 2 === 0 ? part : <InlineFormula source={part} />,
    )}
    ”
  </>
);

/** Shows the source until the typesetter has loaded, and if the formula is invalid. */
function InlineFormula({ source }: { readonly source: string }): JSX.Element {
  const { value: formula } = useLoaded(
    async () => (await importWithRetry(() => import("#reading/markdown/formula"))).renderFormula(texOf(source), false),
    source,
  );
  return formula?.kind === "formula" ? <span dangerouslySetInnerHTML={{ __html: formula.html }} /> : <>{source}</>;
}
