// A formula that a reader types into a quotation is typeset, and is stored and exported unchanged.
import { expect, it } from "vitest";
import { notebookAsMarkdown } from "#reading/export/notebook-markdown";
import { publicNotebook } from "#reading/export/public-notebook";
import { typedFormulas } from "#reading/markdown/quoted-formulas";
import { formatCitationBlock } from "#reading/notes/citation-block";
import { quotationWords } from "#reading/notes/quotation-text";

const tex = String.raw`$\{k \mapsto v_i\} * a * b$`;
const cited = (quotation: string, printed?: string) => ({
  reading: "crdt",
  page: "3",
  quotation,
  around: { prefix: "", suffix: "", start: 0, printed },
});
const written = (citation: ReturnType<typeof cited>) => formatCitationBlock(citation, "\n").split("\n")[0]!.slice(2);

it("reads a formula from the notes file as it was typed", () => {
  expect(quotationWords(String.raw`the **map** ${tex} of a\_b`, "the map k v of a_b")).toBe(`the map ${tex} of a_b`);
});

it("writes a typed formula unchanged, and reads it back", () => {
  const citation = cited(`a_b is ${tex}`, "a_b is k v");
  expect(written(citation)).toBe(String.raw`a\_b is ${tex}`);
  for (const anchored of [citation.quotation, undefined])
    expect(quotationWords(written(citation), anchored)).toBe(citation.quotation);
});

it.each([
  ["the paper's own dollar signs", cited("cd $HOME/$USER")],
  ["those of a corrected quotation", cited("cd $HOME/$USER now", "cd $HOME/$USER")],
  ["prices", cited("from $5 to $6", "from 5 to 6")],
  ["a comment", cited("$a <!-- b$", "a")],
  ["HTML", cited("$<img src=x>$", "a")],
  ["a tag that is closed after the formula", cited("$<img src=x$ alt=y>", "a")],
])("keeps as text %s", (_, citation) => {
  expect(typedFormulas(citation)).toEqual([]);
  expect(written(citation)).not.toMatch(/(?<!\\)\$/);
});

it("does not take a comparison for a tag", () => {
  const comparison = String.raw`$i<j \land k=1$`;
  expect(typedFormulas(cited(`${comparison} and $k>0$`, "a"))).toEqual([comparison, "$k>0$"]);
});

it("exports a typed formula unchanged, unless it follows a comment", () => {
  const exported = (context: string) =>
    notebookAsMarkdown(
      publicNotebook({
        title: "",
        subtitle: "",
        lists: [{ title: "", items: [{ context, formulas: [tex], text: "" }] }],
      }),
      "",
    );
  expect(exported(`“a_b ${tex}” · p. 3`)).toContain(String.raw`> “a\_b ${tex}” · p. 3`);
  expect(exported(`“a %% ${tex}” · p. 3`)).not.toContain("mapsto");
});
