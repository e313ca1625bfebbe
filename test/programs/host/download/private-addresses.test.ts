// A page cannot direct a download at the user's own network. Names are resolved by a table, and the only connections
// are to this test's servers.
import { isIP } from "node:net";
import { gzipSync } from "node:zlib";
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { downloadPaper } from "#programs/host/library/download/download";
import { editorNetwork } from "#programs/host/library/download/editor-network";
import { fetchFile } from "#programs/host/library/download/fetch-file";
import { AddressGuard } from "#programs/host/node/network/address-guard";
import { guardedFetch } from "#programs/host/node/network/guarded-fetch";
import { startMockHost } from "#test/support/papers/web-pages";
import { window } from "#test/support/stand-in/vscode";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const resolvingTo =
  (...addresses: string[]) =>
  async () =>
    addresses.map((address) => ({ address, family: isIP(address) }));
async function allowed(guard: AddressGuard, url: string, hasConsent = false) {
  const verdict = await guard.check(new URL(url), hasConsent);
  return typeof verdict === "string" ? undefined : verdict.map(({ address }) => address);
}
const publicAddress = "203.0.113.7";

describe("the guard", () => {
  it.each(
    `0.0.0.0 10.1.2.3 100.64.0.1 127.0.0.2 169.254.1.1 172.31.255.255 192.168.0.1 224.0.0.1 :: ::1 ::ffff:10.0.0.1
    64:ff9b::a00:1 2002:a00:1:: fd00::1 fe80::1%eth0 ff02::1`.split(/\s+/),
  )("refuses a name that resolves to %s", async (address) => {
    expect(
      await allowed(new AddressGuard("https://blog.test/", resolvingTo(address)), "https://other.test/"),
    ).toBeUndefined();
  });

  it.each(["2130706433", "0x7f.1", "0177.0.0.1", "[::ffff:7f00:1]", "blog.test@127.1"])(
    "refuses the literal %s",
    async (host) => {
      expect(
        await allowed(new AddressGuard("https://blog.test/", resolvingTo(publicAddress)), `http://${host}/`),
      ).toBeUndefined();
    },
  );

  it.each([publicAddress, "172.32.0.1", "2001:db8::1", "64:ff9b::cb00:7107"])(
    "allows %s, and no private address beside it",
    async (address) => {
      const guard = new AddressGuard("https://blog.test/", resolvingTo("10.0.0.1", address));
      expect([await allowed(guard, "https://blog.test/"), await allowed(guard, "https://other.test/")]).toEqual([
        [address],
        [address],
      ]);
    },
  );

  it("allows the private server that the user asked for, but none of its other ports", async () => {
    const guard = new AddressGuard("http://wiki.test/page", resolvingTo("10.0.0.1"));
    expect(await allowed(guard, "https://wiki.test/picture")).toEqual(["10.0.0.1"]);
    expect(await allowed(guard, "http://wiki.test:8080/")).toBeUndefined();
  });

  it.each(["10.1.2.3", "100.64.0.1", "240.0.0.1", "fd00::1"])(
    "allows %s with consent, and nothing local beside it",
    async (address) => {
      const guard = new AddressGuard("http://go/raft", resolvingTo("127.0.0.1", "169.254.1.1", address));
      expect(await guard.check(new URL("https://wiki.test/"), false)).toBe("needs consent");
      expect(await allowed(guard, "https://wiki.test/", true)).toEqual([address]);
    },
  );

  it.each("0.0.0.0 127.0.0.1 ::1 169.254.1.1 ::ffff:169.254.1.1 fe80::1 fd00:ec2::1 2002:a00:1::".split(" "))(
    "forbids %s even with consent",
    async (address) => {
      const guard = new AddressGuard("http://go/raft", resolvingTo(address));
      expect(await guard.check(new URL("https://wiki.test/"), true)).toBe("forbidden");
    },
  );

  it("offers another loopback server only until the download has left this computer", async () => {
    const guard = new AddressGuard("http://127.0.0.1:1/", resolvingTo(publicAddress));
    await allowed(guard, "http://127.0.0.1:1/");
    expect(await guard.check(new URL("http://127.0.0.1:2/"), false)).toBe("needs consent");
    await allowed(guard, "https://blog.test/");
    expect(await guard.check(new URL("http://127.0.0.1:2/"), true)).toBe("forbidden");
  });

  it("does not let a name be rebound", async () => {
    const resolve = vi.fn(resolvingTo("10.0.0.1")).mockImplementationOnce(resolvingTo(publicAddress));
    const guard = new AddressGuard("https://blog.test/", resolve);
    await allowed(guard, "https://blog.test/");
    expect(await allowed(guard, "https://blog.test/picture")).toEqual([publicAddress]);
  });
});

describe("a download", async () => {
  const inner = await startMockHost({ "/secret": "%PDF-1.4 %%EOF" });
  const host = await startMockHost({
    "/text": "Hello",
    "/redirect": (_, response) => response.writeHead(302, { location: `${inner.origin}/secret` }).end(),
    "/landing": `<meta name="citation_pdf_url" content="${inner.origin}/secret">`,
    "/refresh": `<meta http-equiv="refresh" content="0;url=${inner.origin}/secret">`,
    "/bomb": (_, response) => response.writeHead(200, { "content-encoding": "gzip" }).end(gzipSync("x".repeat(1e6))),
  });
  afterAll(() => [inner, host].forEach(({ close }) => close()));
  const options = { signal: new AbortController().signal, progress: () => {} };
  const fetchByName = (path: string, limits = {}) => {
    const url = host.origin.replace("127.0.0.1", "blog.test") + path;
    const visit = {
      allowedHosts: new Set<string>(),
      guardedFetch: guardedFetch(url, resolvingTo("127.0.0.1")),
    };
    return fetchFile(url, visit, { ...options, ...limits });
  };

  it("connects to the address that was checked", async () => {
    expect(new TextDecoder().decode((await fetchByName("/text")).bytes)).toBe("Hello");
  });

  it.each(["/redirect", "/landing", "/refresh"])("is not led to another local server by %s", async (path) => {
    await expect(downloadPaper([host.origin + path], options)).rejects.toMatchObject({ problem: "private address" });
    expect(inner.requests).toEqual([]);
  });

  it("names a further private host, and asks until the user has agreed once", async () => {
    const wiki = await startMockHost({ "/": "%PDF-1.4 %%EOF" });
    const short = await startMockHost({
      "/": (_, response) => response.writeHead(302, { location: wiki.origin }).end(),
    });
    onTestFinished(() => [wiki, short].forEach(({ close }) => close()));
    const ask = vi.spyOn(window, "showWarningMessage").mockResolvedValue(undefined);
    const download = () => downloadPaper([short.origin, short.origin], { ...options, ...editorNetwork() });
    await expect(download()).rejects.toMatchObject({ problem: "declined", url: `${wiki.origin}/` });
    expect(wiki.requests).toEqual([]);
    ask.mockResolvedValue("Load");
    await download();
    await download();
    const question = `Load this reading from ${new URL(wiki.origin).host}?`;
    expect(ask.mock.calls.map(([message]) => message)).toEqual([question, question]);
  });

  it("applies its limit to the decompressed size", async () => {
    expect((await fetchByName("/bomb")).bytes).toHaveLength(1e6);
    await expect(fetchByName("/bomb", { textBytesMax: 1e5 })).rejects.toMatchObject({ problem: "too complex" });
  });
});

it("refuses a link-local address even as the first of a download, since a saved page can state it", async () => {
  const url = new URL("http://blog.test/post");
  expect(await new AddressGuard(url.href, resolvingTo("169.254.1.1")).check(url, true)).toBe("forbidden");
});
