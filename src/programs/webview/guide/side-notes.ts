// Clicking a side note's mark opens the note in its paragraph.

export function openSideNote(mark: HTMLAnchorElement): void {
  const note = document.getElementById(`note-${mark.dataset["noteMark"] ?? ""}`);
  if (note) mark.setAttribute("aria-expanded", String(note.classList.toggle("open")));
}
