// Notices the links that may spell out private words: a private file's name, a heading, or another note's opening.
// This module needs no parser, so any page can use it, and a link counts even in code.
import { lettersAndDigits } from "#base/text";
import { findWikiLinks, type WikiLink } from "../markdown/wiki-links";
import { parseAnchor, safeDecodeUri } from "../model/anchor";
import { placeLabel } from "./note-link-labels";
import type { KnownText } from "./withheld-passages";

const privateFolder = /(?:^|\/)[^\p{L}/]*(?:private|members-only)\//iu;

/** Captures the destination of a link, a definition or an HTML link, or else a bare address. */
const destination = /(?:\]\(|\]:|\bhref\s*=)\s*(?:[<"']([^<>"\n]*)|([^\s)>]*))|(\b(?:session:|[\w-]+:\/\/)[^\s)>]*)/gi;

/** Captures what precedes an anchor, and the anchor. Copy Link writes "&at=". A note's id spells out nothing. */
const anchored = /^([^#]*?)(?:#|&at=)(?!\^n-|%5En-)(.+)$/;

/** A link to a session other than a built-in guide, as it is typed or copied. */
const groupSession = /^session:[^/]*$|\/session\?|\/sessions\//;

/** The headings of a notes file, and of the vault around it, are never published. */
function isDoubtfulAddress(href: string, { isWithheld, isPublished }: KnownText): boolean {
  const [, file = href, encoded] = anchored.exec(href) ?? [];
  const isLocal = !/^[\w-]+:/.test(file);
  if (isLocal && privateFolder.test(safeDecodeUri(file))) return true;
  if (encoded === undefined || /^(?:lab|step|reading):/.test(file)) return false;
  if (file === "" || (/\.md$/i.test(file) && !/^https?:/i.test(file))) return true;
  // A copied link encodes its passage twice.
  const fragment = safeDecodeUri(encoded);
  const anchor = parseAnchor(fragment);
  const words = lettersAndDigits(anchor.kind === "passage" ? anchor.words : fragment.replace(/^section-|--\d+$/g, ""));
  if (groupSession.test(file)) return isWithheld(words) || !isPublished(words);
  return !/^https?:/i.test(file) && isWithheld(words);
}

/** We label a link to a note by its place, but any other label may be a copy of its first words. */
function isDoubtfulWikiLink({ target, label }: WikiLink, publicIds: ReadonlySet<string>): boolean {
  const id = /#\^(n-[\w-]+)\s*$/.exec(target)?.[1];
  const copiesNote = id !== undefined && label !== "" && !placeLabel.test(label) && !publicIds.has(id);
  return copiesNote || privateFolder.test(target) || /^(?!\s)[^#]*#(?!\^n-|page=)./s.test(target);
}

/** `publicIds` are the notes that go out together with the text. */
export const hasDoubtfulLink = (text: string, known: KnownText, publicIds: ReadonlySet<string> = new Set()): boolean =>
  findWikiLinks(text).some((link) => isDoubtfulWikiLink(link, publicIds)) ||
  [...text.matchAll(destination)].some(([, quoted, plain, bare]) =>
    isDoubtfulAddress(quoted ?? plain ?? bare ?? "", known),
  );
