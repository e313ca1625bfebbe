// Moves the notes in a former personal folder to the present one. Both folders are read all along, and each step adds
// to the new one before anything leaves the old, so a move may stop anywhere. Repeating it finishes the job.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { uniqueBy } from "#base/maps";
import { pictureFolder } from "#reading/notes/citation-block";
import { formatFileId } from "#reading/notes/file-identity";
import { idInAnchors } from "#reading/notes/note-copies";
import {
  emptyPaperIndex,
  fingerprintsIn,
  idsTakenIn,
  paperDetailsIn,
  withIndexValues,
  withMissingPapers,
  withoutPapersOf,
} from "#reading/notes/paper-index";
import { pictureIdIn } from "#reading/notes/picture-names";
import { ignoring } from "#programs/wire/failures";
import { simulationsIn } from "#reading/remarks/remark";
import { standaloneSeasonName } from "../library/built-in-sessions";
import type { CoreServices } from "../library/core";
import { markdownFor, type NoteFiles, noteFilesFor } from "../library/note-locations";
import { withThreadsOf } from "#reading/ask/saved-threads";
import { commentariesIn, simulationBeside } from "../library/papers/commentary-files";
import { questionFilesIn } from "../library/simulations/question-files";
import { ownsIdIn } from "../library/papers/paper-list";
import { indexIn } from "../library/papers/standalone-papers";
import {
  baseName,
  contains,
  exists,
  filesUnder,
  isSymbolicLink,
  listFolder,
  parentOf,
  readText,
} from "../platform/files";
import { findDirtyDocument } from "../platform/shared-text-file";
import { type OwnedFile, ownedFiles } from "./file-owners";
import { FileRepairs } from "./file-repairs";
import { copyPicture, haveSameContent, isOneFolder, moveFile, moveNoteFiles, removeIfCopied } from "./move-files";
import { isPersonalSeasonFolder } from "./note-file-finder";
import type { NoteStore } from "./note-store";
import { findPicture, picturePathsIn } from "./shown-pictures";
import type { VersionStore } from "./versions/version-store";

export interface HomeServices extends Pick<
  CoreServices,
  "files" | "library" | "paperIndexes" | "personalFolder" | "personalStore"
> {
  readonly notes: NoteStore;
  readonly versions: VersionStore;
}

/** Two personal folders. Either may lie inside the other. */
export interface HomeChange {
  readonly from: vscode.Uri;
  readonly to: vscode.Uri;
}

export interface MoveReport {
  /** The number of moved files that joined another. */
  readonly mergedCount: number;
  readonly leftCount: number;
  /** Why the first file that failed did so. */
  readonly failure: string | undefined;
}

const hasArrived = ({ from, to }: HomeChange, file: vscode.Uri): boolean => contains(from, to) && contains(to, file);

const samePlace = ({ from, to }: HomeChange, file: vscode.Uri): vscode.Uri =>
  vscode.Uri.joinPath(to, file.path.slice(from.path.length));

async function personalFilesIn({ notes, library }: HomeServices, root: vscode.Uri): Promise<readonly OwnedFile[]> {
  const owned = await ownedFiles(notes.index, library, (files) => String(files.root) === String(root));
  return owned.filter(({ entry, file }) => file.author === undefined && notes.index.accessOf(entry, file) !== "shared");
}

const filesToMove = async (services: HomeServices, change: HomeChange): Promise<readonly OwnedFile[]> =>
  (await personalFilesIn(services, change.from)).filter(({ file }) => !hasArrived(change, file.markdown));

/** Counts the notes files and commentaries in the former folder, and the papers that only its list has. */
export async function countToMove(
  services: HomeServices,
  change: HomeChange,
): Promise<Record<"files" | "papers", number>> {
  const [former = emptyPaperIndex, present = emptyPaperIndex] = await Promise.all(
    [change.from, change.to].map((root) => services.paperIndexes.read(indexIn(root))),
  );
  return {
    files: [
      ...(await filesToMove(services, change)),
      ...(await commentariesIn(change.from)),
      ...(await questionFilesIn(change.from)),
    ].length,
    papers: paperDetailsIn(withoutPapersOf(former, present)).size,
  };
}

/** `to` must be the personal folder by now. Rejects only before any note has moved. */
export async function moveHome(
  services: HomeServices,
  change: HomeChange,
  progress: vscode.Progress<{ increment: number }>,
  token: vscode.CancellationToken,
): Promise<MoveReport> {
  await copyPaperLists(services, change);
  await services.library.refreshPapers();
  const files = await filesToMove(services, change);
  const pictures = await picturesToCopy(services, change, files);
  for (const picture of pictures)
    if (!token.isCancellationRequested) await copyPicture(picture, samePlace(change, picture));
  const present = await personalFilesIn(services, change.to);
  const clashes = await clashingIds(services, change);
  const outcomes: ("moved" | "merged")[] = [];
  const failures: string[] = [];
  const moves = [
    ...files.map((owned) => ({
      file: owned.file.markdown,
      move: () => moveOrMerge(services, change, owned, present, clashes),
    })),
    ...(await commentariesIn(change.from)).map((file) => ({
      file,
      move: () => moveCommentary(services, change, file),
    })),
    ...(await questionFilesIn(change.from)).map((file) => ({
      file,
      move: () => moveQuestions(services, change, file),
    })),
  ];
  for (const { file, move } of moves) {
    if (token.isCancellationRequested) break;
    const outcome = findDirtyDocument(file)
      ? Promise.reject(new Error(vscode.l10n.t("It has unsaved changes.")))
      : move();
    await outcome.then(
      (each) => outcomes.push(each),
      (error: unknown) => failures.push(`${baseName(file)}: ${errorMessage(error)}`),
    );
    progress.report({ increment: 100 / moves.length });
  }
  // The commentaries' simulations have moved too.
  await services.library.refresh();
  const leftCount = moves.length - outcomes.length;
  if (leftCount === 0) {
    await removeUnusedPictures(change, pictures).catch(ignoring("a spare copy of a picture is harmless"));
    await services.personalStore.gather(change.from).catch(ignoring("drafts and versions are found in either folder"));
  }
  const mergedCount = outcomes.filter((outcome) => outcome === "merged").length;
  return { mergedCount, leftCount, failure: failures[0] };
}

/**
 * Gives the new folder the papers and attached PDFs that it lacks. The former lists stay, because a paper's progress is
 * filed under the first folder that listed it.
 */
async function copyPaperLists({ paperIndexes: indexes }: HomeServices, { from, to }: HomeChange): Promise<void> {
  for (const season of new Set([standaloneSeasonName, ...(await listFolder(from)).filter(isPersonalSeasonFolder)])) {
    const source = vscode.Uri.joinPath(from, season, baseName(indexIn(from)));
    const target = samePlace({ from, to }, source);
    const [former, present = emptyPaperIndex] = await Promise.all([indexes.read(source), indexes.read(target)]);
    if (!former) continue;
    const taken = new Set([...(await indexes.links(target)).keys(), ...idsTakenIn(present, former)]);
    const links = [...(await indexes.links(source))].flatMap(([id, [link]]) =>
      link && !taken.has(id) ? { ...link, id } : [],
    );
    const added = withoutPapersOf(former, present);
    const hasRemoved = [...fingerprintsIn(added).keys()].some((id) => !Object.hasOwn(former.papers, id));
    // Two lists agree on a paper by its first fingerprint, whereas its link has that of the PDF's present version.
    if (links.length > 0 || paperDetailsIn(added).size > 0 || hasRemoved)
      await indexes.linkAll(target, links, (papers) =>
        withIndexValues(withMissingPapers(papers, added), "fingerprints", [...fingerprintsIn(added)]),
      );
  }
}

/** Returns the ids of the former folder's papers, removed ones included, that mean another paper in the new one. */
async function clashingIds({ library }: HomeServices, { from, to }: HomeChange): Promise<ReadonlySet<string>> {
  const papers = await library.standalonePapers.known();
  return new Set(papers.filter((paper) => ownsIdIn(paper, from) && !ownsIdIn(paper, to)).map(({ id }) => id));
}

/** Includes the pictures of drafts and of deleted notes, and the folder's other images that a note shows. */
async function picturesToCopy(
  { notes }: HomeServices,
  change: HomeChange,
  files: readonly OwnedFile[],
): Promise<readonly vscode.Uri[]> {
  const folder = vscode.Uri.joinPath(change.from, standaloneSeasonName, pictureFolder);
  const pictures = (await listFolder(folder)).filter(pictureIdIn).map((name) => vscode.Uri.joinPath(folder, name));
  for (const owned of files) pictures.push(...(await picturesShownIn(notes, change, owned)));
  return uniqueBy(pictures, String);
}

/** Returns the images in the former folder that a file's notes show. */
async function picturesShownIn(
  notes: NoteStore,
  change: HomeChange,
  { entry, file }: Pick<OwnedFile, "entry" | "file">,
): Promise<readonly vscode.Uri[]> {
  const pictures: vscode.Uri[] = [];
  for (const path of file.notes.flatMap(({ body }) => picturePathsIn(entry, body))) {
    const picture = await findPicture(notes, { entry, files: file }, path);
    if (picture && contains(change.from, picture) && !hasArrived(change, picture)) pictures.push(picture);
  }
  return pictures;
}

async function moveOrMerge(
  { notes, files, versions }: HomeServices,
  change: HomeChange,
  { entry, file }: OwnedFile,
  present: readonly OwnedFile[],
  clashes: ReadonlySet<string>,
): Promise<"moved" | "merged"> {
  if (entry.seasonName === standaloneSeasonName && clashes.has(entry.session.id))
    throw new Error(vscode.l10n.t("The new folder has another PDF of this name."));
  for (const picture of await picturesShownIn(notes, change, { entry, file }))
    if (!(await haveSameContent(picture, samePlace(change, picture))))
      throw new Error(vscode.l10n.t("The new folder has another picture named “{0}”.", baseName(picture)));
  const repairs = new FileRepairs(notes, files);
  // A conflict copy that stayed behind would be taken for an original.
  for (const copy of (await notes.index.troublesOf(entry)).copies)
    if (String(copy.original.markdown) === String(file.markdown)) await repairs.mergeCopy(entry, copy);
  const id = fileIdOf(notes, { entry, file });
  const twin = present.find((other) => other.entry.uri === entry.uri || fileIdOf(notes, other) === id);
  if (twin) {
    // Merging a file into itself would put its only copy away.
    const { markdown } = twin.file;
    if ((await isSymbolicLink(markdown)) || (await isOneFolder(parentOf(file.markdown), parentOf(markdown))))
      throw new Error(vscode.l10n.t("The new folder has a link in its place."));
    await repairs.mergeCopy(twin.entry, { file: file.markdown, anchors: [file.anchors], original: twin.file });
    return "merged";
  }
  const target = await freePlace(samePlace(change, file.markdown), id);
  await moveNoteFiles(files, file, target, id);
  await versions.tryCopyHistory(markdownFor(file.anchors), target.markdown);
  await versions.tryCopyHistory(file.anchors, target.anchors);
  return "moved";
}

async function moveCommentary({ files }: HomeServices, change: HomeChange, file: vscode.Uri): Promise<"moved"> {
  const target = samePlace(change, file);
  if (await exists(target)) throw new Error(vscode.l10n.t("The new folder has another commentary of this name."));
  for (const id of simulationsIn(await readText(file))) {
    const from = simulationBeside(file, id);
    const to = simulationBeside(target, id);
    if ((await exists(from)) && !(await exists(to))) await moveFile(files, from, to);
  }
  await moveFile(files, file, target);
  return "moved";
}

async function moveQuestions({ files }: HomeServices, change: HomeChange, file: vscode.Uri): Promise<"moved"> {
  const text = await readText(file);
  await files.change(samePlace(change, file), (present) => withThreadsOf(present, text));
  await vscode.workspace.fs.delete(file);
  return "moved";
}

function fileIdOf(notes: NoteStore, { entry, file }: Pick<OwnedFile, "entry" | "file">): string {
  const folder = notes.index.folderOf(entry, file.markdown)?.uri ?? parentOf(file.markdown);
  return formatFileId({ folder: baseName(folder), session: entry.session.id, member: "" });
}

/** Numbers a name that another file has. The anchors that an interrupted move has left there are the file's own. */
async function freePlace(wanted: vscode.Uri, id: string): Promise<NoteFiles> {
  for (let count = 1; ; count++) {
    const place = noteFilesFor(
      count === 1 ? wanted : wanted.with({ path: wanted.path.replace(/\.md$/i, ` ${count}.md`) }),
    );
    if (await exists(place.markdown)) continue;
    if (!(await exists(place.anchors)) || idInAnchors(await readText(place.anchors)) === id) return place;
  }
}

/** The former folder may be a vault, whose other files show pictures too. Removes only those that we named. */
async function removeUnusedPictures(change: HomeChange, pictures: readonly vscode.Uri[]): Promise<void> {
  let unused = pictures.filter((picture) => pictureIdIn(baseName(picture)));
  for (const file of unused.length === 0 ? [] : await filesUnder(change.from)) {
    const text = /\.md$/i.test(file.path) && !hasArrived(change, file) ? await readText(file) : "";
    unused = unused.filter((picture) => !text.includes(baseName(picture)));
  }
  for (const folder of uniqueBy(unused.map(parentOf), String))
    if (await isOneFolder(folder, samePlace(change, folder))) return;
  for (const picture of unused) await removeIfCopied(picture, samePlace(change, picture));
}
