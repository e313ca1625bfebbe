// Serves a published website on loopback, because browsers do not run its scripts from a file: URL.
import { readFile } from "node:fs/promises";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import { readManifest } from "./output-folder";

export interface PreviewServer {
  readonly url: string;
  dispose(): void;
}

/** Most hosts serve a site under a sub-path, so the preview does too. */
const basePath = "/preview/";

const contentTypes: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".woff2": "font/woff2",
  ".css": "text/css; charset=utf-8",
  ".json": "application/json",
  ".ics": "text/calendar; charset=utf-8",
  ".pdf": "application/pdf",
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".jpg": "image/jpeg",
  ".jpeg": "image/jpeg",
  ".gif": "image/gif",
  ".webp": "image/webp",
  ".txt": "text/plain; charset=utf-8",
};

/** Listens on a free port, and serves only the files that the publisher wrote. */
export async function startPreviewServer(out: string): Promise<PreviewServer> {
  const server = createServer(({ url = "/" }, response) => {
    respond(out, url.replace(/\?.*/, ""), response).catch(() => response.writeHead(404).end("Not found"));
  });
  await new Promise<void>((resolve, reject) => server.once("error", reject).listen(0, "127.0.0.1", resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${basePath}`,
    dispose: () => server.close().closeAllConnections(),
  };
}

async function respond(out: string, url: string, response: ServerResponse): Promise<void> {
  if (url === "/") return void response.writeHead(302, { location: `.${basePath}` }).end();
  const path = decodeURIComponent(url.slice(basePath.length)) || "index.html";
  if (!url.startsWith(basePath) || !(await readManifest(out))?.files.includes(path)) throw new Error("Not found");
  const body = await readFile(join(out, path));
  response.writeHead(200, {
    "content-type": contentTypes[extname(path).toLowerCase()] ?? "application/octet-stream",
    // The path of an asset changes whenever its content does.
    "cache-control": path.startsWith("assets/") ? "max-age=3600" : "no-cache",
  });
  response.end(body);
}
