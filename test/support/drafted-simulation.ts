// A small invented paper, and a model's reply that simulates it and passes every check.
import { exampleReply, examplePaper } from "#reading/ask/simulation-example";
import { readSimulationReply } from "#reading/ask/simulation-reply";
import { makePdf } from "./papers/make-pdf";
import { type Block, journal, setPaper } from "./papers/set-paper";

export const tandemTitle = "Tandem: Selling Each Seat Once";

const filler =
  "The box office keeps a ledger of performances, and prints a fresh plan of the hall each morning. ".repeat(14);

const section = (heading: string, text: string): readonly Block[] => [
  { kind: "heading", text: heading },
  { kind: "text", text: `${text} ${filler}` },
];

export function tandemPdf(): Buffer {
  const sections = examplePaper.split("\n\n").flatMap((text) => {
    const [heading = "", ...sentences] = text.split(". ");
    return section(heading, sentences.join(". "));
  });
  return makePdf(
    setPaper(
      [
        { kind: "title", text: tandemTitle },
        ...section("1 Introduction", "A theatre must never sell one seat to two customers."),
        ...sections,
        ...section("4 Evaluation", "Failover takes under a second on our two machines, as Figure 1 shows."),
        { kind: "figure", height: 90 },
        { kind: "caption", text: "Figure 1: The time to fail over." },
      ],
      journal,
    ),
  );
}

/** Its rules are `waitForBackup` and `refuseOld`, and it has three remarks. */
export const tandemReply = exampleReply;

export const tandemSource = readSimulationReply({ text: tandemReply, model: "", ending: "whole" }).parts.source;

/** The reply to the request that compares the draft with the paper. */
export const soundReview = "No problems.\n\nEnd of reply";
