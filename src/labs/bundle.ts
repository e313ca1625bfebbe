// Each built-in simulation ships as a bundle of its own, without the kit that it is written against. Whoever runs the
// bundle passes the kit in, so that pages, workers and the terminal share the same files.
import type { Study } from "../lab-kit/charts/study";
import type { Lab } from "../lab-kit/lab";
import * as kitModule from "./kit";

/** A CommonJS module wrapped in a function, whose default export is the simulation (`scripts/build/labs.mjs`). */
export type LabBundle = (require: (name: "kit") => unknown, module: { exports: object }) => void;

/** Copied into a plain object, because a bundled namespace reads each of its members through a getter. */
const kit = { ...kitModule };

export function runBundle(bundle: LabBundle): Lab | Study {
  const module = { exports: {} };
  bundle(() => kit, module);
  return (module.exports as { readonly default: Lab | Study }).default;
}
