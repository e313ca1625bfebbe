// Converts a file or a tab that holds a tree of branches into plain runs. The branch that was on screen becomes the
// run. The whole tree travels with it as an unknown field, which the player saves again without reading it.
import * as z from "zod/mini";
import { isObject } from "#base/json";
import { runStepsMax, type UnknownFields } from "#simulator/lab-kit/runs/run";
import { savedTurn, stepSchema } from "../run-steps";

/** `steps` follow the first `at` steps of the parent. In a file, the shown branch's steps are the file's own. */
const branchSchema = z.object({
  id: z.int(),
  parent: z.nullable(z.int()),
  at: z.int().check(z.gte(0)),
  title: z.string(),
  steps: z.optional(z.array(stepSchema)),
  turn: savedTurn,
  check: z.optional(z.string()),
});
type Branch = z.infer<typeof branchSchema>;

const treeSchema = z.looseObject({
  branches: z.array(branchSchema).check(z.maxLength(10_000)),
  shown: z.optional(z.int()),
  steps: z.optional(z.array(z.unknown())),
});
type Tree = z.infer<typeof treeSchema>;

/** Returns a branch's steps from the start of the run, or undefined if an ancestor is missing or too short. */
function stepsOf(tree: Tree, branch: Branch): readonly unknown[] | undefined {
  const byId = new Map(tree.branches.map((each) => [each.id, each]));
  const isWhole = ({ id, parent }: Branch): boolean => parent === null || (id === tree.shown && !!tree.steps);
  const forks: Branch[] = [];
  let first = branch;
  while (!isWhole(first)) {
    const parent = byId.get(first.parent ?? NaN);
    if (!parent || parent.id >= first.id) return undefined;
    forks.push(first);
    first = parent;
  }
  const steps = first.id === tree.shown && tree.steps ? oneByOne(tree.steps) : [...(first.steps ?? [])];
  for (const fork of forks.toReversed()) {
    if (fork.at > steps.length) return undefined;
    steps.length = fork.at;
    for (const step of fork.steps ?? []) steps.push(step);
  }
  return steps;
}

/** Splits each count of steps, so that a fork can fall inside it. */
function oneByOne(entries: readonly unknown[]): unknown[] {
  const steps: unknown[] = [];
  for (const entry of entries)
    if (typeof entry !== "number") steps.push(entry);
    else for (let left = entry; left > 0 && steps.length <= runStepsMax; left--) steps.push(1);
  return steps;
}

/** Returns a file's fields with its branches set aside, or undefined if they are damaged. */
export function fileWithoutBranches(file: UnknownFields): UnknownFields | undefined {
  const { branches, shown: _, ...plain } = file;
  if (branches === undefined) return file;
  return treeSchema.safeParse(file).success ? { ...plain, branchedRun: file } : undefined;
}

const tabSchema = z.looseObject({
  setup: z.looseObject({}),
  branches: treeSchema.shape.branches,
  current: z.int(),
  compared: z.optional(z.looseObject({})),
  more: z.optional(z.looseObject({})),
});

/** Converts a tab's saved state if it has branches. Any other value is returned as it is. */
export function withoutBranches(saved: unknown): unknown {
  const parsed = isObject(saved) && "branches" in saved ? tabSchema.safeParse(saved).data : undefined;
  if (!parsed) return saved;
  const { branches, current, compared, ...tab } = parsed;
  const { setup, scenario, defaults = 0, turn } = tab;
  // A branch may have grown since its checksum was taken.
  const tree = { branches: branches.map(({ check: _, ...branch }) => branch), shown: current };
  const runOf = (id: unknown): readonly unknown[] | undefined => {
    const branch = branches.find((each) => each.id === id);
    return branch && stepsOf(tree, branch);
  };
  // The first branch's title says whether the runs are the scenario's or the checker's.
  const plain = { ...tab, title: branches[0]?.title ?? "", steps: runOf(current) ?? [] };
  const other = runOf(compared?.["branch"]);
  const before = other ? { ...plain, steps: other, turn: undefined } : withoutBranches(compared?.["before"]);
  return {
    ...plain,
    ...(before !== undefined && { compared: { before } }),
    ...(branches.length > 1 && { more: { ...tab.more, branchedRun: { ...setup, scenario, defaults, turn, ...tree } } }),
  };
}

export interface OtherRun {
  readonly title: string;
  /** Returns the fields of a plain run, still to be validated, or undefined if its first steps are missing. */
  readonly fields: () => UnknownFields | undefined;
}

/** Lists all the runs that were saved together with the one that has these unknown fields. */
export function runsSavedTogether(more: UnknownFields | undefined): readonly OtherRun[] {
  const tree = treeSchema.safeParse(more?.["branchedRun"]).data;
  if (!tree) return [];
  const { lab, scenario, parameters, off, seed, defaults } = tree;
  return tree.branches.map((branch) => ({
    title: branch.title,
    fields: () => {
      const steps = stepsOf(tree, branch);
      const { turn, check } = branch.id === tree.shown ? tree : branch;
      return steps && { lab, scenario, parameters, off, seed, defaults, steps, step: steps.length, turn, check, more };
    },
  }));
}
