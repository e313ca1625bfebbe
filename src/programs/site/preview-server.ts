// Serves files on loopback: a published website, whose scripts browsers do not run from a file: URL, or an export
// on a remote host.
import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { lookup } from "mrmime";
import { readManifest } from "./write/output-folder";

export interface PreviewServer {
  readonly url: string;
  dispose(): void;
}

/** Most hosts serve a site under a sub-path, so the preview does too. */
const previewPath = "/preview/";

const anyFreePort = 0;

function contentTypeOf(path: string): string {
  const type = lookup(path) ?? "application/octet-stream";
  return type.startsWith("text/") ? `${type}; charset=utf-8` : type;
}

/** Serves only the files that the publisher wrote. */
export const startPreviewServer = (out: string, port = anyFreePort): Promise<PreviewServer> =>
  serve(previewPath, port, async (path) => {
    const isPublished = (await readManifest(out))?.files.includes(path);
    return isPublished ? readFile(join(out, path)) : undefined;
  });

/** Serves one exported file. It may be personal, and the machine shared, so its address cannot be guessed. */
export async function serveFile(name: string, read: () => PromiseLike<Uint8Array>): Promise<PreviewServer> {
  const { url, dispose } = await serve(`/${randomUUID()}/`, anyFreePort, async (path) =>
    path === name ? read() : undefined,
  );
  return { url: url + encodeURIComponent(name), dispose };
}

type ReadFile = (path: string) => Promise<Uint8Array | undefined>;

async function serve(basePath: string, port: number, read: ReadFile): Promise<PreviewServer> {
  const server = createServer(({ url = "/" }, response) => {
    respond(basePath, read, url.replace(/\?.*/, ""), response).catch(() => response.writeHead(404).end("Not found"));
  });
  await new Promise<void>((resolve, reject) => server.once("error", reject).listen(port, "127.0.0.1", resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${basePath}`,
    dispose: () => server.close().closeAllConnections(),
  };
}

async function respond(basePath: string, read: ReadFile, url: string, response: ServerResponse): Promise<void> {
  if (url === "/" && basePath === previewPath) return void response.writeHead(302, { location: `.${basePath}` }).end();
  const path = decodeURIComponent(url.slice(basePath.length)) || "index.html";
  const body = url.startsWith(basePath) && (await read(path));
  if (!body) throw new Error("Not found");
  response.writeHead(200, {
    "content-type": contentTypeOf(path),
    // The path of an asset changes whenever its content does.
    "cache-control": path.startsWith("assets/") ? "max-age=3600" : "no-cache",
  });
  response.end(body);
}
