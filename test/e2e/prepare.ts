// Global setup: starts one editor with the packaged extension, shared by all files, and closes it at the end.
import type { TestProject } from "vitest/node";
import { ensureChromium } from "../editor/chromium";
import { startEditor } from "../editor/session";
import { findVsix } from "../editor/vsix";

declare module "vitest" {
  interface ProvidedContext {
    readonly editor: { readonly url: string; readonly authority: string; readonly folder: string };
    /** Set by desktop.config.ts, which provides no `editor`. */
    readonly isDesktop?: boolean;
  }
}

export async function setup({ provide }: TestProject): Promise<() => Promise<void>> {
  ensureChromium();
  const vsix = findVsix();
  console.log(`Testing ${vsix}`);
  const {
    server: { url, authority },
    folder,
    close,
  } = await startEditor({ vsix, omitsLanguageServers: true });
  provide("editor", { url, authority, folder });
  return close;
}
