import * as vscode from "vscode";
import { findPaperId } from "#reading/importer/citations/identifiers";
import { readLibraryExport } from "#reading/importer/library-export";
import type { PaperIdentityMessage } from "#programs/wire/paper-file";
import { fetchPaperMetadata } from "./fetch-metadata";

/** Fetches the details of the paper with a DOI or an arXiv link. Callers must have the user's consent. */
export async function lookUpDetails(link: string): Promise<PaperIdentityMessage> {
  const id = findPaperId(link);
  if (!id) throw new Error(vscode.l10n.t("Enter a DOI or an arXiv link to look up."));
  const { title, authors = [], year, venue } = await fetchPaperMetadata(id);
  return { title, authors: authors.slice(0, 100), year, venue, link: id.link };
}

/** Returns the details in one BibTeX entry, without using the network. Throws an error with a message for the user. */
export function detailsFromBibtex(text: string): PaperIdentityMessage {
  const [entry, ...others] = readLibraryExport(text) ?? [];
  if (!entry?.details.title) throw new Error(vscode.l10n.t("This BibTeX has no entry with a title."));
  if (others.length > 0)
    throw new Error(vscode.l10n.t("This BibTeX has {0} entries. Paste only one.", others.length + 1));
  const { title, authors = [], year, venue, link, citekey } = entry.details;
  return { title, authors: authors.slice(0, 100), year, venue, link, citekey };
}
