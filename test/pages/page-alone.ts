// Opens a page with a fake host. A session's page has the real one: see session-page.ts.
import { randomUUID } from "node:crypto";
import type { Browser, Page } from "playwright-core";
import { renderWebviewDocument, type WebviewDocument } from "#programs/host/platform/webview-html";
import { type RpcContract, type RpcHandlers, RpcPeer } from "#programs/wire/rpc";
import { WAIT_MS } from "#test/editor/timeouts";
import { address, connect, deliver, documents, serialise } from "./webview";

export interface Alone<Calls extends RpcContract> {
  readonly page: Page;
  /** Sends a request to the page, as the host would. */
  readonly call: RpcPeer<RpcContract, Calls>["call"];
  close(): Promise<void>;
}

export interface AloneOptions<Serves extends RpcContract, Calls extends RpcContract> {
  readonly app: "lab" | "history" | "library" | "planner" | "questions" | "identify";
  readonly document: Pick<WebviewDocument, "title" | "page" | "firstPaint">;
  readonly serves: Serves;
  readonly calls: Calls;
  readonly handlers: RpcHandlers<Serves>;
  readonly viewport?: { readonly width: number; readonly height: number } | undefined;
  /** Runs before the page is opened. */
  readonly prepare?: ((page: Page) => Promise<void>) | undefined;
}

export async function openAlone<Serves extends RpcContract, Calls extends RpcContract>(
  browser: Browser,
  { app, document, serves, calls, handlers, viewport, prepare }: AloneOptions<Serves, Calls>,
): Promise<Alone<Calls>> {
  const context = await browser.newContext({ viewport: viewport ?? { width: 1500, height: 1000 } });
  const page = await context.newPage();
  page.setDefaultTimeout(WAIT_MS);
  const post = (message: unknown): void => void deliver(page, serialise(message));
  const peer = new RpcPeer<Serves, Calls>({ serves, calls, handlers, post, log: () => {} });
  await connect(page, (message) => void peer.receive(message));
  const html = renderWebviewDocument({
    ...document,
    source: address,
    nonce: "bare",
    styles: [`${address}${app}.css`],
    script: { href: `${address}${app}.js`, runs: document.firstPaint ? "after paint" : "first" },
  });
  const path = `/${randomUUID()}`;
  documents.set(path, html);
  await prepare?.(page);
  await page.goto(new URL(path, address).href);
  return { page, call: (method, params) => peer.call(method, params), close: () => context.close() };
}
