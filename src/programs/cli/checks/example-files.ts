// `check --svg` and `--out`: saves a counterexample as a sequence diagram, and as a run that the editor opens.
import { basename } from "node:path";
import { isObject, parseJson } from "#base/json";
import type { Lab, Scenario } from "#simulator/lab-kit/lab";
import { wholeRun } from "#simulator/lab-kit/runs/write-run";
import { sequenceDiagramSvg } from "#simulator/views/export/sequence-diagram";
import { writeRunFile } from "#programs/wire/run-text";
import type { OptionValues } from "../options";
import { writeOutput } from "../shards";
import { loadedUserFile } from "../user-lab";
import type { CheckExample } from "./report";

const fileOptions = ["svg", "out"] as const;
export type ExamplePaths = Pick<OptionValues, (typeof fileOptions)[number]>;

/** Separates the report of an isolated process, which may not write files, from the files' contents. */
const separator = "\u001c";

export function saveExample(lab: Lab, example: CheckExample | undefined, paths: ExamplePaths): void {
  if (paths.svg === undefined && paths.out === undefined) return;
  if (example === undefined) return console.error("There is no counterexample, so no file was written.");
  const { setup, run, scenario = lab.scenarios[0] as Scenario } = example;
  const contents = {
    svg: sequenceDiagramSvg(run, lab.presenter, { ...example, source: describeSource(lab, example) }),
    // The editor knows a user's simulation by the name of its file.
    out: writeRunFile(
      { ...wholeRun({ lab, scenario, setup, recording: run, step: run.length }), lab: basename(lab.id, ".lab.ts") },
      "terminal",
    ),
  };
  if (loadedUserFile()) writeOutput(separator + JSON.stringify(contents), undefined);
  else writeFiles(contents, paths);
}

/** Prints the report of an isolated process, and writes the files that follow it. */
export function relayExample(output: string, paths: ExamplePaths): void {
  const at = output.lastIndexOf(separator);
  const contents = at < 0 ? undefined : parseJson(output.slice(at + 1));
  writeOutput(isObject(contents) ? output.slice(0, at) : output, undefined);
  if (isObject(contents)) writeFiles(contents, paths);
}

function writeFiles(contents: Readonly<Record<string, unknown>>, paths: ExamplePaths): void {
  for (const option of fileOptions)
    if (paths[option] !== undefined) writeOutput(String(contents[option]), paths[option]);
}

function describeSource({ title, presenter }: Lab, { setup: { off } }: CheckExample): string {
  return off.length === 0 ? title : `${title}, without ${off.map((id) => `“${presenter.rule(id)}”`).join(" and ")}`;
}
