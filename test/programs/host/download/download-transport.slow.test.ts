// Our transport beside the editor's `fetch`, both under the editor's own proxy patch. Names are resolved by a stub, and
// the proxy connects only to this test's server, whatever it is asked for.
import { once } from "node:events";
import http, { type OutgoingHttpHeaders, type RequestListener } from "node:http";
import https from "node:https";
import { syncBuiltinESMExports } from "node:module";
import { type AddressInfo, connect, createServer, Socket } from "node:net";
import { brotliCompressSync, deflateRawSync, deflateSync, gzipSync } from "node:zlib";
import {
  createFetchPatch,
  createHttpPatch,
  createProxyResolver,
  LogLevel,
  type ProxyAgentParams,
} from "@vscode/proxy-agent";
import { afterAll, afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { type DownloadError, type DownloadOptions, fetchFile } from "#programs/host/library/download/fetch-file";
import type { Resolver } from "#programs/host/node/network/address-guard";
import { guardedFetch } from "#programs/host/node/network/guarded-fetch";
import { startMockHost } from "#test/support/papers/web-pages";

const pdf = "%PDF-1.4 ferries %%EOF";
const replies =
  (status: number, headers: OutgoingHttpHeaders, body?: string | Uint8Array): RequestListener =>
  (_, response) =>
    response.writeHead(status, headers).end(body);
const encoded = (name: string, body: string | Uint8Array) => replies(200, { "content-encoding": name }, body);
const working = {
  "/plain": pdf,
  "/a%20b": pdf,
  "/th%C3%A8se": pdf,
  "/to-raw-utf-8": (({ socket }) =>
    socket.end("HTTP/1.1 302 Found\r\nLocation: /thèse\r\nConnection: close\r\n\r\n")) satisfies RequestListener,
  "/to-space": replies(301, { location: "a b#page=2" }),
  "/upper-case": encoded("GZIP", gzipSync(pdf)),
  "/x-gzip": encoded("x-gzip", gzipSync(pdf)),
  "/no-trailer": encoded("gzip", gzipSync(pdf).subarray(0, -8)),
  "/deflate": encoded("deflate", deflateSync(pdf)),
  "/raw-deflate": encoded("deflate", deflateRawSync(pdf)),
  "/two-encodings": encoded("gzip, br", brotliCompressSync(gzipSync(pdf))),
  "/unknown-encoding": encoded("utf-8", pdf),
};
const broken: Record<string, RequestListener> = {
  "/not-gzip": encoded("gzip", pdf),
  "/hangs-up": ({ socket }) => socket.destroy(),
  "/breaks-off": ({ socket }, response) =>
    response
      .writeHead(200, { "content-encoding": "gzip" })
      .write(gzipSync(pdf).subarray(0, 20), () => socket.destroy()),
};
const host = await startMockHost({ ...working, ...broken, "/407": replies(407, {}) });
const port = Number(new URL(host.origin).port);
const named = `http://paper.test:${port}`;

let proxyUrl: string | undefined;
let password: Promise<string> | undefined;
const ignore = (): void => {};
const editor: ProxyAgentParams = {
  getProxyURL: () => proxyUrl,
  lookupProxyAuthorization: async (_, challenge) => (challenge ? password : undefined),
  resolveProxy: async () => undefined,
  getProxySupport: () => "override",
  isAdditionalFetchSupportEnabled: () => true,
  isWebSocketPatchEnabled: () => false,
  isUseHostProxyEnabled: () => false,
  addCertificatesV1: () => false,
  addCertificatesV2: () => false,
  loadSystemCertificatesFromNode: () => false,
  loadAdditionalCertificates: async () => [],
  log: { trace: ignore, debug: ignore, info: ignore, warn: ignore, error: ignore },
  getLogLevel: () => LogLevel.Off,
  proxyResolveTelemetry: ignore,
  env: {},
};
const { resolveProxyWithRequest, resolveProxyURL } = createProxyResolver(editor);
const editorFetch = vi.fn(createFetchPatch(editor, fetch, resolveProxyURL));
vi.stubGlobal("fetch", editorFetch);
const originals = [http, https].map((module) => ({ module, get: module.get }));
for (const { module } of originals)
  Object.assign(module, { get: createHttpPatch(editor, module, resolveProxyWithRequest).get });
syncBuiltinESMExports();

afterEach(() => {
  proxyUrl = password = undefined;
  editorFetch.mockClear();
});
afterAll(() => {
  for (const { module, get } of originals) Object.assign(module, { get });
  syncBuiltinESMExports();
  vi.unstubAllGlobals();
  host.close();
});

type Proxy = (client: Socket, request: string) => unknown;

const relays: Proxy = (client, request) => {
  const server = connect(port, "127.0.0.1").on("error", () => client.destroy());
  if (request.startsWith("CONNECT")) client.write("HTTP/1.1 200 OK\r\n\r\n");
  else server.write(request.replace(/http:\/\/[^/]+/, ""));
  client.pipe(server).pipe(client);
};
const answers =
  (status: number): Proxy =>
  (client) =>
    client.end(
      `HTTP/1.1 ${status} No\r\nProxy-Authenticate: Basic\r\nLocation: /\r\nContent-Length: 0\r\nConnection: close\r\n\r\n`,
    );
const needsPassword: Proxy = (client, request) =>
  (request.includes("Basic sesame") ? relays : answers(407))(client, request);

async function useProxy(proxy: Proxy): Promise<void> {
  const clients: Socket[] = [];
  const server = createServer((client) => {
    clients.push(client.on("error", ignore).once("data", (request) => proxy(client, String(request))));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  proxyUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  onTestFinished(() => {
    server.close();
    for (const client of clients) client.destroy();
  });
}

const loopback = [{ address: "127.0.0.1", family: 4 }];
const never = (): Promise<never> => new Promise(ignore);

/** Returns the file's text, or what went wrong. */
function ours(
  url: string,
  more: Partial<DownloadOptions> & { resolve?: Resolver; requested?: string } = {},
): Promise<string> {
  const { resolve = async () => loopback, requested = url } = more;
  const visit = {
    allowedHosts: new Set<string>(),
    guardedFetch: guardedFetch(requested, resolve),
  };
  return fetchFile(url, visit, {
    signal: new AbortController().signal,
    progress: ignore,
    fetchUsesProxy: true,
    ...more,
  }).then(
    ({ bytes }) => new TextDecoder().decode(bytes),
    ({ problem, name, status, mayBeProxy }: DownloadError) =>
      [problem ?? name, status, mayBeProxy && "or proxy"].filter(Boolean).join(" "),
  );
}
const theirs = async (url: string): Promise<string> => (await editorFetch(url)).text();

describe.each([
  ["directly", undefined],
  ["through a proxy", relays],
  ["through a proxy with a password", needsPassword],
])("%s", (_, proxy) => {
  async function urlOf(path: string): Promise<string> {
    password = Promise.resolve("Basic sesame");
    if (proxy) await useProxy(proxy);
    return (proxy ? named : host.origin) + decodeURI(path);
  }

  it.each(Object.keys(working))("both get %s", async (path) => {
    const url = await urlOf(path);
    expect([await ours(url), await theirs(url)]).toEqual([pdf, pdf]);
  });

  it.each(Object.keys(broken))("neither gets %s", async (path) => {
    const url = await urlOf(path);
    expect(await ours(url)).toMatch(/^(?:interrupted|unreachable)/);
    await expect(theirs(url)).rejects.toThrow();
  });
});

describe("a proxy", () => {
  const secure = named.replace("http", "https");

  it.each([403, 407, 503])("is named if it answers a tunnel with %i", async (status) => {
    await useProxy(answers(status));
    expect(await ours(secure)).toBe(`proxy ${status}`);
  });

  it.each<[string, Proxy]>([
    ["resets the connection", (client) => client.resetAndDestroy()],
    ["redirects a tunnel", answers(302)],
    ["stays silent", ignore],
    ["waits for a password", needsPassword],
  ])("is named if it %s", async (_, proxy) => {
    password = never();
    await useProxy(proxy);
    expect(await ours(secure, { idleMs: 100 })).toBe("proxy");
  });

  it("is not blamed once its tunnel is open", async () => {
    await useProxy(relays);
    // The server does not speak TLS.
    expect(await ours(secure)).toBe("unreachable");
  });

  it.each([
    [403, "refused 403 or proxy"],
    [407, "proxy 407"],
  ])("that answers plain HTTP with %i yields “%s”", async (status, result) => {
    await useProxy(answers(status));
    expect(await ours(named)).toBe(result);
  });

  it("does not delay a cancellation", async () => {
    const cancel = new AbortController();
    await useProxy(() => cancel.abort());
    expect(await ours(secure, { signal: cancel.signal })).toBe("AbortError");
  });

  it("is asked although the local resolver never answers", async () => {
    await useProxy(relays);
    expect(await ours(`${named}/plain`, { resolve: never, idleMs: 1900 })).toBe(pdf);
  });

  it("is the only reason to use the unguarded `fetch`", async () => {
    await ours(`${host.origin}/407`);
    await useProxy(needsPassword);
    await ours(named, { fetchUsesProxy: false });
    expect(editorFetch).not.toHaveBeenCalled();
  });
});

describe("without a proxy", () => {
  it("a slow resolver neither hangs a download nor gets it past the guard", async () => {
    const late: Resolver = () => new Promise((answer) => setTimeout(answer, 2200, loopback));
    const results = await Promise.all([
      ours(`${named}/plain`, { resolve: late }),
      ours(`${named}/secret`, { resolve: late, requested: "https://blog.test/" }),
      ours(named, { resolve: never, idleMs: 100 }),
      ours(named, { resolve: never, signal: AbortSignal.timeout(10) }),
      ours(named, { resolve: () => Promise.reject(new Error("no such name")) }),
    ]);
    expect(results).toEqual([pdf, "private address", "unreachable", "TimeoutError", "unreachable"]);
    expect(host.requests).not.toContain("/secret");
  });

  it("each of a distant server's addresses gets seconds to connect", async () => {
    const connecting = vi.spyOn(Socket.prototype, "connect");
    onTestFinished(() => connecting.mockRestore());
    await ours(`http://distant.test:${port}/plain`);
    expect(connecting.mock.calls.flat(2)[0]).toMatchObject({ autoSelectFamilyAttemptTimeout: 5000 });
  });
});
