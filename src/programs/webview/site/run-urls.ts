// Encodes a run in a URL's fragment, and decodes it again.
import * as z from "zod/mini";
import { escapeHtml } from "#reading/markdown/escape";
import { safeDecodeUri } from "#reading/model/anchor";
import { readLink, writeRunLink } from "#programs/wire/link-text";
import { type LabTarget, savedLabSchema } from "#programs/wire/run";
import { runFragmentPrefix } from "#programs/wire/site-links";
import { storedValue } from "../platform/stored";
import { announce } from "../ui/status";
import { copyToClipboard } from "./browser";

export const encodeRunFragment = ({ tab: _tab, casts: _casts, ...run }: LabTarget): Promise<string> =>
  writeRunLink("", run);

/** Returns undefined if the fragment names no run, and rejects if it is damaged. */
export async function parseRunFragment(fragment: string): Promise<LabTarget | undefined> {
  const decoded = safeDecodeUri(fragment);
  if (!decoded.startsWith(runFragmentPrefix)) return undefined;
  const link = await readLink("run", decoded.slice(runFragmentPrefix.length));
  if (link.kind === "refused") throw new Error(link.sentence);
  return link.kind === "run" ? link.run : undefined;
}

/** A URL encodes only the run. This keeps the rest of the player when the tab is reloaded. */
export const lastRun = storedValue(
  `${location.pathname} run`,
  z.object({ fragment: z.string(), saved: savedLabSchema }),
  "sessionStorage",
);

/** Copies the HTML that embeds a simulation's page in another. */
export async function copyEmbedding(url: string, title: string): Promise<void> {
  await copyToClipboard(
    `<iframe src="${escapeHtml(url)}" title="${escapeHtml(title)}" width="100%" height="640" allow="clipboard-write"></iframe>`,
  );
  announce("Copied the HTML that embeds this run.");
}
