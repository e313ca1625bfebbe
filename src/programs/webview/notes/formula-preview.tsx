// Typesets a note's formulas while it is being written. The typesetter loads with the first formula.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { useImport } from "../ui/use-loaded";
import { formulasIn } from "./typed-markdown";

export function FormulaPreview({ text }: { readonly text: string }): JSX.Element | null {
  const formulas = formulasIn(text);
  if (formulas.length === 0) return null;
  return (
    <div class="formula-preview" role="group" aria-label="Preview">
      <span aria-hidden="true">Preview</span>
      <div>
        {formulas.map((tex) => (
          <Formula tex={tex} />
        ))}
      </div>
    </div>
  );
}

function Formula({ tex }: { readonly tex: string }): JSX.Element {
  const { value: typesetter, error } = useImport(() => import("#reading/markdown/formula"));
  const formula = useMemo(() => typesetter?.renderFormula(tex, true), [typesetter, tex]);
  if (formula?.kind !== "formula") return <small>{formula?.message ?? error}</small>;
  return <div dangerouslySetInnerHTML={{ __html: formula.html }} />;
}
