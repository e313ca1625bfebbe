// When a guide's hover card opens.
import { expect, it, vi } from "vitest";
import { HoverCards } from "#programs/webview/guide/hover-cards";
import type { PaperFigureCards } from "#programs/webview/pdf/previews/guide-figures";
import { HoverPopover } from "#programs/webview/ui/hover-popover";
import { openPage } from "./page";

it("opens no card under a pointer that has not moved, or from blurred text", () => {
  openPage();
  document.body.innerHTML = `
    <p><a data-card="term">clear</a></p>
    <p class="veiled"><a data-card="term">blurred</a></p>
    <template data-card="term">A definition</template>`;
  const point = vi.spyOn(HoverPopover.prototype, "point").mockImplementation(() => {});
  new HoverCards({ card: () => undefined } as unknown as PaperFigureCards, () => false);
  const opens = (selector: string, type: string, screenX: number): boolean => {
    point.mockClear();
    document
      .querySelector(selector)!
      .dispatchEvent(new document.defaultView!.MouseEvent(type, { bubbles: true, screenX }));
    return point.mock.lastCall?.[1]() !== undefined;
  };
  expect([
    opens("p", "pointermove", 10),
    opens("a", "pointerover", 10),
    opens("a", "pointermove", 11),
    opens(".veiled a", "pointerover", 50),
  ]).toEqual([false, false, true, false]);
});
