// Downloading a paper from servers that misbehave as publishers' do. The servers are on the loopback interface.
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { downloadPaper } from "#programs/host/library/download/download";
import { describeCauses } from "#programs/host/library/download/fetch-file";
import { CookieJar, type guardedFetch } from "#programs/host/node/network/guarded-fetch";
import { lazy } from "#programs/host/platform/lazy";

const pdf = `%PDF-1.4\n${"x".repeat(200)}\n%%EOF\n`;
const landing = (path: string) => `<meta name="citation_pdf_url" content="${path}">`;
const routes: Record<string, RequestListener> = {
  "/paper": (_, response) => response.end(pdf),
  "/silent": () => {},
  "/stalls": (_, response) => response.write(pdf.slice(0, 100)),
  "/cut": (_, response) => {
    response.write(pdf.slice(0, 100));
    response.end();
  },
  "/reset": (request, response) =>
    response.writeHead(200, { "content-length": pdf.length }).write("%PDF-", () => request.socket.destroy()),
  "/huge": (_, response) => response.writeHead(200, { "content-length": 3e8 }).write("%PDF-"),
  "/other-cookies": ({ headers }, response) =>
    headers.cookie === "seen=1"
      ? response.end(pdf)
      : response
          .writeHead(302, {
            "set-cookie": ["a=1; Path=/elsewhere", "b=2; Max-Age=0", "c=3; Domain=other.example", "seen=0", "seen=1"],
            location: "/other-cookies",
          })
          .end(),
  "/cookie": ({ headers }, response) =>
    headers.cookie === "seen=1"
      ? response.end(pdf)
      : response.writeHead(302, { "set-cookie": "seen=1; Path=/; HttpOnly", location: "/cookie" }).end(),
  "/negotiates": ({ headers }, response) => response.end(headers.accept?.startsWith("application/pdf") ? pdf : "<p>"),
  "/asks-who": ({ headers }, response) => response.end(headers["user-agent"] === "IDSRG-Reader" ? pdf : "<p>"),
  "/landing": (_, response) => response.end(landing("/paper")),
  "/two-landings": (_, response) => response.end(landing("/landing")),
  "/loop": (_, response) => response.writeHead(302, { location: "/loop" }).end(),
  "/to-file": (_, response) => response.writeHead(302, { location: "file:///paper.pdf" }).end(),
  "/forbidden": (_, response) => response.writeHead(403).end(),
  "/gone": (_, response) => response.writeHead(404).end(),
  "/gateway": (_, response) => response.writeHead(502).end(),
  "/paper.pdf": (_, response) => response.end(pdf),
  "/one-link": (_, response) => response.end('<a href="/paper.pdf">Download</a> <a href=/paper.pdf#page=2>p. 2</a>'),
  "/two-links": (_, response) => response.end('<a href="/paper.pdf">Paper</a> <a href="/slides.pdf">Slides</a>'),
};

const server = createServer((request, response) => routes[request.url!]!(request, response));
const urlOf = (path: string) => `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`;
beforeAll(() => once(server.listen(0, "127.0.0.1"), "listening"));
afterAll(() => server.close().closeAllConnections());

/** Only the servers that hang get a short timeout, so that a busy machine fails no other case. */
const optionsFor = (path: string) => ({
  signal: new AbortController().signal,
  progress: () => {},
  ...(/silent|stalls/.test(path) && { idleMs: 50 }),
});
const download = async (...paths: string[]) =>
  new TextDecoder().decode(await downloadPaper(paths.map(urlOf), optionsFor(paths[0]!)));

/** Keeps the current test's requests off the network. */
function failRequests(error: Error) {
  const fetch = vi.fn<ReturnType<typeof guardedFetch>>().mockRejectedValue(error);
  const network = vi
    .spyOn(lazy as { network: NonNullable<typeof lazy.network> }, "network")
    .mockResolvedValue({ CookieJar, guardedFetch: () => fetch });
  onTestFinished(() => network.mockRestore());
  return fetch;
}

describe("a download", () => {
  it.each(["/paper", "/cookie", "/other-cookies", "/negotiates", "/asks-who", "/landing", "/one-link"])(
    "gets the PDF from %s",
    async (path) => {
      expect(await download(path)).toBe(pdf);
    },
  );

  it.each([
    ["/silent", "timeout"],
    ["/stalls", "timeout"],
    ["/cut", "interrupted"],
    ["/reset", "interrupted"],
    ["/huge", "too large"],
    ["/two-landings", "web page"],
    ["/loop", "redirect loop"],
    ["/to-file", "not a URL"],
    ["/forbidden", "refused"],
    ["/gateway", "server error"],
    ["/two-links", "web page"],
  ])("from %s fails as “%s”, even if its mirror fails too", async (path, problem) => {
    await expect(download(path, "/gone")).rejects.toMatchObject({ problem });
  });

  it("reports an outage with the address that a browser could open, and every failure to the log", async () => {
    const onFailure = vi.fn();
    const result = downloadPaper(["/gone", "/gateway", "/forbidden"].map(urlOf), { ...optionsFor(""), onFailure });
    await expect(result).rejects.toMatchObject({
      problem: "server error",
      otherRefusal: { problem: "refused", url: urlOf("/forbidden") },
    });
    expect(onFailure).toHaveBeenCalledTimes(3);
  });

  it("names a certificate that cannot be verified, with its cause", async () => {
    const cause = Object.assign(new Error("self-signed certificate"), { code: "DEPTH_ZERO_SELF_SIGNED_CERT" });
    failRequests(cause);
    const error = await downloadPaper(["https://author.example/a.pdf"], optionsFor("")).catch(describeCauses);
    expect(error).toMatch(/a\.pdf: certificate: self-signed/);
  });

  it("falls back on the mirror, and reports its progress", async () => {
    const progress = vi.fn();
    await downloadPaper([urlOf("/cut"), urlOf("/paper")], { ...optionsFor(""), progress });
    expect(progress).toHaveBeenLastCalledWith(pdf.length, pdf.length);
  });

  it("stops when it is cancelled, without trying the mirror", async () => {
    const cancel = new AbortController();
    const options = { signal: cancel.signal, progress: () => cancel.abort() };
    await expect(downloadPaper([urlOf("/stalls"), urlOf("/paper")], options)).rejects.toThrow(/abort/i);
  });

  it("asks a host that refuses programs last, and prefers HTML only at doi.org", async () => {
    const fetch = failRequests(new Error("unreachable"));
    const urls = ["https://doi.org/10.1145/1", "https://author.example/a.pdf"];
    await downloadPaper(urls, optionsFor("")).catch(() => {});
    const requests = fetch.mock.calls.map(([url, init]) => [url, init.headers["accept"]?.split(",")[0]]);
    expect(requests).toEqual([
      [urls[1], "application/pdf"],
      [urls[0], "text/html"],
    ]);
  });
});
