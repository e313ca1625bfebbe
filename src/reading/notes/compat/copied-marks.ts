// Earlier releases copied a session's titles into its notes file unchanged, even if they contained “%%” or “<!--”.
import type { NotesFile, Part } from "../notes-file";
import { withoutStrayMarks } from "../notes-heading";

const ownLink = /(?<=\s(?:on|in)\s+)\[[^[\]]*\](?=\((?:#|point:))/;
const ownTitle = /^# Notes on “[^”\n]*”/;

/** Defuses the marks in the file's title and the labels' links. */
export function withoutCopiedMarks(file: NotesFile): NotesFile {
  const titleAt = file.parts.findIndex((part) => part.kind === "note" || part.raw.startsWith("#"));
  const parts = file.parts.map((part, at): Part => {
    if (part.kind === "text" && at !== titleAt) return part;
    const text = part.kind === "note" ? part.title : part.raw;
    const defused = text.replace(part.kind === "note" ? ownLink : ownTitle, withoutStrayMarks);
    if (defused === text) return part;
    return part.kind === "note" ? { ...part, title: defused } : { ...part, raw: defused };
  });
  return parts.every((part, at) => part === file.parts[at]) ? file : { ...file, parts };
}
