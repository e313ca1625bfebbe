// The organiser's copy of a reading is personal. With their consent it becomes the reading's `file`, which any member,
// the terminal or a workflow then publishes like the group's other PDFs.
import * as vscode from "vscode";
import { isSavedArticle } from "#reading/articles/marks";
import { attachPdf } from "#reading/planner/write-plan";
import { mayPublish, membersOnlyFolder } from "#reading/publishing/audience";
import { publicSession } from "#reading/publishing/privacy";
import { isArticle } from "#reading/model/reading-kind";
import type { Reading, ReadingKind } from "#reading/model/session";
import { chapterOf } from "#reading/papers/books/chapter";
import { claimUniqueName, slugify } from "#reading/slug";
import type { SeasonEntry, SessionEntry } from "../../library/catalogue";
import type { PaperFiles, ReadingFile } from "../../library/papers/paper-files";
import { readPaperFile } from "../../library/papers/read-files";
import { applyChanges } from "../../library/session-file";
import { listFolder } from "../../platform/files";
import { writeWhole } from "../../platform/group-gate";
import type { FeatureServices } from "../services";
import type { PublishRequest } from "#programs/site/publishing";
import { kindAsWebPage } from "#reading/session/reading-noun";

interface PersonalCopy {
  readonly entry: SessionEntry;
  readonly reading: Reading;
  readonly file: vscode.Uri;
  readonly bytes: Uint8Array;
  /** The extension made an article or a download. A file that the organiser has chosen may hold their annotations. */
  readonly origin: "article" | "download" | "chosen";
}

/** The storage key of the copies that the organiser has left out. An update does not offer them again. */
const declinedKey = "site.linkedArticles";
const keyOf = ({ entry, reading }: PersonalCopy): string => `${entry.seasonName}/${reading.id}`;

const isMembersOnly = ({ origin }: PersonalCopy): boolean => origin !== "article";
const kindOf = ({ origin, reading }: PersonalCopy): ReadingKind =>
  origin === "article" ? kindAsWebPage(reading) : reading.kind;

export interface ChosenCopies {
  readonly copies: NonNullable<PublishRequest["copies"]>;
  /** Writes the chosen copies to the group's folder, and remembers those that were left out. */
  attach(): Promise<void>;
}

/** Asks which copies to publish, and writes nothing. Returns undefined if the organiser cancels. */
export async function offerCopies(
  { paperFiles, memory }: FeatureServices,
  seasons: readonly SeasonEntry[],
  { isUpdate, isInternal }: { readonly isUpdate: boolean; readonly isInternal: boolean },
): Promise<ChosenCopies | undefined> {
  const declined = isUpdate ? [memory.get(declinedKey) ?? []].flat() : [];
  const items = (await personalCopies(seasons, paperFiles))
    .filter((copy) => !declined.includes(keyOf(copy)) && (isInternal || !isMembersOnly(copy)))
    .map((copy) => ({ label: copy.reading.title, ...warningAbout(copy), copy }));
  if (items.length === 0) return { copies: [], attach: async () => {} };
  const chosen = await vscode.window.showQuickPick(items, {
    title: vscode.l10n.t("Select your copies for the website and the group's folder"),
    placeHolder: vscode.l10n.t("Check that you may share them. Your notes are left out."),
    canPickMany: true,
  });
  if (!chosen) return undefined;
  const left = items.filter((item) => !chosen.includes(item));
  return {
    copies: chosen.map(({ copy }) => ({
      folder: vscode.Uri.parse(copy.entry.folder, true).fsPath,
      session: copy.entry.session.id,
      reading: copy.reading.id,
      name: `${stemOf(copy.reading)}.pdf`,
      bytes: copy.bytes,
      kind: kindOf(copy),
      isMembersOnly: isMembersOnly(copy),
    })),
    attach: async () => {
      for (const { copy } of chosen) await attach(copy);
      await memory.update(declinedKey, [...declined, ...left.map(({ copy }) => keyOf(copy))]);
    },
  };
}

const warningAbout = ({ origin, file }: PersonalCopy): Pick<vscode.QuickPickItem, "detail"> =>
  origin === "chosen"
    ? { detail: vscode.l10n.t("Includes any highlights and comments that are saved in your file {0}", file.fsPath) }
    : {};

async function personalCopies(
  seasons: readonly SeasonEntry[],
  paperFiles: PaperFiles,
): Promise<readonly PersonalCopy[]> {
  const entries = seasons
    .filter(({ season }) => mayPublish(season, "pdfs"))
    .flatMap(({ sessions }) => sessions)
    .filter(({ session }) => !session.isPrivate);
  const found: PersonalCopy[] = [];
  for (const each of await paperFiles.all(entries)) {
    const copy = await readCopy(each, paperFiles);
    if (copy) found.push(copy);
  }
  return found;
}

async function readCopy(found: ReadingFile, paperFiles: PaperFiles): Promise<PersonalCopy | undefined> {
  const { entry, reading: id, file } = found;
  const reading = publicSession(entry.session).readings.find((each) => each.id === id);
  if (!reading || reading.file !== undefined) return undefined;
  const content = await readPaperFile(file);
  if (content.kind !== "bytes") return undefined;
  const { bytes } = content;
  const copy = { entry, reading, file, bytes };
  const isMadeHere = paperFiles.isStored(file) && !paperFiles.isVerbatimCopy(file, bytes);
  const isDownload = isMadeHere && !(await paperFiles.attachedFiles(entry)).has(id);
  if ((isMadeHere && isSavedArticle(bytes)) || (isDownload && isArticle(reading.kind)))
    return { ...copy, origin: "article" };
  // A chapter's file is usually the whole book, and a file that has changed may now be another document.
  if (chapterOf(reading) || !(await paperFiles.isAsLinked(found))) return undefined;
  return { ...copy, origin: isDownload ? "download" : "chosen" };
}

const stemOf = ({ title }: Reading): string => slugify(title) || "reading";

async function attach(copy: PersonalCopy): Promise<void> {
  const { entry, reading, bytes } = copy;
  const season = vscode.Uri.parse(entry.folder, true);
  const papers = isMembersOnly(copy) ? `../../papers/${membersOnlyFolder}` : "../../papers";
  const names = await listFolder(vscode.Uri.joinPath(season, papers));
  const taken = new Set(names.map((name) => name.toLowerCase().replace(/\.pdf$/, "")));
  const path = `${papers}/${claimUniqueName(stemOf(reading), taken)}.pdf`;
  await writeWhole(vscode.Uri.joinPath(season, path), bytes);
  await applyChanges(season, [
    { name: entry.session.storedAs ?? entry.session.fileName, change: attachPdf(reading.id, path, kindOf(copy)) },
  ]);
}
