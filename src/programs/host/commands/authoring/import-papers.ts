// The Import Papers command: adds a folder of PDFs, or a reference manager's export, to My papers. No file is copied.
import * as vscode from "vscode";
import { formatCount, joinList } from "#base/text";
import { locateAttachment } from "#reading/importer/attachment-path";
import { type ExportedPaper, readLibraryExport } from "#reading/importer/library-export";
import { LimitError, sessionsMax as papersMax, tooManySessions } from "#reading/importer/limits";
import type { PaperPages } from "#programs/wire/paper-file";
import { extractPdfTexts, identifyPdfs } from "../../panels/identify-pdfs";
import { findZoteroReplacement, lastingPathOf } from "../../library/papers/fingerprint";
import { recognisePdfs } from "../../library/papers/recognise-pdfs";
import type { IncomingPaper } from "../../library/papers/plan-additions";
import { checkHomeFolder } from "../../notes/home-folder";
import { executeCommand } from "../../platform/commands";
import { baseName, exists, readText, browse, statIfExists, listEntries } from "../../platform/files";
import type { FeatureServices } from "../services";

/** Exports include abstracts and notes, so they are much larger than schedules. */
const exportBytesMax = 20_000_000;
const folderDepthMax = 6;
const namesShownMax = 3;

interface Source {
  readonly papers: readonly IncomingPaper[];
  /** Sentences for the user about what was left out. */
  readonly warnings: readonly string[];
  /** Makes the papers searchable, once they have been added. */
  readonly index: () => Promise<void>;
}

interface Work {
  readonly report: (message: string) => void;
  /** Throws CancellationError once the user has cancelled. */
  readonly check: () => void;
  readonly isCancelled: () => boolean;
}

export async function importPapers(services: FeatureServices, subject: unknown): Promise<void> {
  const { library } = services;
  const uri = subject instanceof vscode.Uri ? subject : await pickSource();
  if (!uri) return;
  const options = { location: vscode.ProgressLocation.Notification, title: vscode.l10n.t("Importing papers") };
  const source = await vscode.window.withProgress({ ...options, cancellable: true }, (progress, token) =>
    readSource(services, uri, {
      report: (message) => progress.report({ message }),
      isCancelled: () => token.isCancellationRequested,
      check: () => {
        if (token.isCancellationRequested) throw new vscode.CancellationError();
      },
    }),
  );
  await checkHomeFolder(services);
  const { added, withoutFile, known, relinked } = await library.standalonePapers.addAll(source.papers);
  await library.refreshPapers();
  await executeCommand("openLibrary", "mine");
  const sentences = [
    vscode.l10n.t("Added {0} to My papers.", formatCount(added, "paper")),
    withoutFile > 0 && vscode.l10n.t("No PDF was found for {0} of them; open one to attach it.", withoutFile),
    known > 0 && vscode.l10n.t("Already listed: {0}.", known),
    relinked > 0 && vscode.l10n.t("Linked again: {0}.", formatCount(relinked, "PDF")),
    ...source.warnings,
  ];
  if (added + relinked > 0) await source.index();
  void vscode.window.showInformationMessage(sentences.filter(Boolean).join(" "));
}

/** A file dialog cannot offer both files and folders on every platform, so the kind is chosen first. */
async function pickSource(): Promise<vscode.Uri | undefined> {
  const kind = await vscode.window.showQuickPick(
    [
      { label: vscode.l10n.t("A folder of PDFs"), detail: vscode.l10n.t("Includes its subfolders."), isFolder: true },
      {
        label: vscode.l10n.t("A Zotero export"),
        detail: vscode.l10n.t(
          "In Zotero, choose File → Export Library and BibTeX, and tick Export Files and Include Annotations.",
        ),
        isFolder: false,
      },
    ],
    { title: vscode.l10n.t("Import papers from") },
  );
  if (!kind) return undefined;
  return browse({
    title: kind.label,
    openLabel: vscode.l10n.t("Import"),
    canSelectFolders: kind.isFolder,
    canSelectFiles: !kind.isFolder,
    ...(!kind.isFolder && { filters: { [vscode.l10n.t("Bibliographies")]: ["csv", "bib", "ris", "json", "rdf"] } }),
  });
}

async function readSource(services: FeatureServices, uri: vscode.Uri, work: Work): Promise<Source> {
  const stat = await statIfExists(uri);
  if (!stat) throw new Error(vscode.l10n.t("File not found: {0}", uri.toString(true)));
  if ((stat.type & vscode.FileType.Directory) === 0) return readExport(services, uri, stat.size, work);
  // With “Export Files”, Zotero writes a folder that holds the PDFs and a bibliography of the same name.
  for (const extension of ["bib", "ris"]) {
    const inner = vscode.Uri.joinPath(uri, `${baseName(uri)}.${extension}`);
    const isExport = (await exists(inner)) && (await exists(vscode.Uri.joinPath(uri, "files")));
    if (isExport) return readSource(services, inner, work);
  }
  return readFolder(services, uri, work);
}

const tooMany = (uri: vscode.Uri): Error =>
  new Error(
    vscode.l10n.t(
      "{0} has more than {1}, which is the limit for one import. Import it in parts.",
      baseName(uri),
      formatCount(papersMax, "paper"),
    ),
  );

async function readExport(
  { library, resources, paperTexts }: FeatureServices,
  uri: vscode.Uri,
  size: number,
  work: Work,
): Promise<Source> {
  const name = baseName(uri);
  if (size > exportBytesMax)
    throw new Error(vscode.l10n.t("{0} is larger than {1} MB. Export it without notes.", name, exportBytesMax / 1e6));
  let entries: readonly ExportedPaper[] | undefined;
  try {
    entries = readLibraryExport(await readText(uri));
  } catch (error) {
    throw error instanceof LimitError && error.message === tooManySessions ? tooMany(uri) : error;
  }
  if (!entries?.length)
    throw new Error(vscode.l10n.t("{0} lists no papers. Export them as CSV, BibTeX, RIS or CSL JSON.", name));
  if (entries.length > papersMax) throw tooMany(uri);
  const titled = entries.filter(({ details }) => details.title !== "");
  const files: (vscode.Uri | undefined)[] = [];
  for (const { pdfs } of titled) {
    work.check();
    work.report(vscode.l10n.t("{0} of {1}", files.length + 1, titled.length));
    files.push(await firstExisting(pdfs.flatMap((path) => resolvePath(uri, path) ?? [])));
  }
  const found = files.filter((file) => file !== undefined);
  const pdfs = await recognisePdfs(found, await library.standalonePapers.known(), work.check);
  const papers = titled.map(({ details, tags }, at) => ({ details, tags, pdf: pdfs.get(String(files[at])) }));
  const untitled = entries.length - titled.length;
  const [tried] = found.length === 0 ? titled.flatMap((each) => each.pdfs) : [];
  const warnings = [
    ...(untitled === 0 ? [] : [vscode.l10n.t("Skipped for lack of a title: {0}.", untitled)]),
    ...(tried === undefined ? [] : [describeAttempt(uri, tried)]),
  ];
  // Only the export's own copies are indexed, because reading the files that it links to may download them all.
  const copies = found.filter((file) => String(file).startsWith(`${String(vscode.Uri.joinPath(uri, "../files"))}/`));
  const index = async (): Promise<void> => {
    if (copies.length > 0) await extractPdfTexts(resources, paperTexts, copies);
  };
  return { papers, warnings, index };
}

function resolvePath(exported: vscode.Uri, path: string): vscode.Uri | undefined {
  const location = locateAttachment(
    path,
    { authority: exported.authority, path: exported.path },
    vscode.env.remoteName === "wsl",
  );
  // Joining removes any "..".
  return location && vscode.Uri.joinPath(exported.with(location), ".");
}

function describeAttempt(exported: vscode.Uri, path: string): string {
  const file = resolvePath(exported, path);
  return file
    ? vscode.l10n.t("The first PDF was expected at {0}.", file.fsPath)
    : vscode.l10n.t("{0} is on another computer. Save the export on that share, and import it from there.", path);
}

async function firstExisting(files: readonly vscode.Uri[]): Promise<vscode.Uri | undefined> {
  for (const file of files) {
    const found = (await exists(file)) ? file : await findZoteroReplacement(file);
    if (found) return found;
  }
  return undefined;
}

async function readFolder(
  { library, resources, paperTexts }: FeatureServices,
  folder: vscode.Uri,
  work: Work,
): Promise<Source> {
  const files: vscode.Uri[] = [];
  for await (const file of pdfsUnder(folder, folderDepthMax, work))
    if (files.push(file) > papersMax) throw tooMany(folder);
  if (files.length === 0) throw new Error(vscode.l10n.t("There are no PDFs in {0}.", baseName(folder)));
  const known = await library.standalonePapers.known();
  const pdfs = await recognisePdfs(files, known, work.check);
  const listed = known.filter(({ isInMyPapers }) => isInMyPapers);
  const byFile = new Map(listed.map(({ pdf, details }) => [pdf, details]));
  const byContent = new Map(listed.map(({ fingerprint, details }) => [fingerprint, details]));
  // A paper that was imported from an export, and never opened, has no fingerprint.
  const byPath = new Map(
    listed.flatMap(({ fingerprint, formerFile, details }) =>
      !fingerprint && formerFile ? [[lastingPathOf(formerFile), details] as const] : [],
    ),
  );
  const papers: IncomingPaper[] = [];
  const unread: vscode.Uri[] = [];
  for (const pdf of pdfs.values()) {
    const details =
      byFile.get(pdf) ??
      (pdf.fingerprint === undefined ? undefined : byContent.get(pdf.fingerprint)) ??
      byPath.get(lastingPathOf(pdf.file));
    if (details) papers.push({ details, tags: [], pdf });
    else unread.push(pdf.file);
  }
  work.report(vscode.l10n.t("reading titles and authors"));
  const texts = new Map<vscode.Uri, PaperPages>();
  const identities =
    unread.length === 0
      ? []
      : await identifyPdfs(resources, unread, work.isCancelled, (file, text) => void texts.set(file, text));
  const index = async (): Promise<void> => {
    for (const [file, text] of texts) await paperTexts.extract(file, async () => text);
  };
  if (identities.length < unread.length) await askToKeep(identities.filter(Boolean).length, unread.length);
  const skipped: string[] = [];
  for (const [at, file] of unread.slice(0, identities.length).entries()) {
    const identity = identities[at];
    if (identity) {
      const { fingerprint, title, ...details } = identity;
      papers.push({
        details: { ...details, title: title || baseName(file).replace(/\.pdf$/i, "") },
        tags: [],
        pdf: { file, fingerprint: pdfs.get(String(file))?.fingerprint ?? fingerprint },
      });
    } else skipped.push(baseName(file));
  }
  const more = skipped.length - namesShownMax;
  const names = joinList([...skipped.slice(0, namesShownMax), ...(more > 0 ? [vscode.l10n.t("{0} more", more)] : [])]);
  const warning = vscode.l10n.t("Skipped as damaged, too large or protected by a password: {0}.", names);
  return {
    papers,
    warnings: skipped.length === 0 ? [] : [warning],
    index,
  };
}

/** Throws CancellationError unless the user wants the papers that were read before they stopped the import. */
async function askToKeep(read: number, all: number): Promise<void> {
  const question = vscode.l10n.t("The import stopped after {0} of {1}. Add those?", read, formatCount(all, "PDF"));
  const add = vscode.l10n.t("Add {0}", formatCount(read, "paper"));
  if (read === 0 || (await vscode.window.showInformationMessage(question, { modal: true }, add)) !== add)
    throw new vscode.CancellationError();
}

/** Skips hidden entries, and links to folders, which may form a cycle. */
async function* pdfsUnder(folder: vscode.Uri, depth: number, work: Work): AsyncGenerator<vscode.Uri> {
  work.check();
  const entries = await listEntries(folder);
  for (const [name, type] of entries.toSorted(([one], [other]) => one.localeCompare(other))) {
    if (name.startsWith(".") || name === "node_modules") continue;
    const uri = vscode.Uri.joinPath(folder, name);
    if (type === vscode.FileType.Directory && depth > 0) yield* pdfsUnder(uri, depth - 1, work);
    else if ((type & vscode.FileType.File) !== 0 && /\.pdf$/i.test(name)) yield uri;
  }
}
