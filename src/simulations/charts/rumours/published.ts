// Tables 1 to 3 of the paper, for 1,000 sites and one update. There is one row for each k, starting at 1.
type PublishedRow = readonly [residue: number, traffic: number, last: number];

export const publishedTables: Readonly<
  Record<string, { readonly table: string; readonly rows: readonly PublishedRow[] }>
> = {
  "push counter": {
    table: "Table 1",
    rows: [
      [0.18, 1.7, 16.8],
      [0.037, 3.3, 16.9],
      [0.011, 4.5, 17.4],
      [0.0036, 5.6, 17.5],
      [0.0012, 6.7, 17.7],
    ],
  },
  "push coin": {
    table: "Table 2",
    rows: [
      [0.96, 0.04, 38],
      [0.2, 1.6, 33],
      [0.06, 2.8, 32],
      [0.021, 3.9, 32],
      [0.008, 4.9, 32],
    ],
  },
  "pull counter": {
    table: "Table 3",
    rows: [
      [0.031, 2.7, 17.6],
      [0.00058, 4.5, 15.4],
      [0.000004, 6.1, 14],
    ],
  },
};
