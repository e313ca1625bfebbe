// Separates the room from the call, in a schedule's cell or in a `where` field that holds both. Pages use this module,
// so it needs no parser.
import type { Season, Session } from "../model/session";

/** Stops at whitespace and at a closing bracket, and leaves a sentence's punctuation alone. */
export const anyUrl = /(?:\b[a-z][\w+.-]*:\/\/|\b(?:[\w-]+\.)+[a-z]{2,}\/)(?:[^\s<>"|)\]]*[^\s<>"|)\].,;:!?])?/gi;

const mapService =
  /^(?:https?:\/\/)?(?:[\w-]+\.)*(?:google(?:\.\w{2,3}){1,2}\/maps|maps\.google(?:\.\w{2,3}){1,2}|goo\.gl\/maps|maps\.app\.goo\.gl|maps\.apple(?:\.com)?|openstreetmap\.org|osm\.org|bing\.com\/maps|mapy\.(?:cz|com)|mazemap\.com|what3words\.com|w3w\.co)(?:[/?#]|$)/i;

/** Blanks the links to well-known map services. Every offset stays the same. */
export const withoutMaps = (text: string): string =>
  text.replace(anyUrl, (url) => (mapService.test(url) ? "_".repeat(url.length) : url));

export const credentialLabel = String.raw`\b(?:passcode|kenncode|(?:meeting|webinar|conference|video)[ -]?id|password|pwd|pin|(?:access|door) code)\b`;

/** A URL, a credential, or a meeting or telephone number. */
const callStart = new RegExp(
  String.raw`${anyUrl.source}|${credentialLabel}|\+?\d(?:[ -]?\d){8,}|\b[a-z]{3}-[a-z]{4}-[a-z]{3}\b`,
  "i",
);

/** The start of a Markdown link, up to its target. */
const openLink = /\[((?:[^[\]]|\[[^[\]]*\])*)\]\(<?$/;

const withoutConnective = (room: string): string =>
  room.replace(/(?:[\s,;:(<[–—-]|\b(?:and|or|at|on|via|id)\b)+$/i, "") || "Online";

export type Location = Pick<Session, "where" | "call">;

/** The call starts at the first detail of one, since whatever follows may belong to that detail. */
export function splitLocation(location: string): Location {
  const start = withoutMaps(location).search(callStart);
  if (start < 0) return location === "" ? {} : { where: location };
  const before = location.slice(0, start);
  const from = before.search(openLink.test(before) ? openLink : /[(<[]?$/);
  return {
    where: withoutConnective(before.slice(0, from)),
    call: location.slice(from).replace(/^\(([^()]*)\)$/, "$1"),
  };
}

/** Writes both fields as one cell, which `splitLocation` reads back. */
export const joinLocation = (where: string | undefined, call: string | undefined): string =>
  [where, call].filter(Boolean).join(", ");

/** Returns a meeting's call, which an older season gives in `where`. */
export function callOf(season: Pick<Season, "where" | "call">, session: Location): string | undefined {
  const { call } = splitLocation(session.where ?? season.where ?? "");
  return session.call ?? (session.where === undefined ? (season.call ?? call) : (call ?? season.call));
}

/** Marks a field whose call is in the ignored folder. */
export const withheldText = "(call link not published)";

/** Returns what stays in a field, such as a title, once its call has been moved to the ignored folder. */
export function publicPart(text: string): string {
  const start = withoutMaps(text).search(callStart);
  return start < 0 ? text : `${withoutConnective(text.slice(0, start).replace(openLink, "$1"))} ${withheldText}`;
}

/** Omits a session's or a season's call, which an older one gives in `where`. */
export const withoutCall = <Part extends Location>(part: Part): Part => ({
  ...part,
  where: splitLocation(part.where ?? "").where,
  call: undefined,
});
