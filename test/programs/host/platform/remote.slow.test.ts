// A window whose extension runs on another machine, as in WSL or over SSH.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { updateMcpLauncher, writeMcpLauncher } from "#programs/host/platform/mcp-command";
import { openExported } from "#programs/host/platform/open-external";
import { maxPaperBytes } from "#programs/wire/paper-file";
import { world } from "#test/support/stand-in/vscode";
import { Machine, pdfSaying, storage, uriOf } from "#test/support/stand-in/window";
import { offer, openBoats, openClub } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
vi.mock("#programs/site/publishing", () => import("#programs/site/preview-server"));

describe("choosing a PDF", () => {
  const ownPdf = `vscode-local:${offer}`;

  /** The same path holds one file on the host and `content` on the reader's computer. */
  async function openRemote(place: string, content: string | Uint8Array = pdfSaying("mine")) {
    const club = await openClub({ user: ({ kind }) => (kind === "open" ? offer : place) });
    world.remoteName = "ssh-remote";
    club.disk.put(ownPdf, content);
    const { call } = await openBoats(club.services);
    const shownText = async (): Promise<string> => {
      const { file } = await call("paperFile", { reading: "boats" });
      return file?.kind === "bytes" ? new TextDecoder().decode(file.bytes) : "";
    };
    return { ...club, shownText, choose: () => call("choosePaper", { reading: "boats" }) };
  }

  it("from the reader's computer makes a copy, which the group's folder does not mention", async () => {
    const { choose, shownText, disk, filesWith } = await openRemote("On my computer");
    await choose();
    disk.remove(ownPdf);
    expect(await shownText()).toBe(pdfSaying("mine"));
    expect(filesWith("offer.pdf")).toEqual([]);
  });

  it("from a network share, whose server the editor omits, says to copy it first", async () => {
    const { choose, disk } = await openRemote("On my computer");
    disk.remove(ownPdf);
    await expect(choose()).rejects.toThrow("cannot read offer.pdf. If it is on a network share, copy it");
  });

  it("from the host leaves it where it is", async () => {
    const { choose, shownText, filesWith } = await openRemote("On the server");
    await choose();
    expect([await shownText(), filesWith("%PDF", storage)]).toEqual([pdfSaying("offer"), []]);
  });

  it("in a browser offers the server first, and under npm start does not ask", async () => {
    const asked: (readonly string[])[] = [];
    const { services } = await openClub({ user: ({ kind, choices }) => void (kind === "open" || asked.push(choices)) });
    Object.assign(world, { remoteName: "127.0.0.1:4370", isInBrowser: true });
    await services.run("idsrg.readPdf", undefined);
    vi.stubEnv("IDSRG_LOCAL_BROWSER", "1");
    await services.run("idsrg.readPdf", undefined);
    expect(asked).toEqual([["On the server", "On my computer"]]);
  });

  it.each(["../../../mine.pdf", "..\\mine.pdf", ".."])(
    "in the page keeps a file named %s among the copies",
    async (name) => {
      const { services, filesWith } = await openClub();
      const { call } = await openBoats(services);
      await call("uploadPaper", {
        reading: "boats",
        files: [{ name, bytes: new TextEncoder().encode(pdfSaying("uploaded")) }],
      });
      expect(filesWith("uploaded", storage)).toEqual([
        expect.stringMatching(/^papers\/\.copies\/[^/]+\/[^/\\]+\.pdf$/),
      ]);
    },
  );

  it("twice with Open a PDF opens one copy, under the file's name", async () => {
    const { services, screen, filesWith } = await openRemote("On my computer");
    for (const _ of [1, 2]) await services.run("idsrg.readPdf", undefined);
    const copies = filesWith("%PDF", storage);
    expect(copies).toEqual([expect.stringMatching(/\/offer\.pdf$/)]);
    expect(screen.commands.filter((command) => command.includes(copies[0]!))).toHaveLength(2);
  });

  it.each([
    ["not a PDF", () => "<html>"],
    ["too large", () => new Uint8Array(maxPaperBytes + 1)],
  ])("copies nothing that is %s", async (reason, content) => {
    const { choose, disk } = await openRemote("On my computer", content());
    await expect(choose()).rejects.toThrow(reason);
    expect(disk.paths.filter((path) => path.endsWith("/offer.pdf"))).toEqual([offer, ownPdf]);
  });
});

it("an exported page opens in the browser, at an address that nothing else on the host reveals", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  onTestFinished(() => void vi.runOnlyPendingTimers().useRealTimers());
  new Machine({ "/reader/Zoë (brief).html": "Mine", "/reader/other.html": "Other" }).boot(undefined, "wsl");
  await openExported(uriOf("/reader/Zoë (brief).html"));
  const [url = ""] = world.opened;
  expect(url).toMatch(/^http:\/\/127\.0\.0\.1:/);
  const page = await fetch(url);
  expect([page.headers.get("content-type"), await page.text()]).toEqual(["text/html; charset=utf-8", "Mine"]);
  for (const path of ["/", "./", "other.html", "/Zoë (brief).html"])
    expect((await fetch(new URL(path, url), { redirect: "manual" })).status).toBe(404);
});

describe("the MCP launcher", () => {
  it("is not written for somebody who has not asked for it", async () => {
    const machine = new Machine();
    machine.boot();
    await updateMcpLauncher({ extensionUri: uriOf("/extension"), globalStorageUri: uriOf(storage) });
    expect(machine.disk.paths).toEqual([]);
  });

  it("starts the installed server with the same command after an update", async () => {
    const root = mkdtempSync(join(tmpdir(), "Zoë's (PC) "));
    onTestFinished(() => rmSync(root, { recursive: true }));
    const at = (name: string) => uriOf(join(root, name).replaceAll("\\", "/").replace(/^\/?/, "/"));
    const install = (version: string) => {
      mkdirSync(join(root, version, "dist"), { recursive: true });
      const script = `console.log("${version}", process.argv[2], process.env.IDSRG_URI_SCHEME, fs.readFileSync(0, "utf8"))`;
      writeFileSync(join(root, version, "dist/cli.js"), `const fs = require("node:fs"); ${script}`);
      return { extensionUri: at(version), globalStorageUri: at(".") };
    };
    const machine = new Machine();
    machine.boot();
    const { command, args } = await writeMcpLauncher(install("old"));
    const launch = (input = ""): string => {
      writeFileSync(args.at(-1)!, Object.values(machine.disk.textsUnder("")).join(""));
      return execFileSync(command, args, { input, encoding: "utf8", stdio: "pipe" }).trim();
    };
    expect(launch("request")).toBe("old mcp vscode request");
    rmSync(join(root, "old"), { recursive: true });
    // Input would race with the launcher's exit, and fail with EPIPE.
    expect(launch).toThrow("Open IDSRG Reader once");
    await updateMcpLauncher(install("new"));
    expect(launch("request")).toBe("new mcp vscode request");
  });
});
