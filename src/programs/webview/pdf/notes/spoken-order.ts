// Makes a screen reader meet each card after its paragraph, although the cards follow all of the pages in the document.
// The paragraph's last word owns the card, which is how pdf.js places a PDF's own annotations.

export class SpokenOrder {
  #owners: ReadonlyMap<string, HTMLElement> = new Map();

  /** Takes the word that precedes each card, by the card's id, in reading order. Touches only what has changed. */
  set(owners: ReadonlyMap<string, HTMLElement>): void {
    const before = this.#owners;
    this.#owners = owners;
    const changed = [...before, ...owners].filter(([id]) => before.get(id) !== owners.get(id));
    for (const word of new Set(changed.map(([, each]) => each))) {
      const annotations = (word.getAttribute("aria-owns")?.split(" ") ?? []).filter((id) => !before.has(id));
      const ids = [...annotations, ...[...owners].flatMap(([id, owner]) => (owner === word ? [id] : []))];
      word.role = ids.length > 0 ? null : "presentation";
      if (ids.length > 0) word.setAttribute("aria-owns", ids.join(" "));
      else word.removeAttribute("aria-owns");
    }
  }
}
