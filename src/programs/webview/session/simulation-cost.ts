// What the reader is told before a simulation is drafted. The numbers are those of reading/ask/simulation-recipe.ts.
export const simulationCost =
  "This takes a few minutes and two to six more requests, each with the paper. The model’s code runs in a sandbox on this computer.";
