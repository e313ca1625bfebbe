// A vault's links and embeds, "[[target|label]]" and "![[target]]", which CommonMark does not have.
import { slugOf } from "../model/anchor";
import type { Span } from "./spans";

/** Its span includes an embed's "!". */
export interface WikiLink extends Span {
  readonly kind: "wiki";
  readonly isEmbed: boolean;
  /** The file, followed by "#" and a heading or a block's id if it names one. */
  readonly target: string;
  /** The separator as it is written, which a table escapes. Empty if there is no label. */
  readonly bar: string;
  readonly label: string;
}

/** A name or a label may have single brackets. A formatter may wrap it, since it takes it for text. */
const wikiLink = /(!?)\[\[(?!\[)((?:(?!\[\[)[^|]){1,400}?)(?:(\\?\|)((?:(?!\[\[)[^]){0,400}?))?\]\](?!\](?!\())/g;

/** Also finds those in code. `readInlines` leaves them out. */
export const findWikiLinks = (text: string): readonly WikiLink[] =>
  [...text.matchAll(wikiLink)].map(({ 0: whole, 1: mark, 2: target = "", 3: bar = "", 4: label = "", index }) => ({
    kind: "wiki",
    from: index,
    to: index + whole.length,
    isEmbed: mark === "!",
    target,
    bar,
    label,
  }));

/** Returns the file that a link names, and the destination and label of the equivalent Markdown link. */
export function wikiLinkAsLink({ isEmbed, target, label }: Pick<WikiLink, "isEmbed" | "target" | "label">) {
  const parts = target.split("#").map((part) => part.trim());
  const [name = "", ...places] = parts;
  const file = name === "" || /\.[a-z][a-z\d]{1,3}$/i.test(name) ? name : `${name}.md`;
  const place = places.at(-1) ?? "";
  const fragment = place === "" || place.startsWith("^") ? "" : `#${/^page=\d+$/.test(place) ? place : slugOf(place)}`;
  // An embed's label may be a picture's size.
  const ownLabel = isEmbed && /^[\dx]+$/.test(label) ? "" : label.trim();
  const href = file.replace(/[%?]/g, encodeURIComponent) + fragment;
  return { file, href, label: ownLabel || parts.filter((part) => part !== "" && !part.startsWith("^")).join(" › ") };
}
