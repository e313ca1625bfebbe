// Links references such as "(§2.3)", "Figure 1" and "p. 7" to the session's paper. A reference that follows another
// work's name in the same parentheses, as in "(TAO paper, §8)", stays text.
import type { MarkdownIt, StateCore, Token } from "markdown-it";
import { findLocationMentions } from "../papers/references/location";
import { htmlAttributes, escapeHtml } from "../markdown/escape";
import { isFoldedTitle } from "./folded-parts-plugin";
import { linkAttributes } from "./link-attributes";
import { contextFromEnv, type MarkdownContext, type UrlFor } from "./markdown-context";
import { replaceInTextTokens } from "../markdown/replace-words";
import { splitSections } from "../markdown/text-sections";

export function paperLocationsPlugin(md: MarkdownIt): void {
  md.core.ruler.push("paper-places", (state) => {
    const context = contextFromEnv(state.env as Record<string, unknown>);
    let paper = context.defaultPaper;
    const headings = new Map(splitSections(state.tokens).map((each) => [each.heading[0], each.reading]));
    for (const [index, token] of state.tokens.entries()) {
      if (headings.has(token)) paper = paperOfSection(headings.get(token), context);
      if (paper === undefined) continue;
      // Skip the titles of folded parts: they are buttons, and assistive technology cannot reach a link inside a
      // button.
      if (token.type === "inline" && !isFoldedTitle(state.tokens[index - 1]))
        token.children = linkLocations(token.children ?? [], paper, state);
    }
  });
  md.renderer.rules["paper_place"] = (tokens, index, _options, env) => {
    const link = paperLinkOf(tokens[index]);
    return link ? paperLink(link, contextFromEnv(env).urlFor) : "";
  };
}

/** A section that is marked as one reading's cites that reading. */
function paperOfSection(reading: string | undefined, { defaultPaper, borrowed }: MarkdownContext): string | undefined {
  if (reading === undefined) return defaultPaper;
  return borrowed ? borrowed.readings.get(reading) : defaultPaper && reading;
}

interface LocationLink {
  /** The reading's id. */
  readonly reading: string;
  readonly place: string;
  readonly text: string;
}

/** Returns the location in a paper that a token links to, if any. */
export function paperLinkOf(token: Token | undefined): LocationLink | undefined {
  return token?.type === "paper_place"
    ? { reading: String(token.meta?.["reading"]), place: token.content, text: token.content }
    : undefined;
}

function paperLink({ reading, place, text }: LocationLink, urlFor: UrlFor | undefined): string {
  return `<a${htmlAttributes({ class: "paper-link", ...linkAttributes({ kind: "paper", reading, place }, urlFor) })}>${escapeHtml(text)}</a>`;
}

function linkLocations(children: readonly Token[], reading: string, state: StateCore): Token[] {
  return replaceInTextTokens(children, state, (text, before) =>
    findLocationMentions(text)
      .filter(({ start }) => !namesAnotherWork(before + text.slice(0, start)))
      .map(({ start, end, place }) => ({
        start,
        end,
        token: Object.assign(new state.Token("paper_place", "a", 0), { content: place, meta: { reading } }),
      })),
  );
}

/**
 * Returns whether the preceding text names another work, as in "Demers and others, Table 4" or within open parentheses.
 */
export function namesAnotherWork(before: string): boolean {
  if (/\b(and others|et al\.?),?\s$/i.test(before)) return true;
  const open = before.lastIndexOf("(");
  if (open <= before.lastIndexOf(")")) return false;
  const inside = before.slice(open + 1);
  const others = findLocationMentions(inside).reduceRight(
    (text, { start, end }) => text.slice(0, start) + text.slice(end),
    inside,
  );
  return /\p{L}/u.test(others.replaceAll(/\b(see|also|and|in|to|cf)\b/gi, ""));
}
