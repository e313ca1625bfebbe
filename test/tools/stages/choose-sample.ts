// Chooses the two variables that decide which sweeps an ordinary run includes. Setting both repeats a run's choice.
import { changedLabs, ENGINE } from "./changed-labs.ts";
import { commitCount, recentPaths } from "./recent-history.ts";

export type Sample = Readonly<Record<"ROTATION" | "CHANGED", string>>;

const DAY_MS = 24 * 60 * 60_000;

/** Keeps the variables that are already set. Without a commit count, the sample rotates daily. */
export function chooseSample(root: string, env: NodeJS.ProcessEnv = process.env, now = Date.now()): Sample {
  const rotation = env["ROTATION"] || String(commitCount(root) ?? Math.floor(now / DAY_MS));
  if (!/^\d{1,9}$/.test(rotation)) throw new Error(`ROTATION must be a whole number, not “${rotation}”.`);
  return { ROTATION: rotation, CHANGED: env["CHANGED"] || listChanges(root) };
}

function listChanges(root: string): string {
  const paths = recentPaths(root);
  if (paths === undefined) return ENGINE;
  // Windows cannot set a variable to nothing.
  return changedLabs(paths).join(",") || "none";
}

export const describeSample = ({ ROTATION, CHANGED }: Sample): string =>
  `To repeat this sample, set ROTATION=${ROTATION} CHANGED=${CHANGED}`;
