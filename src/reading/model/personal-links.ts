// Links in a reader's own notes that lead out of the season: "[[a paper]]", a relative path, or another application.
import { foldText, lettersAndDigits } from "#base/text";
import { safeDecodeUri } from "./anchor";

type PersonalLink =
  /** `name` is empty for a link within the same file. `note` is the id that follows "#^". */
  | { readonly kind: "wiki"; readonly name: string; readonly note: string | undefined }
  /** `path` is decoded, and relative to the notes file or the vault. */
  | { readonly kind: "file"; readonly path: string }
  /** One of this extension's links to a passage of a paper or to a note. */
  | { readonly kind: "own" }
  | { readonly kind: "application"; readonly scheme: string };

/** Matches "[[target]]" and "[[target|label]]". */
export const wikiLinkPattern = /\[\[([^[\]|\n]+)(?:\|([^[\]\n]*))?\]\]/;

/** Schemes that run code or reach into the editor, and those of a session's own links. */
const refusedScheme =
  /^(?:javascript|vbscript|data|blob|command|file|https?|vscode-.*|lab|rule|turn|figure|point|session|reading|.)$/;

/** Takes a wiki link with its brackets, or else a URL. Returns undefined for whatever must not be opened this way. */
export function parsePersonalLink(href: string): PersonalLink | undefined {
  const target = href.startsWith("[[") ? wikiLinkPattern.exec(href)?.[1] : undefined;
  if (target !== undefined)
    return { kind: "wiki", name: target.replace(/#.*/, "").trim(), note: /#\^(n-[\w-]+)/.exec(target)?.[1] };
  const own = /^[a-z][\w+.-]*:\/\/idsrg\.reading-group\/(\w*)/i.exec(href)?.[1];
  if (own !== undefined) return own === "paper" || own === "note" ? { kind: "own" } : undefined;
  const scheme = /^([a-z][a-z\d+.-]*):\S+$/i.exec(href)?.[1]?.toLowerCase();
  if (scheme !== undefined) return refusedScheme.test(scheme) ? undefined : { kind: "application", scheme };
  const path = safeDecodeUri(href.replace(/[?#].*/, ""));
  return /^(?!\/?\\|\/\/|www\.)[^:\p{Cc}]+$/u.test(path) ? { kind: "file", path } : undefined;
}

/** Returns the wiki links in a text. */
export const wikiLinksIn = (text: string): readonly Extract<PersonalLink, { kind: "wiki" }>[] =>
  (text.match(new RegExp(wikiLinkPattern, "g")) ?? []).flatMap((href) => {
    const link = parsePersonalLink(href);
    return link?.kind === "wiki" ? [link] : [];
  });

/** Names are compared without case, accents, punctuation or the extension ".md". */
export const nameKey = (name: string): string => lettersAndDigits(foldText(name.replace(/\.md$/i, "")));

/** Names the file, which Obsidian and Foam need, and shows the label. */
export function formatWikiLink(target: string, label: string): string {
  const text = label.replaceAll(/[[\]|]/g, "").trim();
  return text === "" || text === target ? `[[${target}]]` : `[[${target}|${text}]]`;
}
