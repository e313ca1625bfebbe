// A short invented paper, and a correct guide to it.
import { makePdf } from "./make-pdf";
import { type Block, journal, type Measure, setPaper } from "./set-paper";

const filler =
  "The harbour master keeps a record of every crossing, and each office consults that record before it sells a ticket. ";
const section = (heading: string, text: string): readonly Block[] => [
  { kind: "heading", text: heading },
  { kind: "text", text: `${text} ${filler.repeat(16)}` },
];

export const ferryTitle = "Ferry: A Shared Log for Distant Harbours";

export const ferryPdf = (measure: Measure = journal): Buffer =>
  makePdf(
    setPaper(
      [
        { kind: "title", text: ferryTitle },
        { kind: "text", text: "Copyright 2011 by the harbour board." },
        ...section(
          "1 Introduction",
          "We believe that availability matters more than immediate agreement [17] between distant offices.",
        ),
        ...section("2 Design", "The log is divided into segments of 64 megabytes."),
        ...section(
          "2.1 Sealing",
          "A sealed segment never accepts another entry, whoever asks. A lease lasts twelve seconds. An entry is at most 64 KB.",
        ),
        ...section(
          "3 Evaluation",
          "On 1,790 machines, the latency falls from 410ms to 32 ms, as Figure 1 shows. Availability is 0.9953. It holds 175B rows in 3.4E+08 files. Links carry 600 Mbit/s. Delivery reaches four 9s, and the 99.8th percentile is 1.4 s.",
        ),
        { kind: "text", text: "Route Load Kops/s" },
        { kind: "text", text: "Northern route 0.81 27" },
        { kind: "text", text: "Southern route 0.66 43" },
        { kind: "figure", height: 90 },
        { kind: "caption", text: "Figure 1: Latency during a crossing." },
        ...section("4 Conclusion", "The log outlives its harbours."),
      ],
      measure,
    ),
  );

export const ferryGuide = `---
id: ferry
number: 1
title: "A guide to Ferry"
when: "Not scheduled"
drafted: assistant
readings:
  - id: ferry
    role: primary
    kind: paper
    title: "${ferryTitle}"
    authors: []
    plan:
      - read: "§1 Introduction"
        text: "The authors put \\"availability matters more than immediate agreement between distant offices\\" first."
      - read: "§2.1 Sealing"
        text: "A lease lasts 12 s (§2.1)."
      - skim: "§3 Evaluation"
      - skip: "§4 Conclusion"
check:
  - ask: "What if a crossing takes 90 s?"
    answer: "Writes still take 32 ms (§3)."
    figure: Figure 1
recap:
  - "Segments hold 64 MB."
---

## What the paper says

Sealing is final: “a sealed segment never accepts another entry” (§2.1).
The test ran on about 1,800 machines (Figure 1).

Compare [a ballot](lab:paxos/one-president#chosen).
`;
