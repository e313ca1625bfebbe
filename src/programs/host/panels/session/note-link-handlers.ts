// Follows, completes and copies the links in the reader's own notes.
import * as vscode from "vscode";
import { linkedQuotation, linkLabel, quotationWithLink } from "#reading/notes/paper-link";
import { sourceName } from "#reading/model/citation";
import { parsePersonalLink } from "#reading/model/personal-links";
import type { PaperIdentity } from "#reading/papers/identity/identity";
import type { readerHostContract } from "#programs/wire/reader";
import type { RpcHandlers } from "#programs/wire/rpc";
import { allSessions, type SessionEntry } from "../../library/catalogue";
import type { CoreServices } from "../../library/core";
import type { PaperFiles } from "../../library/papers/paper-files";
import { readPaperFile } from "../../library/papers/read-files";
import { findReading, homeOf } from "../../library/papers/same-paper";
import type { GatheredNotes } from "../../notes/gathered-notes";
import { LinkTargets } from "../../notes/link-targets";
import type { NoteStore } from "../../notes/note-store";
import { executeCommand } from "../../platform/commands";
import { openInApplication } from "../../platform/open-external";
import { viewTypes } from "../../platform/view-types";
import { publicSession } from "#reading/publishing/privacy";
import { paperFragmentPrefix } from "#programs/wire/site-links";
import { copyPreferredLink, sessionWebLink } from "../../library/web-links";
import { openBeside } from "../paper/default-viewer";

export interface NoteLinkDependencies extends Pick<CoreServices, "library" | "linkBase"> {
  readonly notes: NoteStore;
  readonly paperFiles: PaperFiles;
  readonly papers: {
    reveal(entry: SessionEntry): Promise<void>;
    recognise(file: vscode.Uri, identity: PaperIdentity): Promise<void>;
  };
}

type Handlers = Pick<
  RpcHandlers<typeof readerHostContract>,
  "followNoteLink" | "showTag" | "completeLink" | "aboutNotes" | "chooseNotesLocation" | "copyQuotation"
>;

export function noteLinkHandlers(
  { library, notes, paperFiles, linkBase, papers }: NoteLinkDependencies,
  shown: Pick<GatheredNotes, "locate" | "destination">,
  entry: () => SessionEntry,
  identify: (bytes: Uint8Array) => Promise<PaperIdentity> | undefined,
): Handlers {
  const targets = new LinkTargets(library, notes, paperFiles, async (file) => {
    const content = await readPaperFile(file);
    const identity = content.kind === "bytes" ? await identify(content.bytes) : undefined;
    if (identity) await papers.recognise(file, identity);
  });
  const homeOfPaper = async (reading: string) =>
    homeOf({ entry: entry(), reading }, allSessions(await library.annotatable()));
  const atPath = async (path: string, from: string) => targets.atPath(path, (await shown.locate(entry(), from))?.uri);
  const followWikiLink = async (name: string, note: string | undefined, from: string): Promise<unknown> => {
    if (note !== undefined) return executeCommand("openLink", `${linkBase}/note?id=${note}`);
    const session = name === "" ? entry() : await targets.session(name);
    const found = session ? undefined : await atPath(name, from);
    if (found) return found.session ? papers.reveal(found.session) : openBeside(found.file);
    // The reader's own PDF comes before a guide of the same name.
    const pdf = name !== "" && (!session || session.origin === "built-in") ? await targets.pdf(name) : undefined;
    if (pdf) return vscode.commands.executeCommand("vscode.openWith", pdf, viewTypes.paper, { preview: false });
    if (!session) throw new Error(vscode.l10n.t("No paper, and no file in your notes folder, is called “{0}”.", name));
    return papers.reveal(session);
  };
  const followPath = async (path: string, from: string): Promise<unknown> => {
    const found = await atPath(path, from);
    if (found) return openBeside(found.file);
    throw new Error(vscode.l10n.t("There is no file “{0}” beside the notes file or in your notes folder.", path));
  };
  const follow = (href: string, from: string): Thenable<unknown> => {
    const link = parsePersonalLink(href);
    switch (link?.kind) {
      case "wiki":
        return followWikiLink(link.name, link.note, from);
      case "file":
        return followPath(link.path, from);
      case "own":
        return executeCommand("openLink", href);
      case "application":
        return openInApplication(href, link.scheme);
      case undefined:
        throw new Error(vscode.l10n.t("This link cannot be opened: {0}", href));
    }
  };
  const describePlace = async (): Promise<{ folder: string; path: string }> => {
    const {
      entry: owner,
      files: { markdown },
    } = await shown.destination(entry());
    const folder = notes.index.folderOf(owner, markdown)?.uri ?? markdown;
    return { folder: vscode.Uri.joinPath(folder, "..").fsPath, path: markdown.fsPath };
  };
  return {
    followNoteLink: async ({ href, from }) => void (await follow(href, from)),
    showTag: async ({ tag }) => void (await executeCommand("filterNotes", { tag })),
    completeLink: async ({ query }) => ({ choices: await targets.complete(query, entry()) }),
    aboutNotes: async () => ({ place: await describePlace(), linkedFrom: await targets.linkingTo(entry()) }),
    chooseNotesLocation: async () => void (await executeCommand("chooseNotesLocation")),
    copyQuotation: async ({ reading, quotation, printed, isCode, ...place }) => {
      const paper = findReading({ entry: entry(), reading });
      if (!paper) throw new Error(vscode.l10n.t("Reading “{0}” not found in this session.", reading));
      // The paper is credited as in its notes file, whose details may be a guide's.
      const { book: _book, ...details } = { ...paper, ...findReading(await homeOfPaper(reading)), id: reading };
      const { session } = entry();
      const published = publicSession(session).readings.find(({ id }) => id === reading);
      // The book's name may be private, and a label would cut off the mark that says so.
      const credited = { ...details, ...(published?.book && { book: published.book }) };
      const url = published && !session.isPrivate ? sessionWebLink(entry()) : undefined;
      const label = linkLabel(sourceName(credited), place);
      await copyPreferredLink(
        linkedQuotation(linkBase, session.id, credited, place, quotation, printed, isCode),
        url && quotationWithLink(quotation, `${label}(${url}#${paperFragmentPrefix}${reading})`, isCode),
      );
    },
  };
}
