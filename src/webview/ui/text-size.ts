// The buttons that change the text size.
import { clamp } from "../../base/numbers";

const minSize = 10;
const maxSize = 32;

/** Calls `onResize` with the requested size in pixels when a button is clicked. */
export function onTextSizeClick(page: HTMLElement, onResize: (px: number) => void): void {
  page.addEventListener("click", ({ target }) => {
    const by = target instanceof Element && target.closest<HTMLElement>("[data-larger]")?.dataset["larger"];
    if (!by) return;
    const now = Math.round(Number.parseFloat(getComputedStyle(page).fontSize));
    onResize(clamp(now + Number(by), minSize, maxSize));
  });
}

export const hasTextSize = (px: number): boolean =>
  getComputedStyle(document.documentElement).getPropertyValue("--reader-font-size") === `${px}px`;

export function setTextSize(px: number): void {
  document.documentElement.style.setProperty("--reader-font-size", `${px}px`);
}
