// Drives WebKitGTK, the engine of Safari and of every browser on iOS, through WebDriver on a virtual display.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { canInstallPackages, installPackages } from "./debian";
import { WAIT_MS } from "./timeouts";

const DRIVER = "/usr/bin/WebKitWebDriver";
const DISPLAY_SERVER = "/usr/bin/Xvfb";

const isInstalled = (): boolean => [DRIVER, DISPLAY_SERVER].every((program) => existsSync(program));

/** Whether WebKit is installed, or can be. */
export const isWebKitAvailable = (): boolean => isInstalled() || canInstallPackages();

type Point = Readonly<Record<"x" | "y", number>>;

export interface WebKitPage {
  goto(url: string): Promise<void>;
  /** Runs a function in the page, and returns its result as JSON. */
  evaluate<T>(run: () => T): Promise<T>;
  /** Waits for a visible element, and returns its text. */
  waitFor(xpath: string): Promise<string>;
  click(xpath: string): Promise<void>;
  /** Drags the mouse between two points of the window. */
  drag(from: Point, to: Point): Promise<void>;
  type(xpath: string, text: string): Promise<void>;
  /** Gives a file to the page's file input, which may be hidden. */
  chooseFile(path: string): Promise<void>;
  screenshot(): Promise<Buffer>;
  close(): Promise<void>;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await new Promise((closed) => server.close(closed));
  return port;
}

/** Repeats `attempt` until it succeeds, and throws its last error if it never does. */
async function retry<T>(attempt: () => Promise<T>): Promise<T> {
  for (const deadline = Date.now() + WAIT_MS; ; await sleep(100)) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
  }
}

async function startDriver(): Promise<{ readonly url: string; stop(): void }> {
  if (!isInstalled()) installPackages("webkit2gtk-driver", "xvfb");
  // Xvfb picks a free display and prints its number.
  const display = spawn(DISPLAY_SERVER, ["-displayfd", "1", "-screen", "0", "1440x900x24"], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  const [number] = await once(display.stdout, "data");
  const port = await freePort();
  const env = {
    ...process.env,
    DISPLAY: `:${String(number).trim()}`,
    WEBKIT_DISABLE_COMPOSITING_MODE: "1",
    WEBKIT_DISABLE_DMABUF_RENDERER: "1",
    NO_AT_BRIDGE: "1",
  };
  const driver = spawn(DRIVER, [`--port=${port}`], { env, stdio: "ignore" });
  return { url: `http://127.0.0.1:${port}`, stop: () => [driver, display].forEach((child) => child.kill()) };
}

export async function openWebKit(): Promise<WebKitPage> {
  const driver = await startDriver();
  const request = async <T>(method: string, path: string, body?: object): Promise<T> => {
    const response = await fetch(driver.url + path, { method, ...(body && { body: JSON.stringify(body) }) });
    const { value } = (await response.json()) as { value: T };
    if (!response.ok) throw new Error(`${path} ${JSON.stringify(body)}: ${JSON.stringify(value)}`);
    return value;
  };
  await retry(() => request("GET", "/status"));
  const { sessionId } = await request<{ sessionId: string }>("POST", "/session", { capabilities: {} });
  const session = `/session/${sessionId}`;
  const post = <T = void>(path: string, body: object = {}): Promise<T> => request(`POST`, session + path, body);
  const get = <T>(path: string): Promise<T> => request("GET", session + path);
  const evaluate = <T>(run: () => T): Promise<T> => post("/execute/sync", { script: `return (${run})()`, args: [] });
  /**
   * The driver returns from a navigation before the page's scripts have run. A click would then scroll its target to
   * the bottom edge, where a session's bar is about to appear and take the click.
   */
  const loaded = (): Promise<void> =>
    retry(async () => {
      if ((await evaluate(() => document.readyState)) !== "complete") throw new Error("The page is still loading.");
    });
  /** Acts on the first visible match, looking it up again if the page replaces it. */
  const withElement = <T>(xpath: string, act: (path: string) => Promise<T>): Promise<T> =>
    retry(async () => {
      await loaded();
      for (const element of await post<object[]>("/elements", { using: "xpath", value: xpath })) {
        const path = `/element/${Object.values(element)[0]}`;
        if (await get(`${path}/displayed`)) return act(path);
      }
      throw new Error(`Nothing visible matches ${xpath}`);
    });
  return {
    goto: (url) => post("/url", { url }).then(loaded),
    evaluate,
    waitFor: (xpath) => withElement(xpath, (path) => get(`${path}/text`)),
    click: (xpath) => withElement(xpath, (path) => post(`${path}/click`)),
    drag: (from, to) => {
      const move = (point: Point) => ({ type: "pointerMove", duration: 50, ...point });
      const actions = [
        move(from),
        { type: "pointerDown", button: 0 },
        move({ ...from, x: from.x + 20 }),
        move(to),
        { type: "pointerUp", button: 0 },
      ];
      return post("/actions", { actions: [{ type: "pointer", id: "mouse", actions }] });
    },
    type: (xpath, text) => withElement(xpath, (path) => post(`${path}/value`, { text })),
    chooseFile: async (text) => {
      const input = await post<object>("/element", { using: "css selector", value: "input[type=file]" });
      await post(`/element/${Object.values(input)[0]}/value`, { text });
    },
    screenshot: async () => Buffer.from(await get<string>("/screenshot"), "base64"),
    close: () => request<void>("DELETE", session).finally(driver.stop),
  };
}
