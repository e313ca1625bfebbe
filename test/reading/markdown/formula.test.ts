// A TeX formula renders as plain MathML with the symbols that were typed, or yields an error message.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { renderFormula } from "#reading/markdown/formula";
import { elements, readHtml, textOf } from "../page/read-html";

function set(tex: string, display = false): string {
  const made = renderFormula(tex, display);
  if (made.kind === "invalid") throw new Error(made.message);
  return made.html;
}

const invisible = /[\s\u2061-\u2063\u200b]/g;
const shown = (tex: string): string =>
  textOf(readHtml(set(tex)))
    .normalize("NFKC")
    .replaceAll(invisible, "");

/** Asserts that `html` contains only MathML elements, without styles, links or event handlers. */
function expectPlain(html: string): void {
  for (const { tag, attributes } of elements(readHtml(html))) {
    expect(tag).toMatch(/^m[a-z]+$/);
    expect(Object.keys(attributes).join(" ")).not.toMatch(/style\b(?<!displaystyle)|href|\bon/);
  }
}

describe("renderFormula", () => {
  it.each([
    ["Q_1 \\cap Q_2 \\neq \\emptyset", "Q1∩Q2≠∅"],
    ["n \\ge 2f + 1", "n≥2f+1"],
    ["\\lfloor N/2 \\rfloor + 1", "⌊N/2⌋+1"],
    ["\\frac{14}{10} = 1.4", "1410=1.4"],
    ["\\mathrm{Var}(X) \\text{ if } x > 0", "Var(X)ifx>0"],
    ["\\begin{cases} 1 & x > 0 \\\\ 0 & \\text{otherwise} \\end{cases}", "{1x>00otherwise"],
    ["\\begin{array}{l|c} a & b\\\\ \\hline c & d\\end{array}", "abcd"],
    ["\\{1, \\ldots, n\\}", "{1,...,n}"],
    ["x \\xrightarrow{a} \\underbrace{y+z}_{n}", "x→ay+z⏟n"],
  ])("renders the expected symbols: %s", (tex, signs) => {
    expect(shown(tex)).toBe(signs);
    expectPlain(set(tex));
  });

  it.each([
    ["50% of x", "50%ofx"],
    ["# a", "#a"],
    ["\\text{acks_sent & 100% #2}", "acks_sent&100%#2"],
    ["\\text{a^b}", "a^b"],
    ["5\\% \\text{of\\_all}", "5%of_all"],
  ])("preserves characters that TeX reserves: %s", (tex, signs) => expect(shown(tex)).toBe(signs));

  it("renders overlines, underlines and boxes with CSS classes", () => {
    expect(set("\\overline{a}")).toContain('class="line-above"');
    expect(set("\\underline{a}")).toContain('class="line-below"');
    expect(set("\\boxed{a}")).toContain('class="boxed"');
  });

  it.each([
    ["\\foo", "Invalid formula: Unsupported function name: \\foo."],
    ["{a", "Invalid formula: Expected '}', got the end."],
    ["a_b_c", "Invalid formula: Double subscript."],
    ["x".repeat(5000), "This formula is too long."],
    ["\\ref{a}", "Invalid formula: links and references do not work in formulas."],
  ])("explains why a formula is invalid: %s", (tex, message) =>
    expect(renderFormula(tex, false)).toEqual({ kind: "invalid", message }),
  );

  it.each([
    "\\href{javascript:alert(1)}{x}",
    "\\includegraphics{x}",
    "\\style{color:red}{x}",
    "\\def\\x{\\x\\x}\\x",
    "\\constructor",
  ])("rejects links, images, styles, recursive macros and unknown commands: %s", (tex) =>
    expect(renderFormula(tex, false).kind).toBe("invalid"),
  );

  it("never throws on random input, and emits only plain MathML", async () => {
    const pieces = ["\\frac", "{", "}", "^", "_", "&", "\\\\", "\\left(", "\\right)", "\\begin{cases}", "\\end{cases}"];
    const piece = fc.constantFrom(...pieces, "\\text{<b>}", "x", "<script>", '"', "'", " ", "\\sqrt[", "]", "%", "#1");
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 30 }), (all) => {
        const made = renderFormula(all.join(""), true);
        if (made.kind === "formula") expectPlain(made.html);
      }),
      { numRuns: Number(process.env["FUZZ_RUNS"] ?? 500) },
    );
  });
});
