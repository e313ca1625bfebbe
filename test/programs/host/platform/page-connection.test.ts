import { expect, it } from "vitest";
import type * as vscode from "vscode";
import * as z from "zod/mini";
import { PageConnection } from "#programs/host/platform/page-connection";

const serves = { ready: { params: z.object({}), result: z.string() }, save: { params: z.object({}) } };
const calls = { show: { params: z.string() } };

/** `posted` lists the value of each answer and the parameters of each call, in the order that the page gets them. */
function connect() {
  const posted: unknown[] = [];
  let receive: (message: unknown) => Promise<void>;
  const panel = {
    webview: {
      postMessage: ({ params, value }: { params?: unknown; value?: unknown }) => posted.push(params ?? value),
      onDidReceiveMessage: (listener: typeof receive) => (receive = listener),
    },
    onDidChangeViewState: () => {},
    onDidDispose: () => {},
  } as unknown as vscode.WebviewPanel;
  const handlers = { ready: () => Promise.resolve("state"), save: () => "internal value" };
  const link = new PageConnection(panel, { serves, calls, handlers, log: () => {} });
  const ask = (method: string) => receive({ kind: "request", id: 1, method, params: {} });
  return { link, posted, ask };
}

it("drops changes while there is no page, and sends those during its start after the answer", async () => {
  const { link, posted, ask } = connect();
  link.notify("show", "before");
  const answered = ask("ready");
  link.notify("show", "during");
  await answered;
  link.notify("show", "after");
  expect(posted).toEqual(["state", "during", "after"]);
});

it("keeps the latest waiting task for a page that reloads during its start, and runs it once", async () => {
  const { link, posted, ask } = connect();
  for (const place of ["first", "second"]) link.whenReady("go", () => link.notify("show", place));
  const answered = ask("ready");
  link.notify("show", "for the discarded page");
  link.disconnect();
  await answered;
  expect(link.listening).toBe(false);
  await ask("ready");
  await ask("ready");
  expect(posted).toEqual(["state", "state", "second", "state"]);
});

it("does not send a handler's value if the method has no result", async () => {
  const { posted, ask } = connect();
  await ask("save");
  expect(posted).toEqual([null]);
});
