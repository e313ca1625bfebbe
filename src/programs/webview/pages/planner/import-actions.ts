// The planner's actions that take in a source, or change how it is read. The host merges it with the season each time.
import type { Corrections } from "#reading/importer/corrections";
import type { GroupPage } from "#reading/importer/page";
import { readGroupPage } from "#reading/importer/read-page";
import { type UnusedMark, type Use, withMarksUsed } from "#reading/importer/marked-source/marks";
import { followSheet, type Sheet } from "#reading/planner/differences";
import { findMeeting } from "#reading/planner/plan";
import type { PendingImport, plannerHostContract, Source } from "#programs/wire/planner";
import { Queue } from "#programs/wire/queue";
import type { HostConnection } from "../../platform/connection";
import { isDayFirst, type PageEvent, type Planning } from "./state";

export interface ImportActions {
  readonly importSource: (source: Source) => void;
  readonly chooseSource: () => void;
  readonly correct: (change: (all: Corrections) => Corrections) => void;
  readonly useMarks: (use: Use, marks: readonly UnusedMark[]) => void;
  /** Takes the sheet's value in every difference. */
  readonly followSheet: (sheet: Sheet) => void;
  /** Merges the source again, after the season's files have changed. */
  readonly mergeAgain: () => void;
  /** Resolves once the table shows every import and correction so far. */
  readonly settled: () => Promise<unknown>;
  /** Removes or cancels a meeting, and leaves its day free. */
  readonly remove: (key: string) => void;
}

interface Context {
  readonly call: HostConnection<typeof plannerHostContract>["call"];
  readonly withPlan: (act: (state: Planning) => unknown) => void;
  /** Dispatches an event, and keeps the draft. */
  readonly change: (event: PageEvent) => void;
  readonly fail: (error: unknown) => void;
}

/** Reads the source as the host has. */
export const pageOf = (
  { source, redacted, interpretation: { corrections, year } }: PendingImport,
  today: string,
): GroupPage =>
  readGroupPage((redacted ?? source).text, source.file.replace(/\.\w+$/, ""), { today, corrections, year });

export function createImportActions({ call, withPlan, change, fail }: Context): ImportActions {
  const queue = new Queue();
  /** Runs the tasks in turn, so that each correction builds on the one before. */
  const enqueue = (task: (state: Planning) => Promise<void>): void => {
    void queue.run(() => new Promise((settle) => withPlan((state) => settle(task(state)))).catch(fail));
  };
  const merge = (
    event: { readonly kind: "corrected" | "merged" } | { readonly kind: "removed"; readonly day: string },
    correct: (all: Corrections) => Corrections,
  ): void =>
    enqueue(async ({ pending: before }) => {
      if (!before) return;
      const interpretation = { ...before.interpretation, corrections: correct(before.interpretation.corrections) };
      const pending = await call("previewImport", { source: before.source, interpretation });
      // The user may have undone the import meanwhile.
      withPlan((state) => state.pending === before && change({ ...event, pending }));
    });
  const remove = ({ pending, plan, stored, today }: Planning, key: string): void => {
    const source =
      pending && !findMeeting(stored.plan, key) && pageOf(pending, today).sources[pending.keys.indexOf(key)];
    if (!source) return change({ kind: "edited", edit: { kind: "remove", key } });
    // A row that was never saved gets no file, and stays out when the same sheet is pasted again.
    const day = findMeeting(plan, key)?.day ?? "";
    merge({ kind: "removed", day }, (all) => ({ ...all, removed: [...(all.removed ?? []), source.line] }));
  };
  return {
    importSource: (source) =>
      enqueue(async () => change({ kind: "imported", pending: await call("previewImport", { source }) })),
    chooseSource: () => void call("chooseSource", {}).catch(fail),
    correct: (correct) => merge({ kind: "corrected" }, correct),
    useMarks: (use, marks) =>
      withPlan((state) =>
        change({
          kind: "changed",
          plan: withMarksUsed(state.plan, use, marks, { ...state, dayFirst: isDayFirst(state) }),
        }),
      ),
    followSheet: (sheet) => withPlan(({ plan }) => change({ kind: "changed", plan: followSheet(plan, sheet) })),
    mergeAgain: () => withPlan(({ isSaving }) => isSaving || merge({ kind: "merged" }, (all) => all)),
    settled: () => queue.settled(),
    remove: (key) => withPlan((state) => remove(state, key)),
  };
}
