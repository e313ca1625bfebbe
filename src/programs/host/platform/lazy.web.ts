// The web counterpart of lazy.ts. A web extension host loads only one file per extension, so other bundles are read
// from the extension's folder and imported from a blob URL. Each is wrapped in a function that supplies `require` and
// `module`, which workers lack.
import * as vscode from "vscode";
import { getOrInsert } from "#base/maps";
import { decodeUnicode } from "#base/unicode";
import type { lazy as inNode } from "./lazy";

declare const require: (name: string) => unknown;

export const lazy: typeof inNode = {
  feature: loadCached,
  typesetting: () => loadCached("typesetting"),
  finding: () => loadCached("finding"),
  compiling: () => loadCached("compiling"),
  programs: undefined,
  publishing: undefined,
  membersOnly: undefined,
  disk: undefined,
  watching: undefined,
  network: undefined,
};

const bundleCache = new Map<string, Promise<unknown>>();

/** Loads a bundle and caches it. Failures are not cached, so the next call retries. */
function loadCached<Module>(name: string): Promise<Module> {
  const module = getOrInsert(bundleCache, name, () =>
    loadBundle(name).catch((error: unknown) => {
      bundleCache.delete(name);
      throw error;
    }),
  );
  return module as Promise<Module>;
}

/** Loads the libraries that a bundle requires in advance, because `require` cannot wait. Returns them by path. */
function loadLibraries(source: string): Promise<readonly (readonly [string, unknown])[]> {
  const names = new Set(source.match(/(?<=require\("\.\/)libraries\/[\w-]+/g));
  return Promise.all([...names].map(async (name) => [`./${name}.js`, await loadCached(name)] as const));
}

async function loadBundle(name: string): Promise<unknown> {
  const folder = vscode.extensions.getExtension("idsrg.reading-group")?.extensionUri;
  if (folder === undefined) throw new Error("The extension has no folder.");
  const bytes = await vscode.workspace.fs.readFile(vscode.Uri.joinPath(folder, "dist", `${name}.js`));
  const source = decodeUnicode(bytes);
  // Bundles require "./lazy.js", which in Node is the build of lazy.ts. Substitute this implementation.
  const supplied = new Map([["./lazy.js", { lazy }], ...(await loadLibraries(source))]);
  const script = ["export default (require, module) => {", source, "\n};"];
  const url = URL.createObjectURL(new Blob(script, { type: "text/javascript" }));
  try {
    const { default: define } = (await import(url)) as {
      readonly default: (load: typeof require, module: { exports: unknown }) => void;
    };
    const module = { exports: {} };
    define((other) => supplied.get(other) ?? require(other), module);
    return module.exports;
  } finally {
    URL.revokeObjectURL(url);
  }
}
