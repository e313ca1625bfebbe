// Renders a claim's link to its evidence. The result leads nowhere by itself: the pane looks its words up in the PDF.
import type { Token } from "markdown-it";
import { literalCode } from "../model/inert-text";
import { hrefOf, titleOf } from "../scenes/find-scenes";
import { evidenceScheme } from "./remark";

const changed = (token: Token, fields: Partial<Token>): Token =>
  Object.assign(Object.create(Object.getPrototypeOf(token) as object) as Token, token, fields);

/** Returns a copy of an inline token. The page is an attribute, so that it stays out of a text that has no styles. */
export function evidenceLinksAsSpans(inline: Token): Token {
  let isOpen = false;
  const children = inline.children?.map((token) => {
    if (isOpen && token.type === "link_close") {
      isOpen = false;
      return changed(token, { type: "evidence_close", tag: "span" });
    }
    if (token.type !== "link_open" || !hrefOf(token).startsWith(evidenceScheme)) return token;
    isOpen = true;
    const attrs: [string, string][] = [
      ["class", "evidence"],
      ["data-page", hrefOf(token).slice(evidenceScheme.length)],
      ["data-words", literalCode(titleOf(token))],
    ];
    return changed(token, { type: "evidence_open", tag: "span", attrs });
  });
  return changed(inline, { children: children ?? null });
}
