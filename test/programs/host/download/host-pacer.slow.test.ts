// A batch of downloads from mock servers on the loopback address.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { type DownloadError, fetchFile } from "#programs/host/library/download/fetch-file";
import { HostPacer } from "#programs/host/library/download/host-pacer";
import { startVisit } from "#programs/host/library/download/visit";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

/** The path is the status of the reply. Any other path gets no reply. */
async function startServer() {
  const requests: string[] = [];
  const server = createServer(({ url = "" }, response) => {
    requests.push(url);
    if (/^\/\d+$/.test(url)) response.writeHead(Number(url.slice(1))).end("%PDF-1.4");
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return { requests, origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

function startBatch() {
  const cancellation = new AbortController();
  const { signal } = cancellation;
  const { pace, failedHosts } = new HostPacer(signal);
  const get = async (url: string, idleMs = 10_000): Promise<string> =>
    fetchFile(url, await startVisit(url), { signal, pace, idleMs, progress: () => {} }).then(
      () => "arrived",
      (error: DownloadError) => (signal.aborted ? "cancelled" : `${error.problem} ${new URL(error.url).pathname}`),
    );
  return { get, failedHosts, cancel: () => cancellation.abort() };
}

it("waits for a silent host only once, and still calls the others", async () => {
  const [silent, other] = await Promise.all([startServer(), startServer()]);
  const { get, failedHosts } = startBatch();
  expect(await get(`${silent.origin}/first`, 500)).toBe("timeout /first");
  expect(await get(`${silent.origin}/200`)).toBe("timeout /200");
  expect(await get(`${other.origin}/200`)).toBe("arrived");
  expect(silent.requests).not.toContain("/200");
  expect([...failedHosts.keys()]).toEqual([new URL(silent.origin).host]);
});

it("requests a refused address only once, and goes on to the host's other addresses", async () => {
  const { origin, requests } = await startServer();
  const { get } = startBatch();
  const outcomes = [await get(`${origin}/403`), await get(`${origin}/403`), await get(`${origin}/200`)];
  expect(outcomes).toEqual(["refused /403", "refused /403", "arrived"]);
  expect(requests).toEqual(["/403", "/200"]);
});

it("sends no request after being cancelled in a pause", async () => {
  const { origin, requests } = await startServer();
  const { get, cancel } = startBatch();
  await get(`${origin}/200`);
  setTimeout(cancel, 20);
  expect([await get(`${origin}/201`), requests]).toEqual(["cancelled", ["/200"]]);
});
