// The complete protocols that ship for users to copy and change, by file name in `media/examples/simulations/`.

interface Example {
  readonly id: string;
  readonly title: string;
  readonly description: string;
}

/** The example that a new protocol starts from. */
export const starterExample = "two-phase-commit";

export const paperExamples: readonly Example[] = [
  { id: "short-raft", title: "Raft in one file", description: "In the names and order of the paper's Figure 2" },
  { id: "short-paxos", title: "Paxos in one file", description: "In the names and order of “Paxos Made Simple”" },
];

/** A complete guide folder, with a drawing and a simulation. */
export const guideExample = "percolator";
export const guideExamplePath = `media/examples/guides/${guideExample}`;
