// Backlinks ("Mentioned in") from notes to a section, discussion point, reading or passage of this page.
import { getOrInsert } from "#base/maps";
import { parseAnchor } from "#reading/model/anchor";
import type { NoteBacklink } from "#programs/wire/note-backlink";
import { htmlElement } from "../platform/html-element";

/** Replaces all backlinks on the page. `blockOf` finds the block of a passage from its first words. */
export function showBacklinks(
  body: HTMLElement,
  mentions: readonly NoteBacklink[],
  blockOf: (words: string) => Element | undefined,
): void {
  for (const old of document.querySelectorAll(".mentions")) old.remove();
  const lines = new Map<Element, HTMLElement>();
  for (const mention of mentions) {
    const anchor = parseAnchor(mention.anchor);
    const target =
      anchor.kind === "passage"
        ? blockOf(anchor.words)
        : anchor.kind === "element"
          ? document.getElementById(anchor.id)
          : undefined;
    if (!target) continue;
    const line = getOrInsert(lines, target, () => makeLine(target, body));
    line.append(" ", linkTo(mention));
  }
}

function makeLine(target: Element, body: HTMLElement): HTMLElement {
  const line = htmlElement("p", { className: "mentions" }, "Mentioned in");
  // Insert after a heading or paragraph, or at the end of a discussion point or reading but before its notes.
  const slot = target.querySelector(":scope > .notes-slot");
  if (slot) slot.before(line);
  else if (body.contains(target) && !target.matches("[data-point]")) target.after(line);
  else target.append(line);
  return line;
}

function linkTo({ words, session, note }: NoteBacklink): HTMLAnchorElement {
  const link = htmlElement("a", { href: "#" }, `“${words}”`);
  link.dataset["session"] = session;
  link.dataset["anchor"] = note;
  return link;
}
