// The Markdown dialect of notes: the base dialect plus tags, footnotes, and Obsidian's links and formulas. A note is
// embedded in a session's page, so it must add no headings, anchors or numbered blocks.
import type { MarkdownIt, StateCore, Token } from "markdown-it";
import footnote from "markdown-it-footnote";
import { upperFirst } from "#base/text";
import { htmlAttributes } from "../markdown/escape";
import { splitAtTags } from "../markdown/notes-tags";
import { wikiLinkPattern } from "../model/personal-links";
import { notePicture, personalLink } from "./links-plugin";
import { contextFromEnv, contextToEnv, type MarkdownContext } from "./markdown-context";
import { typeset } from "../markdown/maths-plugin";
import { createBaseMarkdown } from "./base-markdown";
import { shadingPlugin } from "../markdown/shading-plugin";
import { answerParts } from "../model/asked-question";

const md = createBaseMarkdown({ breaks: true })
  .use(plainHeadings)
  .use(modelAnswers)
  .use(tagsPlugin)
  .use(wikiLinks)
  .use(displayInline)
  .use(marksAndCallouts)
  .use(footnotes)
  .use(shadingPlugin);

export const renderNote = (body: string, context: MarkdownContext): string =>
  md.render(body, contextToEnv({ ...context, isNote: true })).trimEnd();

function plainHeadings(on: MarkdownIt): void {
  on.core.ruler.push("plain-headings", ({ tokens }) => {
    for (const token of tokens) {
      if (token.type !== "heading_open" && token.type !== "heading_close") continue;
      token.tag = "p";
      if (token.nesting > 0) token.attrJoin("class", "note-heading");
    }
  });
}

/** Marks a model's answers and the follow-ups to them, which a card leaves to the pane. */
function modelAnswers(on: MarkdownIt): void {
  on.core.ruler.push("model-answers", ({ src, tokens }) => {
    const lines = answerParts(src).map(({ index }) => src.slice(0, index).split("\n").length - 1);
    for (const token of tokens)
      if (token.level === 0 && token.map && lines.includes(token.map[0])) token.attrJoin("class", "model-answer");
  });
}

/** Where it cannot be followed, a wiki link leaves its label. An embed, "![[…]]", shows only a picture. */
function wikiLinks(on: MarkdownIt): void {
  const pattern = new RegExp(`!?${wikiLinkPattern.source}(?!\\()`, "y");
  on.inline.ruler.before("link", "wiki-link", (state, silent) => {
    pattern.lastIndex = state.pos;
    const [whole, target = "", label = ""] = pattern.exec(state.src) ?? [];
    if (whole === undefined || state.pos + whole.length > state.posMax) return false;
    // An embed's label may be a picture's size.
    const content = (whole.startsWith("!") ? "" : label.trim()) || target;
    if (!silent) Object.assign(state.push("wiki_link", "a", 0), { content, info: whole });
    state.pos += whole.length;
    return true;
  });
  on.renderer.rules["wiki_link"] = (tokens, index, _options, env) => {
    const { content = "", info = "" } = tokens[index] ?? {};
    const context = contextFromEnv(env);
    const href = info.replace(/^!/, "");
    const picture = href === info ? undefined : notePicture(href, content, context);
    const { open = "", close = "" } = personalLink(href, context) ?? {};
    return picture ?? open + on.utils.escapeHtml(content) + close;
  };
}

/** Accepts "$$…$$" in the middle of a paragraph. */
function displayInline(on: MarkdownIt): void {
  on.inline.ruler.before("formula", "display-formula", (state, silent) => {
    const end = state.src.startsWith("$$", state.pos) ? state.src.indexOf("$$", state.pos + 2) : -1;
    const tex = end < 0 || end + 2 > state.posMax ? "" : state.src.slice(state.pos + 2, end).trim();
    if (tex === "") return false;
    if (!silent) state.push("display_formula", "math", 0).content = tex;
    state.pos = end + 2;
    return true;
  });
  on.renderer.rules["display_formula"] = (tokens, index) => typeset(tokens[index]?.content ?? "", true);
}

/** Renders "==marked==" text, and the label of a callout such as "> [!warning]". */
function marksAndCallouts(on: MarkdownIt): void {
  on.inline.ruler.before("link", "mark-or-callout", (state, silent) => {
    const rest = state.src.slice(state.pos, state.posMax);
    const [whole, marked, label = ""] = /^(?:==(?=\S)([^=\n]+)(?<=\S)==|\[!(\w+)\][+-]?(?!\())/.exec(rest) ?? [];
    if (whole === undefined || (marked === undefined && state.pos > 0)) return false;
    if (!silent) {
      const tag = marked === undefined ? "strong" : "mark";
      state.push(`${tag}_open`, tag, 1);
      state.push("text", "", 0).content = marked ?? upperFirst(label.toLowerCase());
      state.push(`${tag}_close`, tag, -1);
    }
    state.pos += whole.length;
    return true;
  });
}

/**
 * Numbers footnotes in order of reference. A definition stays where it was written, and is shown under its own label if
 * nothing in this note cites it, because another note in the same file may.
 */
function footnotes(on: MarkdownIt): void {
  on.use(footnote);
  on.inline.ruler.disable("footnote_inline");
  on.core.ruler.disable("footnote_tail");
  const markOf = (tokens: readonly Token[], { meta }: Token): string => {
    const reference = tokens
      .flatMap(({ children }) => children ?? [])
      .find((each) => each.type === "footnote_ref" && each.meta?.["label"] === meta?.["label"]);
    return reference ? numberOf(reference) : on.utils.escapeHtml(String(meta?.["label"]));
  };
  const { rules } = on.renderer;
  rules["footnote_ref"] = (tokens, index) => `<sup>${numberOf(tokens[index])}</sup>`;
  rules["footnote_reference_open"] = (tokens, index) =>
    `<div class="note-footnote"><sup>${tokens[index] && markOf(tokens, tokens[index])}</sup><div>`;
  rules["footnote_reference_close"] = () => "</div></div>\n";
}

const numberOf = (reference: Token | undefined): string => String(Number(reference?.meta?.["id"]) + 1);

/** Marks tags such as "#lease", except inside links. Each is a link, except in an export or on a website. */
function tagsPlugin(on: MarkdownIt): void {
  on.core.ruler.push("tags", (state) => {
    for (const token of state.tokens) {
      if (token.type !== "inline") continue;
      let inLink = 0;
      token.children = (token.children ?? []).flatMap((child) => {
        inLink += child.type === "link_open" ? 1 : child.type === "link_close" ? -1 : 0;
        return child.type === "text" && inLink === 0 && child.content.includes("#")
          ? splitTagTokens(child, state)
          : [child];
      });
    }
  });
  on.renderer.rules["tag"] = (tokens, index, _options, env) => {
    const { content = "" } = tokens[index] ?? {};
    const text = on.utils.escapeHtml(content);
    const { noteId, pictureUrl } = contextFromEnv(env);
    if (pictureUrl || noteId === undefined) return `<span class="tag">${text}</span>`;
    const link = { class: "tag", href: "#", title: "Show all notes with this tag", "data-tag": content.slice(1) };
    return `<a${htmlAttributes(link)}>${text}</a>`;
  };
}

function splitTagTokens({ content, level }: Token, state: StateCore): readonly Token[] {
  return splitAtTags(content).map(({ kind, text }) =>
    Object.assign(new state.Token(kind, "", 0), { content: text, level }),
  );
}
