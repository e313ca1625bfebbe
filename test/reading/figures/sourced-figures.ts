// Finds paragraphs of a session that quote a number without citing a source.

/** Matches a quotable number: a decimal, a percentage or a number with a unit. */
const figure =
  /\d+[.,]\d+|\d+\s*%|10⁻|\b\d+ (?:milliseconds?|ms|microseconds?|seconds?|tonnes|PB|regions|replicas|datacentres|times)\b/;

/** Matches a source: a section, table or figure reference, a footnote, or a link to a reading or simulation. */
const source =
  /§|\bTable \d|\bFigure \d|\[\^[^\]]+\](?!:)|^\[\^[^\]]+\]:|\]\((?:lab|reading):|\(A6|Protocol, |Core concepts|simulation|authors|the (?:experiment|test)/im;

/** Matches wording that declares the values in a part to be made-up examples. */
const example = /\binvented\b|\bSuppose\b|\bexample\b|\bAll times are\b/i;

export function unsourcedFigures(body: string): readonly string[] {
  return body
    .replace(/<!--.*?-->/g, "")
    .split(/^(?=#{2,3} |::: )/m)
    .flatMap((part) => {
      if (example.test(part)) return [];
      const code = [...part.matchAll(/^```[\s\S]*?^```/gm)].join("\n");
      const paragraphs = part
        .replace(/^```[\s\S]*?^```/gm, "")
        .split(/\n{2,}|\n(?=- )/)
        .filter((text) => !text.includes("\n| --- "));
      return paragraphs.filter((text) => figure.test(prose(text, code)) && !source.test(text));
    });
}

/** Strips link targets, formulas, inline code and any decimals that also appear in the part's code blocks. */
function prose(text: string, code: string): string {
  return text
    .replace(/^::: point .*/, "")
    .replace(/\]\([^)]*\)/g, "]")
    .replace(/`[^`]*`|\$\$?[^$]*\$\$?/g, " ")
    .replace(/\*\*?/g, "")
    .replace(/\d+\.\d+/g, (value) => (code.includes(value) ? "" : value));
}
