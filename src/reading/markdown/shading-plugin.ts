// Marks the blocks that are withheld as private, so that their author's page can shade them.
import type { MarkdownIt, StateCore, StateInline, Token } from "markdown-it";
import { htmlAttributes } from "./escape";
import type { Attributes } from "./escape";

/** The environment's key for the set of withheld lines, from 0. */
export const withheldLinesKey = "withheld lines";

/** The environment's key for the links that lose some of their words. */
export const withheldLinksKey = "withheld links";

/** A link as it is written, and the offsets in it of the words that are withheld. */
export interface WithheldLink {
  readonly link: string;
  readonly from: number;
  readonly to: number;
}

const shaded = { "data-private": "", title: "Private: left out of the website, exports and meetings" } as const;

export const shadingIf = (isPrivate = false): Attributes => (isPrivate ? shaded : {});

export const isShaded = (token: Token | undefined): boolean => token?.attrGet("data-private") === "";

export const withheldLinesIn = (env: StateCore["env"] | undefined): ReadonlySet<number> | undefined =>
  env?.[withheldLinesKey] as ReadonlySet<number> | undefined;

function shadeLink(state: StateInline, silent: boolean): boolean {
  const { env, src, pos, posMax } = state;
  const links = env[withheldLinksKey] as readonly WithheldLink[] | undefined;
  const found = links?.find(({ link, from }) => pos >= from && src.startsWith(link, pos - from));
  if (!found || silent || pos + found.to - found.from > posMax) return false;
  state.push("shaded_open", "span", 1).attrs = Object.entries(shaded);
  // The words are parsed as usual, without matching again.
  env[withheldLinksKey] = undefined;
  state.posMax = pos + found.to - found.from;
  state.md.inline.tokenize(state);
  state.posMax = posMax;
  env[withheldLinksKey] = links;
  state.push("shaded_close", "span", -1);
  return true;
}

export const isDiagram = (fenceInfo: string): boolean => /^mermaid\b/i.test(fenceInfo.trim());

/** In Mermaid, a comment runs to the end of its line, and "%%{ … }%%" is a directive. */
export const diagramComment = /(?<!\})%%(?!\{)[^\r\n]*/g;

export function shadingPlugin(md: MarkdownIt): void {
  const { fence } = md.renderer.rules;
  md.renderer.rules["fence"] = (tokens, at, options, env, renderer) => {
    const html = fence?.(tokens, at, options, env, renderer) ?? "";
    if (!withheldLinesIn(env) || !isDiagram(tokens[at]?.info ?? "")) return html;
    return html.replace(diagramComment, `<span${htmlAttributes(shaded)}>$&</span>`);
  };
  md.inline.ruler.before("text", "shading", shadeLink);
  md.core.ruler.after("block", "shading", ({ env, src, tokens }) => {
    const withheld = withheldLinesIn(env);
    if (!withheld) return;
    const lines = src.split("\n");
    for (const token of tokens) {
      const [start = 0, end = 0] = token.map ?? [];
      const isWithheld = (line: string, at: number): boolean => withheld.has(start + at) || line.trim() === "";
      if (withheld.has(start) && end > start && lines.slice(start, end).every(isWithheld))
        for (const [name, value] of Object.entries(shaded)) token.attrSet(name, value);
    }
  });
}
