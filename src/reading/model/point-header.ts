// The opening line of a discussion point: its id and, optionally, its parent point, author and search terms.
import type { TextRange } from "./problem";
import type { Session } from "./session";

export interface PointHeader {
  readonly id: string;
  readonly under: string | undefined;
  readonly by: string | undefined;
  readonly terms: string | undefined;
  readonly unknownAttributes: readonly string[];
  readonly closed: boolean;
  /** The container's name. Anything but "point" is an error. */
  readonly name: string;
  /** Returns the range of the id, given the line on which the file's Markdown starts. */
  place(bodyLine: number): TextRange;
}

/** The author of a question that was adopted from the paper's guide. */
export const guideAuthor = "guide";

const sharedPrefix = "shared.members.";

/** Returns the id under which a question that was shared as a note is on the agenda. */
export const sharedQuestionId = (note: string): string => sharedPrefix + note;

/** Minutes may be published where notes are not, so this heading stands in for a question that was shared as a note. */
export const sharedQuestionHeading = "A question from a member’s notes";

export const isSharedQuestionId = (id: string): boolean => id.startsWith(sharedPrefix);

const floorPrefix = "floor.members.";

/** Returns the id of a question that was asked during a meeting, and so exists only in its minutes. */
export const floorQuestionId = (hash: string): string => floorPrefix + hash;

export const isFloorQuestionId = (id: string): boolean => id.startsWith(floorPrefix);

/** A question without a name is a member's if it is in their group, or is a meeting's draft. */
export const isFromMember = ({ id, by }: { readonly id: string; readonly by?: string | undefined }): boolean =>
  by === undefined ? /\.members\.|^draft-/.test(id) : by !== guideAuthor;

export const authorLabel = (by: string): string => (by === guideAuthor ? "Guide" : by);

/** Escapes a name for the quotation marks of `by="…"`. */
export const escapeAuthor = (name: string): string =>
  name.replace(/&(?=quot;|amp;)/g, "&amp;").replaceAll('"', "&quot;");

export const unescapeAuthor = (written: string): string => written.replaceAll("&quot;", '"').replaceAll("&amp;", "&");

/** Returns the first part of the ids of a session's points. */
export const pointIdPrefix = ({ id, number }: Pick<Session, "id" | "number">): string =>
  /^[\w-]+$/.test(id) ? id : `s${number}`;

const wellFormed = /^[\w-]+\.[\w-]+\.\d+$/;

export function pointHeaderOf(meta: Readonly<Record<string, unknown>> | null): PointHeader | undefined {
  return meta?.["point"] as PointHeader | undefined;
}

/** Splits a point id into its group and number. Returns undefined for a malformed id. */
export function parsePointId(id: string): { readonly group: string; readonly number: number } | undefined {
  const [, group = "", number] = id.split(".");
  return wellFormed.test(id) ? { group, number: Number(number) } : undefined;
}
