// The browser profile that the pages of a worker's tests share. A new one would start a process for each page, and
// compile our scripts and Playwright's again, which costs more than most tests.
import type { BrowserContext, Page } from "playwright-core";
import { sharedBrowser } from "../editor/browser";
import { WAIT_MS } from "../editor/timeouts";
import { address, documents } from "./webview";

/** An empty page, which keeps the process of the tests' pages alive. */
let idlePage: Page | undefined;

async function openIdlePage(): Promise<Page> {
  const context = await (await sharedBrowser()).newContext({ reducedMotion: "reduce" });
  context.setDefaultTimeout(WAIT_MS);
  documents.set("/idle", "");
  const page = await context.newPage();
  await page.goto(`${address}idle`);
  return page;
}

/** Returns the shared profile, without the pages, routes, permissions and storage of earlier tests. */
export async function emptyContext(): Promise<BrowserContext> {
  if (idlePage === undefined || idlePage.isClosed()) idlePage = await openIdlePage();
  const context = idlePage.context();
  for (const page of context.pages()) if (page !== idlePage) await page.close();
  await context.unrouteAll({ behavior: "ignoreErrors" });
  await context.clearPermissions();
  const devTools = await context.newCDPSession(idlePage);
  const storageTypes = "local_storage,indexeddb";
  await devTools.send("Storage.clearDataForOrigin", { origin: new URL(address).origin, storageTypes });
  await devTools.detach();
  return context;
}
