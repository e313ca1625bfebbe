// Global setup: starts one editor with the packaged extension, shared by all files, and closes it at the end.
import { join } from "node:path";
import { createVSIX } from "@vscode/vsce";
import type { TestProject } from "vitest/node";
import { ensureChromium } from "#test/editor/chromium";
import { outPath, projectRoot } from "#test/editor/paths";
import { startEditor } from "#test/editor/session";
import { findVsix } from "#test/editor/vsix";

declare module "vitest" {
  interface ProvidedContext {
    readonly editor: { readonly url: string; readonly authority: string; readonly folder: string };
    /** Set by the `desktop` project, which provides no `editor`. */
    readonly isDesktop?: boolean;
  }
}

async function packageStandInModel(): Promise<string> {
  const packagePath = outPath("stand-in-model.vsix");
  const cwd = join(projectRoot, "test/e2e/stand-in-model");
  await createVSIX({ cwd, packagePath, dependencies: false, skipLicense: true, allowMissingRepository: true });
  return packagePath;
}

export async function setup({ provide }: TestProject): Promise<() => Promise<void>> {
  ensureChromium();
  const vsix = findVsix();
  console.log(`Testing ${vsix}`);
  const {
    server: { url, authority },
    folder,
    close,
  } = await startEditor({ vsix, others: [await packageStandInModel()], omitsLanguageServers: true });
  provide("editor", { url, authority, folder });
  return close;
}
