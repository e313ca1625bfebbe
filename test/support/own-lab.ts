// Compiles and loads a user's simulation from source text, as the CLI and the webviews do.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Script } from "node:vm";
import { compileSimulation } from "#simulator/lab-kit/compiler/compile";
import { loadUserLab, type CompiledScript as Made } from "#simulator/lab-kit/public/kit";
import type { MachineImage } from "#simulator/lab-kit/sandbox/machine";
import { compiledScriptName } from "#simulator/lab-kit/source-error";
import type { UserLab } from "#simulator/lab-kit/user-lab";

/** Compiles `files`, with the first as the entry point. */
export function compiled(files: Readonly<Record<string, string>>): string {
  const [entry = ""] = Object.keys(files);
  const compiling = compileSimulation(entry);
  let step = compiling.next();
  while (!step.done) step = compiling.next(files[step.value]);
  return step.value.code;
}

export const labFrom = (files: Readonly<Record<string, string>>): UserLab =>
  loadUserLab("own", new Script(compiled(files), { filename: compiledScriptName }).runInThisContext() as Made);

let image: Promise<MachineImage> | undefined;

async function buildImage(): Promise<MachineImage> {
  const script: string = "../../scripts/build/sandbox.mjs";
  const { buildGuest, interruptibleQuickJs } = await import(script);
  return { wasm: interruptibleQuickJs(), guest: (await buildGuest()).source };
}

/** Like `labFrom`, but the code runs in a new sandbox. */
export async function sandboxedLabFrom(files: Readonly<Record<string, string>>, id = "own"): Promise<UserLab> {
  const { createSandboxedScript } = await import("#simulator/lab-kit/sandbox/sandboxed-script");
  return loadUserLab(id, await createSandboxedScript(await (image ??= buildImage()), compiled(files)));
}

export const template = (name: string): string =>
  readFileSync(join(import.meta.dirname, "../../media/examples/simulations", `${name}.lab.ts`), "utf8");
