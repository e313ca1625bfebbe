// The fixture for end-to-end tests: the packaged extension in a real editor, which is VS Code's server or, in the
// `desktop` project, the desktop application. Each file gets its own window, workspace, settings and storage. Call
// `const session = useSession({ … })` at the top of a file, and `session()` inside its tests.
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import type { ViewportSize } from "playwright-core";
import { afterAll, beforeAll, beforeEach, expect, inject } from "vitest";
import { sharedBrowser } from "#test/editor/browser";
import { type EditorWindow, openDesktop } from "#test/editor/desktop";
import { temporaryFolder } from "#test/editor/paths";
import { keepFailure, takePicture } from "#test/editor/picture";
import { renewUser, userHomeOf } from "#test/editor/server";
import { dataOf, writeFiles } from "#test/editor/session";
import type { Settings } from "#test/editor/settings";
import { findVsix } from "#test/editor/vsix";
import { openWorkbench } from "#test/editor/workbench";
import { reload } from "./memory";
import { known } from "./panels";

export interface SessionOptions {
  /** The workspace's files, keyed by relative path. Without any, the window opens no folder. */
  readonly files?: Readonly<Record<string, string | Uint8Array>>;
  /** All of the user's settings. */
  readonly settings: Settings;
  readonly viewport: ViewportSize;
  /** The browser's permissions. */
  readonly permissions?: string[];
}

export interface Session extends EditorWindow {
  /** The workspace's folder. */
  readonly workspace: string;
  /** The personal notes folder. */
  readonly home: string;
  /** Takes a screenshot of the window, if screenshots are enabled. */
  shot(name: string): Promise<void>;
}

/**
 * Opens a window before the tests of this file or group and closes it afterwards. Saves a screenshot when a test fails.
 */
export function useSession(options: SessionOptions): () => Session {
  let session: Session | undefined;
  const current = (): Session => {
    if (session === undefined) throw new Error("The session is open only while tests run.");
    return session;
  };
  beforeAll(async () => {
    session = await openSession(options);
  });
  beforeEach(({ task, onTestFailed }) => {
    onTestFailed(async () => {
      if (session) await keepFailure(session.page, task.name);
    });
  });
  afterAll(() => session?.close());
  return current;
}

async function openSession(options: SessionOptions): Promise<Session> {
  const { files, settings, viewport } = options;
  const isDesktop = inject("isDesktop");
  const root = isDesktop ? temporaryFolder() : inject("editor").folder;
  renewUser(dataOf(root), settings);
  const workspace = writeFiles(join(mkdtempSync(join(root, "window-")), "workspace"), files ?? {});
  const folder = files && workspace;
  const window = await (isDesktop ? openDesktop(findVsix(), root, viewport, folder) : openInBrowser(options, folder));
  await known(window.page);
  const home = join(userHomeOf(dataOf(root)), "IDSRG Notes");
  return { ...window, workspace, home, shot: (name) => takePicture(window.page, name) };
}

async function openInBrowser({ viewport, permissions = [] }: SessionOptions, folder?: string): Promise<EditorWindow> {
  const { page, context, outside } = await openWorkbench(await sharedBrowser(), inject("editor"), {
    ...(folder !== undefined && { folder }),
    context: { viewport, permissions, reducedMotion: "reduce" },
  });
  return {
    page,
    reload: (kept) => reload(page, kept),
    urlOpenedBy: async (action) => {
      const [tab] = await Promise.all([context.waitForEvent("page"), action()]);
      await tab.waitForURL(/^http/);
      await tab.close();
      return tab.url();
    },
    close: async () => {
      await context.close().catch(() => {}); // it may have crashed
      expect(outside, "requests that left the machine").toEqual([]);
    },
  };
}
