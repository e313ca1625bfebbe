// Converts the LaTeX in a title or a name to plain text. A command that it does not know is left as written.
import unicode from "@citation-js/plugin-bibtex/lib-mjs/input/unicode.json";

const pairs = (text: string): readonly (readonly [string, string])[] =>
  text.split(" ").map((pair) => [pair.slice(0, pair.lastIndexOf(":")), pair.slice(pair.lastIndexOf(":") + 1)]);

const accents = new Map(Object.entries(unicode.diacritics));
/** Citation.js's table of letters and punctuation, and the mathematics that is common in this field's titles. */
const symbols = new Map([
  ...Object.entries({ ...unicode.commands, ...unicode.mathCommands }),
  ...pairs("aa:å AA:Å S:§ P:¶ dots:… ldots:… cdots:⋯ slash:/ TeX:TeX LaTeX:LaTeX BibTeX:BibTeX pounds:£"),
  ...pairs("Diamond:◇ diamond:⋄ lozenge:◊ Box:□ times:× cdot:· pm:± sim:~ approx:≈ infty:∞ ell:ℓ ast:* star:⋆"),
  ...pairs(
    "le:≤ leq:≤ ge:≥ geq:≥ ne:≠ neq:≠ lt:< less:< gt:> greater:> to:→ rightarrow:→ Rightarrow:⇒ leftarrow:← sqrt:√ neg:¬",
  ),
  ...pairs("forall:∀ exists:∃ in:∈ cup:∪ cap:∩ wedge:∧ vee:∨ circ:∘ sharp:♯ langle:⟨ rangle:⟩ prime:′ bot:⊥ top:⊤"),
  ...pairs("-: /: @: !: relax: protect: xspace: unskip: ignorespaces:"),
  ...[..."&%$#_{}"].map((sign) => [sign, sign] as const),
  ...[..." \n,;:\\"].map((space) => [space, " "] as const),
]);
/** Commands that only choose a typeface or a size, such as `\emph{…}`, `\mathcal{…}` and `{\bf …}`. */
const styles =
  /^(?:text(?:it|bf|sc|sf|tt|rm|sl|up|md|normal)?|math[a-z]+|emph|[mh]box|ensuremath|url|em|it|bf|sc|sf|sl|tt|rm|cal|small|large|(?:it|sc|sl)shape|bfseries|[()])$/;
const operators = /^(?:log|ln|lg|exp|min|max|mod)$/;
const scripts = {
  "^": new Map(pairs("0:⁰ 1:¹ 2:² 3:³ 4:⁴ 5:⁵ 6:⁶ 7:⁷ 8:⁸ 9:⁹ n:ⁿ")),
  _: new Map(pairs("0:₀ 1:₁ 2:₂ 3:₃ 4:₄ 5:₅ 6:₆ 7:₇ 8:₈ 9:₉")),
};

/** Raises or lowers digits. "TLA+" and "9th" are written on the line, and "2^k" keeps its sign. */
export function script(sign: "^" | "_", text: string, isMath: boolean): string {
  const shifted = [...text].map((each) => scripts[sign].get(each));
  if (shifted.every(Boolean)) return shifted.join("");
  return !isMath || /^(?:[+*-]+|st|nd|rd|th)$/.test(text) ? text : text.length > 1 ? `${sign}(${text})` : sign + text;
}

/** `\"{o}`, `\'e`, `\c c` or `\"{\i}`: the accent, then the letter. */
const accented = /\\([`'^~=."]|[urHvckbdt](?=[\s{]))\s*(?:\{\s*\\?(\p{L})\s*\}|\\([ij])(?![a-z]) ?|\{?(\p{L}))/gu;
/** `\textsuperscript{+}`. */
const textScript = /\\text(super|sub)script\s*\{([^{}]*)\}/g;
/** Google Scholar escapes the braces that protect capitals, and so writes "{OSDI}" as `$\{$OSDI$\}$`. */
const scholarBrace = /\$\\[{}]\$/g;
/** Crossref's older BibTeX spells out a title's markup, and so writes "<i>" as `$\less$i$\greater$`. */
const crossrefTag = /\$\\less\$\/?(?:[biu]|em|su[bp]|scp?|tt)\$\\greater\$/g;
/** A formula between dollar signs, or between `\(` and `\)`. */
const formula = /(?<!\\)\$([^$]*)\$|\\\((.*?)\\\)/g;
/** A command with the space that ends it and any simple argument, or else a brace or a tie. */
const token = /\\(?:([a-zA-Z]+)(\s*)|([^]))(\{[^{}\\]*\})?|[{}~]/g;

export function latexToText(latex: string): string {
  const inFormula = (_: string, dollars = "", brackets = ""): string =>
    `${dollars}${brackets}`
      .replace(/\s*(?<!\\)([_^])(?:\{([^{}]*)\}|([^\\{]))/g, (__, sign, group, one) => script(sign, group ?? one, true))
      .replace(/\\(?!(?:log|ln|lg|exp|min|max|mod)\b)[a-zA-Z]+(?![a-zA-Z{])/g, "{$&}");
  const convert = (whole: string, word?: string, space = "", sign?: string, argument = ""): string => {
    const name = word ?? sign;
    const text = argument.slice(1, -1).replaceAll("~", " ");
    if (name === undefined) return whole === "~" ? " " : "";
    if (operators.test(name)) return `${name}${space}${text}`;
    if (styles.test(name) || (accents.has(name) && argument === "{}")) return styles.test(name) ? text : name;
    return symbols.has(name) ? `${symbols.get(name)}${text}` : whole;
  };
  return latex
    .replace(scholarBrace, "")
    .replace(crossrefTag, "")
    .replace(accented, (_, accent: string, a = "", b = "", c = "") => `${a}${b}${c}${accents.get(accent)}`)
    .replace(textScript, (_, kind, text: string) => script(kind === "sub" ? "_" : "^", text, false))
    .replace(formula, inFormula)
    .replace(/---?/g, (dashes) => (dashes.length === 3 ? "—" : "–"))
    .replace(token, convert)
    .replace(/``(.*?)(?:''|")/g, "“$1”")
    .replace(/\s+/g, " ")
    .trim()
    .normalize("NFC");
}

export const hasLatex = (text: string): boolean => text.includes("\\");

/** Unescapes a URL, in which "~" and "--" mean themselves. Mendeley writes a tilde as `$\sim$` or `{~}`. */
export const latexToUrl = (latex: string): string =>
  latex
    .replace(/\$\\sim\$|\\textasciitilde\s*/g, "~")
    .replace(/\\textunderscore\s*/g, "_")
    .replace(/\\url|[\\{}]/g, "")
    .trim();
