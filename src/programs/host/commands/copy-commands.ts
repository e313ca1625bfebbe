// The commands that copy a citation, BibTeX or a link to the clipboard.
import * as vscode from "vscode";
import { formatBibtex, formatOwnBibtex, formatPlainCitation } from "#reading/model/citation";
import { publicSession } from "#reading/publishing/privacy";
import { writePlaceLink, writeRunLink } from "#programs/wire/link-text";
import { treeNodeOf, resolveOrPickReading, resolveSession } from "./command-subject";
import type { FeatureCommands } from "../platform/commands";
import type { NotesNode } from "../trees/notes-tree";
import type { FeatureServices } from "./services";
import { copyPreferredLink, runWebLink, sessionWebLink } from "../library/web-links";
import type { SessionNode } from "../trees/session-nodes";

export function copyCommands(services: FeatureServices) {
  return {
    copyCitation: (subject) => copyCitation(services, subject),
    copyBibtex: (subject) => copyBibtex(services, subject),
    copyLink: (subject) => copyLink(services, subject),
  } satisfies FeatureCommands;
}

async function copyCitation(services: FeatureServices, subject: unknown): Promise<void> {
  const title = vscode.l10n.t("Select a reading to copy its citation");
  const selection = await resolveOrPickReading(services, subject, title);
  if (selection) await copy(formatPlainCitation(selection.reading), vscode.l10n.t("Citation copied"));
}

/** Copies one reading, or all the public readings of a session. */
async function copyBibtex(services: FeatureServices, subject: unknown): Promise<void> {
  const node = treeNodeOf(subject);
  const title = vscode.l10n.t("Select a reading to copy as BibTeX");
  const selection = node?.kind === "session" ? undefined : await resolveOrPickReading(services, subject, title);
  const readings =
    node?.kind === "session" ? publicSession(node.entry.session).readings : selection ? [selection.reading] : [];
  const isOwn = (node?.kind === "session" ? node.entry : selection?.entry)?.origin === "pdf";
  const text = isOwn ? formatOwnBibtex(readings) : readings.map(formatBibtex).join("\n");
  if (readings.length > 0) await copy(text, vscode.l10n.t("BibTeX copied"));
}

/** Copies the link to a node, or else to the current session. */
async function copyLink(services: FeatureServices, subject: unknown): Promise<void> {
  const entry = (await resolveSession(services, subject)) ?? services.sessions.current;
  const node = treeNodeOf(subject) ?? (entry === undefined ? undefined : { kind: "session" as const, entry });
  const links = node && (await linksTo(services, node));
  if (!links) return;
  await copyPreferredLink(links.editor, links.web);
  vscode.window.setStatusBarMessage(`$(check) ${vscode.l10n.t("Link copied")}`, 3000);
}

async function copy(text: string, confirmation: string): Promise<void> {
  await vscode.env.clipboard.writeText(text);
  vscode.window.setStatusBarMessage(`$(check) ${confirmation}`, 3000);
}

/** Returns a node's link in the editor, if it has one, and its URL on its group's website. */
async function linksTo(
  { library, linkBase, sessions }: FeatureServices,
  node: SessionNode | NotesNode,
): Promise<{ readonly editor: string; readonly web?: string | undefined } | undefined> {
  switch (node.kind) {
    case "session":
    case "notes": {
      const { session, seasonName: season } = node.entry;
      const editor = writePlaceLink(linkBase, { kind: "session", id: session.id, season });
      return { editor, web: sessionWebLink(node.entry) };
    }
    case "note": {
      const { session, seasonName: season } = node.entry;
      return { editor: writePlaceLink(linkBase, { kind: "note", id: node.note.id, session: session.id, season }) };
    }
    case "lab": {
      const run = { lab: node.lab.id };
      const web = await runWebLink(await library.catalogue(), sessions.current, run);
      return { editor: await writeRunLink(linkBase, run), web };
    }
    case "season":
    case "part":
    case "reading":
    case "simulations":
    case "related":
    case "lost":
    case "earlier":
    case "unmatched":
    case "file":
    case "draft":
      return undefined;
  }
}
