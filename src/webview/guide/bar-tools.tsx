// Adds Find and Note to the row above the guide, in the places that they have above a paper.
import { render } from "preact";
import { htmlElement } from "../platform/html-element";
import { IconButton } from "../ui/button";

interface Tools {
  /** Undefined on a website, where the browser has its own. */
  readonly find: (() => void) | undefined;
  readonly writeNote: () => void;
}

export function addBarTools(page: HTMLElement, { find, writeNote }: Tools): void {
  const sizes = page.querySelector(".page-bar .text-size");
  const before = htmlElement("span");
  const after = htmlElement("span");
  sizes?.before(before);
  sizes?.after(after);
  // The note is on the selection, which a press must not clear.
  after.addEventListener("mousedown", (event) => event.preventDefault());
  render(find && <IconButton name="Find in the guide" icon="search" press={find} />, before);
  render(<IconButton name="Write a note here" icon="pencil" press={writeNote} />, after);
}
