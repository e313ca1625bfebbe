// Who reads a season's website, and what that lets it show.
import type { Audience, PrivateMaterial, Season } from "../model/session";

type PublishingSettings = Pick<Season, "audience" | "publish">;

/** The labels of the schedule's tick boxes. Any other material is listed in season.md by hand. */
export const materialTitles: ReadonlyMap<PrivateMaterial, string> = new Map([
  ["minutes", "Minutes"],
  ["names", "Names on questions"],
  ["call-links", "Call links"],
  ["notes", "Members’ shared notes"],
  ["pdfs", "Attached PDFs"],
]);

/** The material that needs no opting in on an internal site. */
const internalMaterials: readonly PrivateMaterial[] = ["minutes", "names"];

export const mayPublish = ({ audience, publish = [] }: PublishingSettings, material: PrivateMaterial): boolean =>
  publish.includes(material) || (audience === "internal" && internalMaterials.includes(material));

/** The ignored folder of a season's private text and, within `papers`, of the organiser's copies. */
export const membersOnlyFolder = "members-only";

/** The calls and the sheet's extra columns of a public season, within its folder. */
export const detailsFile = `${membersOnlyFolder}/details.yaml`;

/** Holds the pictures and handouts that only private text links to, at their paths within the season's folder. */
export const linkedFilesFolder = `${membersOnlyFolder}/linked-files`;

export const isMembersOnly = (fileName: string): boolean => fileName.startsWith(`${membersOnlyFolder}/`);

/** The folders, within a season's own, that hold the Markdown which Git ignores. */
export const ignoredFolders = ["", "questions/", "remarks/", "minutes/"].map(
  (inner) => `${membersOnlyFolder}/${inner}`,
);

/** Returns where the private text of one of a season's files is stored. Both paths start at the season's folder. */
export const movedTextFileOf = (fileName: string): string =>
  isMembersOnly(fileName) ? fileName.replace(/md$/i, "private.md") : `${membersOnlyFolder}/${fileName}`;

/** Returns where a session's minutes are stored while its season does not publish them. */
export const minutesFileOf = (fileName: string): string => `${membersOnlyFolder}/minutes/${fileName}`;

/** Every write into a members-only folder creates this file first. It ignores itself, so no branch removes it. */
export const ignoreFile = { name: `${membersOnlyFolder}/.gitignore`, text: "*\n" };

/** A site is internal only if every one of its seasons says so. */
export const audienceOf = (seasons: readonly PublishingSettings[]): Audience =>
  seasons.length > 0 && seasons.every(({ audience }) => audience === "internal") ? "internal" : "public";
