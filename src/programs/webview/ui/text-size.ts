// The size of the text.
import { clamp } from "#base/numbers";

const minSize = 10;
const maxSize = 32;

/** Returns the size that lies `by` pixels from the page's, within the limits. */
export const steppedTextSize = (page: HTMLElement, by: number): number =>
  clamp(Math.round(Number.parseFloat(getComputedStyle(page).fontSize)) + by, minSize, maxSize);

export const hasTextSize = (px: number): boolean =>
  getComputedStyle(document.documentElement).getPropertyValue("--reader-font-size") === `${px}px`;

export function setTextSize(px: number): void {
  document.documentElement.style.setProperty("--reader-font-size", `${px}px`);
}
