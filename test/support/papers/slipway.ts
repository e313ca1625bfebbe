// A conference paper with everything that a first look shows. Its length grows with `pages`.
import { makePdf, type PdfOptions } from "./make-pdf";
import { type Block, journal, setPaper } from "./set-paper";

const text = (words: string): Block => ({ kind: "text", text: words });
const heading = (words: string): Block => ({ kind: "heading", text: words });
const filler = text(
  "The old owner keeps serving requests while its successor loads a snapshot of the shard. ".repeat(6).trim(),
);
const figure = (number: number, caption: string): readonly Block[] => [
  { kind: "figure", height: 70 },
  { kind: "caption", text: `Figure ${number}: ${caption}` },
];

export const slipwayAbstract =
  "Partitioned stores move shards to balance load, and most of them refuse writes for a moment while they do. We present Slipway, which moves a shard without refusing a write.";

const experiment = (index: number): readonly Block[] => [
  text(`Figure ${index + 3} repeats the experiment of [1] on a larger cluster, with the same result as before.`),
  ...figure(index + 3, "Write latency on a larger cluster."),
  ...Array<Block>(13).fill(filler),
];

export const slipway = (pages = 1, options: PdfOptions = {}): Buffer =>
  makePdf(
    setPaper(
      [
        { kind: "title", text: "Slipway: Moving Shards Without Pausing Writes" },
        heading("Abstract"),
        text(slipwayAbstract),
        text("PVLDB Reference Format: Slipway. PVLDB, 13(12): 3072-3084, 2020."),
        heading("1 Introduction"),
        text(
          "Many stores move shards [1-3]. Our baseline is freeze and copy [1], which refuses writes while the last changes drain. We make the following contributions:",
        ),
        text("(1) A relay that keeps a new owner up to date without adding to the latency of a write (Section 2)."),
        text("(2) A comparison with two earlier methods, on three workloads that we took from production."),
        filler,
        heading("2 Design"),
        text(
          "A move has three stages, which Figure 1 shows. Each shard is a Raft group [2], so the seal is just one more entry in its log.",
        ),
        ...figure(1, "Writes are relayed during the copy."),
        filler,
        heading("3 Evaluation"),
        text("Figure 2 compares the latency of Slipway with that of [1] during each of the stages in Figure 1."),
        filler,
        ...figure(2, "Write latency while a shard moves."),
        filler,
        ...Array.from({ length: pages - 1 }, (_, index) => experiment(index)).flat(),
        heading("4 Conclusion"),
        text("A shard can move without a pause."),
        heading("References"),
        text("[1] F. Author. Freeze and copy. https://example.org/freeze, 2019."),
        text(
          "[2] D. Ongaro and J. Ousterhout. In search of an understandable consensus algorithm. In USENIX ATC, 2014.",
        ),
        text("[3] S. Author. A year of hot shards. 2021."),
      ],
      journal,
    ),
    options,
  );
