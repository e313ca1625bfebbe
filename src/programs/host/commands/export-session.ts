// Exports a session, optionally with the user's notes, as HTML with inline figures or as Markdown with a folder of
// figures. Opens the session's page, which renders the figures.
import * as vscode from "vscode";
import { type Public, publicSession } from "#reading/publishing/privacy";
import { withCommentsShown } from "#reading/notes/shown-comments";
import { baseName } from "../platform/files";
import { type ExportContent, standaloneSvg, sameReference } from "#reading/render/printable";
import type { SessionEntry } from "../library/catalogue";
import { offerToOpen, stylesheet } from "../panels/session/export-files";
import type { FeatureServices } from "./services";
import { exportedLinks } from "../library/export-links";
import type { Note } from "#reading/model/note";
import { refuseDoubts } from "#reading/publishing/gate";
import { type NoteChoice, noNotes, noteChoices } from "./note-choices";
import { type ExportFile, refuseIfPrivate, saveExport } from "../library/save-export";
import { GatheredNotes } from "../notes/gathered-notes";
import { inlinePictures, readPictures } from "../notes/shown-pictures";
import { stemOf } from "../library/note-locations";

interface Format extends vscode.QuickPickItem {
  readonly extension: "html" | "md";
}

interface Choices {
  readonly format: Format;
  readonly notes: readonly Public<Note>[];
  readonly pictures: ExportContent["pictures"];
  readonly target: vscode.Uri;
}

export async function exportSession(services: FeatureServices, entry: SessionEntry): Promise<void> {
  refuseIfPrivate(entry);
  refuseDoubts(entry.session);
  const format = await pickFormat(entry);
  const choice = format && (await pickNotes(services, entry));
  if (format === undefined || choice === undefined) return;
  const { notes } = choice;
  let pictures: ExportContent["pictures"] = [];
  const progress = {
    location: vscode.ProgressLocation.Notification,
    title: vscode.l10n.t("Exporting “{0}”…", entry.session.title),
  };
  const saved = await saveExport({
    title: entry.session.publicVersion
      ? vscode.l10n.t("Export “{0}” without its private text", entry.session.title)
      : vscode.l10n.t("Export “{0}”", entry.session.title),
    name: `${stemOf(entry)}${format.extension === "md" ? " (export)" : ""}.${format.extension}`,
    filters: format.extension === "html" ? { HTML: ["html"] } : { Markdown: ["md"] },
    isPersonal: notes.length > 0 || entry.origin === "pdf",
    render: async (target) =>
      vscode.window.withProgress(progress, async () => {
        if (entry.session.embeds.length + entry.session.scenes.length > 0)
          pictures = await services.sessions.pictures(entry);
        return render(services, entry, { format, notes, pictures, target });
      }),
  });
  if (saved) await offerToOpen(saved, format.extension);
}

async function render(
  services: FeatureServices,
  entry: SessionEntry,
  { format, notes, pictures, target }: Choices,
): Promise<readonly ExportFile[]> {
  const resolve = (file: string): string => vscode.Uri.joinPath(vscode.Uri.parse(entry.folder, true), file).path;
  const content: ExportContent = {
    session: entry.session.id,
    readings: publicSession(entry.session).readings,
    pictures,
    notes,
    linksOf: (reading) => exportedLinks(entry, { linkBase: services.linkBase, path: target.path, resolve }, reading),
  };
  if (format.extension === "md") return markdownFiles(services, entry, content, target);
  const css = await stylesheet(services.library.extensionUri, "export");
  // Only a reader's own choice leaves comments in their notes, and rendering would hide them.
  const shown = notes.map((note) => ({ ...note, body: withCommentsShown(note.body) }));
  const withPictures = { ...content, notes: shown, notePictures: await inlinePictures(services, entry, shown) };
  const options = { content: withPictures, css, locale: vscode.env.language };
  return [{ uri: target, content: entry.asHtml(options, await allNotes(services, entry)) }];
}

const allNotes = ({ notes, library }: FeatureServices, entry: SessionEntry): Promise<readonly Note[]> =>
  new GatheredNotes(notes, library).all(entry);

const titleOf = ({ origin }: SessionEntry): string =>
  origin === "pdf" ? vscode.l10n.t("Export Notes") : vscode.l10n.t("Export Session");

/** The reader's own paper has no text but its notes, which are in Markdown already. */
async function pickFormat(entry: SessionEntry): Promise<Format | undefined> {
  const html: Format = {
    extension: "html",
    label: vscode.l10n.t("HTML"),
    detail: vscode.l10n.t("One file including figures, to read in a browser or to print"),
  };
  if (entry.origin === "pdf") return html;
  const formats: readonly Format[] = [
    html,
    {
      extension: "md",
      label: vscode.l10n.t("Markdown"),
      detail: vscode.l10n.t("A Markdown file and a folder with its figures"),
    },
  ];
  return vscode.window.showQuickPick(formats, {
    title: titleOf(entry),
    placeHolder: vscode.l10n.t("Select a format"),
  });
}

/** Asks which notes to include. Returns none without prompting if there are none, and undefined on cancel. */
async function pickNotes(services: FeatureServices, entry: SessionEntry): Promise<NoteChoice | undefined> {
  const choices = await noteChoices(services, entry);
  if (choices.length === 0) return noNotes;
  const withoutNotes = entry.origin === "pdf" ? [] : [{ label: vscode.l10n.t("Without my notes"), ...noNotes }];
  // The first choice is the default, so the private notes come last.
  const open = choices.filter(({ isPrivate }) => !isPrivate);
  const withPrivate = choices.filter(({ isPrivate }) => isPrivate);
  return vscode.window.showQuickPick([...open, ...withoutNotes, ...withPrivate], { title: titleOf(entry) });
}

async function markdownFiles(
  services: FeatureServices,
  entry: SessionEntry,
  content: ExportContent,
  target: vscode.Uri,
): Promise<readonly ExportFile[]> {
  const folder = `${baseName(target).replace(/\.md$/i, "")}-figures`;
  const css = await stylesheet(services.library.extensionUri, "picture");
  const figures = new Map<string, ExportFile["content"]>();
  const addFigure = (name: string, svg: string): string | undefined => {
    const text = standaloneSvg(svg, css);
    if (text === undefined) return undefined;
    figures.set(`${name}.svg`, text);
    return `${encodeURIComponent(folder)}/${name}.svg`;
  };
  const notePictures = new Map<string, string>();
  for (const [path, bytes] of await readPictures(services, entry, content.notes)) {
    const name = `note-${notePictures.size + 1}${path.slice(path.lastIndexOf("."))}`;
    figures.set(name, bytes);
    notePictures.set(path, `${encodeURIComponent(folder)}/${name}`);
  }
  const markdown = entry.asMarkdown(
    {
      content: { ...content, notePictures },
      locale: vscode.env.language,
      // The page draws the figures of private sections too, so only those that the text asks for are written.
      pictureFile(reference) {
        const at = content.pictures.findIndex((each) => sameReference(each.reference, reference));
        const picture = content.pictures[at];
        return picture && addFigure(`figure-${at + 1}`, picture.svg);
      },
      drawingFile: addFigure,
    },
    await allNotes(services, entry),
  );
  return [
    { uri: target, content: markdown },
    ...[...figures].map(([name, file]) => ({ uri: vscode.Uri.joinPath(target, "..", folder, name), content: file })),
  ];
}
