// Renders an article that was written in Markdown. Its HTML is passed through, so the result is as hostile as any page.
import Markdown from "markdown-it";
import footnotes from "markdown-it-footnote";
import { escapeHtml } from "../markdown/escape";
import { mathsPlugin } from "../markdown/maths-plugin";

const frontMatterPattern = /^(---|\+\+\+)\r?\n([^]*?)\r?\n\1\r?\n/;

/** Takes the title, the author and the original's address from the front matter, as web clippers write it. */
export function markdownPage(source: string): string {
  const [whole = "", , fields = ""] = frontMatterPattern.exec(source) ?? [];
  const field = (name: string): string => {
    const value = new RegExp(`^(?:${name}) ?[:=] *(.*)`, "m").exec(fields)?.[1] ?? "";
    return escapeHtml(value.trim().replace(/^(["'])(.*)\1$/, "$2"));
  };
  const body = new Markdown({ html: true, linkify: true })
    .use(footnotes)
    .use(mathsPlugin)
    .render(source.slice(whole.length));
  return (
    `<title>${field("title")}</title><meta name="author" content="${field("author")}">` +
    `<link rel="canonical" href="${field("source|url")}"><body>${body}`
  );
}
