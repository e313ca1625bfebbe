// Tries one of the group's own simulations before it is published. Neither the editor nor the publisher runs that code
// itself: the terminal program does, in its isolated process (`cli/trial.ts`).
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { errorMessage } from "#base/errors";
import type { Poster } from "../posters";

/** The terminal program's first argument, which is followed by the simulation's path. */
export const trialCommand = "site-trial";

export interface LabTrial {
  readonly poster?: Poster;
  /** The poster as a PNG in base64, for link previews. Absent on a computer without the fonts. */
  readonly preview?: string;
  /** What is wrong with the simulation, as a sentence. */
  readonly fault?: string;
}

/** Never rejects. */
export async function tryLab(installation: string, path: string): Promise<LabTrial> {
  // In a desktop editor, the executable is Electron.
  const options = { env: { ...process.env, ELECTRON_RUN_AS_NODE: "1" }, maxBuffer: 2 ** 26 };
  try {
    const args = [join(installation, "dist/cli.js"), trialCommand, path];
    return JSON.parse((await promisify(execFile)(process.execPath, args, options)).stdout) as LabTrial;
  } catch (error) {
    return { fault: `It could not be run. ${errorMessage(error)}` };
  }
}
