// Helpers for benchmarks in the real editor: fresh windows and a results table.
import { join } from "node:path";
import type { Page } from "playwright-core";
import { known } from "#test/e2e/panels";
import type { Activation } from "./drive";
import { type EditorOptions, startDrivenEditor, writeFiles } from "./session";
import { findVsix } from "./vsix";
import { closeWorkbench, openWorkbench } from "./workbench";

/** The number of cold-start measurements: BENCH_RUNS, or 5 by default. */
export const RUNS = Number(process.env["BENCH_RUNS"] ?? 5);

/** Runs `measure` in a new window with its own extension host, on a new folder, so that nothing is restored. */
export type InWindow = (
  measure: (page: Page) => Promise<void>,
  files?: Parameters<typeof writeFiles>[1],
) => Promise<void>;

/** Starts an editor for `measure`. `prepare` runs at the start of every frame of every window. */
export async function benchWindows<T>(
  prepare: () => void,
  measure: (inWindow: InWindow) => Promise<T>,
  options: Pick<EditorOptions, "others" | "settings"> = {},
): Promise<T> {
  const editor = await startDrivenEditor({ vsix: findVsix(), ...options });
  let windows = 0;
  try {
    return await measure(async (measureIn, files = { "notes.md": "# Notes\n" }) => {
      const folder = writeFiles(join(editor.folder, `workspace-${++windows}`), files);
      const workbench = await openWorkbench(editor.browser, editor.server, {
        folder,
        context: { viewport: { width: 1440, height: 900 } },
        prepare: async (context) => {
          await context.addInitScript(prepare);
        },
      });
      await known(workbench.page);
      await measureIn(workbench.page);
      await closeWorkbench(workbench, editor.server);
    });
  } finally {
    await editor.close();
  }
}

export interface Row {
  readonly what: string;
  readonly aim?: number;
  readonly values: readonly number[];
}

/**
 * Returns rows for the total activation time and its parts: loading the code, calling `activate` and awaiting its
 * result.
 */
export function activationRows(what: string, all: readonly Activation[]): readonly Row[] {
  return [
    {
      what: `${what} (${[...new Set(all.map(({ event }) => event))].join(", ")})`,
      aim: 50,
      values: all.map(({ reported }) => reported),
    },
    { what: "  of it loading, with what is loaded before us", values: all.map(({ load }) => load) },
    { what: "    of that our own file", values: all.flatMap(({ own }) => (own === undefined ? [] : [own])) },
    { what: "  of it calling activate", values: all.map(({ call }) => call) },
    { what: "  after it, until activate was done", values: all.map(({ finish }) => finish) },
  ];
}

export const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)] ?? Number.NaN;

export function print(title: string, rows: readonly Row[]): void {
  const width = Math.max(title.length, ...rows.map(({ what }) => what.length));
  const cell = (value: number | string): string =>
    String(typeof value === "number" ? Math.round(value) : value).padStart(8);
  console.log(`${title.padEnd(width)}${["min", "median", "max", "aim", "runs"].map(cell).join("")}`);
  for (const { what, aim = "", values } of rows) {
    const sorted = values.toSorted((a, b) => a - b);
    const numbers = [sorted[0], sorted[Math.floor((sorted.length - 1) / 2)], sorted.at(-1)].map((value) => value ?? "");
    console.log(`${what.padEnd(width)}${[...numbers, aim, sorted.length].map(cell).join("")}`);
  }
}
