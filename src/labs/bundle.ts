// Each built-in simulation ships as a bundle of its own, without the kit that it is written against. Whoever runs the
// bundle passes the kit in, so that pages, workers and the terminal share the same files.
import type { Study } from "../lab-kit/charts/study";
import type { Lab } from "../lab-kit/lab";
import * as chartKit from "./charts/chart-kit";
import * as labKit from "./protocols/lab-kit";

/** A CommonJS module wrapped in a function, whose default export is the simulation (`scripts/build/labs.mjs`). */
export type LabBundle = (require: (name: string) => unknown, module: { exports: object }) => void;

/** Copied into plain objects, because a bundled namespace reads each of its members through a getter. */
const kits: Readonly<Record<string, object>> = { "lab-kit": { ...labKit }, "chart-kit": { ...chartKit } };

export function runBundle(bundle: LabBundle): Lab | Study {
  const module = { exports: {} };
  bundle((name) => kits[name], module);
  return (module.exports as { readonly default: Lab | Study }).default;
}
