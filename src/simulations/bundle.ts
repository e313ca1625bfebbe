// Each built-in simulation ships as a bundle of its own, which pages, workers and the terminal share. A protocol's
// bundle excludes the kit, so the caller passes it in.
import type { Study } from "#simulator/lab-kit/charts/study";
import type { Lab } from "#simulator/lab-kit/lab";
import * as kitModule from "./kit";

/** A CommonJS module wrapped in a function, whose default export is the protocol (`scripts/build/labs.mjs`). */
export type LabBundle = (require: (name: "kit") => unknown, module: { exports: object }) => void;

/** A chart's bundle needs no kit, and returns its exports. */
export type StudyBundle = () => { readonly default: Study };

/** Copied into a plain object, because a bundled namespace reads each of its members through a getter. */
const kit = { ...kitModule };

export function runBundle(bundle: LabBundle): Lab {
  const module = { exports: {} };
  bundle(() => kit, module);
  return (module.exports as { readonly default: Lab }).default;
}
