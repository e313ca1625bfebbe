// The commands for writing, searching, filtering, attaching, importing and exporting notes.
import * as vscode from "vscode";
import { type Public, publicSession } from "#reading/publishing/privacy";
import { baseName } from "../platform/files";
import { browseFiles } from "../platform/own-computer";
import type { Note, NoteKind } from "#reading/model/note";
import { libraryNotes } from "../notes/library-notes";
import { hypothesisFiles } from "#reading/notes/hypothesis-file";
import {
  assignToSession,
  type ImportedNote,
  readAnnotations,
  sessionsNamedBy,
  writeAnnotations,
} from "#reading/notes/notes-annotations";
import { type Facet, facetCounts, facetsOf } from "#reading/notes/notes-filter";
import { withNumber } from "#reading/model/session";
import {
  treeNodeOf,
  pointIdOf,
  readingIdOf,
  resolveOrPickReading,
  resolveOrPickSession,
  resolveSession,
} from "./command-subject";
import type { FeatureCommands } from "../platform/commands";
import type { FeatureServices } from "./services";
import { allSessions, type SessionEntry } from "../library/catalogue";
import { searchNotes } from "./note-search";
import { pickReading, pickSession } from "./picks";
import { openNoteSource } from "../notes/open-source-file";
import { userName } from "../library/note-folders";
import { GatheredNotes } from "../notes/gathered-notes";
import { chooseNotesLocation } from "./notes-location";
import { noNotes, noteChoices } from "./note-choices";
import { type ExportFile, saveExport } from "../library/save-export";
import { stemOf } from "../library/note-locations";
import { isObject } from "#base/json";

export function noteCommands(services: FeatureServices) {
  return {
    newNote: (subject) => compose(services, subject, "note"),
    newHighlight: (subject) => compose(services, subject, "highlight"),
    newQuestion: (subject) => compose(services, subject, "question"),
    newTodo: (subject) => compose(services, subject, "todo"),
    searchNotes: () => searchNotes(services),
    filterNotes: (subject) =>
      isObject(subject) && typeof subject["tag"] === "string"
        ? showTag(services, subject["tag"])
        : filterNotes(services),
    clearNotesFilter: () => services.notesTree.setFilter([]),
    openNotesFile: (subject) => openNotesFile(services, subject),
    openNote: async (subject) => {
      const node = treeNodeOf(subject);
      if (node?.kind === "note") await openNoteSource(gathered(services), node.entry, node.note.id);
      else if (isObject(subject) && "draft" in subject) await services.notesTree.showDraft(subject["draft"]);
    },
    chooseNotesLocation: () => chooseNotesLocation(services),
    attachNote: (subject) => attachNote(services, subject),
    deleteNote: (subject) => deleteNote(services, subject),
    attachPaper: (subject) => attachPaper(services, subject),
    detachPaper: (subject) => detachPaper(services, subject),
    exportAnnotations: (subject) => exportAnnotations(services, subject),
    importAnnotations: (subject) => importAnnotations(services, subject),
  } satisfies FeatureCommands;
}

async function compose(services: FeatureServices, subject: unknown, note: NoteKind): Promise<void> {
  const entry = await resolveOrPickSession(services, subject);
  if (entry)
    services.sessions.open(entry, {
      navigation: { method: "compose", params: { kind: note, point: pointIdOf(subject) } },
    });
}

async function showTag({ notesTree }: FeatureServices, tag: string): Promise<void> {
  await notesTree.setFilter([`tag:${tag.toLowerCase()}`]);
  await vscode.commands.executeCommand("idsrg.notes.focus");
}

interface FacetItem extends vscode.QuickPickItem {
  readonly facet?: Facet;
}

async function filterNotes(services: FeatureServices): Promise<void> {
  const { sessions: all } = await libraryNotes(services.notes, services.library);
  const titles = new Map(
    all.map(({ entry: { uri, session, origin } }) => [
      uri,
      origin === "pdf" ? session.title : withNumber(session, session.title),
    ]),
  );
  const { filter } = services.notesTree;
  const facets = facetCounts(all.flatMap(({ entry, notes }) => notes.map((note) => facetsOf(note, entry.uri))));
  if (facets.length === 0) return void vscode.window.showInformationMessage(vscode.l10n.t("No notes yet."));
  let group = "";
  const items = facets.flatMap(({ facet, count }): FacetItem[] => {
    const start = facet.slice(0, facet.indexOf(":")) ?? "";
    const rest = facet.slice(facet.indexOf(":") + 1) ?? "";
    const heading =
      start === "tag"
        ? vscode.l10n.t("Tags")
        : start === "session"
          ? vscode.l10n.t("Sessions")
          : vscode.l10n.t("Kinds");
    const separator = heading === group ? [] : [{ label: heading, kind: vscode.QuickPickItemKind.Separator }];
    group = heading;
    const label =
      start === "tag" ? `#${rest}` : start === "session" ? (titles.get(rest) ?? rest) : (kindLabels[facet]?.() ?? rest);
    return [...separator, { label, description: String(count), facet, picked: filter.includes(facet) }];
  });
  const picked = await vscode.window.showQuickPick(items, {
    canPickMany: true,
    title: vscode.l10n.t("Select which notes to show"),
    matchOnDescription: false,
  });
  if (picked) await services.notesTree.setFilter(picked.flatMap(({ facet }) => (facet === undefined ? [] : [facet])));
}

const kindLabels: Readonly<Record<string, () => string>> = {
  "kind:note": () => vscode.l10n.t("Notes"),
  "kind:highlight": () => vscode.l10n.t("Highlights"),
  "kind:question": () => vscode.l10n.t("Questions"),
  "open:question": () => vscode.l10n.t("Unanswered questions"),
  "kind:todo": () => vscode.l10n.t("To-dos"),
  "open:todo": () => vscode.l10n.t("Open to-dos"),
};

async function openNotesFile(services: FeatureServices, subject: unknown): Promise<void> {
  const entry = await resolveOrPickSession(services, subject);
  if (entry === undefined) return;
  const notes = gathered(services);
  if ((await notes.locate(entry)) !== undefined) return openNoteSource(notes, entry, undefined);
  const write = vscode.l10n.t("New Note");
  const answer = await vscode.window.showInformationMessage(
    vscode.l10n.t("No notes on “{0}” yet.", entry.session.title),
    write,
  );
  if (answer === write) await compose(services, subject, "note");
}

const gathered = ({ notes, library }: FeatureServices): GatheredNotes => new GatheredNotes(notes, library);

/** Attaches an unattached note to its closest passage. */
async function attachNote(services: FeatureServices, subject: unknown): Promise<void> {
  const node = treeNodeOf(subject);
  if (node?.kind !== "note" || !("lost" in node)) return;
  const target = node.lost?.candidate;
  if (target === undefined) {
    throw new Error(
      vscode.l10n.t(
        "No similar passage found. Open the note, select the new passage in the text, then choose “Attach to selection”.",
      ),
    );
  }
  await gathered(services).change(node.entry, { kind: "edit", id: node.note.id, fields: { target } });
  services.sessions.open(node.entry, { navigation: { method: "showNote", params: { id: node.note.id } } });
}

async function deleteNote(services: FeatureServices, subject: unknown): Promise<void> {
  const node = treeNodeOf(subject);
  if (node?.kind !== "note") return;
  const remove = vscode.l10n.t("Delete");
  const answer = await vscode.window.showWarningMessage(
    vscode.l10n.t("Delete this note?"),
    { modal: true, detail: node.note.body || node.note.target.quote?.exact || "" },
    remove,
  );
  if (answer === remove)
    await gathered(services).change(node.entry, { kind: "delete", id: node.note.id, seenBody: node.note.body });
}

async function attachPaper(services: FeatureServices, subject: unknown): Promise<void> {
  const selection = await resolveOrPickReading(services, subject, vscode.l10n.t("Select a reading to attach a PDF to"));
  if (selection && (await services.paperFiles.choose(selection.entry, selection.reading.id)))
    await services.papers.open(selection.entry, selection.reading.id);
}

async function detachPaper(services: FeatureServices, subject: unknown): Promise<void> {
  const entry = await resolveOrPickSession(services, subject);
  if (entry === undefined) return;
  const attachments = await services.paperFiles.attachedFiles(entry);
  const attached = entry.session.readings.filter(({ id }) => attachments.has(id));
  if (attached.length === 0) {
    return void vscode.window.showInformationMessage(
      vscode.l10n.t("No PDF is attached to the readings of this session."),
    );
  }
  const reading =
    attached.find(({ id }) => id === readingIdOf(subject)) ??
    (await pickReading(attached, vscode.l10n.t("Select a reading to detach its PDF")));
  if (reading) await services.paperFiles.attach(entry, reading.id, undefined);
}

async function exportAnnotations(services: FeatureServices, subject: unknown): Promise<void> {
  const entry = await resolveOrPickSession(services, subject);
  if (entry === undefined) return;

  const choices = await noteChoices(services, entry);
  const choice = choices.some(({ detail }) => detail)
    ? await vscode.window.showQuickPick(choices, { title: vscode.l10n.t("Export Notes") })
    : (choices[0] ?? noNotes);
  if (!choice) return;
  const { notes } = choice;
  let files: readonly AnnotationFile[] = [];
  const saved = await saveExport({
    title: vscode.l10n.t("Export Notes as Web Annotations or for Hypothesis"),
    name: `${stemOf(entry)}.annotations.jsonld`,
    filters: { "Web Annotations": ["jsonld"], Hypothesis: ["json"] },
    isPersonal: true,
    render: (uri) => (files = annotationFiles(entry, notes, uri)),
  });
  if (!saved) return;
  const message = vscode.l10n.t("Notes exported: {0}.", notes.length);
  if (files.length === 1) return void vscode.window.setStatusBarMessage(`$(check) ${message}`, 3000);
  const names = files.map((file) => `${baseName(file.uri)} (${file.title})`).join(", ");
  void vscode.window.showInformationMessage(
    `${message} ${vscode.l10n.t("Hypothesis takes one document at a time, so each has its own file: {0}.", names)}`,
  );
}

interface AnnotationFile extends ExportFile {
  readonly title: string;
}

/** Hypothesis has its own format, and only imports files that end in .json. */
function annotationFiles(
  entry: SessionEntry,
  notes: readonly Public<Note>[],
  uri: vscode.Uri,
): readonly AnnotationFile[] {
  const { season } = entry;
  const session = publicSession(entry.session);
  if (!/\.json$/i.test(uri.path) || notes.length === 0)
    return [
      {
        uri,
        title: session.title,
        content: writeAnnotations(session, notes, { season: season.id, member: userName() }),
      },
    ];
  return hypothesisFiles(session, notes, new Date().toISOString()).map(({ reading, file }, at) => ({
    uri: at === 0 ? uri : uri.with({ path: uri.path.replace(/\.json$/i, `.${reading || session.id}.json`) }),
    title: (session.readings.find(({ id }) => id === reading) ?? session).title,
    content: `${JSON.stringify(file, undefined, 2)}\n`,
  }));
}

async function importAnnotations(services: FeatureServices, subject: unknown): Promise<void> {
  const [uri] = await browseFiles({
    title: vscode.l10n.t("Import Annotations (Hypothesis, Readium, Web Annotations)"),
    openLabel: vscode.l10n.t("Import"),
    filters: {
      [vscode.l10n.t("Annotations")]: ["jsonld", "json", "annotation"],
      [vscode.l10n.t("All files")]: ["*"],
    },
  });
  if (uri) await importFrom(services, subject, uri);
}

async function importFrom(services: FeatureServices, subject: unknown, uri: vscode.Uri): Promise<void> {
  const annotations = readAnnotations(
    await vscode.workspace.decode(await vscode.workspace.fs.readFile(uri), { uri }),
    new Date().toISOString(),
  );
  if (annotations === undefined)
    throw new Error(vscode.l10n.t("No annotations found in {0}.", vscode.workspace.asRelativePath(uri)));
  let added = 0;
  let duplicates = 0;
  const groups = Map.groupBy(annotations.notes, ({ season, session }) => `${season}/${session}`);
  // Every question comes before the first write, so that cancelling imports nothing.
  const batches: (readonly [SessionEntry, readonly ImportedNote[]])[] = [];
  for (const group of groups.values()) {
    const [{ season, session } = {}] = group;
    const entry = await destinationOf(services, subject, { season, session, title: annotations.title });
    if (entry === undefined) return;
    batches.push([entry, group]);
  }
  const user = userName();
  for (const [entry, group] of batches) {
    const notes = group.map((note) =>
      assignToSession(entry.session, note.creator === user ? { ...note, creator: undefined } : note),
    );
    const count = await gathered(services).addAll(entry, notes);
    added += count;
    duplicates += notes.length - count;
  }
  const message = [
    vscode.l10n.t("Notes imported: {0}.", added),
    ...(duplicates > 0 ? [vscode.l10n.t("Already present: {0}.", duplicates)] : []),
    ...annotations.problems.slice(0, 3),
    ...(annotations.problems.length > 3
      ? [vscode.l10n.t("{0} more could not be read.", annotations.problems.length - 3)]
      : []),
  ];
  void vscode.window.showInformationMessage(message.join(" "));
}

/** Asks the user if the export fits no session, or fits several of which none is open. */
async function destinationOf(
  services: FeatureServices,
  subject: unknown,
  named: Parameters<typeof sessionsNamedBy>[1],
): Promise<SessionEntry | undefined> {
  // Annotations from other programs name no session.
  if (named.session === undefined) return resolveOrPickSession(services, subject);
  const { library, sessions, progress } = services;
  const fitting = sessionsNamedBy(allSessions(await library.annotatable()), named);
  const open = (await resolveSession(services, subject)) ?? sessions.current;
  return (
    (fitting.length === 1 ? fitting[0] : fitting.find(({ folder }) => folder === open?.folder)) ??
    pickSession(
      await library.catalogue(),
      progress.session,
      vscode.l10n.t("Select the session that these notes belong to"),
    )
  );
}
