// Adds the tools to the row above the guide.
import { render } from "preact";
import { TextTools, type TextToolsProps } from "../ui/text-tools";

export function addBarTools(page: HTMLElement, tools: TextToolsProps): void {
  const place = page.querySelector(".page-bar .bar-tools");
  if (place) render(<TextTools {...tools} />, place);
}
