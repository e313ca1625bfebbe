// Handles external links to runs, sessions, discussion points, notes and papers. A link only opens something visible,
// and a broken link shows a warning.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import type { Note } from "#reading/model/note";
import { allSessions, type Catalogue, findSession, type SessionEntry } from "../library/catalogue";
import type { LabPanels } from "./simulation/lab-panels";
import type { SessionLibrary } from "../library/library";
import { type DeepLink, type PaperLink, readLink } from "#programs/wire/link-text";
import { parseWebLink } from "#programs/wire/site-links";
import type { NoteStore } from "../notes/note-store";
import type { PaperPanels } from "./paper/paper-panels";
import type { ReaderPanels } from "./session/reader-panels";
import { libraryNotes } from "../notes/library-notes";
import { withoutLinks } from "../platform/notification-text";

interface LinkDependencies {
  readonly library: SessionLibrary;
  readonly notes: NoteStore;
  readonly sessions: ReaderPanels;
  readonly labs: LabPanels;
  readonly papers: PaperPanels;
  /** The scheme and authority of links to this extension, e.g. "vscode://idsrg.reading-group". */
  readonly base: string;
}

export class LinkHandler implements vscode.UriHandler {
  readonly #dependencies: LinkDependencies;

  constructor(dependencies: LinkDependencies) {
    this.#dependencies = dependencies;
  }

  async handleUri({ path, query }: Pick<vscode.Uri, "path" | "query">): Promise<void> {
    try {
      const link = await readLink(path, query);
      if (link.kind === "refused") showWarning(link.sentence);
      else await this.#follow(link);
    } catch (error) {
      showWarning(errorMessage(error));
    }
  }

  /** Follows an editor link or a web link given as text, for example a pasted one. */
  async followText(text: string): Promise<void> {
    const webLink = parseWebLink(text.trim());
    if (webLink) return this.handleUri(webLink);
    const uri = parse(text);
    if (uri === undefined || uri.authority.toLowerCase() !== this.authority) {
      return showWarning(
        vscode.l10n.t("This is not a link to IDSRG Reader. Such links start with {0}.", this.#dependencies.base),
      );
    }
    await this.handleUri(uri);
  }

  get authority(): string {
    return this.#dependencies.base.replace(/^.*:\/\//, "").toLowerCase();
  }

  async #follow(link: DeepLink): Promise<void> {
    const { library, labs, papers, sessions } = this.#dependencies;
    if (link.kind === "run") return labs.open(link.run);
    if (link.kind === "paper") return this.#openPaper(link);
    const catalogue = seasonOf(await library.annotatable(), link.season);
    switch (link.kind) {
      case "session": {
        const entry = findSession(catalogue, link.id);
        if (entry === undefined) return showWarning(vscode.l10n.t("Session “{0}” not found.", link.id));
        return sessions.open(
          entry,
          link.at === undefined ? {} : { navigation: { method: "reveal", params: { anchor: link.at } } },
        );
      }
      case "point": {
        const entry = allSessions(catalogue).find(({ session }) => session.points.some(({ id }) => id === link.id));
        if (entry === undefined) return showWarning(vscode.l10n.t("Discussion point “{0}” not found.", link.id));
        return sessions.open(entry, { navigation: { method: "reveal", params: { anchor: link.id } } });
      }
      case "note": {
        const found = await this.#findNote(catalogue, link.id, link.session);
        if (found === undefined)
          return showWarning(
            vscode.l10n.t(
              "You do not have this note. A link to a note only works for people who share its notes folder.",
            ),
          );
        return papers.reveal(found.entry, found.note);
      }
    }
  }

  /** A link to a note that is gone still leads to its page. */
  async #openPaper({ id, session, page, note, text }: PaperLink): Promise<void> {
    const { library, papers } = this.#dependencies;
    const catalogue = await library.annotatable();
    const hasPaper = (entry: SessionEntry): boolean => entry.session.readings.some((reading) => reading.id === id);
    const found = note === undefined ? undefined : await this.#findNote(catalogue, note, id);
    const owner = found?.entry;
    // The link names the reading of a session that has gone, and the note is now shown with another.
    const reading = owner?.session.readings.find((each) => each.id === found?.note.citation?.reading);
    if (owner && reading && !hasPaper(owner)) return papers.open(owner, reading.id, { note });
    const listing = (await library.openable()).filter(hasPaper);
    const entry =
      owner && hasPaper(owner) ? owner : (listing.find((each) => each.session.id === (session ?? id)) ?? listing[0]);
    if (!entry) return showWarning(vscode.l10n.t("Paper “{0}” not found. Open its PDF, then try the link again.", id));
    const place = page === undefined ? undefined : `p. ${page}`;
    await papers.open(entry, id, entry === owner ? { note } : { place, query: text });
  }

  async #findNote(
    catalogue: Catalogue,
    id: string,
    session: string | undefined,
  ): Promise<{ readonly entry: SessionEntry; readonly note: Note } | undefined> {
    const all = allSessions(catalogue);
    const likely = all.filter((entry) => entry.session.id === session);
    for (const entry of [...likely, ...all.filter((other) => !likely.includes(other))]) {
      const note = (await this.#dependencies.notes.index.notesOf(entry)).find((each) => each.id === id);
      if (note) return { entry, note };
    }
    for (const { entry, notes } of (await libraryNotes(this.#dependencies.notes, this.#dependencies.library))
      .sessions) {
      const note = notes.find((each) => each.id === id);
      if (note) return { entry, note };
    }
    return undefined;
  }
}

/** Narrows the catalogue to the named season. Returns the whole catalogue if no season has that name. */
function seasonOf(catalogue: Catalogue, name: string | undefined): Catalogue {
  const matches = catalogue.filter((season) => season.name === name);
  return matches.length > 0 ? matches : catalogue;
}

function parse(text: string): vscode.Uri | undefined {
  try {
    return vscode.Uri.parse(text.trim(), true);
  } catch {
    return undefined;
  }
}

function showWarning(sentence: string): void {
  void vscode.window.showWarningMessage(withoutLinks(sentence));
}
