// Presents the standalone papers as seasons of the catalogue.
import * as vscode from "vscode";
import { standaloneSeasonName } from "../built-in-sessions";
import type { SeasonEntry } from "../catalogue";
import { type SeasonContext, seasonEntry } from "../season-entry";
import type { StandalonePaper } from "./standalone-papers";

/** `rank` tells apart the seasons that are needed when several folders use one id for different papers. */
export function paperSeason(papers: readonly StandalonePaper[], rank: number, context: SeasonContext): SeasonEntry {
  const name = standaloneSeasonName;
  const folder = vscode.Uri.from({ scheme: "idsrg-paper", path: `/${name}${rank || ""}` }).toString();
  const parsed = context.typesetting.readSeason(undefined, name, [], context.labIndex);
  const sessions = papers.map((paper) => ({ ...paper, problems: [] }));
  // A paper's id needs no escaping.
  const uriOf = (fileName: string): string => `${folder}/${fileName}`;
  return seasonEntry({ ...parsed, sessions }, { folder, name, origin: "pdf", uriOf }, context);
}
