// Finds and inspects the parts of a published website's pages.
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Frame, Page } from "playwright-core";
import { onTestFinished } from "vitest";
import { complaints, runAxe } from "#test/editor/axe";
import { lighthouseText } from "../lighthouse";

const scenes = `## The tea

> [What should Rome propose?](lab:paxos/leader-leaves#asked)

One keeper has asked for tea. **What should the next one propose?**

- [ ] Coffee.
  Tea may have been chosen.
- [x] Tea.
  That is safe.

> [Rome gives up its coffee](lab:paxos/leader-leaves#again)

[A keeper adopts an earlier wish.](rule:paxos/B3)

`;

/** The fourth session of the spring season: a guide that starts with a prediction and a switch. */
export const lampSession = lighthouseText
  .replace("number: 1", "number: 4")
  .replace("2031-05", "2099-05")
  .replace("## The lamp", `${scenes}$&`);

/** A past meeting on a paper that has a guide. Its minutes fill a phone's screen. */
export const minutedSession = `---
id: minuted
number: 5
title: Chains
meeting: 2001-02-04
readings:
  - { id: chain, role: primary, kind: paper, title: Chain Replication for Supporting High Throughput and Availability, authors: [] }
---
## Minutes

<!-- point: meeting.idea -->
### The idea

${"- The tail answers every read.\n".repeat(20)}- To do: measure it
`;

export const phone = {
  viewport: { width: 390, height: 760 },
  isMobile: true,
  hasTouch: true,
  colorScheme: "dark",
} as const;

/** Serves a page from an origin of its own until the test ends, and returns its URL. */
export async function servePage(html: string): Promise<string> {
  const server = createServer((_, response) => response.setHeader("content-type", "text/html").end(html));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

export async function simulationIn(page: Page): Promise<Frame> {
  await page.frameLocator("iframe").locator(".player").waitFor();
  return page.mainFrame().childFrames().at(-1) ?? page.mainFrame();
}

export const accessibilityOf = async (frame: Frame | Page): Promise<readonly string[]> =>
  complaints(await runAxe(frame));

/** Returns the controls that are too small for a finger, ignoring those in a picture, a sentence or the path's bar. */
export const smallControls = (frame: Frame | Page): Promise<string[]> =>
  frame.evaluate(() =>
    [
      ...document.querySelectorAll(
        "button:not(.hit, .place, .in-sentence, .sentence-switch), select, summary, [data-site] a",
      ),
    ]
      .filter((control) => control.checkVisibility())
      .filter(
        (control) => Math.min(control.getBoundingClientRect().width, control.getBoundingClientRect().height) < 43.5,
      )
      .map((control) => control.outerHTML.slice(0, 80)),
  );
