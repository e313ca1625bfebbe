// The runs in which the reader has made moves, as a session's progress stores them.
import * as z from "zod/mini";
import { parseJson } from "#base/json";
import { deepEqual } from "#simulator/kernel/canonical";
import type { PathProgress } from "#reading/path/progress";
import { type LabTarget, labTarget } from "#programs/wire/run";
import { countMoves, type PaneRun } from "./state";

const storedRunSchema = z.object({ title: z.string(), target: labTarget });
type StoredRun = z.infer<typeof storedRunSchema> & { readonly key: string; readonly id: number };

const keyPrefix = "run:";
/** Progress is rewritten whole, so only the latest runs are retained. */
const storedRunsMax = 20;

/** Returns the latest first. A run that cannot be read is omitted. */
export const storedRuns = ({ runs = {} }: PathProgress): readonly StoredRun[] =>
  Object.entries(runs)
    .flatMap(([key, text]) => {
      const run = key.startsWith(keyPrefix) ? storedRunSchema.safeParse(parseJson(text)).data : undefined;
      return run ? [{ ...run, key, id: Number(key.slice(keyPrefix.length)) }] : [];
    })
    .toSorted((one, other) => other.id - one.id);

/** `target` links to the run's current state. Returns `progress` if the run has no moves, or is stored already. */
export function withStoredRun(progress: PathProgress, run: PaneRun, target: LabTarget): PathProgress {
  const stored = storedRuns(progress);
  if (countMoves(target) === 0 || stored.some((each) => deepEqual(each.target, target))) return progress;
  const key = keyPrefix + run.id;
  const place = run.from?.name ?? (run.from?.title && `“${run.from.title}”`);
  const title =
    stored.find(({ id }) => id === run.id)?.title ?? [run.title ?? target.lab, place].filter(Boolean).join(", from ");
  const evicted = stored.filter((each) => each.key !== key).slice(storedRunsMax - 1);
  const retained = Object.entries(progress.runs ?? {}).filter(([name]) => !evicted.some((each) => each.key === name));
  return { ...progress, runs: { ...Object.fromEntries(retained), [key]: JSON.stringify({ title, target }) } };
}
