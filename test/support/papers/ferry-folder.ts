// A guide folder for the paper in ferry.ts, which has no simulation, and a group's session that borrows it.
import { ferryTitle } from "./ferry";

export const ferryDrawing = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 450 380" font-size="15">
<text data-step="1-1" y="20">open</text><text data-step="2" y="40">sealed</text></svg>`;

const filler = "Each harbour keeps its own copy of the log, and sells tickets from it. ".repeat(12);

export const ferryFolderGuide = `---
id: ferry
title: A guide to Ferry
short: Ferry
drafted: assistant
readings:
  - { id: paper, role: primary, kind: paper, title: "${ferryTitle}", authors: [], plan: [{ read: "§1" }] }
---

## Two harbours

${filler}

## A segment is sealed

> [An open segment](log.svg#1 "alt: One segment; it is open.")

${filler}

> [A sealed segment](log.svg#2 "alt: The segment is sealed.")

${filler}

## Who may write?

**Who may add to a sealed segment?**

- [ ] Its owner.
  Not even its owner.
- [x] Nobody.
  Sealing is final.

${filler}

## The price

> [Latency falls](reading:paper#Figure-1 "alt: Latency falls during a crossing.")

${filler}

<!-- private -->

SECRETDOUBT about the price. #private

<!-- /private -->
`;

export const sessionOnFerry = (fields = ""): string => `---
id: night
number: 7
title: Ferry night
meeting: 2099-01-13T17:00:00Z
readings: [{ id: r1, role: primary, kind: paper, title: ferry, authors: []${fields} }]
---
`;
