// Lists a session's further papers, talks and podcasts in one line.
import { upperFirst } from "../../base/text";
import { escapeProse, htmlAttributes } from "../markdown/escape";
import type { RelatedReading } from "../path/path";

function renderItem({ kind, title, link }: RelatedReading): string {
  const name =
    link === undefined ? escapeProse(title) : `<a${htmlAttributes({ href: link })}>${escapeProse(title)}</a>`;
  return `<li>${upperFirst(kind)}: ${name}</li>`;
}

export const renderRelated = (related: readonly RelatedReading[]): string =>
  `<ul class="related-readings path-meta" aria-label="Related reading">${related.map(renderItem).join("")}</ul>`;
