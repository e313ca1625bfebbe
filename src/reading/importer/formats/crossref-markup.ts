// Converts the markup that Crossref allows in a title to plain text: its eight face tags, MathML, and the TeX that
// some publishers deposit instead.
import { latexToText, script } from "./latex";

const tags = "b|i|u|ovl|su[bp]|scp?|tt|inline-formula|formula|tex(?:-math)?";
const anyTag = new RegExp(String.raw`</?(?:${tags})(?:\s+[\w:-]+="[^"]*")*>`, "g");
/** Crossref indents its XML, which puts a line break on each side of a tag, even within a word. */
const indentation = /(?<=[-([/])\s*\n\s*(?=<)|\s*\n\s*(?=<su[bp]>)|(?<=>)\s*\n\s*(?=[-)\],.:;?/])/g;
const innermostScript = /<(su[bp])>([^<>]*)<\/\1>/;
/** Springer writes inline formulas between double dollar signs. A price has no TeX in it. */
const formula = /\$\$([^$]+)\$\$|\$([^$]*[\\^_][^$]*|\p{L})\$/gu;

/** Keeps the text of MathML, but not the annotation that repeats it in TeX. */
export const withoutMathMl = (text: string): string =>
  text.replaceAll(/<((?:mml:)?math)\b.*?<\/\1>/gs, (math) =>
    math.replaceAll(/<((?:mml:)?annotation)\b.*?<\/\1>|<[^<>]*>|\s/gs, ""),
  );

function withScripts(text: string): string {
  const [whole, tag, content = ""] = innermostScript.exec(text) ?? [];
  if (whole === undefined) return text;
  return withScripts(text.replace(whole, () => script(tag === "sup" ? "^" : "_", content.trim(), true)));
}

export function crossrefToText(markup: string): string {
  // Some records escape their tags, and some escape twice.
  const text = withoutMathMl(markup.replaceAll(/&(?:amp;)?lt;/g, "<").replaceAll(/&(?:amp;)?gt;/g, ">"))
    .replaceAll(indentation, "")
    .replaceAll(anyTag, (tag) => (/su[bp]>/.test(tag) ? tag : ""));
  return withScripts(text)
    .replaceAll(formula, (_, display?: string, inline?: string) => latexToText(`$${display ?? inline}$`))
    .trim();
}
