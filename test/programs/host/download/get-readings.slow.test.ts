// Gets a season's readings from a mock server on the loopback address.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { choosing } from "#test/support/stand-in/prompts";
import { env, window, world } from "#test/support/stand-in/vscode";
import { Machine } from "#test/support/stand-in/window";
import { tryInTurn } from "#programs/host/library/download/download";
import { DownloadError } from "#programs/host/library/download/fetch-file";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const pdf = "%PDF-1.4 ferries %%EOF";
const answers: Record<string, readonly [number, Record<string, string>?, string?]> = {
  "/boats": [200, {}, pdf],
  "/busy": [503],
  "/limited": [429, { "retry-after": "60" }],
  "/publisher": [418],
  "/escaped": [200, {}, '<meta name="citation_pdf_url" content="&#x2F;boats&#46;pdf">'],
  "/refresh": [200, { refresh: "0; url=/boats" }, "<p>One moment</p>"],
  "/headers": [200, { "x-padding": "a".repeat(18_000) }, pdf],
  "/frame": [200, {}, '<html><body><iframe src="/boats.pdf"></iframe></body></html>'],
  "/boats.pdf": [200, {}, pdf],
};

const busyNotice = (origin: string): string =>
  `Skipped ${new URL(origin).host} after a “busy” reply, so try again in a few minutes.`;

/** Each name is a reading's title and its path. A request for an unknown path presses Cancel. */
async function openSeason(names: readonly string[], choices: readonly string[]) {
  const requests: string[] = [];
  const times: number[] = [];
  const steps: string[] = [];
  let cancel = (): void => {};
  const server = createServer(({ url = "" }, response) => {
    requests.push(url);
    times.push(Date.now());
    const answer = answers[url];
    if (answer) response.writeHead(answer[0], answer[1]).end(answer[2]);
    else cancel();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const sessions = names.map((name, index) => [
    `/club/sessions/spring/${index + 1}-${name}.md`,
    `---\nid: ${name}\nnumber: ${index + 1}\ntitle: ${name}\nreadings: [{ id: ${name}, role: primary, kind: paper, title: ${name}, authors: [], link: "${origin}/${name}", mirror: "${origin}/publisher" }]\n---\n`,
  ]);
  const machine = new Machine({
    "/club/sessions/spring/season.md": "---\nid: spring\ntitle: Spring\n---\n",
    ...Object.fromEntries(sessions),
  });
  const services = await machine.open("/club");
  onTestFinished(() => {
    machine.close();
    server.close().closeAllConnections();
    vi.restoreAllMocks();
  });
  vi.spyOn(window, "withProgress").mockImplementation((_, task) =>
    task(
      { report: ({ message }: { message: string }) => steps.push(message) },
      { onCancellationRequested: (listener: () => void) => (cancel = listener) },
    ),
  );
  world.answer = choosing(choices);
  const season = (await services.library.catalogue()).find(({ name }) => name === "spring")!;
  return {
    origin,
    requests,
    times,
    steps,
    services,
    get: () => services.commands.getReadings({ season: season.folder }),
    stored: async () => (await services.paperFiles.all(season.sessions)).map(({ reading }) => reading),
  };
}

it("says which readings arrived, offers the free copy of the other, and fetches nothing twice", async () => {
  const { get, stored, requests, steps, origin, services } = await openSeason(
    ["boats", "busy"],
    ["Load", "Show the Addresses", "busy"],
  );
  const browsed = vi.spyOn(env, "openExternal");
  vi.spyOn(services.papers, "open").mockResolvedValue();
  expect(requests).toEqual([]);
  await get();
  expect(steps).toEqual(["boats (1 of 2)", "busy (2 of 2)"]);
  expect(world.messages).toContain(`Got 1 of 2: boats. Could not get busy. ${busyNotice(origin)}`);
  expect(browsed.mock.calls).toEqual([[`${origin}/busy`]]);
  expect(await stored()).toEqual(["boats"]);
  await get();
  expect(requests.filter((path) => path === "/boats")).toHaveLength(1);
});

it("stops at Cancel, and keeps what has arrived", async () => {
  const { get, stored, requests } = await openSeason(["boats", "silent", "frame"], ["Load"]);
  await get();
  expect(world.messages).toContain("Cancelled. Got 1 of 3: boats.");
  expect([requests, await stored()]).toEqual([["/boats", "/silent"], ["boats"]]);
});

it("follows a Refresh header and a lone frame, and accepts long headers", async () => {
  const { get, stored } = await openSeason(["refresh", "headers", "frame"], ["Load"]);
  await get();
  expect(await stored()).toEqual(["refresh", "headers", "frame"]);
  await get();
  expect(world.messages).toContain("You have all of this season's readings.");
});

it("pauses between requests to one host, and decodes the address in a landing page", async () => {
  const { get, stored, requests, times } = await openSeason(["escaped", "boats"], ["Load"]);
  await get();
  expect([requests, await stored()]).toEqual([
    ["/escaped", "/boats.pdf", "/boats"],
    ["escaped", "boats"],
  ]);
  expect(Math.min(...times.slice(1).map((time, at) => time - times[at]!))).toBeGreaterThan(990);
});

it("sends nothing more to a host that is busy, and says why", async () => {
  const { get, requests, origin } = await openSeason(["limited", "boats", "frame"], ["Load"]);
  await get();
  expect(requests).toEqual(["/limited"]);
  expect(world.messages).toContain(`No reading arrived. Could not get limited · boats · frame. ${busyNotice(origin)}`);
});

it("contacts no private server without consent, because the reader has not seen the addresses", async () => {
  const { get, requests } = await openSeason(["boats"], []);
  await get();
  expect(requests).toEqual([]);
  expect(world.messages).toContain("No reading arrived. Could not get boats.");
});

it("ranks a publisher's refusal below a free copy's outage, whichever came first", async () => {
  // These are only the errors, so nothing is fetched.
  const refusal = new DownloadError("refused", "https://ieeexplore.ieee.org/document/1");
  const attempts = [refusal, new DownloadError("busy", "https://author.example/")].map(
    (error) => () => Promise.reject(error),
  );
  await expect(tryInTurn(attempts, { signal: new AbortController().signal, progress: () => {} })).rejects.toMatchObject(
    { problem: "busy", otherRefusal: refusal },
  );
});
