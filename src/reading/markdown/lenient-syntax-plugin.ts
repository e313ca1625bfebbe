// Syntax that authors expect from GitHub: bare URLs, line breaks, superscripts and subscripts, task lists and
// callouts. Also converts dashes, without turning an enumeration's "(c)" into a copyright sign.
import type { MarkdownIt, StateCore, StateInline, Token } from "markdown-it";
import { upperFirst } from "#base/text";

export function lenientSyntaxPlugin(md: MarkdownIt): void {
  md.set({ linkify: true });
  md.linkify.set({ fuzzyLink: false, fuzzyEmail: false, fuzzyIP: false });
  for (const schema of ["ftp:", "//", "mailto:"]) md.linkify.add(schema, null);
  md.inline.ruler.before("autolink", "plain-tags", plainTags);
  md.core.ruler.at("replacements", replaceDashes);
  md.core.ruler.push("boxes-and-callouts", convertTasksAndCallouts);
  md.renderer.rules["raised_open"] = (tokens, index) => `<${tagOf(tokens[index])}>`;
  md.renderer.rules["raised_close"] = (tokens, index) => `</${tagOf(tokens[index])}>`;
}

const tagOf = (token: Token | undefined): string => (token?.tag === "sub" ? "sub" : "sup");

/** Accepts only `<br>`, and `<sup>` and `<sub>` around text, all without attributes. */
function plainTags(state: StateInline, silent: boolean): boolean {
  const { src, pos, posMax } = state;
  if (src[pos] !== "<") return false;
  const [whole = "", name = ""] = /^<(br|sup|sub)\s*\/?>/i.exec(src.slice(pos, pos + 8)) ?? [];
  const tag = name.toLowerCase();
  if (whole === "") return false;
  const after = pos + whole.length;
  if (tag === "br") {
    if (!silent) state.push("hardbreak", "br", 0);
    state.pos = after;
    return true;
  }
  const closingTag = new RegExp(`</${tag}>`, "gi");
  closingTag.lastIndex = after;
  const close = closingTag.exec(src)?.index ?? -1;
  if (close < 0 || close + tag.length + 3 > posMax) return false;
  if (!silent) {
    state.push("raised_open", tag, 1);
    state.pos = after;
    state.posMax = close;
    state.md.inline.tokenize(state);
    state.push("raised_close", tag, -1);
  }
  state.pos = close + tag.length + 3;
  state.posMax = posMax;
  return true;
}

function replaceDashes({ tokens }: StateCore): void {
  for (const { children } of tokens) {
    let inAddress = false;
    for (const child of children ?? []) {
      if (child.info === "auto") inAddress = child.nesting > 0;
      if (child.type !== "text" || inAddress || !/--|\.{3}/.test(child.content)) continue;
      child.content = child.content
        .replace(/\.{3}/g, "…")
        .replace(/(^|[^-])---(?=[^-]|$)/g, "$1—")
        .replace(/(^|\s)--(?=\s|$)/g, "$1–")
        .replace(/(^|[^-\s])--(?=[^-\s]|$)/g, "$1–");
    }
  }
}

/** Handles task-list items ("- [x] done") and callouts ("> [!NOTE]"). */
function convertTasksAndCallouts({ tokens, Token: TokenClass }: StateCore): void {
  tokens.forEach(({ type, children }, index) => {
    const [first, next] = children ?? [];
    const before = tokens[index - 1];
    const outer = tokens[index - 2];
    if (type !== "inline" || first?.type !== "text" || before?.type !== "paragraph_open") return;
    if (outer?.type === "list_item_open") {
      const box = /^\[([ xX])\] /.exec(first.content)?.[1];
      if (box === undefined) return;
      first.content = `${box === " " ? "☐" : "☑"}\u00a0${first.content.slice(4)}`;
      outer.attrJoin("class", "to-tick");
    } else if (outer?.type === "blockquote_open") {
      const kind = /^\[!(note|tip|important|warning|caution)\]$/i.exec(first.content.trim())?.[1]?.toLowerCase();
      if (kind === undefined) return;
      const createToken = (name: string, nesting: -1 | 0 | 1, content = ""): Token =>
        Object.assign(new TokenClass(name, "strong", nesting), { content });
      children?.splice(
        0,
        1,
        createToken("strong_open", 1),
        createToken("text", 0, upperFirst(kind)),
        createToken("strong_close", -1),
      );
      if (next?.type === "softbreak") next.type = "hardbreak";
    }
  });
}
