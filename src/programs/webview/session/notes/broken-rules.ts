// Remembers the rules that the reader has crossed out, the runs that they saw fail, and those that they made by hand.
import * as z from "zod/mini";
import { parseJson } from "#base/json";
import type { PathProgress } from "#reading/path/progress";
import { type LabTarget, labTarget } from "#programs/wire/run";
import type { SeenFailure } from "../../stage/showing";

interface BrokenRule {
  readonly lab: string;
  readonly id: string;
  /** The reader's own turn, at the step that fails. */
  readonly run?: LabTarget | undefined;
  /** Absent if the progress records only that the rule was crossed out. */
  readonly seen?: SeenFailure | undefined;
}

const seenFailure = z.object({ sentence: z.optional(z.string()), harm: z.string(), run: labTarget });

/** Keeps the first run that the reader saw, and the first that they made. Returns `progress` if nothing is new. */
export function withBrokenRule(progress: PathProgress, { lab, id, run, seen }: BrokenRule): PathProgress {
  const key = `rule:${lab}/${id}`;
  const withRun = (before: PathProgress, name: string, value: object | undefined): PathProgress =>
    value && before.runs?.[name] === undefined
      ? { ...before, runs: { ...before.runs, [name]: JSON.stringify(value) } }
      : before;
  const { choices } = progress;
  const crossedOut = choices?.[key] === undefined ? { ...progress, choices: { ...choices, [key]: 0 } } : progress;
  return withRun(withRun(crossedOut, key, run), `seen:${lab}/${id}`, seen);
}

/** Returns the rules or proposals that keys of the form "KIND:LAB/ID" name. */
export const referencesIn = (keys: readonly string[], kind: "rule" | "proposal") =>
  [...new Set(keys)].flatMap((key) => {
    const [, prefix, lab = "", id = ""] = /^(\w+):(.+)\/([^/]+)$/.exec(key) ?? [];
    return prefix === kind ? [{ lab, id }] : [];
  });

/** Returns the rules in the order in which they were crossed out. A run that cannot be read is omitted. */
export const brokenRules = ({ choices = {}, runs = {} }: PathProgress): readonly BrokenRule[] =>
  referencesIn([...Object.keys(choices), ...Object.keys(runs)], "rule").map(({ lab, id }) => ({
    lab,
    id,
    run: labTarget.safeParse(parseJson(runs[`rule:${lab}/${id}`] ?? "")).data,
    seen: seenFailure.safeParse(parseJson(runs[`seen:${lab}/${id}`] ?? "")).data,
  }));
