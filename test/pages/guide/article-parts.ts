// Finds the parts of a guide, and reads it as a person would.
import type { Frame, Locator, Page } from "playwright-core";

export const stageOf = (page: Page | Frame): Locator => page.locator(".guide-stage");

/** Waits until the stage's script shows a headline. */
export const untilStaged = (page: Page | Frame, headline: string | RegExp): Promise<void> =>
  stageOf(page).locator(".stage-frame:not(.scene-cover) .stage-headline").getByText(headline).waitFor();

/** Scrolls until an element is just above the reading line, or at another share of the window's height. */
export const readAt = (element: Locator, share = 0.34): Promise<void> =>
  element.evaluate((each, at) => {
    dispatchEvent(new Event("wheel"));
    scrollBy(0, each.getBoundingClientRect().top - innerHeight * at);
  }, share);

/** Whether the start of an element is on screen, between the bars. */
export const isOnScreen = (element: Locator): Promise<boolean> =>
  element.evaluate((each) => {
    const { top } = each.getBoundingClientRect();
    return top >= 0 && top < innerHeight - 50 && each.checkVisibility({ visibilityProperty: true });
  });
