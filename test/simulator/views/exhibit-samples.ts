// One sample of each kind of exhibit (table, heat map or chart). The numbers are made up.
import type { Exhibit } from "#simulator/views/exhibits/exhibit";

const nodes = Array.from({ length: 45 }, (_, at) => `n${at + 1}`);

export const samples: readonly Exhibit[] = [
  {
    kind: "table",
    title: "Ballots",
    says: "Boxed are those who voted.",
    columns: ["#", "decree", "quorum and voters", "", "outcome"],
    rows: [
      [
        { text: "2", tint: "2" },
        "α",
        { text: "A", mark: "boxed", says: "voted" },
        { text: "B", says: "in the quorum" },
        "",
      ],
      [
        { text: "5", tint: "5" },
        "β",
        "",
        { text: "B", mark: "boxed", says: "voted" },
        { text: "successful", mark: "good" },
      ],
    ],
  },
  {
    kind: "matrix",
    title: "What each node last heard of each other",
    says: "The diagonal is a node itself.",
    unit: "s",
    rows: nodes,
    columns: nodes,
    cells: nodes.map((_, row) =>
      nodes.map((__, column) => (row === column ? null : ((row * 7 + column * 13) % 45) + Math.abs(row - column))),
    ),
  },
  {
    kind: "bars",
    title: "Bytes kept for each byte",
    says: "The coded blocks need less room.",
    unit: "times",
    bars: [
      { name: "Three copies", value: 3, paper: 3.6, tint: "copies" },
      { name: "Ten and four", value: 1.4, interval: [1.3, 1.5], paper: 2.1, tint: "coded" },
    ],
  },
  {
    kind: "curves",
    title: "Lost by then",
    says: "The lines cross.",
    x: { title: "A disk lives", unit: "days", scale: "log" },
    y: { title: "Lost", unit: "probability", scale: "log" },
    lines: [
      {
        title: "Three copies",
        points: [
          [100, 0.5],
          [1000, 0.001],
          [10_000, 1e-6],
        ],
      },
      {
        title: "Ten and four",
        points: [
          [100, 0.9],
          [1000, 0.01],
          [10_000, 8e-8],
        ],
        intervals: [
          [0.8, 0.95],
          [0.005, 0.02],
          [0, 1e-7],
        ],
      },
      {
        title: "The paper",
        from: "paper",
        points: [
          [1000, 0.002],
          [10_000, 1e-7],
        ],
      },
    ],
  },
];
