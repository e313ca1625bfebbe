// Cuts a listing into lines and coloured runs. Its own markup, such as a link, is repeated around each run.
import type { ArticleElement, ArticleNode } from "#programs/wire/article";
import type { CodeToken } from "../../ui/code/highlighter";

export interface ListingLine {
  /** The white space that starts the line. */
  indent: string;
  /** The number of characters after it. */
  length: number;
  readonly runs: { readonly kind: CodeToken["kind"]; readonly node: ArticleNode }[];
}

/** A text, a picture, a formula or an anchor, and the elements around it, from the innermost. */
interface Leaf {
  readonly node: ArticleNode;
  readonly parents: readonly ArticleElement[];
}

function leavesOf(node: ArticleNode, parents: Leaf["parents"]): readonly Leaf[] {
  if (typeof node === "string" || node.tag === "img" || node.tag === "math") return [{ node, parents }];
  const { anchors, children, ...parent } = node;
  const inner = [{ ...parent, children: [] }, ...parents];
  const anchor: readonly Leaf[] = anchors ? [{ node: { tag: "a", anchors, children: [] }, parents: [] }] : [];
  return [...anchor, ...children.flatMap((child) => leavesOf(child, inner))];
}

const contentOf = ({ children }: ArticleElement): readonly Leaf[] => children.flatMap((child) => leavesOf(child, []));

export const listingCode = (listing: ArticleElement): string =>
  contentOf(listing)
    .map(({ node }) => (typeof node === "string" ? node : ""))
    .join("");

/** The texts of `tokens` must add up to `listingCode(listing)`. */
export function listingLines(listing: ArticleElement, tokens: readonly CodeToken[]): readonly ListingLine[] {
  const lines: ListingLine[] = [];
  let line: ListingLine | undefined;
  const add = (node: ArticleNode, { parents }: Leaf, kind: CodeToken["kind"]): void => {
    if (!line) lines.push((line = { indent: "", length: 0, runs: [] }));
    let content = node;
    if (typeof node === "string") {
      const indent = line.length === 0 ? (/^[^\S\n]*/.exec(node)?.[0] ?? "") : "";
      content = node.slice(indent.length);
      line.indent += indent;
      line.length += content.replace("\n", "").length;
    }
    if (content !== "")
      line.runs.push({ kind, node: parents.reduce((child, parent) => ({ ...parent, children: [child] }), content) });
    if (typeof node === "string" && node.endsWith("\n")) line = undefined;
  };
  let token = 0;
  let used = 0;
  for (const leaf of contentOf(listing)) {
    const { node } = leaf;
    if (typeof node !== "string") add(node, leaf, "plain");
    for (let at = 0; typeof node === "string" && at < node.length;) {
      const { text, kind } = tokens[token] ?? { text: node, kind: "plain" };
      const run = node.slice(at, at + text.length - used);
      for (const part of run.match(/[^\n]*\n|[^\n]+/g) ?? []) add(part, leaf, kind);
      at += run.length;
      used += run.length;
      if (used >= text.length) [token, used] = [token + 1, 0];
    }
  }
  return lines;
}
