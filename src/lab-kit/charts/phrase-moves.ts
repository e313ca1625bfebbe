// Reads a phrase beside a chart that is played move by move.

/** Returns the number of moves that a phrase's step stands for, or undefined if it names none. */
export function movesOfStep(step: string): number | undefined {
  if (step === "start") return 0;
  if (step === "end") return Infinity;
  return /^\d+$/.test(step) ? Number(step) : undefined;
}
