// Generated web pages, and a server on the loopback interface that plays their host.
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { longIsland } from "./island";

/** Returns paragraphs about the fictional lock service. */
export const proseOf = (paragraphs: number): readonly string[] =>
  longIsland(paragraphs + 5)
    .flatMap((block) => (block.kind === "text" ? block.text : []))
    .slice(0, paragraphs);

export const paragraphsOf = (count: number): string =>
  proseOf(count)
    .map((text) => `<p>${text}</p>`)
    .join("");

/** Surrounds an article with what a blog has around it. The word “clutter” appears in all of that. */
export const blogPage = (title: string, article: string, head = ""): string => `<!doctype html>
<meta charset="utf-8"><title>${title} | Harbour Notes</title>${head}
<header class="site-header"><h1><a href="/">Harbour Notes</a></h1><nav><a href="/about">About clutter</a></nav></header>
<div class="sidebar"><ul><li><a href="/older">Older clutter</a></ul></div>
<main><article><h1>${title}</h1>${article}
<div class="share-buttons">Share this clutter</div></article>
<section id="comments"><h2>Clutter</h2><p>A reader adds, at some length and with several commas, that this is clutter.</p></section></main>
<footer>Copyright clutter</footer>`;

export interface MockHost {
  /** Without a trailing slash. */
  readonly origin: string;
  /** The paths that have been requested. */
  readonly requests: readonly string[];
  readonly close: () => void;
}

/** A route is a response's body, or a handler. Any other path is answered with 404. */
export async function startMockHost(
  routes: Readonly<Record<string, string | Uint8Array | RequestListener>>,
): Promise<MockHost> {
  const requests: string[] = [];
  const server = createServer((request, response) => {
    const route = routes[request.url!];
    requests.push(request.url!);
    if (typeof route === "function") route(request, response);
    else response.writeHead(route === undefined ? 404 : 200).end(route);
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { origin, requests, close: () => server.close().closeAllConnections() };
}
